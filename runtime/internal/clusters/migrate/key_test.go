//go:build go1.27

package migrate

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

func TestFormerKey(t *testing.T) {
	names := spec.Roster{spec.HarnessName, "a", "b", "t", "leader"}
	for gist, want := range map[string]string{
		"a heartbeat from a peer":        "M heartbeat from M peer",
		"M got a stale vote from M":      "M got M stale vote from M",
		"M failed to read a closed file": "M failed to read M closed file",
		"M: peer M rejects a lease":      "M: peer M rejects M lease",
		"M exits: this is a bug":         "M exits: this is a bug",
		"M can't reach the leader":       "M can'M reach the M",
	} {
		if got := FormerKey(gist, names); got != want {
			t.Errorf("FormerKey(%q) = %q, want %q", gist, got, want)
		}
	}
}
