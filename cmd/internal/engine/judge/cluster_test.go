package judge

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestNeighborsOfCluster(t *testing.T) {
	const text = "ijongo scenario 3 for a cluster\nat 1s: pause a for 1s\nwhen saved, 2nd time: powercut it for 1s, losing writes of wal\nexpect lost\nfails 20 of 20"
	isLonger := func(s *scenario.Scenario) bool { return s.Steps[0].For == 2*time.Second }
	cut := func(s *scenario.Scenario) scenario.Step { return s.Steps[slices.IndexFunc(s.Steps, edit.Triggered)] }
	tooHarsh := outcome("lost")
	tooHarsh.Played.BeyondLimits = true
	for _, test := range []struct {
		name    string
		fails   func(*scenario.Scenario) bool
		failure wire.Outcome
		how     string // "" if the scenario passes
	}{
		{"next visit", func(s *scenario.Scenario) bool { return cut(s).When.Nth == 3 }, outcome("lost"), "at another visit"},
		{"previous visit", func(s *scenario.Scenario) bool { return cut(s).When.Nth == 1 }, outcome("lost"), "at another visit"},
		{"idle at first", func(s *scenario.Scenario) bool { return s.Steps[0].At > 10*time.Second }, outcome("lost"), "at a later visit"},
		{"unused machine", func(s *scenario.Scenario) bool { return slices.Contains(s.Steps[0].Target.Names, "c") }, outcome("lost"), "on another machine"},
		{"later start", func(s *scenario.Scenario) bool { return s.Ready > 0 }, outcome("lost"), "if its times count from readiness"},
		{"other file", func(s *scenario.Scenario) bool { return cut(s).LosingOf == "" }, outcome("lost"), "if its power cut hits all files"},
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
			o.Played.Machines = []string{"a", "b", "c"}
			o.Played.LongestOutage = -1
			return o
		}}
		switch v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: parse(text)}, 20); {
		case err != nil:
			t.Fatal(err)
		case test.how == "" && v.Result != rules.Fixed:
			t.Errorf("%s: got %+v, want a pass", test.name, v)
		case test.how != "" && (v.Variant == nil || v.Variant.How != test.how || !test.fails(v.Variant.Scenario)):
			t.Errorf("%s: got %+v, want a failure %s", test.name, v, test.how)
		}
	}
}

func TestLongerFaults(t *testing.T) {
	const open = "at 1s: kill b, outage\nready 5ms"
	for _, test := range []struct {
		steps        string
		limit, needs time.Duration // in seconds
		want         rules.Result
	}{
		{open, 0, 10, rules.Fails},
		{open, 0, 30, rules.Inapplicable},
		{open, 30, 30, rules.Fails},
		{open, 29, 30, rules.Fixed},
		{open, 6, 7, rules.Fixed},
		{open, -1, 4, rules.Fails},
		{open, -1, 5, rules.Fixed},
		{"at 1s: kill b", 0, 30, rules.Fixed},
		{"at 1s: kill b for 20ms", 300, 60, rules.Fails},
		{"at 1s: partition a from b\nafter 1s: heal", 0, 10, rules.Fails},
		{"at 1s: faildisk b", 300, 4, rules.Fails},
		{"at 1s: faildisk b", 300, 5, rules.Fixed},
		{"at 1s: kill b for 1s\nat 3s: wipe a for 1s", 300, 2, rules.Fixed},
	} {
		m := &model{run: func(s *scenario.Scenario) wire.Outcome {
			lasts := s.Steps[0].For
			if last := s.Steps[len(s.Steps)-1]; last.Verb == scenario.Heal {
				lasts = min(lasts, last.At)
			}
			if lasts >= test.needs*time.Second {
				return outcome("lost")
			}
			o := outcome("")
			o.Played.LongestOutage = test.limit * time.Second
			return o
		}}
		s := parse("ijongo scenario 3 for a cluster\n" + test.steps + "\nexpect lost\nfails 20 of 20")
		v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: s}, 20)
		if err != nil || v.Result != test.want || v.Tried > 21 || strings.Contains(v.Doubt(), "set Cluster.LongestOutage") != (test.want == rules.Inapplicable) {
			t.Errorf("%+v: got %+v, %v", test, v, err)
		}
	}
}

