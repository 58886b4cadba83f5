//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// The stepper takes the steps of a run, and lets time pass.
type stepper struct {
	endings clock.Agenda

	checks    *check.Set
	clocks    *clock.Clocks
	current   *current
	faults    *faults
	ledger    *Ledger
	liars     *Liars
	network   *network.Network
	options   *Options
	passages  *passages
	processes *Processes
	recovery  *recovery
	tally     *Tally
	timeline  *timeline
	transport *transport
	triggers  *Triggers
	verdict   *Verdict
}

func (st *stepper) reset() { st.endings = st.endings[:0] }

// playStep takes a step of the run, and counts it.
func (st *stepper) playStep(s course.Step) {
	event := st.tally.Events
	st.tally.Events++
	st.tally.chronicler.beginStep()
	st.timeline.traceEvent(event)
	s.Resolve(st.triggers.it, st.current.all())
	if s.Verb == nemesis.Kill && st.options.isMoved(event) || !st.faults.admit(&s) {
		st.tally.Idle = append(st.tally.Idle, event)
		return
	}
	st.ledger.noteStep(&s)
	if !s.AtVisit { // or else its trigger has done so
		st.faults.weighFault(&s)
	}
	if s.Meets != "" { // the step is meant for one kind of message, which may not be the first on its link
		st.transport.deliverAhead(&s)
	}
	hadEffect := st.take(s)
	isFault := s.Needs(st.current.spec.Nodes) != 0
	if !hadEffect {
		st.tally.Idle = append(st.tally.Idle, event)
	} else if isFault {
		st.tally.noteFault(s.Verb, s.Crash)
	}
	if isFault {
		st.tally.chronicler.noteFault(&s)
	}
	switch {
	case s.Ends:
		st.scheduleEnd(&s, s.For)
	case s.Verb == nemesis.Delay && hadEffect: // so that the recovery, which ends all faults, waits for this one
		st.scheduleEnd(&s, s.By)
	}
}

// take takes a step, and reports whether it has had an effect.
func (st *stepper) take(s course.Step) bool {
	switch s.Verb {
	case nemesis.Wait:
		st.wait(s.Time)
		return true
	case nemesis.When:
		return st.await(s.Patience(st.current.spec.Timeout))
	case nemesis.Advance:
		st.advance(s.Nodes, s.Time)
		return s.Nodes != 0
	case nemesis.Deliver:
		return st.transport.deliver(s.Nodes, s.To, s.All)
	case nemesis.Lose, nemesis.Duplicate, nemesis.Reorder, nemesis.Postpone:
		if s.Kind != "" { // as in "lose every MsgApp"
			return st.transport.addFilter(s)
		}
		return st.transport.disturb(s)
	case nemesis.Hold, nemesis.Block, nemesis.Partition:
		isCut := st.transport.cut(s)
		if isCut {
			st.passages.notePartition(s.Nodes, s.To)
		}
		return isCut
	case nemesis.Reset:
		return st.transport.resetStreams(s)
	case nemesis.Release:
		return st.transport.release(s.Nodes, s.To, s.Kind)
	case nemesis.Heal:
		// Heal starts no node and ends no lie, so only these endings are still needed.
		st.endings = slices.DeleteFunc(st.endings, func(e clock.Ending) bool { return e.Step.Verb != nemesis.Start && st.liars.lieOf(e.Fault) == nil })
		return st.heal(st.current.all())
	case nemesis.Pause:
		return st.processes.onNodes(s.Nodes, (*machine).pause)
	case nemesis.Resume:
		return st.processes.onNodes(s.Nodes, (*machine).resume)
	case nemesis.Kill:
		if s.AtVisit { // the trigger has planned the crash already, so only report whether it has happened
			return st.processes.onNodes(s.Nodes, func(m *machine) bool { return st.processes.crashed.Has(m.id) && !m.crashAwaitsCall() })
		}
		return st.processes.onNodes(s.Nodes, func(m *machine) bool { return m.kill(s.Crash) })
	case nemesis.Start:
		return st.processes.onNodes(s.Nodes, (*machine).start)
	case nemesis.Do:
		return st.processes.onNodes(s.Nodes, func(m *machine) bool { return st.request(m, s.Op, s.Args) })
	case nemesis.Delay: // the trigger has delayed the goroutine already
		hasDelayed := st.triggers.hasDelayed
		st.triggers.hasDelayed = false
		return hasDelayed
	}
	if s.Verb.Is(nemesis.Trouble) {
		return st.faults.addTrouble(s, st.tally.currentStep())
	}
	return s.Verb.IsLie() && st.liars.addLie(s)
}

// heal ends the faults of the nodes and of the links between them, and all delays. It reports whether there were any.
func (st *stepper) heal(nodes course.Set) bool {
	released := st.transport.release(nodes, nodes, network.AnyKind)
	canceled := st.processes.onNodes(nodes, (*machine).cancelCrash)
	resumed := st.processes.onNodes(nodes, (*machine).resume)
	hadTroubles := len(st.faults.troubles) > 0
	// A trigger may have begun the fault of a later step already.
	st.faults.troubles = slices.DeleteFunc(st.faults.troubles, func(t trouble) bool { return t.event <= st.tally.currentStep() })
	woken := st.processes.onNodes(st.current.all(), (*machine).endDelays)
	return released || canceled || resumed || hadTroubles || woken
}

