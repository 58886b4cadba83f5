package shrinker

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// A proposer makes one kind of edit of the best scenario. It gets a copy of that, and the index of a step.
type proposer struct {
	doing   string
	of      func(k *shrinker, w witness, i int) []*scenario.Scenario
	perStep bool // the edit is made for each step, and not just once
}

// The edits, each list in the order in which it is tried at first.
var (
	shortenings = []proposer{
		{"leaving out the faults", (*shrinker).callsAlone, false},
		{"leaving out the waits", (*shrinker).withoutWaits, false},
		{"leaving out steps", (*shrinker).withoutStep, true},
		{"merging steps", (*shrinker).merged, true},
	}
	amplifications = []proposer{
		{"naming machines by their roles", (*shrinker).byRoles, false},
		{"making faults longer", (*shrinker).longer, true},
		lastCalls,
		namings[0],
		{"waiting for states", (*shrinker).afterStates, true},
		{"delaying the states before the failure", (*shrinker).withDelays, false},
		{"beginning later", (*shrinker).later, false},
	}
	lastCalls = proposer{"moving crashes to disk calls", (*shrinker).atLastCalls, true}
	needless  = shortenings[2:3]
	namings   = []proposer{
		{"naming states in place of instants", (*shrinker).atNearStates, true},
	}
)

// furtherSeeds is how many seeds are tried for a failure that is so rare that no candidate has had it.
const furtherSeeds = 48

// mostRounds bounds how often all edits are made.
const mostRounds = 4

// amplifyRare makes a rare failure likelier before steps are removed, because rare failures are hard to compare.
func (k *shrinker) amplifyRare() {
	k.apply(likelier, lastCalls)
	if k.chance < rare/2 && k.apply(likelier, fromNothing) {
		k.fallBackTo(k.tallyOf(k.Best.Scenario))
	} else if k.chance < rare {
		k.amplify()
	}
}

func (k *shrinker) amplifyAndShorten() {
	if k.amplify() {
		k.shortenLikely()
	}
}

// improveInRounds repeats the edits until the failure is likely enough, since one edit often opens the way for another.
func (k *shrinker) improveInRounds() {
	for round := 1; round < mostRounds && k.Lab.Err() == nil; round++ {
		k.patience = 3 // few runs have decided so far, and mistakes are frequent at a middling chance
		k.nameLosses()
		before := k.Best.Scenario
		if k.chance >= likelyEnough {
			break
		}
		k.shorten()
		k.simplify() // a slow pace, for one, can keep the other edits from helping
		if k.amplify(); same(before, k.Best.Scenario) {
			break
		}
	}
	k.patience = 1
}

// polish lets the best scenario name its states, and say no more than it has to.
func (k *shrinker) polish() {
	k.apply(asLikely, namings...)
	k.simplify()
	k.apply(asLikely, needless...) // the other edits may have taken their place
	if k.narrowJitter() {
		k.nameLatePackets() // the run is simpler now
	}
}

func (k *shrinker) weakenSteps() {
	k.spent = 0
	k.apply(noWorse, weakerFaults, plainTimes)
}

// measure estimates the chance that the best scenario fails. It runs the tidy form, which becomes the best
// scenario if one of the seeds makes it fail.
func (k *shrinker) measure() {
	k.Lab.Doing = "trying other seeds"
	t := k.tallyOf(tidy(k.Best.draft().Scenario))
	k.firm(t)
	k.take(t)
}

// tryFurtherSeeds looks for a seed with which the tidy form of the best scenario fails, unless that scenario
// is tidy already.
func (k *shrinker) tryFurtherSeeds() {
	c := tidy(k.Best.draft().Scenario)
	if !k.Best.Watch && len(c.Steps) == len(k.Best.Steps) {
		return
	}
	k.Lab.Doing, k.spent = "trying further seeds", 0
	k.findSeed(c)
}

// findSeed makes c the best scenario if it fails with one of furtherSeeds seeds.
func (k *shrinker) findSeed(c *scenario.Scenario) {
	k.Accept(k.tallyOf(c), func(t *tally) *witness {
		for t.first == nil && len(t.fails) < furtherSeeds && k.sample(t, trialSeeds) {
		}
		return t.first
	})
}

func (k *shrinker) shorten() {
	k.apply(asLikely, shortenings...)
	k.Lab.Doing = "shortening outages"
	k.shortenOutages(func(c *scenario.Scenario) bool { return k.try(c, asLikely) })
}

// shortenLikely shortens the best scenario, and undoes that if it halves the chance of failure. Each of
// several removals may lower the chance too little for its own test to notice.
func (k *shrinker) shortenLikely() {
	before, chance := k.Best, k.chance
	k.shorten()
	if len(before.Steps) > mostSteps || chance < rare || len(k.Best.Steps) == len(before.Steps) {
		return
	}
	k.measure()
	if k.Lab.Err() == nil && k.chance < chance/2 {
		k.chance = chance
		k.Accept(&before, tested)
	}
}

