package folder

import (
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestMessages(t *testing.T) {
	const key = "all is well"
	for _, tt := range []struct {
		before, after  string
		same, reworded bool
	}{
		{"acknowledged data is lost", "connection refused", false, true},
		{"read 13 after 14 at a", "read 2 after 3 at b", true, false},
		{`key7 is "some long value"`, `key1 is "other"`, true, false},
		{"lost keys: apple, pear, plum", "lost keys: fig", true, true},
		{"get: value is stale", "get: connection refused", false, true},
		{"\n  term 3 has two leaders", "\n  nobody leads", false, true},
	} {
		const head = "violated: " + key + "\n" + key + ": "
		f := &Failure{Key: key, Text: head + tt.before}
		o := wire.Outcome{Ending: wire.Violated, Key: key, Text: head + tt.after}
		if same, reworded := f.Same()(o), Reworded(key, f.Text, o.Text); same != tt.same || reworded != tt.reworded {
			t.Errorf("%q, then %q: same %v, reworded %v; want %v, %v", tt.before, tt.after, same, reworded, tt.same, tt.reworded)
		}
	}
}

// TestStoredViolation has the text that earlier releases stored for an annotation of a machine.
func TestStoredViolation(t *testing.T) {
	const key, line = "always short", symptom.ViolationPanic + "always short (kv.go:16:2)"
	stored := &Failure{Key: key, Text: "violated: " + key + "\n" + wire.ExitCheck + ": a: exit 2\n" + line + "\n"}
	now := wire.Outcome{Ending: wire.Violated, Key: key, Text: "violated: " + key + "\n" + line + "\n\nthe annotations hold: not on a"}
	if got := symptom.FirstLine(key, stored.Text); got != line || !stored.Same()(now) {
		t.Errorf("the message is %q; the same failure: %v", got, stored.Same()(now))
	}
}
