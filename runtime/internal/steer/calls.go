package steer

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A caller is the part of a run that calls operations. Without any it has no swarm.
type caller struct {
	swarm   *operation.Swarm
	density int         // of densityScale timed steps, how many are calls
	pace    fault.Range // from a call to the next step

	// Of the current round:
	varies  *sequence
	planned []playedCall // what is left of that
	due     int          // further calls

	rounds []round                      // the first begins after the run's prefix
	notes  *[scenario.MaxSteps]callNote // by step
}

// A callNote is what a run has noticed of a call.
type callNote struct {
	fruitful  bool    // something new has come after it
	inherited bool    // it repeats such a call of a sequence
	late      bool    // it had not returned by the next step
	gaps      []int32 // that it has reached
}

const densityScale = 16

// The densities that a run of faults draws from, by what else makes the servers work.
var (
	onlyBackground = []int{0, 0, 0, 4}
	fewOperations  = []int{0, 0, 3, 8}
	wideAPI        = []int{0, 4, 8, 13}
	withoutClients = []int{8, 13, 14, 15}
)

// paces has the times between calls that a run draws from.
var paces = []fault.Range{
	fault.Times(200*time.Microsecond, 5*time.Millisecond),
	fault.Times(200*time.Microsecond, 5*time.Millisecond),
	fault.Times(time.Millisecond, 50*time.Millisecond),
	fault.Times(5*time.Millisecond, 300*time.Millisecond),
}

// afterPause follows one call in pauseOneIn, for what servers do later by a timer.
var afterPause = fault.Times(200*time.Millisecond, 3*time.Second)

const (
	pauseOneIn = 32

	// One call in so many is not waited for, and fewer of a sequence.
	overlapOneIn, plannedOverlapOneIn = 4, 16

	aimOneIn = 2 // calls, and faults after a call, is on the machine of the last move

	// About meanEdits calls of a sequence are left out, varied, or follow a new one.
	meanEdits = 2

	// A run of operations may cost longCalls times what a run of faults may.
	longCalls = 3

	// While a cluster recovers from its faults, each call without an answer doubles the wait for the next.
	leastBackOff, mostBackOff = 100 * time.Millisecond, 3200 * time.Millisecond
)

// planSequence lets most rounds begin with a sequence. A run of faults may need that too: among them
// few calls succeed, and they would have no objects to break.
func (s *Search) planSequence(r *run) {
	if r.varies, r.planned = s.sequences.pick(s.RNG), nil; r.varies != nil {
		r.planned = r.varies.calls
	}
}

// beginCalls chooses how the run calls the operations of its cluster.
func (r *run) beginCalls() {
	if len(r.Operations) == 0 {
		r.planned, r.due = nil, 0
		r.beginFaults()
		return
	}
	for _, o := range r.Operations {
		r.tally.Declare(o.Name)
	}
	first := 0
	if r.from != nil {
		first = len(r.from.Steps) - 1
	}
	r.notes = new([scenario.MaxSteps]callNote)
	if r.beginRound(first); r.arm != armCalls {
		r.density = oneOf(r.RNG, workloadOf(r.Spec).densities)
	}
}

// noteSetUp takes the time at which a run was set up. Faults delay that, so a later time counts little.
func (s *Search) noteSetUp(at time.Duration) {
	const drift = 16
	if at != 0 && (s.setUp == 0 || at < s.setUp+s.setUp/drift) {
		s.setUp = at
	} else if at != 0 {
		s.setUp += s.setUp / drift
	}
}

// afterSetUp moves the first step of a run that begins with calls behind the set-up. Calls that wait
// for that would all be made at once.
func (r *run) afterSetUp(first *scenario.Step) {
	ready := r.setUp
	if r.Startup > ready {
		ready = r.Startup
	}
	if r.callsLeft() > 0 && first.At < ready {
		first.At = (ready + first.At%time.Second).Round(time.Millisecond)
	}
}

// callsLeft returns how many more a run of operations makes.
func (c *caller) callsLeft() int { return len(c.planned) + c.due }

// callsNow reports whether the timed step at which the run stands is a call.
func (r *run) callsNow() bool {
	if r.awaitsRival() {
		return false
	}
	if r.callsLeft() > 0 {
		return !r.injectsAmongCalls(2)
	}
	return r.density > 0 && r.RNG.Intn(densityScale) < r.density
}

// injectsAmongCalls reports whether an injection comes before the next of the calls that are left. A run
// of operations spreads its injections among them, with fewer in its sequence. The others begin after it.
func (r *run) injectsAmongCalls(oneIn int) bool {
	if r.arm != armCalls || r.left <= 0 {
		return false
	}
	if len(r.planned) > 0 {
		oneIn *= 4
	}
	return r.RNG.Intn(oneIn*r.callsLeft()+r.left) < r.left
}

// call makes a call the action of a timed step. It returns what to wait for next, and how long.
func (r *run) call() (phase, time.Duration) {
	c, planned := r.plannedCall()
	if !planned {
		if c = r.drawCall(r.callee()); r.due > 0 && len(r.planned) == 0 {
			r.due--
		}
	}
	r.last().Action, r.tried = c.Action(), nil
	r.Restrict(&r.last().Action, r.at.It)
	wait := r.waitAfter(c, planned)
	if r.callsLeft() > 0 && r.injectsAmongCalls(1) || r.callsLeft() == 0 && r.left > 0 && !r.callsNow() {
		return seeking, wait
	}
	return calling, wait
}

