package campaign

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A search with -set judges the committed scenarios that have the same values.
func TestStatesAll(t *testing.T) {
	s := &scenario.Scenario{Set: scenario.Choices{{Name: "bug", Value: "a"}, {Name: "nodes", Value: "3"}}}
	for setting, want := range map[string]bool{"bug=a": true, "bug=b": false, "other=a": false} {
		if got := statesAll(s, []string{"nodes=3", setting}); got != want {
			t.Errorf("with -set %s: %v, want %v", setting, got, want)
		}
	}
}
