//go:build go1.27

package compiled

import (
	"strings"
	"testing"
)

func TestClusterRefusesVersion2(t *testing.T) {
	_, mistake := Prepare(nil, []byte("ijongo scenario 3 for nodes\ndeliver a to b"))
	if mistake == nil || !strings.HasPrefix(mistake.Error(), "1:17: the scenario is for nodes") {
		t.Errorf("got %v", mistake)
	}
}

func TestMayName(t *testing.T) {
	for value, want := range map[string]bool{"": false, "1": false, "0, true, false": false, "-1e+06": false, "Leader": true, "3, Leader": true} {
		if got := mayName(value); got != want {
			t.Errorf("mayName(%q) = %v, want %v", value, got, want)
		}
	}
}
