//go:build go1.27

package nodes

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestMoreLinks(t *testing.T) {
	s, err := scenario.Parse([]byte("ijongo scenario 3 for nodes\nblock b to a\ndo add on b\nrelease b to a\n"))
	if err != nil {
		t.Fatal(err)
	}
	written := &trial{Scenario: s, played: &wire.Played{Machines: []string{"a", "b", "c"}}}
	for i, want := range []string{
		"block b to a c\ndo add on b\nrelease b to a c\n",
		"block b c to a\ndo add on b\nrelease b c to a\n",
	} {
		if got := string(written.with(moreLinks(written)[i]).Format()); !strings.Contains(got, want) {
			t.Errorf("neighbor %d is\n%s\nwant the steps\n%s", i, got, want)
		}
	}
}
