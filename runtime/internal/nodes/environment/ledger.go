//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/disk"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Ledger says what the steps of a run have achieved, for example that a partition has stopped a message. Comparing it
// with a saved scenario shows whether the steps still test the same thing. Only [World.Follow] keeps a ledger, so a
// search does not pay for it.
type Ledger struct {
	entries

	checks    *check.Set
	clocks    *clock.Clocks
	current   *current
	messages  *messages
	network   *network.Network
	processes *Processes
	tally     *Tally
	triggers  *Triggers
}

type entries struct {
	Steps  []Achievement // for each step of the course
	Names  []string      // the kinds of message that were sent, the files that were written or synced, and the callbacks
	Places []string      // the locks and channels that nodes have passed, if a trigger waits for one

	on       bool                                           // this run keeps the ledger
	requests []servedRequest                                // indexed by ID-1
	acts     int                                            // how often nodes have sent, written, synced or set a timer
	sent     []sending                                      // in order of time
	visited  []bool                                         // indexed by State.Index
	unseen   []*scenario.Lie                                // whose fields no message has had yet
	cutBy    [course.MaxNodes][course.MaxNodes]*Achievement // the latest step that has cut each link
}

// An Achievement is what one step has achieved.
type Achievement struct {
	Effects scenario.Effects

	// Met names what the step has acted on: kinds of message, such as "MsgApp". For a crash that has prevented a
	// write or a sync, it has the name of the file.
	Met []string

	Rejected   bool // a node has rejected the step's request
	WasDelayed bool // the node was delayed when it got the request, so what it does for it may come later
	Exited     bool // a node of the step was down because it had called Exit

	at       time.Duration // when the step acted
	from, to course.Set    // the senders and receivers of its links
}

type sending struct {
	at       time.Duration
	from, to int
	kind     string
}

// maxSendings bounds the memory of a ledger.
const maxSendings = 1 << 14

func (l *Ledger) reset() {
	if l.on {
		l.entries = entries{Steps: l.Steps[:0], Names: l.Names[:0], Places: l.Places[:0], sent: l.sent[:0], visited: l.visited[:0]}
	}
}

func (l *Ledger) open(steps []course.Step) {
	l.on = true
	l.Steps = append(l.Steps, make([]Achievement, len(steps))...)
	for i := range steps {
		if lie := steps[i].Lie; lie != nil && lie.Field != "" {
			l.unseen = append(l.unseen, lie)
		}
	}
}

// FirstSend returns when the first message was sent, or 0. It leaves out the microseconds that the sender has worked.
func (l *Ledger) FirstSend() time.Duration {
	if len(l.sent) == 0 {
		return 0
	}
	return l.sent[0].at.Round(100 * time.Microsecond)
}

// Misses returns how far the step at an index would have to move in time to meet a message of a kind on its links. The
// result has the negative distance to the previous message and then the distance to the next, if these exist. The kind
// "" matches any message.
func (l *Ledger) Misses(index int, kind string) (distances []time.Duration) {
	a := &l.Steps[index]
	var toPrevious, toNext time.Duration
	for _, s := range l.sent {
		isOnLink := a.from.Has(s.from) && a.to.Has(s.to)
		hasKind := kind == network.AnyKind || s.kind == kind
		if !isOnLink || !hasKind {
			continue
		}
		if s.at < a.at {
			toPrevious = s.at - a.at
		}
		if s.at > a.at {
			toNext = s.at - a.at
			break
		}
	}
	if toPrevious != 0 {
		distances = append(distances, toPrevious)
	}
	if toNext != 0 {
		distances = append(distances, toNext)
	}
	return distances
}

// SendsAfter returns the first four times after each step at which messages were sent, as one sorted list without
// duplicates. The times of the steps have to be sorted.
func (l *Ledger) SendsAfter(stepTimes []time.Duration) (sends []time.Duration) {
	const sendsPerStep = 4
	nextStep := 0
	wanted := 0 // how many more times to collect for the latest step
	for i, s := range l.sent {
		for nextStep < len(stepTimes) && stepTimes[nextStep] < s.at {
			nextStep++
			wanted = sendsPerStep
		}
		isNewTime := i == 0 || l.sent[i-1].at < s.at
		if wanted > 0 && isNewTime {
			sends = append(sends, s.at)
			wanted--
		}
	}
	return sends
}

// Visited reports whether any node has visited a state. Only a run with triggers notes visits.
func (l *Ledger) Visited(s *states.State) bool { return s.Index < len(l.visited) && l.visited[s.Index] }

func (l *Ledger) noteVisit(s *states.State) {
	if !l.on {
		return
	}
	for len(l.visited) <= s.Index {
		l.visited = append(l.visited, false)
	}
	l.visited[s.Index] = true
}

// achievement returns the ledger's entry for the current step. It returns nil without a ledger, during a step that only
// waits, and after the last step.
func (l *Ledger) achievement() *Achievement {
	if !l.on || l.triggers.inCue || l.triggers.stepsOver {
		return nil
	}
	return &l.Steps[l.tally.currentStep()]
}

