package shrinker

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/engine/cluster/narrow"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// With another seed, jitter delays other packets, so a failure that needs jitter is usually rare. This file replaces
// the jitter by one step for each packet that has to be late. These steps fail with more seeds, and show the cause.

const (
	fewLate  = 8  // if a run needs more late packets, another run is sought first; see cluster_late_brief.go
	mostLate = 32 // how many late packets are worth a step each; later edits remove many of these steps
)

// nameLatePackets replaces the jitter of the best scenario by the packets that have to be late, unless fewer seeds
// fail then.
func (k *shrinker) nameLatePackets() {
	s := k.Best.Scenario
	if len(edit.Jitters(s)) == 0 {
		return
	}
	search := k.lateSearch(s, fewLate)
	found := search.Find()
	if !found.Fails { // the run needs more than a few late packets
		named := k.nameInBriefRuns(lateRun{s, search.UntilHarm()})
		if named {
			return
		}
		found = k.lateSearch(s, mostLate).Find()
	}
	k.takeLate(lateRun{s, found})
}

// lateSearch returns the search for the packets that the jitter of a failing scenario has to delay.
func (k *shrinker) lateSearch(s *scenario.Scenario, most int) *narrow.Search {
	k.Lab.Doing = "finding the packets that have to be late"
	run := lab.Variant{Scenario: s, Shortcut: &wire.Shortcut{Recovery: k.recovery}}
	return &narrow.Search{Lab: k.Lab, Run: run, Steps: edit.Jitters(s), Most: most, Earliest: true}
}

// takeLate writes the late packets of r as steps, and makes the result the best scenario unless it fails too rarely.
// It reports whether the best scenario has changed.
func (k *shrinker) takeLate(r lateRun) bool {
	if !r.Fails {
		return false
	}
	k.spent = 0 // the comparison gets a fresh budget
	best := k.likeliest(slices.Concat(r.scenarios(), r.stretched().scenarios()))
	if best == nil || best.estimate() < min(k.chance, likely) {
		return false
	}
	k.take(best)
	// Remove and merge the new steps, as long as the failure stays as likely.
	k.apply(asLikely, needless...)
	k.apply(asLikely, proposer{doing: "merging late packets", of: (*shrinker).mergedPackets, perStep: true})
	k.spent = 0
	return true
}

// likeliest returns the tally of the candidate that fails with most seeds, or nil if none fails. It stops at the first
// candidate that fails often enough.
func (k *shrinker) likeliest(candidates []*scenario.Scenario) (best *tally) {
	for _, c := range candidates {
		c = tidy(c)
		if !c.IsValid() {
			continue
		}
		t := k.tallyOf(c)
		k.firm(t) // makes enough runs for an estimate
		hasFailed := t.first != nil
		if hasFailed && (best == nil || t.estimate() > best.estimate()) {
			best = t
		}
		if best != nil && best.estimate() >= likely {
			break
		}
	}
	return best
}

// mergedPackets proposes that an earlier step also delay the packet of step i, if the two look like one broadcast.
func (k *shrinker) mergedPackets(w witness, i int) (all []*scenario.Scenario) {
	step := w.Steps[i]
	for j, earlier := range w.Steps[:i] {
		if !isOneBroadcast(w, j, i) {
			continue
		}
		receivers := slices.Concat(earlier.Other.Names, step.Other.Names)
		slices.Sort(receivers)
		for _, by := range []time.Duration{earlier.By, step.By} {
			merged := w
			merged.Scenario = w.changed(j, func(s *scenario.Step) {
				s.Other = scenario.Machines(receivers...)
				s.By = by
			})
			all = append(all, merged.remove(keepTimes, func(n int) bool { return n == i }))
		}
	}
	return all
}

// isOneBroadcast reports whether two steps delay packets with the same sender and number, at nearly the same time.
func isOneBroadcast(w witness, earlier, later int) bool {
	a := w.Steps[earlier]
	b := w.Steps[later]
	sameNumber := b.Packet > 0 && a.Packet == b.Packet
	sameSender := slices.Equal(a.Target.Names, b.Target.Names)
	namesReceivers := len(a.Other.Names) > 0
	return sameNumber && sameSender && namesReceivers && w.span(earlier+1, later+1) <= time.Millisecond
}

// A lateRun is a failing run in which the jitter of a scenario delays only a few packets.
type lateRun struct {
	original *scenario.Scenario
	narrow.Result
}

