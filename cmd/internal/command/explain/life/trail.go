package life

import (
	"cmp"
	"fmt"
	"math"
	"path"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A trail is the state of one value, up to some step of the journal.
type trail struct {
	*search
	*control
	value  *value
	chance int // matches that do not count
	events []event

	spots    map[int][]*spot // by step
	receipts map[int]*spot   // steps that receive it
	answers  map[int]bool    // steps that answer a request with it in vain
	hosts    []*host         // in the order of their first steps
	later    []string        // the servers that send or write it after the read

	requests, deliveries int   // sends of clients, and those that a server has read
	overflow             *step // at which the journal is incomplete, or nil

	loss *Event // the conclusion sets it; see Life.Loss
}

// An event is an Event before repetitions are left out.
type event struct {
	Event
	like string // is the same for those that count as repetitions
}

// follow plays the journal until the check notices what is wrong with a value.
func (s *search) follow(v *value) Life {
	t := &trail{search: s, control: s.controlOf(v), value: v, spots: map[int][]*spot{}, receipts: map[int]*spot{}, answers: map[int]bool{}}
	var spots []*spot
	spots, t.chance = s.sift(v, t.control)
	for _, o := range spots {
		t.spots[o.step] = append(t.spots[o.step], o)
	}
	until := cmp.Or(v.Noticed, math.MaxInt64)
	for i := 0; i < len(s.steps) && s.steps[i].At <= until && t.overflow == nil; i++ {
		t.play(&s.steps[i], i)
	}
	t.later = s.holdersAfter(until, spots)
	t.addOperations()
	l := Life{Value: v.Text, Fate: v.Fate, Events: fold(t.events), Doubts: t.doubts(), Conclusion: t.conclusion()}
	l.Loss, l.Gone = t.loss, t.isGone()
	return l
}

// holdersAfter returns the servers that send or write a value after some time. Once a client has sent the value
// again, that no longer shows that they had kept it.
func (s *search) holdersAfter(from time.Duration, spots []*spot) (servers []string) {
	inOrder := slices.SortedFunc(slices.Values(spots), func(a, b *spot) int { return a.step - b.step })
	for _, o := range inOrder {
		at := &s.steps[o.step]
		if at.At <= from || o.unsure {
			continue
		}
		if at.Machine == clients {
			break
		}
		servers = append(servers, at.Machine)
	}
	return ordered.Distinct(servers)
}

func (t *trail) play(s *step, i int) {
	switch h := t.host(s.Machine); {
	case s.Kind == wire.EntryOverflow:
		t.overflow = s
	case s.Kind == wire.EntrySend, s.Kind == wire.EntryDrop:
		t.send(h, s, i)
	case s.Kind == wire.EntryReceive:
		t.receive(h, s, i)
	case s.Kind == wire.EntryEnd:
		t.end(h, s)
	case s.Kind == wire.EntrySync, s.Kind == wire.EntryIdleSync:
		t.sync(h, s)
	case s.file != nil:
		t.change(h, s, t.spots[i])
	}
}

func (t *trail) host(name string) *host {
	i := slices.IndexFunc(t.hosts, func(h *host) bool { return h.name == name })
	if i < 0 {
		i, t.hosts = len(t.hosts), append(t.hosts, &host{name: name, unlinked: map[*file]bool{}, written: map[*file]string{}, held: map[*file]bool{}})
	}
	return t.hosts[i]
}

// add adds an event of a step. The result is valid until the next one.
func (t *trail) add(s *step, kind Kind, format string, args ...any) *event {
	e := Event{At: s.At, Kind: kind, Machine: s.Machine, Text: fmt.Sprintf(format, args...)}
	if s.Machine != clients {
		e.Callers = t.callers(s, kind)
	}
	t.events = append(t.events, event{e, format + s.Peer + path.Dir(s.name)}) // the segments of a log are alike
	return &t.events[len(t.events)-1]
}

// depths has the kinds of event with callers, and how many of them matter.
var depths = map[Kind]int{Sent: 1, Received: 1, Read: 1, Synced: 1, Written: 2, Renamed: 2, Dropped: 3, Destroyed: 3}

func (t *trail) callers(s *step, kind Kind) (callers []wire.Frame) {
	if s.Stack == 0 || byPowerCut(s.Entry) || s.Kind == wire.EntryStore {
		return nil
	}
	stack := t.Stacks[s.Stack-1]
	for _, f := range ordered.Head(stack, depths[kind]) {
		callers = append(callers, wire.Frame{Func: crash.Frame{Func: f.Func}.Short(), Pos: f.Pos})
	}
	return callers
}

func (t *trail) send(h *host, s *step, i int) {
	if t.answers[i] && s.Err != "" {
		t.add(s, Dropped, "fails to answer on that connection: %s", s.Err).To = s.Peer
		h.unanswered = true
	} else if t.answers[i] {
		t.add(s, Dropped, "answers on that connection, but %s never reads that", s.Peer).To = s.Peer
		h.unanswered = true
	}
	spots := t.spots[i]
	if len(spots) == 0 {
		return
	}
	o, what := spots[0], "it"+spots[0].as()
	if len(spots) > 1 && t.value.Fate == wire.Duplicated {
		what += " " + times(len(spots)) + " in one message"
	}
	receipts, arrives := t.delivery(s, i, o.end)
	var e *event
	switch {
	case len(receipts) > 0:
		e = t.add(s, Sent, "sends "+what+" to %s", s.Peer)
	case arrives:
		e = t.add(s, Dropped, "sends "+what+" to %s, which never reads it", s.Peer)
	default:
		e = t.add(s, Dropped, "sends "+what+" to %s, but it has not arrived by the end of the run", s.Peer)
	}
	e.To, e.Unsure = s.Peer, o.unsure
	for _, r := range receipts {
		t.receipts[r] = o
	}
	h.learn(s)
	if h.name == clients {
		t.requests++
	} else {
		h.sent = true
	}
}

func (t *trail) receive(h *host, s *step, i int) {
	o := t.receipts[i]
	if o == nil || h.name == clients {
		return
	}
	t.add(s, Received, "receives it from %s", s.Peer).Unsure = o.unsure
	h.learn(s)
	if s.Peer == clients {
		t.deliveries++
		t.answers[t.badAnswer(s, i)] = true
	}
}

// as names the form of a spot, unless that is plain.
func (o *spot) as() string {
	if o.form == plain {
		return ""
	}
	return " as " + o.form.name
}

// endings has the causes for which a process ends, in the present and in the past.
var endings = map[string][2]string{
	"kill": {"is killed", "was killed"}, "power": {"loses power", "lost power"},
	"exit": {"exits", "exited"}, "panic": {"panics", "panicked"},
}

func (t *trail) end(h *host, s *step) {
	ending, known := endings[s.Note]
	if !known || h.name == clients {
		return
	}
	switch live := h.live(); {
	case len(live) > 0 && !h.durable() && !live[0].cached && !live[0].ignored:
		t.add(s, Crashed, ending[0]+" before it has synced %s", live[0].name)
	case len(live) > 0:
		t.add(s, Crashed, "%s", ending[0])
	case h.knows != nil && t.lacksOnDisk(h) && len(t.opaque(h)) == 0:
		t.add(s, Crashed, "%s with the value only in memory", ending[0]).Decisive = true
	case h.knows != nil:
		t.add(s, Crashed, "%s", ending[0]).Decisive = true
	case s.At >= t.value.Began && t.hidesInput(h):
		t.add(s, Crashed, "%s", ending[0])
	}
	if h.knows != nil {
		h.forgot = s
	}
	h.knows, h.maps, h.mapped = nil, false, false
	for _, c := range h.copies {
		c.number = 0 // the next process counts anew
	}
}

// hidesInput reports whether a machine may have received the value unseen.
func (t *trail) hidesInput(h *host) bool {
	return h.first == nil && !t.shows(func(p place) bool { return p.peer == h.name })
}

// results has the ways in which a write ends.
var results = map[wire.Result]string{
	wire.Succeeded: "is acknowledged", wire.Rejected: "is rejected", wire.Indeterminate: "ends without a result",
}

// addOperations adds what the clients know.
func (t *trail) addOperations() {
	v := t.value
	add := func(at time.Duration, kind Kind, text string) {
		t.events = append(t.events, event{At: at, Kind: kind, Machine: clients, Text: text})
	}
	if v.Write != "" {
		add(v.Began, Invoked, v.Write+" begins")
	}
	if v.Ended != 0 {
		add(v.Ended, Completed, v.Write+" "+results[v.Result])
	}
	if v.Noticed != 0 {
		add(v.Noticed, Noticed, v.Read+" "+complaints[v.Fate])
	}
}

var complaints = map[wire.Fate]string{wire.Lost: "lacks it", wire.Duplicated: "has it twice", wire.Unexpected: "has it"}

func times(n int) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return fmt.Sprint(n, " times")
}