func TestNewMachines(t *testing.T) {
	for _, fault := range []string{"block b to a c", "block b c to a"} {
		m := &model{run: func(s *scenario.Scenario) wire.Outcome {
			if strings.Contains(string(s.Format()), fault) {
				return outcome("lost")
			}
			return wire.Outcome{Played: &wire.Played{Machines: []string{"a", "b", "c"}}}
		}}
		s := parse("ijongo scenario 3 for a cluster\nmachines a b\nat 1s: block b to a for 1s\nexpect lost\nfails 20 of 20")
		if v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: s}, 20); err != nil || v.Result != rules.Fails {
			t.Errorf("%s: got %+v, %v; want a failure", fault, v, err)
		}
	}
}

// The model panics at a text that is no scenario.
func TestNeighborsAreScenarios(t *testing.T) {
	for _, steps := range []string{
		"at 0s: join c in 1s\nwhen saved on a: kill it\nafter 1s: start it",
		"from 1s to 2s when rare on a: kill it for 1s\nat 3s: pause b\nwhen saved: delay it by 1ms",
		"at 1s: kill a\nat 2s: skew b by 1s\nat 3s: start a\nat 4s: reset a to b\nwhen saved: do put on it\nafter 1s: view",
		"when saved: kill it for ever\nafter 1s: block harness to b for 1s",
	} {
		for _, limit := range []time.Duration{-1, time.Hour} {
			m := &model{run: func(*scenario.Scenario) wire.Outcome {
				return wire.Outcome{Played: &wire.Played{Machines: []string{"a", "b", "c"}, LongestOutage: limit}}
			}}
			s := parse("ijongo scenario 3 for a cluster\n" + steps + "\nexpect lost\nfails 20 of 20")
			before := string(s.Format())
			v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: s}, 100)
			if err != nil || v.Result != rules.Fixed || string(s.Format()) != before {
				t.Errorf("%q: got %+v, %v, and the scenario is now\n%s", steps, v, err, s.Format())
			}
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
		s := parse("ijongo scenario 3 for a cluster\nseed 9\nat 1s: pause a for 1s\n" + results)
		v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: s}, 20)
		if err != nil || v.Tried != want || v.Effective != want || m.runs != want || len(seeds) != want {
			t.Errorf("%q: got %+v, %v in %d runs with %d seeds; want %d of each", results, v, err, m.runs, len(seeds), want)
		}
	}
}

func TestLostSteps(t *testing.T) {
	const text = "ijongo scenario 3 for a cluster\nwhen saved: powercut it for 1s, losing writes of wal\nafter 2s: do put on a\nexpect lost\nfails 20 of 20"
	for name, test := range map[string]struct {
		run  func(*scenario.Scenario) wire.Outcome
		want rules.Result
	}{
		"the trigger never comes": {func(s *scenario.Scenario) wire.Outcome { return missed(s, slices.IndexFunc(s.Steps, edit.Triggered)) }, rules.Inapplicable},
		"the trigger comes late": {func(s *scenario.Scenario) wire.Outcome {
			if s.Timeout < time.Minute {
				return missed(s, slices.IndexFunc(s.Steps, edit.Triggered))
			}
			return outcome("")
		}, rules.Fixed},
		"the file has another name": {func(s *scenario.Scenario) wire.Outcome {
			if s.Steps[0].LosingOf != "" {
				return idle(wire.Idle{})
			}
			return outcome("")
		}, rules.Fixed},
		"no run has all effects": {func(s *scenario.Scenario) wire.Outcome {
			return idle(wire.Idle{Step: int(s.Seed % 2), Lost: true})
		}, rules.Ineffective},
	} {
		v, err := (&model{run: test.run}).judge().Decide(t.Context(), &Scenario{Scenario: parse(text)}, 20)
		if err != nil || v.Result != test.want || (v.Remark != "") != (test.want == rules.Fixed) {
			t.Errorf("%s: got %+v, %v; want the result %d, and a remark on a pass", name, v, err, test.want)
		}
	}
}

func TestLongListOfCallers(t *testing.T) {
	m := &model{run: func(s *scenario.Scenario) wire.Outcome {
		o := missed(s, slices.IndexFunc(s.Steps, edit.Triggered))
		o.Played.Missed.Text = "never (fsync was called in " + strings.Repeat("kv.log, ", 20) + "kv.open)"
		return o
	}}
	s := parse("ijongo scenario 3 for a cluster\nwhen syscall fsync in kv.save: kill it\nexpect lost\nfails 20 of 20")
	v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: s}, 20)
	if want := "never (fsync had only other callers)"; err != nil || v.Why != want {
		t.Errorf("got %+v, %v; want the reason %q", v, err, want)
	}
}
