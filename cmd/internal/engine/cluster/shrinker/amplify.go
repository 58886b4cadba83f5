package shrinker

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

// This file has the edits that may make a failure likelier. None goes beyond the durations and amounts
// that a search draws, which a correct system has to survive.

// changed returns a copy of w's scenario with a change to step i.
func (w witness) changed(i int, change func(*scenario.Step)) *scenario.Scenario {
	return edit.Steps(w.Scenario, change, i)
}

// atNearStates proposes scenarios in which step i waits for a state that came shortly before it, if it is a fault that
// has an instant or a window, or that comes long after its trigger. It takes only states that are unlikely to have come
// by chance, because other states would explain nothing.
func (k *shrinker) atNearStates(w witness, i int) (all []*scenario.Scenario) {
	s, within := w.Steps[i], edit.Settle
	if edit.Triggered(s) {
		within = s.Delay/4 - time.Millisecond
	}
	if s.Relative || within < 0 || s.Verb == scenario.Wait || s.IsRequest() {
		return nil
	}
	l := k.visits()
	anchors := l.Anchors(s, i)
	if acts, acted := l.Acted[i]; acted && s.IsCrash() && !s.IsWindow() {
		// A trigger at a rare state in the very instant of the crash acts a little later, which may do as well.
		isRare := func(a visit.Anchor) bool { return a.Machine == l.Victim(s, acts) && a.Coincidence < visit.Significant }
		anchors = append(anchors, ordered.Filter(l.Around(acts, acts+visit.Reaction/2), isRare)...)
	}
	for _, a := range anchors {
		if a.Acts-a.At <= within && (a.Coincidence < 10*visit.Significant && !l.Astray || s.IsWindow()) {
			all = append(all, l.Anchored(w.Scenario, i, a, true), l.Anchored(w.Scenario, i, a, false))
		}
	}
	return all
}

// afterStates proposes that the wait at step i, before a trigger, end at one of the rare states that came before that
// trigger. The time may only have given the cluster a chance to get there.
func (k *shrinker) afterStates(w witness, i int) (all []*scenario.Scenario) {
	if !w.Steps[i].IsWait() || i+1 >= w.reached() || !edit.Triggered(w.Steps[i+1]) || k.visits().Astray {
		return nil
	}
	l, since := k.visits(), (w.before(i)+w.acted[i+1])/2
	anchors := l.Around(w.acted[i+1], since)
	slices.SortStableFunc(anchors, func(a, b visit.Anchor) int { return cmp.Compare(b.At, a.At) })
	for _, a := range slices.CompactFunc(anchors, visit.Anchor.Coincides) {
		when := l.TriggerFor(a.Record, since, true)
		if when.Nth <= rareVisits && len(all) < visit.MostAnchors {
			when.Nth = l.TriggerFor(a.Record, w.before(i), true).Nth
			all = append(all, w.changed(i, func(s *scenario.Step) { *s = scenario.Step{When: when} }))
		}
	}
	return all
}

// rareVisits is how often a state that is worth waiting for may have come in the second half of a wait.
const rareVisits = 10

// longestDelay is the limit up to which longer raises a delay of packets, of fsync or of goroutines.
const longestDelay = time.Second

// longer proposes scenarios in which the fault of step i lasts longer and delays by more. The first raises
// the duration to at least a second. The second only multiplies it by four, because the server may repair the
// damage during a long fault.
func (k *shrinker) longer(w witness, i int) (all []*scenario.Scenario) {
	for _, least := range []time.Duration{time.Second, 0} {
		all = append(all, w.changed(i, func(s *scenario.Step) {
			if s.Packet == 0 && s.For > 0 && s.For < edit.OrdinaryFault {
				s.For = edit.Round(min(max(4*s.For, least), edit.OrdinaryFault))
			}
			if slices.Contains([]scenario.Verb{scenario.Delay, scenario.Slow, scenario.Jitter, scenario.SlowDisk}, s.Verb) && s.By < longestDelay {
				s.By = edit.Round(min(max(4*s.By, longestDelay/5), longestDelay))
			}
		}))
	}
	return all
}

// later proposes scenarios in which all steps come later. If the first comes right after the start, the clients
// have done the work that it has to meet with only some seeds.
func (k *shrinker) later(w witness, _ int) (all []*scenario.Scenario) {
	if len(w.Steps) == 0 || w.Steps[0].When != nil {
		return nil
	}
	for _, at := range []time.Duration{edit.Settle, tail} {
		by := at - w.Steps[0].At
		if by < at/2 {
			continue
		}
		c := w.Clone()
		c.Steps[0].Relative = false
		c.Steps = allSooner(c.Steps, -by)
		if c.Until > 0 {
			c.Until += by
		}
		all = append(all, c)
	}
	return all
}

