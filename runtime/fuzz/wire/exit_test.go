package wire

import "testing"

// TestStoredExit replays failures whose key an earlier release has stored.
func TestStoredExit(t *testing.T) {
	for _, c := range []struct {
		now, stored string
		want        bool
	}{
		{ExitCheck + ", stale pid file", ExitCheck, true},
		{ExitCheck + ", panic: torn", ExitCheck, false},
		{ExitCheck + ", stale pid file", ExitCheck + ", lease ran out", false},
		{"safety, joint", "safety", false},
	} {
		if o := (Outcome{Fault: Crash, Key: c.now}); o.FailsWith(c.stored) != c.want {
			t.Errorf("%q fails with %q: want %v", c.now, c.stored, c.want)
		}
	}
}
