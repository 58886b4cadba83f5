package steer

import (
	"fmt"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// The model is busy all the time: a second of an outage costs as much as any other.
func TestOutagesAtStates(t *testing.T) {
	m := newLock(3, true)
	c := searchOf(m, 1, false).Config
	c.LongestOutage, c.Outages = time.Minute, new(schedule.Outages)
	s, long, down := New(m, c), 0, 0
	for runs := 0; runs < 600; runs++ {
		if !s.Due() {
			s.Ran(50000)
			c.Outages.Ran(10*50000, 0) // as if there were many more, which pay for outages
			continue
		}
		played, finds, err := s.Run()
		if err != nil {
			t.Fatal(err)
		}
		outages := outagesOf(played)
		if len(outages) > 1 {
			t.Fatalf("two outages in\n%s", played.Format())
		}
		for _, step := range outages {
			switch {
			case step.For > c.LongestOutage:
				t.Fatalf("beyond the limit: %v", step)
			case step.When == nil:
			case step.For == scenario.Open:
				down++
			default:
				long++
			}
		}
		for _, f := range finds {
			if len(outagesOf(f.Scenario)) > 0 {
				t.Fatalf("a prefix with an outage:\n%s", f.Scenario.Format())
			}
		}
	}
	t.Logf("%d long outages, %d machines down", long, down)
	if long == 0 || down == 0 {
		t.Errorf("at states, %d long outages began and %d machines stayed down", long, down)
	}
}

func outagesOf(s *scenario.Scenario) (steps []scenario.Step) {
	for _, step := range s.Steps {
		if step.Outage {
			steps = append(steps, step)
		}
	}
	return steps
}

// swept returns the verbs and targets of all tries that fit at the first machine.
func swept(c *schedule.Spec, state schedule.State) map[string]bool {
	all, at, rng := map[string]bool{}, &Stop{State: state}, mutate.NewRNG(testseed.Of(1), 0, 0)
	for _, row := range rowsFor(c) {
		row := row
		if try := row.draw(rng, time.Second); try.fits(c, at) {
			a := try.action(c, at)
			all[fmt.Sprintf("%v %v/%v", a.Verb, a.Target, a.Other)] = true
		}
	}
	return all
}

func TestSweptTargets(t *testing.T) {
	all := fault.Kill | fault.Power | fault.Cut | fault.Slow
	for name, test := range map[string]struct {
		spec      schedule.Spec
		state     schedule.State
		has, lack []string
	}{
		"one server": {
			spec: schedule.Spec{Machines: []string{"a"}, Faults: all},
			has:  []string{"slow it/harness", "slow harness/it", "drop it/harness", "partition it/harness", "reset it/harness"},
			lack: []string{"slow it/peers", "reset harness/it"},
		},
		"three": {
			spec: schedule.Spec{Machines: three().Machines, Faults: all, Clients: true},
			has:  []string{"slow it/peers", "slow it/harness", "drop harness/it", "slow harness/b"},
		},
		"no clients": {
			spec: schedule.Spec{Machines: three().Machines, Faults: all},
			lack: []string{"slow it/harness", "drop harness/it"},
		},
		"b is down": {
			spec: schedule.Spec{Machines: three().Machines, Faults: all}, state: schedule.State{Down: 2, Off: 2},
			has:  []string{"powercut b/", "kill c/", "kill peers/"},
			lack: []string{"kill b/", "reset b/peers", "slowdisk b/"},
		},
		"c has no faults": {
			spec: schedule.Spec{Machines: three().Machines, Faults: all, Clients: true, Own: map[string]fault.Class{"c": 0}},
			has:  []string{"kill it/", "kill a b/", "partition it/b", "block b/a"},
			lack: []string{"kill c/", "kill all/", "kill peers/", "partition it/peers", "slow c/harness"},
		},
	} {
		got := swept(&test.spec, test.state)
		for want, tries := range map[bool][]string{true: test.has, false: test.lack} {
			for _, try := range tries {
				if got[try] != want {
					t.Errorf("%s: %s is swept: %v", name, try, !want)
				}
			}
		}
	}
}
