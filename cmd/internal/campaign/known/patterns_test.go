package known

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestUnmatchedPatterns(t *testing.T) {
	u, err := NewUnmatched([]string{"is lost", "one leader", "misspelt"})
	if err != nil {
		t.Fatal(err)
	}
	u.Remove(&wire.Outcome{Ending: wire.Violated, Key: "durability", Text: "violated: durability\na write is lost"})
	u.RemoveCheck("always one leader")
	if got := u.Texts(); !slices.Equal(got, []string{"misspelt"}) {
		t.Errorf("%q are left, want only the pattern that matches nothing", got)
	}
}
