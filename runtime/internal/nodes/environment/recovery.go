//go:build go1.27

package environment

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
)

// A recovery is the end of a run, in which the faults are over and the checks of liveness have to come true. If the
// input names nodes that stay away, the other nodes first have to recover without them. That finds stalls which the
// return of a node would hide. The last phase has all nodes.
//
// Requests can hide a stall too, as a new write brings a lost one along. So a phase may first have to succeed with
// fewer requests, or with none; see [check.Declared.First].
type recovery struct {
	recoveryState
	phase

	checks    *check.Set
	clocks    *clock.Clocks
	current   *current
	faults    *faults
	learned   *Learned
	network   *network.Network
	options   *Options
	processes *Processes
	scheduler *goroutines.Scheduler
	stepper   *stepper
	tally     *Tally
	timeline  *timeline
	trail     *Trail
	transport *transport
	triggers  *Triggers
	verdict   *Verdict
	watchdog  *watchdog
}

type recoveryState struct {
	begun        bool
	random       rand.PCG
	firstBeganAt time.Duration // healedAt of the first phase
	turns        int           // counts the calls of askNext

	// arrivedAt has when each kind of message has last arrived. It is nil until half the time to recover is over,
	// which few runs see.
	arrivedAt map[string]time.Duration

	countsTraffic, namesTraffic bool // awaitQuiet wants to hear of each message, and of its name
}

// A phase is the recovery of some nodes.
type phase struct {
	present course.Set     // the nodes that take part
	ids     []int          // the honest ones among them, as a list for c.Quorum
	demands *check.Demands // for which it makes requests now
	passed  []check.Part   // that have ended in a known failure

	beganAt    time.Duration // on the clock that is furthest
	healedAt   time.Duration // the same on the network's clock
	firstTasks int           // Tally.Tasks at that time

	lastAsked int // the node that askNext has chosen last, or -1
}

func (r *recovery) reset() { r.recoveryState = recoveryState{} }

// pollsPerTimeout is how often the recovery evaluates its checks.
const pollsPerTimeout = 4

// waitedAt returns how long a check has been waited for at a poll.
func (r *recovery) waitedAt(poll int) time.Duration {
	return time.Duration(poll) * r.current.spec.Timeout / pollsPerTimeout
}

// settle ends the faults, and waits for the checks of liveness.
func (r *recovery) settle() {
	if !r.verdict.over {
		r.playRecovery()
	}
	r.judgeOverflow()
	r.checks.Observe(check.Event{Kind: check.Ended})
}

func (r *recovery) playRecovery() {
	r.beginRecovery()
	if r.current.away != 0 {
		r.timeline.traceRecovery(r.current.away)
		r.faults.mildness.isOver = true
		rest := r.current.all() &^ r.current.away
		r.transport.cut(course.Step{Verb: nemesis.Partition, Nodes: r.current.away, To: rest})
		r.tally.Away = r.recoverWith(rest)
	}
	if !r.verdict.over {
		r.timeline.traceRecovery(0)
		if r.recoverWith(r.current.all()) && r.awaitQuiet() {
			r.linger()
			r.watchdog.awaitLocks()
			r.noteStarting()
			r.noteQuorum()
		}
		if !r.verdict.over {
			r.trail.noteWaiters(r.current.honest(r.present), false)
		}
		r.stopNodes() // also without a quorum
	}
	r.trail.noteWaitings()
}

func (r *recovery) beginRecovery() {
	r.begun = true
	r.turns = 0
	r.firstBeganAt = r.clocks.Now()
	r.random.Seed(r.current.seed, 0)
}

// recoverWith is a phase of the recovery. It reports whether all checks have been true.
func (r *recovery) recoverWith(present course.Set) bool {
	r.beginPhase(present)
	if first := r.current.spec.Checks.First; first != nil {
		if !r.awaitChecks(first) {
			return false
		}
		if isIdle := len(first.Repeated) == 0; isIdle && !r.someAway() {
			if r.current.spec.Checks.Stop != nil { // nodes stop only once, and a request might free a goroutine that would stay
				return true
			}
			if !r.awaitQuiet() {
				return false
			}
		}
	}
	return r.awaitChecks(&r.current.spec.Checks.Demands)
}

