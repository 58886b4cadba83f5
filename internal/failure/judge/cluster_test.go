package judge

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

func TestNeighborsOfCluster(t *testing.T) {
	const text = "ijongo scenario 1\nat 1s: pause a for 1s\nwhen saved, 2nd time: powercut it for 1s, losing writes of wal\nexpect lost\nfails 20 of 20"
	isLonger := func(s *scenario.Scenario) bool { return s.Steps[0].For == 2*time.Second }
	tooHarsh := outcome("lost")
	tooHarsh.Played.BeyondLimits = true
	for _, test := range []struct {
		name    string
		fails   func(*scenario.Scenario) bool
		failure wire.Outcome
		how     string // "" if the scenario passes
	}{
		{"next visit", func(s *scenario.Scenario) bool { return s.Steps[1].When.Nth == 3 }, outcome("lost"), "at another visit"},
		{"previous visit", func(s *scenario.Scenario) bool { return s.Steps[1].When.Nth == 1 }, outcome("lost"), "at another visit"},
		{"later start", func(s *scenario.Scenario) bool { return s.Ready > 0 }, outcome("lost"), "if its times count from readiness"},
		{"other file", func(s *scenario.Scenario) bool { return s.Steps[1].LosingOf == "" }, outcome("lost"), "if its power cut hits all files"},
		{"longer timeout", isLonger, outcome("lost"), "with other waits"},
		{"another bug", isLonger, outcome("stale"), ""},
		{"too many machines down", isLonger, tooHarsh, ""},
		{"an outage", func(s *scenario.Scenario) bool { return s.Steps[0].For > 4*time.Second }, outcome("lost"), ""},
	} {
		m := &model{run: func(s *scenario.Scenario) wire.Outcome {
			if test.fails(s) {
				return test.failure
			}
			o := outcome("")
			o.Played.Ready = time.Second
			return o
		}}
		switch v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: parse(text)}, 20); {
		case err != nil:
			t.Fatal(err)
		case test.how == "" && v.Result != Fixed:
			t.Errorf("%s: got %+v, want a pass", test.name, v)
		case test.how != "" && (v.Variant == nil || v.Variant.How != test.how || !test.fails(v.Variant.Scenario)):
			t.Errorf("%s: got %+v, want a failure %s", test.name, v, test.how)
		}
	}
}

func TestNeighborsShareRuns(t *testing.T) {
	for results, want := range map[string]int{
		"":                            21,
		"expect lost\nfails 20 of 20": 21,
		"expect lost\nfails 17 of 20": 21,
		"expect lost\nfails 12 of 20": 27,
		"expect lost":                 34,
	} {
		seeds := map[uint64]bool{}
		m := &model{run: func(s *scenario.Scenario) wire.Outcome {
			seeds[s.Seed] = true
			return outcome("")
		}}
		s := parse("ijongo scenario 1\nseed 9\nat 1s: pause a for 1s\n" + results)
		v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: s}, 20)
		if err != nil || v.Tried != want || v.Effective != want || m.runs != want || len(seeds) != want {
			t.Errorf("%q: got %+v, %v in %d runs with %d seeds; want %d of each", results, v, err, m.runs, len(seeds), want)
		}
	}
}

func TestLostSteps(t *testing.T) {
	const text = "ijongo scenario 1\nwhen saved: powercut it for 1s, losing writes of wal\nafter 2s: do put on a\nexpect lost\nfails 20 of 20"
	for name, test := range map[string]struct {
		run  func(*scenario.Scenario) wire.Outcome
		want Result
	}{
		"the trigger never comes": {func(s *scenario.Scenario) wire.Outcome { return missed(s, 0) }, Inapplicable},
		"the trigger comes late": {func(s *scenario.Scenario) wire.Outcome {
			if s.Timeout < time.Minute {
				return missed(s, 0)
			}
			return outcome("")
		}, Fixed},
		"the file has another name": {func(s *scenario.Scenario) wire.Outcome {
			if s.Steps[0].LosingOf != "" {
				return idle(wire.Idle{})
			}
			return outcome("")
		}, Fixed},
		"no run has all effects": {func(s *scenario.Scenario) wire.Outcome {
			return idle(wire.Idle{Step: int(s.Seed % 2), Lost: true})
		}, Ineffective},
	} {
		v, err := (&model{run: test.run}).judge().Decide(t.Context(), &Scenario{Scenario: parse(text)}, 20)
		if err != nil || v.Result != test.want || (v.Remark != "") != (test.want == Fixed) {
			t.Errorf("%s: got %+v, %v; want the result %d, and a remark on a pass", name, v, err, test.want)
		}
	}
}