// waitAfter returns the time from a call to the next step. Most calls have the time to return, so
// that the search knows what they have made. The others overlap.
func (r *run) waitAfter(c operation.Call, planned bool) time.Duration {
	wait := r.pace.Time(r.RNG)
	switch {
	case !r.repeating && r.RNG.Intn(pauseOneIn) == 0:
		return afterPause.Time(r.RNG)
	case r.repeating || planned && r.RNG.Intn(plannedOverlapOneIn) > 0 || r.RNG.Intn(overlapOneIn) > 0:
		return wait + r.tally.Latency(c.Name) + r.backOff()
	}
	return wait
}

// backOff returns a further wait after a call, if no fault is in force and the latest calls have no
// answer. The cluster may be electing a leader, and a round would spend all its calls on timeouts.
func (r *run) backOff() (wait time.Duration) {
	if r.at.Now < r.faultsEnd || r.faultsEnd == 0 {
		return 0
	}
	unanswered := 0
	for i := len(r.s.Steps) - 2; i >= 0 && r.at.Calls[i] != operation.Succeeded && wait < mostBackOff; i-- {
		if r.s.Steps[i].Verb == scenario.Do && r.notes[i].late {
			if unanswered++; unanswered >= 2 {
				wait = leastBackOff << uint(unanswered-2)
			}
		} else if r.s.Steps[i].Verb == scenario.Do {
			break
		}
	}
	return wait
}

// plannedCall takes the next call of the sequence that the run varies. It reports false if a new
// one comes first. A round that repeats the sequence of a gap changes nothing.
func (r *run) plannedCall() (c operation.Call, ok bool) {
	const insert, skip, vary, none = 0, 1, 2, 3
	for len(r.planned) > 0 && !ok {
		edit, next := r.RNG.Intn(none*(1+len(r.varies.calls)/meanEdits)), &r.planned[0]
		if r.repeating {
			edit = none
		} else if edit == insert {
			break
		}
		c, ok = r.swarm.Repeat(next.Call, edit == vary)
		ok = ok && edit != skip && r.indexOf(c.Machine) >= 0
		r.planned, r.notes[len(r.s.Steps)-1].inherited = r.planned[1:], ok && next.fruitful
	}
	return c, ok
}

// drawCall draws the next call of the run.
func (r *run) drawCall(machine string) operation.Call {
	return r.swarm.Next(r.callsSoFar(), machine, r.lastMachine())
}

// drawRival draws a call that comes while a goroutine is delayed. That may be serving the latest one.
func (r *run) drawRival(machine string) operation.Call {
	before := r.callsSoFar()
	if n := len(before); n == 0 || !r.sweeps && before[n-1].Status != operation.Running {
		return r.drawCall(machine)
	}
	return r.swarm.Rival(before, machine)
}

func (r *run) callsSoFar() (all []operation.Call) {
	for i := range r.s.Steps[:len(r.s.Steps)-1] {
		if step := &r.s.Steps[i]; step.Verb == scenario.Do {
			c := callOf(step)
			c.Status = r.at.Calls[i]
			all = append(all, c)
		}
	}
	return all
}

// callOf returns the call of a step. It has no machine if the step names none.
func callOf(s *scenario.Step) operation.Call {
	c := operation.Call{Name: s.Name, Args: s.Args}
	if len(s.Target.Names) > 0 {
		c.Machine = s.Target.Names[0]
	}
	return c
}

// callee returns the machine of a timed call: that of the last move, or any. A call to one that is down
// shows little, so that has to be drawn twice.
func (r *run) callee() string {
	m := r.indexOf(r.lastMachine())
	if m < 0 || r.RNG.Intn(aimOneIn) > 0 {
		m = r.RNG.Intn(len(r.Machines))
	}
	if r.at.Down>>uint(m)&1 != 0 {
		m = r.RNG.Intn(len(r.Machines))
	}
	return r.Machines[m]
}

// lastMachine returns the server of the latest move, or "".
func (r *run) lastMachine() string {
	for i := len(r.s.Steps) - 2; i >= 0; i-- {
		switch s := &r.s.Steps[i]; {
		case len(s.Target.Names) == 1 && s.Target.Names[0] != scenario.Clients:
			return s.Target.Names[0]
		case s.When.Window():
			return s.When.On.Names[0]
		case s.When != nil && r.at.It >= 0:
			return r.Machines[r.at.It]
		}
	}
	return ""
}

func (r *run) indexOf(machine string) int {
	for i, name := range r.Machines {
		if name == machine {
			return i
		}
	}
	return -1
}

// injectAfterCall makes a fault of the machine that was just called the action of a timed step. It
// reports false if there is no such call, or the fault is to be any.
func (r *run) injectAfterCall() bool {
	n := len(r.s.Steps)
	if n < 2 || r.s.Steps[n-2].Verb != scenario.Do || r.RNG.Intn(aimOneIn) > 0 {
		return false
	}
	at, try := r.at, r.followUp()
	if at.It = r.indexOf(r.lastMachine()); at.It < 0 || !try.fits(r.Spec, &at) {
		return false
	}
	a := try.action(r.Spec, &at)
	for _, t := range []*scenario.Target{&a.Target, &a.Other} {
		switch {
		case t.Kind == scenario.It:
			*t = scenario.Machines(r.Machines[at.It])
		case t.Kind == scenario.Peers && t == &a.Target: // as the far end it needs no trigger
			*t = scenario.Machines(append(r.Machines[:at.It:at.It], r.Machines[at.It+1:]...)...)
		}
	}
	r.last().Action = a
	return true
}

// noteFind credits the latest call with something new that has come while a step waited.
func (r *run) noteFind(step int) {
	for i := step - 1; r.swarm != nil && i >= r.rounds[0].first; i-- {
		if i < len(r.s.Steps) && r.s.Steps[i].Verb == scenario.Do {
			r.notes[i].fruitful = true
			return
		}
	}
}