// mostSteps is the most steps that a scenario may have after steps were repeated or added.
const mostSteps = 6

// repetitions returns scenarios that repeat the last steps of w, so that each repetition is another chance
// for the failure. The scenarios that repeat more steps come first.
func repetitions(w witness, chance float64) (all []*scenario.Scenario) {
	steps, end := w.Steps, []scenario.Step(nil)
	if n := len(steps); n > 1 && steps[n-1].IsWait() {
		steps, end = steps[:n-1], steps[n-1:]
	}
	for n := min(len(steps), (mostSteps - len(w.Steps))); n > 0; n-- {
		unit := slices.Clone(steps[len(steps)-n:])
		if unit[0].IsWait() && n > 1 || slices.ContainsFunc(unit, onlyOnce) {
			continue
		}
		if unit[0].When == nil {
			unit[0].At, unit[0].Relative = edit.Round(max(unit[n-1].For, 0)+edit.Settle), true
		}
		c := w.Clone()
		c.Steps = c.Steps[:len(steps)]
		for times := 1; len(c.Steps)+n+len(end) <= mostSteps && math.Pow(1-chance, float64(times)) > 0.1; times++ {
			c.Steps = append(c.Steps, unit...)
		}
		c.Steps = append(c.Steps, end...)
		all = append(all, c.Clone())
	}
	return all
}

// onlyOnce reports whether a step cannot be repeated, or whether repeating it would ask more of a system than
// a search does.
func onlyOnce(s scenario.Step) bool {
	return s.When.Window() || s.Outage || s.For < 0 && s.Verb != scenario.Delay && s.Verb != scenario.Reset && !s.IsRequest() ||
		slices.Contains([]scenario.Verb{scenario.Wipe, scenario.Corrupt, scenario.Upgrade, scenario.Join}, s.Verb)
}

// likelyEnough is the chance of failure from which a short scenario is better than one with repeated steps.
const likelyEnough = 0.65

// repeated returns the first repetition of the best scenario that fails more often than that scenario, or
// nil.
func (k *shrinker) repeated() *tally {
	if k.chance >= likelyEnough {
		return nil
	}
	k.Lab.Doing = "repeating steps"
	for _, c := range repetitions(k.Best.draft(), k.chance) {
		c = tidy(c)
		if !c.IsValid() {
			continue
		}
		t := k.tallyOf(c)
		if _, ok := k.test(t, somewhatLikelier); ok {
			return t
		}
	}
	return nil
}

// keepFallback publishes a scenario with repeated steps as a provisional result. The search for a scenario
// that needs no repetition takes long, and may be stopped before it ends.
func (k *shrinker) keepFallback() {
	if k.chance < rare/2 {
		return
	}
	if t := k.repeated(); t != nil && min(t.estimate(), likelyEnough) >= k.fallback.chance {
		k.Credit(0)
		k.fallBackTo(t)
	}
}

// fallBackTo makes a candidate that has failed the result, until a scenario is as likely to fail.
func (k *shrinker) fallBackTo(t *tally) {
	k.fallback.tally, k.fallback.chance, k.Current.Rate = t, min(t.estimate(), likelyEnough), t.rate(trialSeeds)
	k.show(*t.first)
}

// repeat replaces the best scenario by one with repeated steps, unless the failure is likely enough already.
func (k *shrinker) repeat() {
	k.spent = min(k.spent, mostWaves-2*mostSeeds)
	fallback, t := k.fallback, k.repeated()
	k.fallback.chance = 0
	switch {
	case t != nil && t.estimate() >= 0.8*fallback.chance:
		k.take(t)
	case k.chance < fallback.chance:
		k.take(fallback.tally)
	}
}

// needsRepetitions reports whether the input repeats a few steps that need luck, and no edit makes its
// failure likely. Such an input is not shortened. Each removal would lower the chance too little for a test
// to notice, but all removals together would lose the failure.
func (k *shrinker) needsRepetitions() bool {
	distinct := map[string]bool{}
	for _, s := range k.input.Steps {
		s.Seed = 0
		distinct[s.String()] = true
	}
	if n := len(k.input.Steps); rules.Drawn(k.input) || n <= mostSteps || n > 4*mostSteps || 3*len(distinct) > n {
		return false
	}
	k.measure()
	k.amplify()
	return k.chance < likely
}
