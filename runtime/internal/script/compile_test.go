//go:build go1.26

package script

import "testing"

func TestMayName(t *testing.T) {
	for value, want := range map[string]bool{"": false, "1": false, "0, true, false": false, "-1e+06": false, "Leader": true, "3, Leader": true} {
		if got := mayName(value); got != want {
			t.Errorf("mayName(%q) = %v, want %v", value, got, want)
		}
	}
}
