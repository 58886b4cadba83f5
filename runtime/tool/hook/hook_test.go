//go:build go1.26

package hook

import "testing"

func FuzzSeedsRunWithoutACampaign(f *testing.F) {
	seeds := 0
	f.Add("seed")
	Fuzz(f)(func(*testing.T, string) { seeds++ })
	if seeds != 1 {
		f.Errorf("%d seeds have run, want 1", seeds)
	}
}
