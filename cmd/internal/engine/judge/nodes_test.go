package judge

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestOtherWaits(t *testing.T) {
	const ms = time.Millisecond
	s := parse("ijongo scenario 3 for nodes\nat 200ms: do write on a\nat 300ms: lose a to b\nexpect lost\nfails 100 of 100\n")
	for _, test := range []struct {
		name, key string
		fails     func(first, second time.Duration) bool
		want      rules.Result
	}{
		{"all alike", "lost", func(a, b time.Duration) bool { return a == 220*ms && b == 110*ms }, rules.Fails},
		{"only one", "lost", func(a, b time.Duration) bool { return a == 200*ms && b < 80*ms }, rules.Fails},
		{"each alone", "lost", func(a, b time.Duration) bool { return a > 200*ms && b < 100*ms }, rules.Fails},
		{"another bug", "stale", func(a, _ time.Duration) bool { return a != 200*ms }, rules.Fixed},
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
		case v.Result == rules.Fixed && v.Tried != 501:
			t.Errorf("%s: %d runs, want 501", test.name, v.Tried)
		case v.Result == rules.Fixed && (v.Seeds() != 51 || v.NeighborRuns != 450):
			t.Errorf("%s: %d seeds and %d runs of neighbors, want 51 and 450", test.name, v.Seeds(), v.NeighborRuns)
		case v.Result == rules.Fails && m.run(parse(string(v.Variant.Format()))).Key != test.key:
			t.Errorf("%s: the reported scenario passes:\n%s", test.name, v.Variant.Format())
		}
	}
}

func TestFailureThatNowNeedsMoreOperations(t *testing.T) {
	s := parse("ijongo scenario 3 for nodes\ndo write on a\nafter 1s: lose a to b\nafter 2s: do write on b\nexpect lost\nfails 100 of 100\n")
	m := &model{run: func(s *scenario.Scenario) wire.Outcome {
		if strings.Count(string(s.Format()), "do write") == 4 {
			return outcome("lost")
		}
		return idle()
	}}
	v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: s}, 200)
	if err != nil || v.Result != rules.Fails {
		t.Fatalf("got %+v, %v; want a failure", v, err)
	}
	const want = "do write on a\ndo write on a\nafter 1s: lose a to b\nafter 2s: do write on b\ndo write on b\n"
	if got := string(v.Variant.Format()); !strings.Contains(got, want) || v.Variant.How != "with each operation twice" {
		t.Errorf("it fails %s:\n%s\nwant the steps\n%s", v.Variant.How, got, want)
	}
}
