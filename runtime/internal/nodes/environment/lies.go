//go:build go1.27

package environment

import (
	"reflect"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file applies the steps that are lies to the messages of faulty nodes.
//
// What a faulty node sends waits in an outbox until its task ends. So c.Sign never runs while the node is in a call of
// Send, where the library may hold a lock that signing needs.

// Liars changes what the faulty nodes send.
type Liars struct {
	conspiracy

	current   *current
	learned   *Learned
	messages  *messages
	network   *network.Network
	processes *Processes
	scheduler *goroutines.Scheduler
	tally     *Tally
	timeline  *timeline
	trail     *Trail
	transport *transport
	verdict   *Verdict
}

// A conspiracy is what the faulty nodes of a run plan and know. They share their knowledge.
type conspiracy struct {
	lies     []lie
	outbox   []outgoing
	known    []Known              // the oldest first
	told     []outgoing           // changed messages, which become known only when all receivers of a broadcast have had the same lie
	versions uint64               // how many have been given out
	signers  [course.MaxNodes]any // the latest node of each faulty machine, whose key outlasts a crash
}

func (ls *Liars) reset() {
	ls.conspiracy = conspiracy{lies: ls.lies[:0], outbox: ls.outbox[:0], told: ls.told[:0], known: slices.Delete(ls.known, 0, len(ls.known))}
}

// A lie is a step that is in force.
type lie struct {
	verb nemesis.Verb
	*scenario.Lie
	event     int                         // the index of the step
	receivers [course.MaxNodes]course.Set // by sender; a lie for one message loses each link that it has acted on

	// The copies of a broadcast are changed and signed only once.
	latest struct {
		version        uint64 // of the message on which the lie was tried
		result         tamper.Result
		changedVersion uint64 // 0 if it has not changed the message
	}
}

// An outgoing is a message of a faulty node on its way to a link.
type outgoing struct {
	origin
	from, to int
	message  any
	kind     string
	version  uint64 // equal for the copies of one message in the outbox
}

func (ls *Liars) newVersion() uint64 {
	ls.versions++
	return ls.versions
}

// InForce counts the lies like a step's that are in force on some link.
func (ls *Liars) InForce(s *course.Step) (n int) {
	for i := range ls.lies {
		if l := &ls.lies[i]; !l.isSpent() && l.verb == s.Verb && l.Kind == s.Lie.Kind && l.Field == s.Lie.Field {
			n++
		}
	}
	return n
}

func (l *lie) isSpent() bool { return l.receivers == [course.MaxNodes]course.Set{} }

// isOpenToLies reports whether lies apply to a message. They do not to the segments of a stream.
func isOpenToLies(message any) bool {
	p, isPacket := message.(*sockets.Packet)
	return !isPacket || p.IsDatagram()
}

// watchSender is called before a function of the harness gets a message and its sender.
func (ls *Liars) watchSender() {
	if ls.current.spec.HasLiars {
		probe.Run{}.WatchSender(&ls.learned.senderUse)
	}
}

// IsSigned reports whether the messages of the harness have signatures.
func (s *Spec) IsSigned() bool { return s.Sign != nil || len(s.Sealed) > 0 }

// MayNameOthers reports whether a liar may name another node as the author of a message. A receiver needs a way to find
// that out: a signature, or else the true sender. A harness with signatures turns Forwarding off if they do not show
// the author.
func (ls *Liars) MayNameOthers(spec *Spec) bool {
	canTell := ls.learned.senderUse == probe.ReadsSender
	if spec.IsSigned() {
		canTell = spec.Faults&nemesis.Forwarding != 0
	}
	return canTell && spec.Faults&nemesis.OtherAuthor != 0 || spec.Faults&nemesis.Impersonation != 0
}

// post puts a message of a faulty node into the outbox.
func (ls *Liars) post(from, to int, message any) {
	o := outgoing{origin: ls.timeline.history.taken, from: from, to: to, version: ls.newVersion()}
	if last := len(ls.outbox) - 1; last >= 0 && ls.outbox[last].from == from && ls.isSame(message, ls.outbox[last].message) {
		o.message = ls.outbox[last].message // a broadcast is copied and remembered once
		o.kind = ls.outbox[last].kind
		o.version = ls.outbox[last].version
	} else if o.message = ls.messages.copyMessage(message); !ls.verdict.over {
		o.kind = ls.remember(o.message, from, true, true)
	}
	ls.outbox = append(ls.outbox, o)
}

// isSame reports whether two messages of Send are equal. Calls and datagrams differ by their addresses.
func (ls *Liars) isSame(a, b any) bool {
	switch a.(type) {
	case *callMessage, *sockets.Packet:
		return false
	}
	return reflect.TypeOf(a) == reflect.TypeOf(b) && isAlike(a, b)
}

// emptyOutbox sends the messages of the outbox, as the lies in force change them.
func (ls *Liars) emptyOutbox() {
	for i := 0; i < len(ls.outbox) && !ls.verdict.over; i++ { // c.Sign may send too
		o := ls.outbox[i]
		isSent := true
		for j := 0; j < len(ls.lies) && isSent; j++ {
			isSent = ls.tell(&ls.lies[j], &o)
		}
		if isSent {
			ls.timeline.history.taken = o.origin
			ls.transport.transmit(o.from, o.to, o.message)
		}
	}
	ls.outbox = slices.Delete(ls.outbox, 0, len(ls.outbox))
	for _, o := range ls.told {
		ls.remember(o.message, o.from, true, false)
	}
	ls.told = slices.Delete(ls.told, 0, len(ls.told))
}

// addLie takes a step that is a lie, and reports whether it has acted on a message yet.
func (ls *Liars) addLie(s course.Step) bool {
	l := lie{verb: s.Verb, Lie: s.Lie, event: ls.tally.currentStep()}
	for from := range (s.Nodes & ls.current.spec.Faulty).Each {
		l.receivers[from] = s.To &^ ls.current.spec.WithTwins(course.Only(ls.current.spec.Identity(from)))
	}
	before := len(ls.tally.Liars.Lies)
	if s.Verb == nemesis.Replay || s.Verb == nemesis.Forward {
		ls.resend(&l)
		return len(ls.tally.Liars.Lies) > before
	}
	links := &ls.network.Links
	for from := range s.Nodes.Each {
		for to := range l.receivers[from].Each {
			for range links.Waiting(from, to) { // each message is queued again, which keeps their order
				message := ls.transport.dequeue(links, from, to)
				o := outgoing{ls.timeline.history.taken, from, to, message, ls.messages.kinds.of(message), ls.newVersion()}
				if !isOpenToLies(message) || ls.tell(&l, &o) {
					ls.timeline.history.taken = o.origin
					ls.transport.enqueue(links, o.from, to, ls.messages.copyMessage(o.message))
				}
			}
		}
	}
	ls.lies = slices.DeleteFunc(append(ls.lies, l), func(l lie) bool { return l.isSpent() })
	ls.emptyOutbox()
	return len(ls.tally.Liars.Lies) > before
}

// lieOf returns the lie of the step at an index, or nil if that is not in force.
func (ls *Liars) lieOf(event int) *lie {
	for i := range ls.lies {
		if l := &ls.lies[i]; l.event == event {
			return l
		}
	}
	return nil
}

// resend sends a known message again. Other lies may change it.
func (ls *Liars) resend(l *lie) {
	message := ls.nthKnown(l.Kind, l.verb == nemesis.Replay, l.Nth)
	if message == nil {
		return
	}
	for from, receivers := range l.receivers {
		version := ls.newVersion()
		for to := range receivers.Each {
			o := outgoing{from: from, to: to, message: message, kind: l.Kind, version: version}
			ls.noteLie(l, &o, nil)
			ls.outbox = append(ls.outbox, o)
		}
	}
	ls.emptyOutbox()
}

// tell applies a lie to a message, if it is meant for that. It reports whether the message is still to be sent.
func (ls *Liars) tell(l *lie, o *outgoing) (isSent bool) {
	from := o.from
	if !l.receivers[from].Has(o.to) || l.Kind != network.AnyKind && l.Kind != o.kind {
		return true
	}
	switch l.verb {
	case nemesis.Withhold:
		ls.noteLie(l, o, nil)
	case nemesis.Impersonate:
		ls.noteLie(l, o, nil)
		o.from = slices.Index(course.Names(ls.current.spec.Nodes), l.As)
	default:
		latest := &l.latest
		isFirstCopy := latest.version != o.version
		if isFirstCopy {
			var isChanged bool
			latest.version = o.version
			latest.changedVersion = 0
			if latest.result, isChanged = ls.falsify(l, o); isChanged {
				latest.changedVersion = ls.newVersion()
			}
		}
		if latest.changedVersion == 0 {
			return true
		}
		ls.noteLie(l, o, &latest.result)
		o.message = latest.result.Message
		o.version = latest.changedVersion
		if isFirstCopy {
			ls.told = append(ls.told, *o)
		}
	}
	if !l.Every {
		l.receivers[from] &^= course.Only(o.to)
	}
	return l.verb != nemesis.Withhold
}

// noteLie notes that a lie acts on a message. The change is nil unless the lie is about a field.
func (ls *Liars) noteLie(l *lie, o *outgoing, change *tamper.Result) {
	o.lies = append(slices.Clip(o.lies), l.event)
	ls.tally.Liars.Lies = append(ls.tally.Liars.Lies, l.Lie)
	ls.tally.noteLateEffect(l.event, l.verb, course.Crash{})
	ls.timeline.history.taken = o.origin
	ls.trail.noteDisturbed(l.event, l.verb, o.from, o.to, o.message)
	if probe.Tracing() {
		ls.traceLie(l, o, change)
	}
}

// receiveLie lets an honest node receive a message on which the steps at some indexes have acted. For the account, the
// lie is accepted if the node sends, writes or decides something, or changes its state.
func (m *machine) receiveLie(t task, lies []int) {
	w := m.w
	before := w.current.deeds
	m.run(t)
	if w.current.deeds > before && len(lies) == 1 { // of several lies, one may have undone another
		w.Tally.Liars.Accepted = append(w.Tally.Liars.Accepted, w.current.course.Steps[lies[0]].Lie)
	}
}
