//go:build go1.27

package scope

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestExceeds(t *testing.T) {
	const clients, a, b, db = 1, 2, 4, 8
	c := &Spec{Machines: []string{"a", "b", "db"}, Faults: fault.Kill | fault.Partition, Own: map[string]fault.Class{"db": fault.Pause}, MostDown: 1}
	type injection struct {
		verb      scenario.Verb
		from, to  uint64
		at, until int64
	}
	for name, test := range map[string]struct {
		faults []injection
		want   bool
	}{
		"one after the other":    {[]injection{{scenario.Kill, a, 0, 1, 5}, {scenario.Kill, b, 0, 5, 9}}, false},
		"one machine twice":      {[]injection{{scenario.Kill, a, 0, 1, 5}, {scenario.Kill, a, 0, 2, 9}}, false},
		"two together":           {[]injection{{scenario.Kill, a, 0, 1, 5}, {scenario.Pause, db, 0, 4, 9}}, true},
		"another kind":           {[]injection{{scenario.PowerCut, a, 0, 1, 5}}, true},
		"a machine's own faults": {[]injection{{scenario.Kill, db, 0, 1, 5}}, true},
		"a link":                 {[]injection{{scenario.Kill, a, 0, 1, 5}, {scenario.Block, b, clients | a, 1, 5}}, false},
		"a link that is spared":  {[]injection{{scenario.Block, a, db, 1, 5}}, true},
	} {
		var steps []scenario.Step
		injected := []abi.Fault{{Kind: abi.Reseed, From: clients | a | b | db}}
		for i, m := range test.faults {
			steps = append(steps, scenario.Step{Verb: m.verb})
			injected = append(injected, abi.Fault{Kind: fault.Actions[m.verb].Kind, From: m.from, To: m.to, At: m.at, Until: m.until, Step: int64(i)})
		}
		if got := c.Exceeds(steps, injected); got != test.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestAStartedMachineIsNotDown(t *testing.T) {
	const a, b = 2, 4
	c, kill := &Spec{Machines: []string{"a", "b"}, Faults: fault.Kill, MostDown: 1}, fault.Actions[scenario.Kill].Kind
	for started, want := range map[string]bool{"a": false, "b": true} {
		crash := scenario.Step{Verb: scenario.Kill}
		steps := []scenario.Step{crash, {Verb: scenario.Start, Target: scenario.Machines(started)}, crash}
		injected := []abi.Fault{{Kind: kill, From: a, At: 1, Until: 99}, {Kind: abi.Reseed, At: 2, Step: 1}, {Kind: kill, From: b, At: 3, Until: 4, Step: 2}}
		if got := c.Exceeds(steps, injected); got != want {
			t.Errorf("after a start of %s: got %v", started, got)
		}
	}
}

func TestGrace(t *testing.T) {
	c := &Spec{Machines: []string{"a"}, Faults: fault.Stop, Grace: 20 * time.Second}
	for within, want := range map[time.Duration]bool{0: true, time.Second: true, c.Grace: false} {
		if got := c.Exceeds([]scenario.Step{{Verb: scenario.Stop, By: within}}, nil); got != want {
			t.Errorf("a stop within %v exceeds the limits: %v", within, got)
		}
	}
}

// stepOf returns the step with some action, after a trigger.
func stepOf(t *testing.T, action string) scenario.Step {
	t.Helper()
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nwhen elected: " + action))
	if err != nil {
		t.Fatal(err)
	}
	return s.Steps[0]
}

func TestPermit(t *testing.T) {
	const a, b = 1, 2
	c := &Spec{
		Machines: []string{"a", "b", "c", "db"}, Faults: fault.Kill | fault.Power | fault.Stop | fault.Partition | fault.Upgrade,
		Own: map[string]fault.Class{"db": fault.Pause}, MostDown: 2, Grace: 20 * time.Second,
		Operations: []*operation.Operation{{Name: "compact", Machines: []string{"c"}}},
	}
	c.Versions[0] = []string{"v1", "v2", "v3"}
	for _, test := range []struct {
		action string
		now    State
		want   string // the action as it is permitted, or ""
	}{
		{"wait", State{Down: a | b}, "wait"},
		{"kill it for 1s", State{}, "kill it for 1s"},
		{"wipe it for 1s", State{}, ""},
		{"heal", State{}, ""},

		{"kill c for 1s", State{Down: a}, "kill c for 1s"},
		{"kill c for 1s", State{Down: a | b}, ""},
		{"kill all for 1s", State{}, ""},
		{"powercut a for 1s", State{Down: a | b, Off: a}, "powercut a for 1s"},
		{"partition c from a for 1s", State{Down: a | b}, "partition c from a for 1s"},

		{"kill a for 1s", State{Down: a, Off: a}, ""},
		{"partition a from a for 1s", State{}, ""},
		{"partition a from b for 0s", State{}, ""},

		{"kill db for 1s", State{}, ""},
		{"kill peers for 1s", State{}, "kill b c for 1s"},
		{"pause a for 1s", State{}, ""},
		{"pause all for 1s", State{}, "pause db for 1s"},
		{"partition it from peers for 1s", State{}, "partition it from b c for 1s"},

		{"stop a within 1s for 1s", State{}, "stop a within 20s for 1s"},
		{"stop a for 1s", State{}, "stop a within 20s for 1s"},
		{"stop a within 1m for 1s", State{}, "stop a within 1m0s for 1s"},

		{"upgrade a to v2 for 1s", State{}, "upgrade a to v2 for 1s"},
		{"upgrade a to v3 for 1s", State{}, ""},
		{"upgrade a to v3 for 1s", State{Versions: [MaxMachines]int{1}}, "upgrade a to v3 for 1s"},
		{"upgrade a to v1 for 1s", State{Versions: [MaxMachines]int{1}}, ""},
		{"upgrade a to v2 for 1s", State{Down: a}, ""},
		{"upgrade b to v2 for 1s", State{}, ""},

		{"do compact on c", State{}, "do compact on c"},
		{"do compact on it", State{}, "do compact on c"},
	} {
		action, got := stepOf(t, test.action).Action, ""
		if action, ok := c.Permit(action, 0, test.now); ok {
			got = action.String()
		}
		if got != test.want {
			t.Errorf("%q with the machines %b down is permitted as %q, want %q", test.action, test.now.Down, got, test.want)
		}
	}
}

func TestStayDown(t *testing.T) {
	const loses, keeps = loseOneIn, loseOneIn + 1 // seeds
	for _, test := range []struct {
		action string
		seed   uint64
		limit  time.Duration
		now    State
		want   string // the action afterwards
	}{
		{"kill it for 1s", loses, 0, State{}, "kill it for ever"},
		{"kill it for 1s", keeps, time.Minute, State{}, "kill it, outage"},
		{"kill it for 1s", keeps, 30 * time.Second, State{}, "kill it for 1s"},
		{"kill it for 1s", loses, time.Minute, State{Lost: true}, "kill it for 1s"},
		{"kill peers for 1s", loses, time.Minute, State{}, "kill peers for 1s"},
		{"pause it for 1s", loses, time.Minute, State{}, "pause it for 1s"},
	} {
		c, step := &Spec{Machines: []string{"a", "b", "c"}, Faults: fault.All, WithoutOne: true}, stepOf(t, test.action)
		c.LongestOutage = test.limit
		stays := c.StayDown(&step, 0, test.seed, test.now)
		if step.String() != "when elected: "+test.want || stays != (test.want != test.action) {
			t.Errorf("%q with the seed %d and the limit %v: got %v and %q, want %q", test.action, test.seed, test.limit, stays, step, test.want)
		}
	}
}
