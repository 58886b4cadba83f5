package judge

import (
	"context"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// checkedJudge returns a judge whose runs all pass, in a harness with each kind of check.
func checkedJudge() Judge {
	declared := []string{"no loss", wire.ExitCheck, wire.ForbiddenCheck + ", torn"}
	m := &model{bytes: func([]byte) wire.Outcome { return wire.Outcome{Played: &wire.Played{Checks: declared}} }}
	j := m.judge()
	j.Items = []probe.Item{
		{Kind: "always", Name: "termsRise", Bins: []probe.Bin{{Kind: probe.Never}}},
		{Kind: "cover", Name: "durable", Bins: []probe.Bin{{}}},
		{Kind: "point", Group: "g", Name: "role", Bins: []probe.Bin{{Name: "odd", Kind: probe.Never}, {Name: "even"}}},
	}
	j.Code = &Code{Checks: []string{"key .* is kept"}}
	j.Code.HasMessage = func(_ context.Context, phrase string) (bool, error) {
		return strings.Contains("failed to open backend|%s lacks %s|all|reads never go back", phrase), nil
	}
	return j
}

func TestCheckIsGone(t *testing.T) {
	const forbidden = wire.ForbiddenCheck
	for line, gone := range map[string]bool{
		`check "no loss"`:                                 false,
		`check "loss"`:                                    true,
		`check "failed to open backend"`:                  true,
		`check "key k1 is kept"`:                          false,
		`check "key k1 is kept twice"`:                    true,
		`check "always termsRise"`:                        false,
		`check "never g.role: odd"`:                       false,
		`check "never g.role: even"`:                      true,
		`check hang`:                                      false,
		`check "` + forbidden + `, torn"`:                 false,
		`check "` + forbidden + `, gap"`:                  true,
		"expect deleted\ncheck \"" + wire.ExitCheck + `"`: false,

		`expect "` + forbidden + `, page N is torn"` + "\n" + `check "` + forbidden + `"`: false,
		`check "` + forbidden + `"` + "\n" + `expect "` + forbidden + `, a gap"`:          true,

		`expect "no loss: reworded"`:                 false,
		`expect "no loss of acks"`:                   true,
		`expect "key k1 is kept: reworded"`:          false,
		`expect durable`:                             true,
		`expect no_loss`:                             true,
		`expect inv3`:                                true,
		`expect "all 3 copies are kept"`:             true,
		`expect "reads never go back"`:               true,
		`expect "there is no G2-item anomaly"`:       true,
		`expect "unreachable reset"`:                 true,
		`expect termsRise`:                           false,
		`expect "failed to open backend"`:            false,
		`expect "a: failed to open backend"`:         false,
		`expect "it starts: failed to open"`:         true,
		`expect "a lacks v3"`:                        false,
		`expect "go.etcd.io/bbolt"`:                  false,
		`expect "panic: deleted"`:                    false,
		`expect "` + wire.ExitCheck + `, deleted"`:   false,
		`expect "` + forbidden + `, page N is torn"`: false,
		`expect "` + forbidden + `, a gap"`:          true,
	} {
		s := &Scenario{Scenario: parse("ijongo scenario 3 for a cluster\nfails 20 of 20\n" + line)}
		v, err := checkedJudge().Decide(t.Context(), s, 1)
		if err != nil || (v.Result == rules.Fixed) == gone || gone && v.Pos.Line != 3 {
			t.Errorf("%s: got %+v, %v; want gone = %v", line, v, err, gone)
		}
	}
}

func TestHunchNeedsNoCheck(t *testing.T) {
	hunch := &Scenario{Scenario: parse("ijongo scenario 3 for a cluster\nexpect anything")}
	if v, err := checkedJudge().Decide(t.Context(), hunch, 1); err != nil || v.Result != rules.Fixed {
		t.Errorf("got %+v, %v; want a pass", v, err)
	}
}

func TestFailureInOtherWords(t *testing.T) {
	violation := func(check, state string) wire.Outcome {
		return wire.Outcome{Ending: wire.Violated, Check: check, Key: probe.ViolationKey(check, state), Facts: &wire.Facts{Forbidden: state[:1]}}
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
		{wire.Outcome{Ending: wire.Panic, Key: "panic m.f (a.go:1)"}, wire.Outcome{Ending: wire.Panic, Key: "panic m.g (b.go:2)"}, rules.Fails},
	} {
		s := parse("ijongo scenario 3 for a cluster")
		engines.Expect(s, test.before)
		m := &model{bytes: func([]byte) wire.Outcome { return test.now }}
		v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: parse(string(s.Format()))}, 1)
		if err != nil || v.Result != test.want {
			t.Errorf("%q, then %q: got %+v, %v; want the result %d", test.before.Key, test.now.Key, v, err, test.want)
		}
	}
}
