package judge

import (
	"context"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/failure/engine"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario/rules"
)

// checkedJudge returns a judge whose runs all pass, in a harness with each kind of check.
func checkedJudge(defaults ...string) Judge {
	declared := []string{"no loss", wire.ExitCheck, wire.ForbiddenCheck + ", torn"}
	m := &model{bytes: func([]byte) wire.Outcome { return wire.Outcome{Played: &wire.Played{Checks: declared}} }}
	j := m.judge()
	j.Defaults = defaults
	j.Items = []ijon.Item{
		{Kind: "always", Name: "termsRise", Bins: []ijon.Bin{{Kind: ijon.Never}}},
		{Kind: "cover", Name: "durable", Bins: []ijon.Bin{{}}},
		{Kind: "point", Group: "g", Name: "role", Bins: []ijon.Bin{{Name: "odd", Kind: ijon.Never}, {Name: "even"}}},
	}
	j.Code = &Code{Checks: []string{"key .* is kept"}}
	j.Code.HasMessage = func(_ context.Context, phrase string, _ bool) (bool, error) {
		return strings.Contains("failed to open backend|%s lacks %s|all|reads never go back", phrase), nil
	}
	return j
}

func TestCheckIsGone(t *testing.T) {
	const forbidden = wire.ForbiddenCheck
	for line, want := range map[string]struct{ gone, withEarlierRuntime bool }{
		`check "no loss"`:                                 {},
		`check "loss"`:                                    {true, true},
		`check "failed to open backend"`:                  {true, true},
		`check "key k1 is kept"`:                          {},
		`check "key k1 is kept twice"`:                    {true, true},
		`check "always termsRise"`:                        {},
		`check "never g.role: odd"`:                       {},
		`check "never g.role: even"`:                      {true, true},
		`check hang`:                                      {},
		`check "` + forbidden + `, torn"`:                 {},
		`check "` + forbidden + `, gap"`:                  {true, true},
		"expect deleted\ncheck \"" + wire.ExitCheck + `"`: {},

		`expect "no loss: reworded"`:                 {},
		`expect "no loss of acks"`:                   {true, true},
		`expect "key k1 is kept: reworded"`:          {},
		`expect durable`:                             {true, true},
		`expect no_loss`:                             {true, false},
		`expect inv3`:                                {true, false},
		`expect "all 3 copies are kept"`:             {true, false},
		`expect "reads never go back"`:               {true, true},
		`expect "there is no G2-item anomaly"`:       {true, false},
		`expect "unreachable reset"`:                 {true, false},
		`expect termsRise`:                           {},
		`expect "failed to open backend"`:            {},
		`expect "a: failed to open backend"`:         {},
		`expect "it starts: failed to open"`:         {true, true},
		`expect "a lacks v3"`:                        {},
		`expect "go.etcd.io/bbolt"`:                  {},
		`expect "panic: deleted"`:                    {},
		`expect "` + wire.ExitCheck + `, deleted"`:   {},
		`expect "` + forbidden + `, page N is torn"`: {},
		`expect "` + forbidden + `, a gap"`:          {true, false},
	} {
		s := &Scenario{Scenario: parse("ijongo scenario 1\nfails 20 of 20\n" + line)}
		verify := func(j Judge, gone bool) {
			v, err := j.Decide(t.Context(), s, 1)
			if err != nil || (v.Result == rules.Fixed) == gone || gone && v.Pos.Line != 3 {
				t.Errorf("%s with %q: got %+v, %v; want gone = %v", line, j.Defaults, v, err, gone)
			}
		}
		verify(checkedJudge(StaleScenarios, StrictScenarios), want.gone)
		verify(checkedJudge(StaleScenarios), want.withEarlierRuntime)
		verify(checkedJudge(), want.gone && s.Check != "")
	}
}

func TestHunchNeedsNoCheck(t *testing.T) {
	hunch := &Scenario{Scenario: parse("ijongo scenario 1\nexpect anything")}
	if v, err := checkedJudge(StaleScenarios, StrictScenarios).Decide(t.Context(), hunch, 1); err != nil || v.Result != rules.Fixed {
		t.Errorf("got %+v, %v; want a pass", v, err)
	}
}

func TestFailureInOtherWords(t *testing.T) {
	violation := func(check, state string) wire.Outcome {
		return wire.Outcome{Fault: wire.Violated, Oracle: check, Key: ijon.ViolationKey(check, state), Facts: &wire.Facts{Forbidden: state[:1]}}
	}
	for _, test := range []struct {
		before, now wire.Outcome
		want        rules.Result
	}{
		{violation(wire.ExitCheck, "torn"), violation(wire.ExitCheck, "broken"), rules.Fails},
		{violation("no deadlock", "m.apply"), violation("no deadlock", "m.commit"), rules.Fails},
		{violation("no deadlock", "m.apply"), violation(wire.ExitCheck, "m.apply"), rules.FailsOtherwise},
		{violation(wire.ForbiddenCheck, "! torn"), violation(wire.ForbiddenCheck, "! broken"), rules.Fails},
		{violation(wire.ForbiddenCheck, "! torn"), violation(wire.ForbiddenCheck, "? torn"), rules.FailsOtherwise},
		{violation(wire.AgreeCheck, "leader"), violation(wire.AgreeCheck, "members"), rules.FailsOtherwise},
		{wire.Outcome{Fault: wire.Panic, Key: "panic m.f (a.go:1)"}, wire.Outcome{Fault: wire.Panic, Key: "panic m.g (b.go:2)"}, rules.Fails},
	} {
		s := parse("ijongo scenario 1")
		engine.Expect(s, test.before)
		m := &model{bytes: func([]byte) wire.Outcome { return test.now }}
		v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: parse(string(s.Format()))}, 1)
		if err != nil || v.Result != test.want {
			t.Errorf("%q, then %q: got %+v, %v; want the result %d", test.before.Key, test.now.Key, v, err, test.want)
		}
	}
}
