package experiment

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/narrow"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// The experiments of this file narrow a fault that lasts to the few calls that it has to meet.

const (
	never = narrow.Never

	// mostCalls is how many calls are looked for. Each costs about ten runs.
	mostCalls = 8
)

// A narrowing is the search for the calls of some steps.
type narrowing struct {
	*inquiry
	narrow.Search
}

// narrowingOf returns the narrowing of some steps of a scenario, or nil if the failure needs too much luck.
func (q *inquiry) narrowingOf(s *scenario.Scenario, steps ...int) *narrowing {
	p, steady := q.probeOf(q.unchanged(), steps[len(steps)-1])
	if !steady {
		return nil
	}
	retry := func(x wire.Experiment, from time.Duration) bool {
		x.SaltAt = from
		for n := 1; n < p.tries; n++ {
			if q.failsOnce(variant{s, x}.salted(x.Step, n)) {
				return true
			}
		}
		return false
	}
	return &narrowing{q, narrow.Search{Lab: q.lab, Run: lab.Variant{Scenario: s}, Steps: steps, Most: mostCalls, Earliest: true, Retry: retry}}
}

// jointNarrowing returns the narrowing of all steps with some verbs, since their delays do one harm together. It
// returns nil unless the given step is the last of them that is needed.
func (q *inquiry) jointNarrowing(step int, verbs ...scenario.Verb) *narrowing {
	steps := slices.DeleteFunc(edit.Acting(q.Scenario), func(i int) bool {
		return !slices.Contains(verbs, q.Scenario.Steps[i].Verb) || len(q.base.acted(i)) == 0
	})
	isNeededLater := func(i int) bool { return i > step && slices.Contains(q.Needed, i) }
	if len(steps) == 0 || slices.ContainsFunc(steps, isNeededLater) {
		return nil
	}
	return q.narrowingOf(q.Scenario, steps...)
}

// lostMessage finds the one message that a network fault has to lose, or that a pause has to delay.
func (q *inquiry) lostMessage(step int) *Cause {
	marks := q.base.acted(step)
	if len(marks) == 0 || len(q.Confirmed()) > 0 {
		return nil
	}
	s := q.Scenario
	fate := "lost or late"
	isPause := s.Steps[step].Verb == scenario.Pause
	if isPause { // to the others, a paused machine is one whose messages are late
		others := slices.DeleteFunc(append(slices.Clone(q.base.Machines), scenario.Clients), func(name string) bool { return onAny(marks, name) })
		s = edit.Steps(s, func(s *scenario.Step) {
			s.Verb = scenario.Partition
			s.Other = scenario.Machines(others...)
		}, step)
		fate = "late"
	}
	n := q.narrowingOf(s, step)
	if n == nil {
		return nil
	}
	// Lost messages are sent again, so a failure that needs more than one mostly needs very many.
	n.Most = 1
	n.Earliest = false
	c := n.messages(n.Find(), fate)
	if c != nil && isPause {
		c.Control += " These runs have no pause, so their times differ."
	}
	return c
}

// lateMessages finds the messages that slow links and jitter have to delay.
func (q *inquiry) lateMessages(step int) *Cause {
	n := q.jointNarrowing(step, scenario.Slow, scenario.Jitter)
	if n == nil {
		return nil
	}
	mayDelayMore := func(i int) bool { return q.Scenario.Steps[i].Packet == 0 || slices.Contains(q.Needless, i) }
	if slices.ContainsFunc(n.Steps, mayDelayMore) {
		n.Most = max(n.Most, len(n.Steps))
		return n.messages(n.Find(), "late")
	}
	return n.messages(n.All(), "late")
}

// messages returns the cause that names the messages of a result, or nil if that is not confirmed.
func (n *narrowing) messages(r narrow.Result, fate string) *Cause {
	c := &Cause{Kind: Message, Change: "if every message is on time", Control: "No other message has to be " + fate + "."}
	calls := n.confirmed(c, r, "message")
	if calls == nil {
		return nil
	}
	link := " from " + calls[0].Machine + " to " + calls[0].Name
	for _, m := range calls {
		if m.Machine != calls[0].Machine || m.Name != calls[0].Name {
			link = ""
		}
		c.Places = append(c.Places, n.origin(r, m)...)
	}
	switch {
	case !r.Fails:
		c.Sentence = fmt.Sprintf("a message%s is %s, and so are the later ones that the same code sends", link, fate)
	case len(calls) == 1:
		c.Sentence = fmt.Sprintf("one message%s is %s", link, fate)
	default:
		c.Sentence = fmt.Sprintf("%d messages%s are %s", len(calls), link, fate)
	}
	n.addEffect(c, "instead", func(s trait.Shared) bool { return s.Machine == calls[len(calls)-1].Name && !s.Observed() })
	return c
}

