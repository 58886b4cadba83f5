package experiment

import (
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// never is an instant that no run reaches.
const never = 10_000 * time.Hour

// A traffic is the messages that are sent during a network fault, in the run in which all of them pass it. A run
// in which some of them meet the fault is the same until the first of those.
type traffic struct {
	probe
	free     variant
	trail    trail
	messages []wire.Point
}

// message finds the one message that a network fault or a pause has to lose or delay. It lets more and more of the
// first messages pass until the run passes too, and then tries the last of those alone.
func (q *inquiry) message(step int) *Cause {
	t := q.trafficOf(step)
	if t == nil {
		return nil
	}
	i, _ := edge(0, len(t.messages), func(i int) bool { return t.fails(t.onward(i)) })
	m, fate := t.messages[i], "lost or late"
	if verb := q.Scenario.Steps[step].Verb; verb == scenario.Slow || verb == scenario.Pause {
		fate = "late"
	}
	alike := t.onward(i)
	alike.Machine, alike.Except = m.Machine, []uint32{m.Hash}
	alone, none := alike, alike
	alone.Until, none.Until = m.Began+1, 0

	c := &Cause{Kind: Message, Step: step, Change: "if every message is on time", Control: "No other message has to be " + fate + "."}
	link := "from " + m.Machine + " to " + m.Name
	switch {
	case t.fails(alone):
		c.Sentence = fmt.Sprintf("one message %s is %s", link, fate)
		q.confirm(c, alone, none)
	case t.fails(alike):
		c.Sentence = fmt.Sprintf("a message %s is %s, and so are the later ones that the same code sends", link, fate)
		q.confirm(c, alike, none)
	default:
		q.note("No single message was found that does the harm of step %d.", step)
		return nil
	}
	if !c.Confirmed { // among hundreds of messages, luck always points to one
		return nil
	}
	if q.Scenario.Steps[step].Verb == scenario.Pause {
		c.Control += " These runs have no pause, so their times differ."
	}
	c.Places = t.origin(alone, m)
	q.addEffect(c, "instead", func(s trait.Shared) bool { return s.Machine == m.Name })
	return c
}

// trafficOf returns the messages of a step, or nil if they are not what makes the run fail.
func (q *inquiry) trafficOf(step int) *traffic {
	marks := q.base.acted(step)
	if len(marks) == 0 || len(q.Confirmed()) > 0 {
		return nil
	}
	p, steady := q.probeOf(q.unchanged(), step)
	if !steady {
		return nil
	}
	t := &traffic{probe: p, free: variant{q.Scenario, wire.Experiment{Step: step, Selective: true, SaltAt: never}}}
	if q.Scenario.Steps[step].Verb == scenario.Pause { // to the others, a paused machine is one whose messages are late
		others := slices.DeleteFunc(append(slices.Clone(q.base.Machines), scenario.Clients), func(name string) bool { return onAny(marks, name) })
		t.free = t.free.edited(step, func(s *scenario.Step) { s.Verb, s.Other = scenario.Partition, scenario.Machines(others...) })
	}
	t.trail = q.trail(t.free)
	from, until := q.during(step)
	t.messages = t.trail.points(func(m wire.Point) bool {
		return from <= m.Began && m.Began < until && m.Name != "" && (onAny(marks, m.Machine) || onAny(marks, m.Name))
	})
	if t.trail.fails || len(t.messages) == 0 || !t.fails(t.onward(0)) {
		return nil
	}
	return t
}

// onward returns the run in which the messages from some index on meet the fault. Other seeds act only after the
// first of them, or it would be another message.
func (t *traffic) onward(i int) variant {
	v := t.free
	v.From, v.Until, v.SaltAt = t.messages[i].Began, never, t.messages[i].At+time.Microsecond
	return v
}

// origin returns where a message is sent, given a run that selects it. If the standard library sends it in a
// goroutine of its own, as net/http does, the machine's last statement comes first.
func (t *traffic) origin(selected variant, m wire.Point) []Place {
	sent := t.trail.place("message", m)
	for _, p := range t.inquiry.trail(selected).points(func(p wire.Point) bool { return p.Data != "" }) {
		sent.What += ": " + p.Data
	}
	if len(sent.Stack) > 0 {
		return []Place{sent}
	}
	v := t.free
	v.Machine, v.From, v.Until, v.Sites = m.Machine, m.Began-100*time.Microsecond, m.Began, true
	before := t.inquiry.trail(v)
	sites := before.points(func(p wire.Point) bool { return p.Kind == wire.PointSite })
	if len(sites) == 0 {
		return []Place{sent}
	}
	return []Place{before.place("just before", sites[len(sites)-1]), sent}
}
