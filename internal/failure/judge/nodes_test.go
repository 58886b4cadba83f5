package judge

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

func TestOtherWaits(t *testing.T) {
	const ms = time.Millisecond
	s := parse("ijongo scenario 2\nat 200ms: do write on a\nat 300ms: lose a to b\nexpect lost\nfails 100 of 100\n")
	for _, test := range []struct {
		name, key string
		fails     func(first, second time.Duration) bool
		want      Result
	}{
		{"all alike", "lost", func(a, b time.Duration) bool { return a == 220*ms && b == 110*ms }, Fails},
		{"only one", "lost", func(a, b time.Duration) bool { return a == 200*ms && b < 80*ms }, Fails},
		{"each alone", "lost", func(a, b time.Duration) bool { return a > 200*ms && b < 100*ms }, Fails},
		{"another bug", "stale", func(a, _ time.Duration) bool { return a != 200*ms }, Fixed},
	} {
		m := &model{run: func(s *scenario.Scenario) wire.Outcome {
			if steps := s.WithRelativeCues().Steps; test.fails(steps[0].At, steps[1].At) {
				return outcome(test.key)
			}
			return idle(wire.Idle{Step: 1})
		}}
		v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: s}, 200)
		switch {
		case err != nil || v.Result != test.want:
			t.Errorf("%s: got %+v, %v; want result %d", test.name, v, err, test.want)
		case v.Result == Fixed && v.Tried != 201:
			t.Errorf("%s: %d runs, want 201", test.name, v.Tried)
		case v.Result == Fails && m.run(parse(string(v.Variant.Format()))).Key != test.key:
			t.Errorf("%s: the reported scenario passes:\n%s", test.name, v.Variant.Format())
		}
	}
}
