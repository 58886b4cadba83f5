//go:build go1.27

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
		if o := (Outcome{Ending: Crash, Key: c.now}); o.FailsWith(c.stored) != c.want {
			t.Errorf("%q fails with %q: want %v", c.now, c.stored, c.want)
		}
	}
}

// TestFormerKey has a failure that an earlier release has stored by another key. Patterns know only the key of today.
func TestFormerKey(t *testing.T) {
	const key, former = ExitCheck + ", a vote from a peer", ExitCheck + ", M vote from M peer"
	o := &Outcome{Ending: Violated, Key: key, Former: former, Text: "violated: " + key + "\nb: exit 1"}
	if !o.FailsWith(key) || !o.FailsWith(former) || o.FailsWith(ExitCheck+", M vote") {
		t.Error("it does not fail with exactly its two keys")
	}
	for which, want := range map[Which]bool{
		{Known: "^violated: " + former}: true, {Known: "a vote"}: false, {Known: "lease"}: true,
		{Sought: "M vote"}: false, {Sought: "lease"}: false,
	} {
		if selects, err := which.Selects(); err != nil || selects(o) != want {
			t.Errorf("%+v: want %v; error: %v", which, want, err)
		}
	}
}
