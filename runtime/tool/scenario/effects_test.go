//go:build go1.27

package scenario

import (
	"strings"
	"testing"
	"time"
)

func TestEffects(t *testing.T) {
	const text = `ijongo scenario 3 for a cluster
seed 0

at 1s: partition a from b for 1m0s, outage, followed work, was ready, was felt, seed 7
after 1s: do compact on a, succeeded

ready 120ms
`
	s := mustParse(t, text)
	if s.Ready != 120*time.Millisecond || s.Steps[0].Achieved != FollowedWork|WasReady|WasFelt || s.Steps[1].Achieved != Succeeded {
		t.Errorf("parsed as %+v", s)
	}
	if got := string(s.Format()); got != text {
		t.Errorf("formatted as\n%s", got)
	}
	s.Steps[1].Verb = Kill
	if got := string(s.Format()); strings.Contains(got, "succeeded") {
		t.Errorf("a kill keeps the effect of a call:\n%s", got)
	}
	s.Forget()
	if got := string(s.Format()); strings.Contains(got, "ready") {
		t.Errorf("records are left:\n%s", got)
	}
}

func TestWrongEffects(t *testing.T) {
	for line, want := range map[string]string{
		"at 1s: kill a, succeeded":            `2:16: this step cannot have the effect "succeeded"`,
		"at 1s: reset a to b, was felt":       `2:22: this step cannot have the effect "was felt"`,
		"at 1s: kill a, was ready, was ready": `2:27: a second "was ready"`,
		"at 1s: kill a, was up":               "2:20: want ready or felt",
		"at 1s: kill a, followed":             `2:24: want "work"`,
		"at 1s: do x on a, suceeded":          `2:19: unknown word "suceeded" (did you mean`,
		"ready -1s":                           "2:7: negative duration",
	} {
		if _, err := Parse([]byte("ijongo scenario 3 for a cluster\n" + line)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s: error %v, want %q", line, err, want)
		}
	}
}