// amplify makes the failure likely if it can, and reports whether it is likelier than before.
func (k *shrinker) amplify() bool { return k.apply(likelier, amplifications...) }

// apply makes edits, at each step from the last to the first, and reports whether one has met the aim.
func (k *shrinker) apply(a aim, edits ...proposer) (changed bool) {
	for _, e := range k.byYield(edits) {
		k.Lab.Doing = e.doing
		i := 0
		if e.perStep {
			i = len(k.Best.Steps) - 1
		}
		for ; i >= 0 && k.Lab.Err() == nil && (a.keeps() || k.chance < likely); i = min(i, len(k.Best.Steps)) - 1 {
			if w := k.Best.draft(); i < len(w.Steps) || !e.perStep {
				changed = k.choose(e.of(k, w, i), a) || changed
			}
		}
	}
	return changed
}

// choose tries candidates in order, and reports whether one became the best scenario. If the aim keeps the
// chance, it stops at the first success. Otherwise it goes on until the failure is likely.
func (k *shrinker) choose(candidates []*scenario.Scenario, a aim) (changed bool) {
	for _, c := range candidates {
		changed = k.try(c, a) || changed
		if changed && (a.keeps() || k.chance >= likely) {
			break
		}
	}
	return changed
}

// withoutStep proposes scenarios without step i. The later steps keep their times, unless step i only waits.
// If the next step has a trigger, there are up to three proposals: the trigger is awaited sooner, it is
// replaced by the time at which it came, or it is awaited as late as before.
func (k *shrinker) withoutStep(w witness, i int) []*scenario.Scenario {
	gone := func(n int) bool { return n == i }
	if i == len(w.Steps)-1 || w.Steps[i].IsWait() && !edit.Triggered(w.Steps[i+1]) {
		return []*scenario.Scenario{w.remove(closeGap, gone)}
	}
	all := []*scenario.Scenario{w.remove(keepTimes, gone)}
	if next := w.Steps[i+1]; !edit.Triggered(next) || i+1 >= w.reached() || isLong(w.Steps[i]) {
		return all
	} else if i > 0 && next.Verb != scenario.Delay {
		timed := w
		timed.Scenario = w.changed(i+1, func(s *scenario.Step) { *s = k.visits().Untriggered(*s, w.acted[i+1], w.span(i+1, i+2)) })
		all = append(all, timed.remove(keepTimes, gone))
	}
	if w.Steps[i].IsWait() {
		return all
	}
	return append(all, w.changed(i, func(s *scenario.Step) { *s = waitStep(edit.Round(w.span(i, i+1))) }))
}

// merged proposes that the crash at step i replace the fault before it, if that fault comes at a state. The
// earlier fault may only have kept the machine at the state, or kept its writes from the disk.
func (k *shrinker) merged(w witness, i int) []*scenario.Scenario {
	if i == 0 || !w.Steps[i].IsCrash() || w.Steps[i].When != nil || !edit.Triggered(w.Steps[i-1]) || w.Steps[i-1].Target.Kind != scenario.It {
		return nil
	}
	c := w.changed(i-1, func(s *scenario.Step) {
		s.Action, s.Outage = w.Steps[i].Action, w.Steps[i].Outage
		s.Target = scenario.Target{Kind: scenario.It}
	})
	c.Steps = slices.Delete(c.Steps, i, i+1)
	return []*scenario.Scenario{c}
}

func (k *shrinker) withoutWaits(w witness, _ int) []*scenario.Scenario {
	return []*scenario.Scenario{w.remove(keepTimes, func(i int) bool { return w.Steps[i].Verb == scenario.Wait })}
}

// callsAlone proposes scenarios without any fault. A fault may only have kept the clients from coming between
// two calls, or have given a call the time to finish.
func (k *shrinker) callsAlone(w witness, _ int) []*scenario.Scenario {
	calls := w.remove(keepTimes, func(i int) bool { return !w.Steps[i].IsRequest() })
	if calls == nil || !slices.ContainsFunc(calls.Steps, scenario.Step.IsRequest) {
		return nil
	}
	all := []*scenario.Scenario{calls}
	for _, gap := range callGaps {
		all = append(all, withGaps(calls, gap))
	}
	return all
}

// byYield returns edits in the order of what they have gained for each run. One that has not been tried counts as
// if it had gained once in a few runs, so the first round keeps the order of the list.
func (k *shrinker) byYield(edits []proposer) []proposer {
	const few = 8
	yield := func(e proposer) float64 {
		p := k.PassNamed(e.doing)
		return float64(1+p.Better) / float64(few+p.Runs)
	}
	edits = slices.Clone(edits)
	slices.SortStableFunc(edits, func(a, b proposer) int { return cmp.Compare(yield(b), yield(a)) })
	return edits
}
