package plural

import "testing"

func TestOf(t *testing.T) {
	for want, got := range map[string]string{
		"1 edge": Of(1, "edge"), "0 edges": Of(0, "edge"), "2 branches": Of(2, "branch"), "3 entries": Of(3, "entry"),
		"4 crashes": Of(4, "crash"),
		"1 entry":   Of(uint64(1), "entry"), "4 second runs": Of(4, "second run"),
	} {
		if got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}
