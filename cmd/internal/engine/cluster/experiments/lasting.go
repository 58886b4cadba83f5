package experiments

import (
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/engine/cluster/narrow"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A fault that lasts, such as a partition or a slow disk, affects many system calls. The experiments of this file use
// package narrow to find the few calls that the failure needs, and describe these calls as its cause.

const (
	never = narrow.Never

	// mostCalls is how many calls are looked for. Each costs about ten runs.
	mostCalls = 8
)

// A narrowing searches for the calls that the faults of certain steps have to affect.
type narrowing struct {
	*inquiry
	narrow.Search
}

// gaveUp reports whether the search has ended before it found all the calls that the failure needs.
func gaveUp(r narrow.Result) bool { return !r.Fails }

// narrowingOf returns the narrowing for the given steps of s, or nil if the failure is too rare for experiments.
func (q *inquiry) narrowingOf(s *scenario.Scenario, steps ...int) *narrowing {
	p, steady := q.probeOf(steps[len(steps)-1])
	if !steady {
		return nil
	}
	// An experiment may pass by luck, so it is repeated with other random numbers after the instant from.
	retry := func(x wire.Experiment, from time.Duration) bool {
		x.SaltAt = from
		for n := 1; n < p.tries; n++ {
			if q.FailsOnce(salted(experiment.Variant{Scenario: s, Experiment: x}, x.Step, n)) {
				return true
			}
		}
		return false
	}
	search := narrow.Search{Lab: q.Lab, Run: lab.Variant{Scenario: s}, Steps: steps, Most: mostCalls, Earliest: true, Retry: retry}
	return &narrowing{q, search}
}

// jointNarrowing returns one narrowing for all steps with the given verbs, since their delays cause the failure
// together. So that this is done only once, it returns nil if the failure needs such a step after the given step.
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
func (q *inquiry) lostMessage(step int) *experiment.Cause {
	acted := q.base.acted(step)
	if len(acted) == 0 {
		return nil
	}
	s := q.Scenario
	fate := "lost or late"
	isPause := s.Steps[step].Verb == scenario.Pause
	if isPause { // to the others, a paused machine is one whose messages are late
		s = q.withPartitionForPause(step, acted)
		fate = "late"
	}
	n := q.narrowingOf(s, step)
	if n == nil {
		return nil
	}
	// Lost messages are sent again, so a failure that needs more than one mostly needs very many.
	n.Most = 1
	n.Earliest = false
	c := n.blameMessages(n.Find(), fate)
	if c != nil && isPause {
		c.Control += " These runs have no pause, so their times differ."
	}
	return c
}

// withPartitionForPause returns the scenario with a partition in place of the pause at a step. The partition separates
// the machines on which the step has acted from the other machines and the clients.
func (q *inquiry) withPartitionForPause(step int, acted []wire.Point) *scenario.Scenario {
	all := append(slices.Clone(q.base.Machines), scenario.Clients)
	others := slices.DeleteFunc(all, func(name string) bool { return onAny(acted, name) })
	return edit.Steps(q.Scenario, func(s *scenario.Step) {
		s.Verb = scenario.Partition
		s.Other = scenario.Machines(others...)
	}, step)
}

// lateMessages finds the messages that slow links and jitter have to delay.
func (q *inquiry) lateMessages(step int) *experiment.Cause {
	n := q.jointNarrowing(step, scenario.Slow, scenario.Jitter)
	if n == nil {
		return nil
	}
	// If each step delays a single packet and none is needless, these packets are the answer, without a search.
	mayDelayMore := func(i int) bool { return q.Scenario.Steps[i].Packet == 0 || slices.Contains(q.Needless, i) }
	if slices.ContainsFunc(n.Steps, mayDelayMore) {
		n.Most = max(n.Most, len(n.Steps))
		return n.blameMessages(n.Find(), "late")
	}
	return n.blameMessages(n.All(), "late")
}

// blameMessages returns the cause that blames the messages of r, or nil if further runs do not confirm it. Fate says
// what happens to the messages, such as "late".
func (n *narrowing) blameMessages(r narrow.Result, fate string) *experiment.Cause {
	c := &experiment.Cause{Kind: experiment.Message, Change: "if every message is on time", Control: "No other message has to be " + fate + "."}
	calls := n.confirmed(c, r, "message")
	if calls == nil {
		return nil
	}
	link := commonLink(calls)
	for _, m := range calls {
		c.Places = append(c.Places, n.origin(r, m)...)
	}
	switch {
	case gaveUp(r):
		c.Sentence = fmt.Sprintf("a message%s is %s, and so are the later ones that the same code sends", link, fate)
	case len(calls) == 1:
		c.Sentence = fmt.Sprintf("one message%s is %s", link, fate)
	default:
		c.Sentence = fmt.Sprintf("%d messages%s are %s", len(calls), link, fate)
	}
	receiver := calls[len(calls)-1].Name
	n.addEffect(c, "instead", func(s trait.Shared) bool { return s.Machine == receiver && !s.Observed() })
	return c
}

// commonLink returns a phrase such as " from a to b" if all messages have that sender and receiver, and otherwise "".
func commonLink(messages []narrow.Call) string {
	sender := messages[0].Machine
	receiver := messages[0].Name
	for _, m := range messages {
		if m.Machine != sender || m.Name != receiver {
			return ""
		}
	}
	return " from " + sender + " to " + receiver
}

// origin returns the place in the code that sends the message m of r. If the standard library sends it in a goroutine
// of its own, as net/http does, the statement that the machine ran last is returned before that place.
func (n *narrowing) origin(r narrow.Result, m narrow.Call) []experiment.Place {
	sent := placeOf("message", m)
	if m.Data != "" {
		sent.What += ": " + m.Data
	}
	if m.Late > 0 {
		sent.What += fmt.Sprintf(", %v late", m.Late.Round(time.Microsecond))
	}
	if len(sent.Stack) > 0 {
		return []experiment.Place{sent}
	}
	// Repeat the run, and record the statements that the sender runs just before the message.
	v := experiment.Variant{Scenario: n.Run.Scenario, Experiment: n.None()}
	for _, call := range r.Calls {
		v.Chosen = append(v.Chosen, call.Began)
	}
	v.Machine = m.Machine
	v.From = m.Began - 100*time.Microsecond
	v.Until = m.Began
	v.Sites = true
	before := n.trail(v)
	sites := ordered.Filter(before.Trail, func(p wire.Point) bool { return p.Kind == wire.PointSite })
	if len(sites) == 0 {
		return []experiment.Place{sent}
	}
	return []experiment.Place{before.place("just before", sites[len(sites)-1]), sent}
}

// slowSyncs finds the fsyncs that slow disks have to delay.
func (q *inquiry) slowSyncs(step int) *experiment.Cause {
	n := q.jointNarrowing(step, scenario.SlowDisk)
	if n == nil {
		return nil
	}
	r := n.Find()
	c := &experiment.Cause{Kind: experiment.SlowSync, Change: "if no fsync is slow", Control: "No other fsync has to be slow."}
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
	case gaveUp(r):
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

// countErrors refines a cause that blames a failing disk call, first, by finding out how many calls with that stack
// have to fail. For example, the code may survive two errors in a row, but not a third.
func (q *inquiry) countErrors(c *experiment.Cause, first wire.Point) {
	n := q.narrowingOf(q.Scenario, c.Step)
	if n == nil {
		return
	}
	r := n.Find()
	isOther := func(call narrow.Call) bool { return call.Hash != first.Hash || call.Err == "" }
	if len(r.Calls) == 0 || slices.ContainsFunc(r.Calls, isOther) || q.Lab.Err() != nil {
		return
	}
	often := "repeatedly"
	if !gaveUp(r) {
		often = fmt.Sprintf("%d times", len(r.Calls))
		c.Places = nil
		for _, call := range r.Calls {
			c.Places = append(c.Places, placeOf("fails", call))
		}
	}
	if len(r.Calls) > 1 {
		c.Sentence = fmt.Sprintf("the %s in %s fails %s (%s), and no other call needs to fail", first.Kind, c.Places[0].Function(), often, first.Err)
	}
}

// confirmed checks with other seeds that runs fail if the faults affect the calls of r, and pass if they affect no
// call. It records that in c, and returns the calls to blame, or nil.
//
// If the search has given up, the faults affect the first call of r and all later calls with the same stack. Then
// only that first call is returned.
func (n *narrowing) confirmed(c *experiment.Cause, r narrow.Result, noun string) []narrow.Call {
	if len(r.Calls) == 0 {
		return nil
	}
	c.Step = n.Steps[0]
	calls := r.Calls
	failing := experiment.Variant{Scenario: n.Run.Scenario, Experiment: r.Experiment}
	passing := experiment.Variant{Scenario: n.Run.Scenario, Experiment: n.None()}
	if gaveUp(r) {
		calls = calls[:1]
		failing = n.affectingCallsLike(calls[0])
	}
	// The random numbers may change only after the last call, or the runs would make other calls.
	luckFrom := calls[len(calls)-1].Began + time.Microsecond
	if gaveUp(r) && !n.FailsOnce(failing) && !n.Retry(failing.Experiment, luckFrom) {
		n.Note("No single %s was found that does the harm of step %d.", noun, c.Step)
		return nil
	}
	failing.SaltAt = luckFrom
	passing.SaltAt = luckFrom
	n.Confirm(c, failing, passing)
	if !c.Confirmed { // among hundreds of calls, a few always seem to matter by chance
		return nil
	}
	return calls
}

// affectingCallsLike returns the run in which the faults affect only first, and the later calls of its machine that
// have the same stack.
func (n *narrowing) affectingCallsLike(first narrow.Call) experiment.Variant {
	v := experiment.Variant{Scenario: n.Run.Scenario, Experiment: n.None()}
	v.Machine = first.Machine
	v.Except = []uint32{first.Hash}
	v.From = first.Began
	v.Until = never
	return v
}

func placeOf(role string, c narrow.Call) experiment.Place {
	return trail{Played: c.In}.place(role, c.Point)
}