// beginPhase ends the faults of some nodes, and starts those that are down.
func (r *recovery) beginPhase(present course.Set) {
	r.demands = &r.current.spec.Checks.Demands
	r.passed = r.passed[:0]
	r.faults.series = series{}
	r.present = present
	r.ids = r.ids[:0]
	for id := range r.current.honest(present).Each {
		r.ids = append(r.ids, id)
	}
	r.lastAsked = -1
	r.beganAt = r.clocks.Of(r.clocks.Furthest())
	r.healedAt = r.clocks.Now()
	r.firstTasks = r.tally.Tasks
	r.stepper.heal(present)
	r.processes.onNodes(present, (*machine).start)
}

// awaitChecks waits for some demands, and then for the final checks. It reports whether all have been true.
func (r *recovery) awaitChecks(demands *check.Demands) bool {
	r.demands = demands
	log := &r.checks.History.Log
	work := r.newPoll(check.Work, 0)
	work.Demands, work.OldRequests = demands, len(r.checks.History.Requests)
	// The first decision may have been under way already, so only the second shows that the protocol still works.
	for range 2 {
		work.FirstNewSlot, work.OldDecisions = log.End, log.Len()
		r.tally.chronicler.noteWork()
		if !r.awaitWork(work) {
			return false
		}
	}
	return r.awaitFinalState()
}

// awaitWork makes requests until the members have done their work, and reports whether they have.
func (r *recovery) awaitWork(work *check.Poll) bool {
	next := 0 // the poll at which to make the next requests
	for poll := 0; !r.verdict.over; poll++ {
		r.awaitSleepers()
		members := r.members()
		work.Members, work.Passed = members, r.passed
		stall := r.checks.Poll(work)
		if stall == nil {
			return true
		}
		if r.giveUpIfDue(poll, stall) {
			break
		}
		if poll == next {
			r.askNext(r.toAsk(members, poll))
			next += r.pauseAfter(poll)
		}
		r.stepper.wait(r.current.spec.Timeout / pollsPerTimeout)
	}
	return false
}

// pauseAfter returns the number of polls until the next requests. Clients back off at random, because steady requests
// can keep proposers interrupting each other for ever. The longest pause grows with time, up to three timeouts.
func (r *recovery) pauseAfter(poll int) int {
	longest := min(1+poll/(2*len(r.processes.machines)), 3*pollsPerTimeout)
	return 1 + int(r.random.Uint64()%uint64(longest))
}

// toAsk returns the nodes that get the requests of a poll. If the members alone do not get the work done, the others
// may be their clients.
func (r *recovery) toAsk(members course.Set, poll int) course.Set {
	if r.waitedAt(poll) >= r.current.spec.Recovery/4 {
		return r.current.honest(r.present)
	}
	return members
}

// askNext calls the repeated operations on the member whose turn it is, with the first value of each argument. An
// operation that is limited to some nodes goes to those in turn.
func (r *recovery) askNext(members course.Set) {
	later := members &^ course.AllOf(r.lastAsked+1) // the members with a higher number
	if later != 0 {
		members = later
	}
	if members == 0 {
		return
	}
	r.lastAsked = members.First()
	// An operation may cancel the previous operation on its node. Rotate their order, so that each is sometimes last.
	ops := r.demands.Repeated
	first := int(r.random.Uint64() % course.MaxOps)
	for i := range ops {
		r.tally.RecoveryHasAsked = true
		call := course.Step{Verb: nemesis.Do, Nodes: course.Only(r.lastAsked), Op: ops[(first+i)%len(ops)]}
		if on := r.current.spec.Ops[call.Op].On; on != 0 {
			call.Nodes = r.current.honest(on & r.present).Nth(r.turns)
		}
		r.stepper.take(call)
	}
	r.turns++
}