// origin returns where a message of a result is sent. If the standard library sends it in a goroutine of its own, as
// net/http does, the machine's last statement comes first.
func (n *narrowing) origin(r narrow.Result, m narrow.Call) []Place {
	sent := placeOf("message", m)
	if m.Data != "" {
		sent.What += ": " + m.Data
	}
	if m.Late > 0 {
		sent.What += fmt.Sprintf(", %v late", m.Late.Round(time.Microsecond))
	}
	if len(sent.Stack) > 0 {
		return []Place{sent}
	}
	v := variant{n.Run.Scenario, n.None()}
	for _, call := range r.Calls {
		v.Chosen = append(v.Chosen, call.Began)
	}
	v.Machine = m.Machine
	v.From = m.Began - 100*time.Microsecond
	v.Until = m.Began
	v.Sites = true
	before := n.trail(v)
	sites := before.points(func(p wire.Point) bool { return p.Kind == wire.PointSite })
	if len(sites) == 0 {
		return []Place{sent}
	}
	return []Place{before.place("just before", sites[len(sites)-1]), sent}
}

// slowSyncs finds the fsyncs that slow disks have to delay.
func (q *inquiry) slowSyncs(step int) *Cause {
	n := q.jointNarrowing(step, scenario.SlowDisk)
	if n == nil {
		return nil
	}
	r := n.Find()
	c := &Cause{Kind: SlowSync, Change: "if no fsync is slow", Control: "No other fsync has to be slow."}
	calls := n.confirmed(c, r, "fsync")
	if calls == nil {
		return nil
	}
	for _, call := range calls {
		call.At = call.Began // the harm is done before it returns
		c.Places = append(c.Places, placeOf("slow", call))
	}
	functions := strings.Join(functionsOf(c.Places), " and ")
	switch {
	case !r.Fails:
		c.Sentence = fmt.Sprintf("an fsync in %s is slow, and so are the later ones that the same code makes", functions)
	case len(calls) == 1:
		c.Sentence = fmt.Sprintf("one fsync in %s is slow", functions)
	default:
		c.Sentence = fmt.Sprintf("%d fsyncs in %s are slow", len(calls), functions)
	}
	isMeanwhile := func(s trait.Shared) bool { return s.At >= calls[0].Began }
	n.addEffect(c, "only then", isMeanwhile)
	return c
}

// countErrors corrects a cause that blames the failing disk calls of one stack. The call that matters may not be the
// first, and the code may survive all errors but the third in a row.
func (q *inquiry) countErrors(c *Cause, first wire.Point) {
	n := q.narrowingOf(q.Scenario, c.Step)
	if n == nil {
		return
	}
	r := n.Find()
	isOther := func(call narrow.Call) bool { return call.Hash != first.Hash || call.Err == "" }
	if len(r.Calls) == 0 || slices.ContainsFunc(r.Calls, isOther) || q.lab.Err() != nil {
		return
	}
	often := "repeatedly"
	if r.Fails {
		often = fmt.Sprintf("%d times", len(r.Calls))
		c.Places = nil
		for _, call := range r.Calls {
			c.Places = append(c.Places, placeOf("fails", call))
		}
	}
	if len(r.Calls) > 1 {
		c.Sentence = fmt.Sprintf("the %s in %s fails %s (%s), and no other call needs to fail", first.Kind, c.Places[0].function(), often, first.Err)
	}
}

// confirmed runs the twins of a result, and returns the calls that the cause can name, or nil. If the result does not
// fail, that is its first call, which then stands for the later calls with its stack too.
func (n *narrowing) confirmed(c *Cause, r narrow.Result, noun string) []narrow.Call {
	if len(r.Calls) == 0 {
		return nil
	}
	c.Step = n.Steps[0]
	calls := r.Calls
	failing := variant{n.Run.Scenario, r.Experiment}
	passing := variant{n.Run.Scenario, n.None()}
	if !r.Fails {
		calls = calls[:1]
		failing = passing
		failing.Machine = calls[0].Machine
		failing.Except = []uint32{calls[0].Hash}
		failing.From = calls[0].Began
		failing.Until = never
	}
	luckFrom := calls[len(calls)-1].Began + time.Microsecond // with earlier luck, they would be other calls
	if !r.Fails && !n.failsOnce(failing) && !n.Retry(failing.Experiment, luckFrom) {
		n.note("No single %s was found that does the harm of step %d.", noun, c.Step)
		return nil
	}
	failing.SaltAt = luckFrom
	passing.SaltAt = luckFrom
	n.confirm(c, failing, passing)
	if !c.Confirmed { // among hundreds of calls, luck always points to some
		return nil
	}
	return calls
}

func placeOf(role string, c narrow.Call) Place { return trail{Played: c.In}.place(role, c.Point) }