// advance lets time pass for some nodes, while the network stands still.
func (st *stepper) advance(nodes course.Set, d time.Duration) {
	if probe.Tracing() {
		st.timeline.traceAdvance(nodes, d)
	}
	for id := range nodes.Each {
		st.checks.Observe(check.Event{Kind: check.Heard, Node: id, Peers: st.current.all()}) // nothing looks at their silences meanwhile
	}
	for d > 0 && !st.verdict.over {
		passed := min(d, st.processes.untilTimer(nodes))
		st.clocks.Tick(nodes, passed)
		before := st.clocks.Ahead()
		st.processes.fire(nodes)
		worked := st.clocks.Ahead() - before
		d -= passed + worked
	}
}

// wait lets time pass for all nodes and the network. Messages arrive at the multiples of the latency, so two waits
// are the same as one wait of their sum.
func (st *stepper) wait(d time.Duration) {
	n := st.network
	latency := st.current.latency()
	for d > 0 && !st.triggers.mustStop() {
		limit := min(d, st.endings.Until(st.clocks.Now()), st.faults.untilSeriesChanges())
		if n.Links.InFlight() > 0 {
			untilDelivery := latency - st.clocks.Now()%latency
			limit = min(limit, untilDelivery)
		}
		passed := st.clocks.Pass(limit, st.processes.untilTimer(st.current.all()), latency)
		d -= passed
		st.tally.chronicler.pass(passed)
		st.faults.passSeries(passed)
		st.faults.passMildness(passed)
		st.faults.passHealth(passed)
		if passed > 0 && st.checks.Hears(check.TimePassed) {
			st.checks.Observe(check.Event{Kind: check.TimePassed, Lasted: passed})
		}
		reachedDelivery := passed > 0 && st.clocks.Now()%latency == 0
		if reachedDelivery {
			const allMessages = true
			before := n.Links.InFlight()
			st.transport.deliver(st.recovery.punctualSenders(), st.current.all(), allMessages)
			st.transport.noteDelivery(before)
		}
		st.processes.fire(st.current.all())
		st.endFaults()
		st.endSeries()
	}
}

// takeSteps plays the steps of the course, and asks the guide for more when they run out. Then it waits for the end of
// all faults that have a duration.
func (st *stepper) takeSteps() {
	c := st.current.course
	for i := 0; !st.verdict.over; i++ {
		if i == len(c.Steps) && st.current.guide != nil {
			st.current.guide.Next()
			st.triggers.noteChange(i)
		}
		if i == len(c.Steps) {
			break
		}
		st.triggers.inCue, st.triggers.cueBegan = c.Steps[i].IsCue(), st.clocks.Now()
		st.playStep(c.Steps[i])
		if st.triggers.inCue {
			st.triggers.watchNext()
		}
		probe.Step()
	}
	st.triggers.stepsOver = true
	if n := len(st.endings); n > 0 && !st.verdict.over {
		left := st.endings[n-1].At - st.clocks.Now()
		st.timeline.traceLastWait(left)
		st.wait(left)
	}
}

// scheduleEnd schedules the steps that end the fault of the current step after some time.
func (st *stepper) scheduleEnd(fault *course.Step, after time.Duration) {
	for s := range fault.Endings {
		st.endings.Add(clock.Ending{At: st.clocks.Now() + after, Step: s, Fault: st.tally.currentStep()})
	}
	st.endFaults()
}

// endFaults takes the scheduled steps that are due.
func (st *stepper) endFaults() {
	for st.endings.Until(st.clocks.Now()) == 0 && !st.triggers.mustStop() {
		e := st.endings.Take()
		if e.Step.Verb == nemesis.Expire {
			st.faults.expire(e.Fault)
		} else if st.take(e.Step) {
			st.timeline.traceEnding(e.Step)
			// The release of a cut also ends other faults of its links, and then its step has had an effect.
			if e.Step.Verb == nemesis.Release && e.Step.Kind == "" {
				st.tally.unlistIdle(e.Fault)
			}
		}
	}
}

// request calls an operation, and reports whether the node was there to take it.
func (st *stepper) request(m *machine, op, args int) bool {
	if !m.serves() || !st.processes.Callees(op).Has(m.id) {
		return false
	}
	r := Request{ID: uint64(len(st.checks.History.Requests) + 1), spec: st.current.spec, verdict: st.verdict, op: op, args: args}
	st.ledger.addRequest(st.ledger.achievement())
	m.process.tell(check.Event{Kind: check.Requested, Request: r.ID, Op: op, IsBusy: m.isBusy()})
	st.tally.Ops[op].Called++
	if st.current.guide != nil && !st.recovery.begun {
		st.current.guide.Call(op, m.id)
	}
	if probe.Tracing() {
		m.traceRequest(r)
	}
	st.passages.noteRequest(probe.PlaceRequest, m.id, r.ID)
	if m.isBusy() || len(m.backlog) > 0 {
		m.backlog = append(m.backlog, backlogged{at: m.now(), request: r})
	} else {
		m.serve(r)
	}
	return true
}

// endSeries ends all faults if the series has reached the bound.
func (st *stepper) endSeries() {
	if st.faults.series.isSpent || st.faults.untilSeriesChanges() > 0 || st.triggers.mustStop() {
		return
	}
	st.faults.series.isSpent = true
	if st.faults.isDisturbed() {
		st.tally.Shortened = true
		st.faults.series.calm = 0
		st.timeline.traceSpent()
		st.take(course.Step{Verb: nemesis.Heal})
		st.take(course.Step{Verb: nemesis.Start, Nodes: st.current.all()})
	}
}

// await lets time pass until the trigger of the current step has come, and reports whether it has.
func (st *stepper) await(patience time.Duration) bool {
	st.wait(patience)
	st.triggers.it = st.triggers.cameOn
	return st.triggers.it != 0
}