// awaitFinalState waits without requests until the final checks have been true for a whole timeout, and reports whether
// they have. A single poll could come before a message that makes the replicas differ again.
func (r *recovery) awaitFinalState() bool {
	hasFinalChecks := r.current.spec.Checks.State != nil || len(r.current.spec.Checks.Finally) > 0 || r.current.spec.Checks.Returns || r.checks.History.HasStreams()
	if !hasFinalChecks && r.demands.Progress {
		return true // awaitWork has already given the messages in flight time to arrive
	}
	inARow := 0 // the polls at which the checks have been true
	for poll := 0; !r.verdict.over; poll++ {
		r.awaitSleepers()
		r.tally.chronicler.noteFinalState()
		final := r.newPoll(check.FinalState, r.members())
		if stall := r.checks.Poll(final); stall == nil {
			inARow++
		} else {
			inARow = 0
			if r.giveUpIfDue(poll, stall) {
				return false
			}
		}
		if inARow > pollsPerTimeout {
			r.tally.Settled = r.tally.Settled || final.HadSubject
			return true
		}
		r.stepper.wait(r.current.spec.Timeout / pollsPerTimeout)
	}
	return false
}

// newPoll returns a poll of the current phase.
func (r *recovery) newPoll(stage check.Stage, members course.Set) *check.Poll {
	return &check.Poll{
		Stage: stage, Present: r.present, Members: members, SomeAway: r.someAway(), Passed: r.passed,
	}
}

// punctualSenders returns the nodes whose messages arrive now. In the recovery, one node is sometimes a little late,
// because nodes in perfect step can split their votes for ever. Real networks have enough jitter to prevent that.
func (r *recovery) punctualSenders() course.Set {
	if !r.begun {
		return r.current.all()
	}
	// Only every second delivery has a late node, so that no message is late twice.
	delivery := r.clocks.Now() / r.current.latency()
	if delivery%2 == 0 {
		return r.current.all()
	}
	late := int(r.random.Uint64() % uint64(len(r.processes.machines)))
	return r.current.all() &^ course.Only(late)
}

// noteStarting notes the nodes that are stuck in Start, and so have taken no part in the checks.
func (r *recovery) noteStarting() {
	for id := range r.current.honest(r.current.all()).Each {
		if m := &r.processes.machines[id]; m.process != nil && len(m.delays) == 0 && m.node == nil && r.tally.Waived == "" {
			r.tally.Starting |= course.Only(id)
		}
	}
}

// awaitSleepers lets up to a timeout pass, until no node without goroutines sleeps in the middle of a task.
func (r *recovery) awaitSleepers() {
	for left := r.current.spec.Timeout; left > 0 && !r.verdict.over; {
		d := time.Duration(0)
		for id := range r.present.Each {
			if m := &r.processes.machines[id]; m.isBusy() {
				d = max(d, m.nextDelayEnd()-m.now(), time.Microsecond)
			}
		}
		if d == 0 {
			return
		}
		r.stepper.wait(min(d, left))
		left -= d
	}
}

// linger lets a run that has passed go on for as long as the experiment asks, so that it compares with one that stalls.
func (r *recovery) linger() {
	x := &r.options.Experiment
	next := 0
	for poll := 0; r.clocks.Now()-r.firstBeganAt < x.Until && !r.verdict.over; poll++ {
		if x.Requests && poll == next {
			r.askNext(r.members())
			next += r.pauseAfter(poll)
		}
		r.stepper.wait(r.current.spec.Timeout / pollsPerTimeout)
	}
}

// hasPassed reports whether a part of a check has ended in a known failure, in this phase of the recovery.
func (r *recovery) hasPassed(name string, part int) bool {
	return slices.Contains(r.passed, check.Part{Check: name, Index: part})
}
