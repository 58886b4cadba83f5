//go:build go1.27

package wire

import "testing"

func TestKnownMatchesTheLineOfATimeline(t *testing.T) {
	ofNodes := Outcome{Key: "alive", Check: "alive", Text: "violated: alive\na lists d\n"}
	ofCluster := Outcome{Key: "alive, on a", Check: "alive", Text: "violated: alive, on a\nalive: a lists d\n"}
	for pattern, want := range map[string]Class{
		"^violated: alive: a lists d$": Known,
		"^alive: a lists":              Known,
		"alive.* lists d":              Known,
		"(?m)^violated: alive.*\n.*a ": Known,
		"alive: alive":                 "",
		"alive: a lists e":             "",
	} {
		class, err := Which{Known: pattern}.Classes()
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range []*Outcome{&ofNodes, &ofCluster} {
			if got := class(o); got != want {
				t.Errorf("%q makes %q %q, want %q", pattern, o.Text, got, want)
			}
		}
	}
}