// noteStep fills in the entry of a step that is about to act.
func (l *Ledger) noteStep(s *course.Step) {
	a := l.achievement()
	if a == nil {
		return
	}
	a.at = l.clocks.Now()
	a.from = s.Nodes
	a.to = s.To
	for id := range s.Nodes.Each {
		a.Exited = a.Exited || l.processes.machines[id].hasExited
	}
	fault := s.Needs(l.current.spec.Nodes)
	nodesHaveWorked := l.tally.hasOutcome() // they have decided or answered something
	if fault != 0 && nodesHaveWorked {
		a.Effects |= scenario.FollowedWork
	}
	if fault == nemesis.Partitions { // the verb is Hold, Block or Partition
		l.noteCut(a, s.Nodes, s.To)
	}
	if s.Verb == nemesis.Partition { // only this verb also cuts the opposite direction
		l.noteCut(a, s.To, s.Nodes)
	}
}

// noteCut notes that a step cuts links. The cut is felt if a message waits there now, or is sent there later.
func (l *Ledger) noteCut(a *Achievement, senders, receivers course.Set) {
	for from := range senders.Each {
		for to := range (receivers &^ course.Only(from)).Each {
			l.cutBy[from][to] = a
			if l.network.Links.Waiting(from, to) > 0 {
				a.Effects |= scenario.WasFelt
			}
		}
	}
}

// noteMessage notes that the current step acts on a message.
func (l *Ledger) noteMessage(message any) {
	if a := l.achievement(); a != nil {
		a.Met = ordered.Add(a.Met, l.messages.kinds.of(message))
	}
}

// noteCall notes that a node is about to send a message, or to write or sync a *File. It returns the name of that
// object, or "" without a ledger.
func (l *Ledger) noteCall(object any) (name string) {
	if !l.on {
		return ""
	}
	if f, isFile := object.(*disk.File); isFile {
		name = f.Name
	} else {
		name = l.messages.kinds.of(object)
	}
	l.noteName(name)
	l.acts++
	return name
}

func (l *Ledger) noteName(name string) {
	if l.on && name != "" && len(l.Names) < maxKinds {
		l.Names = ordered.Add(l.Names, name)
	}
}

func (l *Ledger) notePlace(at *Place) {
	if l.on && at.visits == 1 {
		l.Places = ordered.Add(l.Places, at.Name)
	}
}

func (l *Ledger) noteSend(from, to int, message any) {
	if !l.on {
		return
	}
	if len(l.sent) < maxSendings {
		l.sent = append(l.sent, sending{l.clocks.Now(), from, to, l.messages.kinds.of(message)})
	}
	if len(l.unseen) > 0 {
		l.noteFields(message)
	}
	if a := l.cutBy[from][to]; a != nil && l.network.Stalled(from).Has(to) {
		a.Effects |= scenario.WasFelt
	}
}

// noteFields adds the fields that lies name to Names, if a message of any node has them. A lie may lose its effect through a
// fix, but not if its field is gone.
func (l *Ledger) noteFields(message any) {
	kind := l.messages.kinds.of(message)
	l.unseen = slices.DeleteFunc(l.unseen, func(lie *scenario.Lie) bool {
		if lie.Kind != kind {
			return false
		}
		hasField := l.messages.hasField(message, lie.Field)
		if hasField {
			l.noteName(lie.Subject())
		}
		return hasField
	})
}

// activity grows whenever a node does something that the world can see.
func (l *Ledger) activity() int { return l.acts + l.checks.Evidence.Decisions }

// A servedRequest is what the ledger knows of a request.
type servedRequest struct {
	step     *Achievement // of the step that has made it, or nil if the recovery has
	hasActed bool         // the node has done something when it got the request
}

func (l *Ledger) addRequest(step *Achievement) {
	if l.on {
		l.requests = append(l.requests, servedRequest{step: step})
	}
}

// noteServed is called when a node has got a request, and has finished its work for it or is delayed in that.
func (l *Ledger) noteServed(id uint64, hasActed, isDelayed bool) {
	if !l.on {
		return
	}
	r := &l.requests[id-1]
	r.hasActed = hasActed
	if r.step != nil && isDelayed {
		r.step.WasDelayed = true
	}
}

// noteResponses notes the outcome of each step's request. It is called at the end of a run, because a response may come
// at any time. A node need not respond at all, so it also counts as ready if the request has made it do something.
func (l *Ledger) noteResponses(h *check.History) {
	for i, r := range h.Requests {
		switch own := l.requests[i]; {
		case own.step == nil:
		case r.Response == check.Answered:
			own.step.Effects |= scenario.WasReady | scenario.Succeeded
		case r.Response == check.Rejected:
			own.step.Rejected = true
		case own.hasActed:
			own.step.Effects |= scenario.WasReady
		}
	}
}
