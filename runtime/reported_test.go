//go:build go1.26

package ijon

import (
	"strings"
	"testing"
)

// A timeline has only the values that are new in a run. These are all.
func TestOnValue(t *testing.T) {
	id, g := Declare(VerbSet, "mode"), DeclareGroup(nodeSpec("held"))
	var got []string
	Trace(func(string) {})
	Run{}.OnValue(func(name, value string) { got = append(got, name+"="+value) })
	defer Trace(nil)
	defer Run{}.OnValue(nil)
	observed(t, func() {
		for _, mode := range []string{"on", "off", "on"} {
			Set(id, HashString(Hash, mode))
		}
		g.Sample(1, 0, 0, Outside)
		g.Sample(1, 0, 0, NotSampled)
	})
	if want := "mode=on mode=off mode=on held.role=follower held.role=follower"; strings.Join(got, " ") != want {
		t.Errorf("got %q, want %s", got, want)
	}
}
