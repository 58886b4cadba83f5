//go:build go1.27

package compiled

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

func TestIndexOfSites(t *testing.T) {
	var sites []probe.Site
	for _, after := range []string{"", "a() // 1st", "a() // 2nd", "b()", "b()", "b() // 2nd"} { // a scenario has asked for those of b
		sites = append(sites, probe.Site{Func: "m.f", After: after})
	}
	index := indexOf(sites)
	for after, want := range map[string]SiteRange{"": {0, 1}, "a()": {1, 3}, "a() // 2nd": {2, 3}, "a() // 3rd": {}, "b()": {3, 5}, "b() // 2nd": {5, 6}} {
		if got := index[place{"m.f", after}]; got != want {
			t.Errorf("after %q: got %v, want %v", after, got, want)
		}
	}
}
