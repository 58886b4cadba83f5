//go:build go1.27

package player

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// harnessWith returns a harness outside the simulator, with one server and some faults. Its parts can be asked what needs
// no call of the simulator.
func harnessWith(faults ...compiled.Injection) *Harness {
	h := &Harness{Spec: &spec.Spec{Machines: make([]spec.Machine, 1)}, names: spec.Roster{"harness", "a"}, block: new(control.Block)}
	h.script = &h.block.Script
	h.connect()
	h.plan.faults = faults
	return h
}

func TestWhenAClusterIsReady(t *testing.T) {
	const s = time.Second
	h := harnessWith()
	want := func(when string, since time.Duration) {
		t.Helper()
		if got := h.readiness.clusterReadySince(); got != since {
			t.Errorf("%s: ready since %v, want %v", when, got, since)
		}
	}
	h.machines.lives[1].up = true
	want("after its start", 0)
	h.readiness.served = 3 * s
	want("after an answer", 3*s)
	h.block.Credit.Listened[1] = int64(2 * s)
	want("after it has listened", 2*s)
	h.Machines[0].Readiness = []string{"serving"}
	want("before it has printed its text", 0)
	h.machines.lives[1].announced = 4 * s
	want("after that", 4*s)
}

func TestStepsFollowALateStart(t *testing.T) {
	const s = time.Second
	h := harnessWith()
	h.script.Ready, h.block.Status.Ready = 2*s, 5*s
	for _, c := range []struct {
		step           compiled.Step
		previous, want time.Duration
	}{
		{compiled.Step{At: s}, 0, s},
		{compiled.Step{At: 3 * s}, 0, 6 * s},
		{compiled.Step{At: 2 * s, Relative: true}, s, 6 * s},
		{compiled.Step{At: 2 * s, Relative: true}, 6 * s, 8 * s},
	} {
		if got, _ := h.following.dueTime(&c.step, c.previous); got != c.want {
			t.Errorf("%v (relative: %v) after a step at %v is due at %v, want %v", c.step.At, c.step.Relative, c.previous, got, c.want)
		}
	}
}

func TestTheLatestHolderOfAState(t *testing.T) {
	const role, leader, follower = 1, 2, 3
	h := harnessWith()
	h.changed = make(chan struct{})
	for _, m := range []int{1, 2, 3} {
		h.triggers.take(holding{machine: m, name: role, value: leader})
	}
	h.triggers.take(holding{machine: 1, name: role, value: follower})
	if all, latest := h.triggers.holders(role, leader); all != spec.Only(2)|spec.Only(3) || latest != spec.Only(3) {
		t.Errorf("the leaders are %b, and the latest is %b", all, latest)
	}
	h.triggers.forget(3)
	if _, latest := h.triggers.holders(role, leader); latest != spec.Only(2) {
		t.Errorf("after a crash the latest leader is %b", latest)
	}
}
