//go:build go1.27

package environment

import (
	"reflect"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file applies the steps that are lies to the messages of faulty nodes.
//
// What a faulty node sends waits in an outbox until its task ends. So c.Sign never runs while the node is in a call of
// Send, where the library may hold a lock that signing needs.

// liars is what the faulty nodes of a run plan and know. They share their knowledge.
type liars struct {
	lies     []lie
	outbox   []outgoing
	known    []Known              // the oldest first
	told     []outgoing           // changed messages, which become known only when all receivers of a broadcast have had the same lie
	versions uint64               // how many have been given out
	signers  [course.MaxNodes]any // the latest node of each faulty machine, whose key outlasts a crash
}

// A lie is a step that is in force.
type lie struct {
	verb course.Verb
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

func (l *liars) reset() {
	*l = liars{lies: l.lies[:0], outbox: l.outbox[:0], told: l.told[:0], known: slices.Delete(l.known, 0, len(l.known))}
}

func (l *liars) newVersion() uint64 {
	l.versions++
	return l.versions
}

// InForce counts the lies like a step's that are in force on some link.
func (w *World) InForce(s *course.Step) (n int) {
	for i := range w.liars.lies {
		if l := &w.liars.lies[i]; !l.isSpent() && l.verb == s.Verb && l.Kind == s.Lie.Kind && l.Field == s.Lie.Field {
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
func (w *World) watchSender() {
	if w.spec.HasLiars {
		probe.Run{}.WatchSender(&w.senderUse)
	}
}

// IsSigned reports whether the messages of the harness have signatures.
func (s *Spec) IsSigned() bool { return s.Sign != nil || len(s.Sealed) > 0 }

// MayNameOthers reports whether a liar may name another node as the author of a message. A receiver needs a way to find
// that out: a signature, or else the true sender. A harness with signatures turns Forwarding off if they do not show
// the author.
func (w *World) MayNameOthers(spec *Spec) bool {
	canTell := w.senderUse == probe.ReadsSender
	if spec.IsSigned() {
		canTell = spec.Faults&course.Forwarding != 0
	}
	return canTell && spec.Faults&course.OtherAuthor != 0 || spec.Faults&course.Impersonation != 0
}

// post puts a message of a faulty node into the outbox.
func (w *World) post(from, to int, message any) {
	l := &w.liars
	o := outgoing{origin: w.history.taken, from: from, to: to, version: l.newVersion()}
	if last := len(l.outbox) - 1; last >= 0 && l.outbox[last].from == from && w.isSame(message, l.outbox[last].message) {
		o.message = l.outbox[last].message // a broadcast is copied and remembered once
		o.kind = l.outbox[last].kind
		o.version = l.outbox[last].version
	} else if o.message = w.copyMessage(message); !w.over {
		o.kind = w.remember(o.message, from, true, true)
	}
	l.outbox = append(l.outbox, o)
}

// isSame reports whether two messages of Send are equal. Calls and datagrams differ by their addresses.
func (w *World) isSame(a, b any) bool {
	switch a.(type) {
	case *callMessage, *sockets.Packet:
		return false
	}
	return reflect.TypeOf(a) == reflect.TypeOf(b) && isAlike(a, b)
}

// emptyOutbox sends the messages of the outbox, as the lies in force change them.
func (w *World) emptyOutbox() {
	l := &w.liars
	for i := 0; i < len(l.outbox) && !w.over; i++ { // c.Sign may send too
		o := l.outbox[i]
		isSent := true
		for j := 0; j < len(l.lies) && isSent; j++ {
			isSent = w.tell(&l.lies[j], &o)
		}
		if isSent {
			w.history.taken = o.origin
			w.transmit(o.from, o.to, o.message)
		}
	}
	l.outbox = slices.Delete(l.outbox, 0, len(l.outbox))
	for _, o := range l.told {
		w.remember(o.message, o.from, true, false)
	}
	l.told = slices.Delete(l.told, 0, len(l.told))
}

// addLie takes a step that is a lie, and reports whether it has acted on a message yet.
func (w *World) addLie(s course.Step) bool {
	l := lie{verb: s.Verb, Lie: s.Lie, event: w.currentStep()}
	for from := range (s.Nodes & w.spec.Faulty).Each {
		l.receivers[from] = s.To &^ w.spec.WithTwins(course.Only(w.spec.Identity(from)))
	}
	before := len(w.Tally.Lies)
	if s.Verb == course.Replay || s.Verb == course.Forward {
		w.resend(&l)
		return len(w.Tally.Lies) > before
	}
	links := &w.network.links
	for from := range s.Nodes.Each {
		for to := range l.receivers[from].Each {
			for range links.Waiting(from, to) { // each message is queued again, which keeps their order
				message := w.dequeue(links, from, to)
				o := outgoing{w.history.taken, from, to, message, w.kinds.of(message), w.liars.newVersion()}
				if !isOpenToLies(message) || w.tell(&l, &o) {
					w.history.taken = o.origin
					w.enqueue(links, o.from, to, w.copyMessage(o.message))
				}
			}
		}
	}
	w.liars.lies = slices.DeleteFunc(append(w.liars.lies, l), func(l lie) bool { return l.isSpent() })
	w.emptyOutbox()
	return len(w.Tally.Lies) > before
}

// lieOf returns the lie of the step at an index, or nil if that is not in force.
func (w *World) lieOf(event int) *lie {
	for i := range w.liars.lies {
		if l := &w.liars.lies[i]; l.event == event {
			return l
		}
	}
	return nil
}

// resend sends a known message again. Other lies may change it.
func (w *World) resend(l *lie) {
	message := w.nthKnown(l.Kind, l.verb == course.Replay, l.Nth)
	if message == nil {
		return
	}
	for from, receivers := range l.receivers {
		version := w.liars.newVersion()
		for to := range receivers.Each {
			o := outgoing{from: from, to: to, message: message, kind: l.Kind, version: version}
			w.noteLie(l, &o, nil)
			w.liars.outbox = append(w.liars.outbox, o)
		}
	}
	w.emptyOutbox()
}

// tell applies a lie to a message, if it is meant for that. It reports whether the message is still to be sent.
func (w *World) tell(l *lie, o *outgoing) (isSent bool) {
	from := o.from
	if !l.receivers[from].Has(o.to) || l.Kind != anyKind && l.Kind != o.kind {
		return true
	}
	switch l.verb {
	case course.Withhold:
		w.noteLie(l, o, nil)
	case course.Impersonate:
		w.noteLie(l, o, nil)
		o.from = slices.Index(course.Names(w.spec.Nodes), l.As)
	default:
		latest := &l.latest
		isFirstCopy := latest.version != o.version
		if isFirstCopy {
			var isChanged bool
			latest.version = o.version
			latest.changedVersion = 0
			if latest.result, isChanged = w.falsify(l, o); isChanged {
				latest.changedVersion = w.liars.newVersion()
			}
		}
		if latest.changedVersion == 0 {
			return true
		}
		w.noteLie(l, o, &latest.result)
		o.message = latest.result.Message
		o.version = latest.changedVersion
		if isFirstCopy {
			w.liars.told = append(w.liars.told, *o)
		}
	}
	if !l.Every {
		l.receivers[from] &^= course.Only(o.to)
	}
	return l.verb != course.Withhold
}

// noteLie notes that a lie acts on a message. The change is nil unless the lie is about a field.
func (w *World) noteLie(l *lie, o *outgoing, change *tamper.Result) {
	o.lies = append(slices.Clip(o.lies), l.event)
	w.Tally.Lies = append(w.Tally.Lies, l.Lie)
	w.Tally.noteLateEffect(l.event, l.verb, course.Crash{})
	w.history.taken = o.origin
	w.noteDisturbed(l.event, l.verb, o.from, o.to, o.message)
	if probe.Tracing() {
		w.traceLie(l, o, change)
	}
}

// receiveLie lets an honest node receive a message on which the steps at some indexes have acted. For the account, the
// lie is accepted if the node sends, writes or decides something, or changes its state.
func (m *machine) receiveLie(t task, lies []int) {
	w := m.w
	before := w.deeds
	m.run(t)
	if w.deeds > before && len(lies) == 1 { // of several lies, one may have undone another
		w.Tally.Accepted = append(w.Tally.Accepted, w.course.Steps[lies[0]].Lie)
	}
}
