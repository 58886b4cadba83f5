package campaign

import (
	"testing"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func TestOneRunConfirmsACostlyFailure(t *testing.T) {
	s := &suspect{Outcome: wire.Outcome{Fault: wire.Violated, Key: "lost"}}
	for _, test := range []struct {
		key   string
		hits  int
		turns uint64
		want  bool
	}{
		{"lost", 1, costlyTurns, true},
		{"lost", 1, costlyTurns - 1, false},
		{"lost", 0, costlyTurns, false},
		{"another", 1, costlyTurns, false},
	} {
		again := wire.Outcome{Fault: wire.Violated, Key: test.key, Played: &wire.Played{Digest: wire.Digest{Turns: test.turns}}}
		if got := new(triage).enough(s, &confirmation{Outcome: again, Rate: lab.Rate{Hits: test.hits, Runs: 1}}); got != test.want {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}