// scenarios returns several ways to write the run without jitter. A step can select its packet by counting or by time.
// Which is better depends on the system: a protocol sends the same packets with every seed, but random clients do not.
func (r lateRun) scenarios() []*scenario.Scenario {
	if len(r.Calls) == 0 {
		return []*scenario.Scenario{r.replaceJitter(nil)}
	}
	jitterBegan := r.Played.Acted[edit.Jitters(r.original)[0]]
	beforeAll := r.lullBefore(r.Calls[0], jitterBegan, r.Calls)
	var (
		together  []scenario.Step // all count from the lull before the first late packet
		fromStart []scenario.Step // all count from the start of the jitter
		apart     []scenario.Step // each counts from the lull before its own packet
		spans     []scenario.Step // each delays all packets around the time of its own packet
	)
	for _, m := range r.Calls {
		together = append(together, r.stepFor(m, beforeAll))
		fromStart = append(fromStart, r.stepFor(m, jitterBegan))
		own := r.stepFor(m, r.lullBefore(m, jitterBegan, []narrow.Call{m}))
		apart = append(apart, own)
		spans = append(spans, delayingAllAround(own, m.Began))
	}
	return []*scenario.Scenario{r.replaceJitter(together), r.replaceJitter(fromStart), r.replaceJitter(apart), r.replaceJitter(spans)}
}

// delayingAllAround changes a step that delays one packet, so that it delays all packets of its link. The instant sent
// lies in the middle of the step's new duration.
func delayingAllAround(step scenario.Step, sent time.Duration) scenario.Step {
	step.Packet = 0
	step.For = edit.Round(max(2*(sent-step.At), time.Millisecond))
	return step
}

// stretched returns the run with longer delays, up to the longest that its jitter could have given. With another seed,
// random clients may take longer to send the message that has to overtake a late packet.
func (r lateRun) stretched() lateRun {
	var limit, longest time.Duration
	for _, i := range edit.Jitters(r.original) {
		limit = max(limit, r.original.Steps[i].By)
	}
	for _, m := range r.Calls {
		longest = max(longest, m.Late)
	}
	r.Calls = slices.Clone(r.Calls)
	for i := range r.Calls {
		r.Calls[i].Late += limit - longest // the same for all, so that they arrive in the same order
	}
	return r
}

// sentOn returns the messages in the interval [from, until] that have the sender and the receiver of one of links.
func (r lateRun) sentOn(links []narrow.Call, from, until time.Duration) (sent []wire.Point) {
	for _, p := range r.Played.Trail {
		isOnLink := func(m narrow.Call) bool { return m.Machine == p.Machine && m.Name == p.Name }
		if p.IsMessage() && from <= p.Began && p.Began <= until && slices.ContainsFunc(links, isOnLink) {
			sent = append(sent, p)
		}
	}
	return sent
}

// lullBefore returns the middle of the last pause in the traffic on links before the message m, or else earliest.
// Another seed moves each packet a little, so a count that begins within a burst would begin at another packet.
func (r lateRun) lullBefore(m narrow.Call, earliest time.Duration, links []narrow.Call) time.Duration {
	const lull = 4 * time.Millisecond
	next := m.Began
	for _, p := range slices.Backward(r.sentOn(links, earliest, m.Began)) {
		if next-p.Began >= lull {
			return ((p.Began + next) / 2).Round(time.Millisecond)
		}
		next = p.Began
	}
	return earliest
}

// stepFor returns a step that begins at from, and delays only the message m, which it selects by counting packets.
func (r lateRun) stepFor(m narrow.Call, from time.Duration) scenario.Step {
	action := scenario.Action{Verb: scenario.Slow, Target: scenario.Machines(m.Machine), Other: scenario.Machines(m.Name), By: edit.Round(m.Late)}
	previous := 0 // the packet number of the previous message on the link
	for _, p := range r.sentOn([]narrow.Call{m}, 0, m.Began) {
		if p.Began >= from {
			action.Packet += max(p.Packet-previous, 1) // a long write is several packets
		}
		previous = p.Packet
	}
	// The step lasts until the message has arrived and has had its effect, rounded up to whole seconds.
	needed := m.Began + m.Late - from + edit.Settle
	action.For = needed.Truncate(time.Second) + time.Second
	return scenario.Step{At: from, Action: action}
}

// replaceJitter returns the original scenario with the added steps in place of its jitter. The times of the added steps
// count from the start of the run. They are merged among the other steps, which act when they did before.
func (r lateRun) replaceJitter(added []scenario.Step) *scenario.Scenario {
	slices.SortStableFunc(added, ordered.By(func(a scenario.Step) time.Duration { return a.At }))
	c := edit.Steps(r.original, func(s *scenario.Step) { s.Action = scenario.Action{} }, edit.Jitters(r.original)...)
	steps := c.Steps
	c.Steps = nil
	acted := r.Played.Acted  // when each original step has acted
	var waited time.Duration // how long the added steps have waited since the last original step
	for i, step := range steps {
		if step.Relative {
			step.At = max(step.At-waited, 0)
		}
		c.Steps = append(c.Steps, step)
		waited = 0
		// Insert the added steps that are due before the next original step. Each counts from the step before it.
		isLast := i+1 >= len(acted)
		for len(added) > 0 && (isLast || added[0].At < acted[i+1]) {
			next := added[0]
			added = added[1:]
			next.At = (next.At - acted[i]).Round(time.Microsecond) - waited
			next.Relative = true
			waited += next.At
			c.Steps = append(c.Steps, next)
		}
	}
	return c
}
