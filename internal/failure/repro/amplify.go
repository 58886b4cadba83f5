package repro

import (
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file has the edits that may make a failure likelier. None goes beyond the durations and amounts
// that a search draws, which a correct system has to survive.

// changed returns a copy of w's scenario with a change to step i.
func (w witness) changed(i int, change func(*scenario.Step)) *scenario.Scenario {
	return edit.Steps(w.Scenario, change, i)
}

// atStates proposes scenarios in which step i waits for one of the states that came shortly before it. After
// the state, the step waits as long as it did in the run, or acts at once.
func (k *shrinker) atStates(w witness, i int) (all []*scenario.Scenario) {
	if w.Steps[i].Verb == scenario.Wait || isCall(w.Steps[i]) && i < len(w.Steps)-2 {
		return nil
	}
	l := k.visits()
	for n, a := range k.anchors(w, l, i) {
		c, at := l.anchored(w.Scenario, i, a, true)
		if c == nil {
			continue
		}
		all = append(all, c)
		if n < 2 {
			all = append(all, witness{Scenario: c}.changed(at, func(s *scenario.Step) { s.When.Nth, s.Delay = 1, 0 }))
		}
	}
	return all
}

// atNearStates is like atStates, for a fault that has an instant or a window, or that comes long after its
// trigger. It takes only states that are unlikely to have come by chance, because other states would explain
// nothing.
func (k *shrinker) atNearStates(w witness, i int) (all []*scenario.Scenario) {
	s, within := w.Steps[i], settle
	if edit.Triggered(s) {
		within = s.Delay/4 - time.Millisecond
	}
	if s.Relative || within < 0 || s.Verb == scenario.Wait || isCall(s) {
		return nil
	}
	l := k.visits()
	for _, a := range l.anchors(s, i) {
		if a.acts-a.At <= within && (a.coincidence < 10*significant || isWindow(s)) {
			anywhere, _ := l.anchored(w.Scenario, i, a, true)
			there, _ := l.anchored(w.Scenario, i, a, false)
			all = append(all, anywhere, there)
		}
	}
	return all
}

// longestDelay is the limit up to which longer raises a delay of packets, of fsync or of goroutines.
const longestDelay = time.Second

// longer proposes scenarios in which the fault of step i lasts longer and delays by more. The first raises
// the duration to at least a second. The second only multiplies it by four, because the server may repair the
// damage during a long fault.
func (k *shrinker) longer(w witness, i int) (all []*scenario.Scenario) {
	for _, least := range []time.Duration{time.Second, 0} {
		all = append(all, w.changed(i, func(s *scenario.Step) {
			if s.For > 0 && s.For < ordinaryFault {
				s.For = round(min(max(4*s.For, least), ordinaryFault))
			}
			// A shorter delay may be all that the harness allows.
			if slices.Contains([]scenario.Verb{scenario.Delay, scenario.Slow, scenario.SlowDisk}, s.Verb) && s.By > time.Millisecond && s.By < longestDelay {
				s.By = round(min(max(4*s.By, longestDelay/5), longestDelay))
			}
		}))
	}
	return all
}

// paces are the clients' mean pauses that are tried; 0 is the default.
var paces = []time.Duration{0, 4 * time.Millisecond, 128 * time.Millisecond}

// otherPaces proposes scenarios in which the clients work faster or slower.
func (k *shrinker) otherPaces(w witness, _ int) (all []*scenario.Scenario) {
	for _, think := range paces {
		c := w.Clone()
		c.Think = think
		all = append(all, c)
	}
	if slices.ContainsFunc(w.Steps, isCall) { // nothing can come between calls that follow at once
		all = slices.Insert(all, 0, withGaps(w.Scenario, 250*time.Microsecond))
	}
	return all
}

// longerLoad proposes scenarios in which the clients work for longer after the last step. The damage may show only
// in an operation that they seldom make.
func (k *shrinker) longerLoad(w witness, _ int) (all []*scenario.Scenario) {
	end := w.Until
	for i := range w.reached() {
		end = max(end, w.over(i))
	}
	for _, more := range []time.Duration{tail, 5 * tail} {
		c := w.Clone()
		c.Until = round(end + more)
		all = append(all, c)
	}
	return all
}

// otherTimes proposes scenarios in which step i comes sooner or later.
func (k *shrinker) otherTimes(w witness, i int) (all []*scenario.Scenario) {
	s := w.Steps[i]
	if s.When.Window() {
		return nil
	}
	for _, scale := range []func(time.Duration) time.Duration{
		func(d time.Duration) time.Duration { return round(d / 3) },
		func(d time.Duration) time.Duration { return round(min(3*d, d+tail)) },
	} {
		all = append(all, w.changed(i, func(s *scenario.Step) { s.At, s.Delay = scale(s.At), scale(s.Delay) }))
	}
	if s.When == nil && s.At < settle/3 { // the clients may have done too little by then
		all = slices.Insert(all, 0, w.changed(i, func(s *scenario.Step) { s.At = settle }))
	}
	if edit.Triggered(s) {
		all = append(all, w.changed(i, func(s *scenario.Step) { s.When.Nth = 2*s.When.Nth + 1 }))
		all = append(all, w.changed(i, func(s *scenario.Step) { s.When.Nth = max(s.When.Nth/3, 1) }))
	}
	return all
}

// mostSteps is the most steps that a scenario may have after steps were repeated or added.
const mostSteps = 6

// repetitions returns scenarios that repeat the last steps of w, so that each repetition is another chance
// for the failure. The scenarios that repeat more steps come first.
func repetitions(w witness, chance float64) (all []*scenario.Scenario) {
	steps, end := w.Steps, []scenario.Step(nil)
	if n := len(steps); n > 1 && isWait(steps[n-1]) {
		steps, end = steps[:n-1], steps[n-1:]
	}
	for n := min(len(steps), (mostSteps - len(w.Steps))); n > 0; n-- {
		unit := slices.Clone(steps[len(steps)-n:])
		if isWait(unit[0]) && n > 1 || slices.ContainsFunc(unit, onlyOnce) {
			continue
		}
		if unit[0].When == nil {
			unit[0].At, unit[0].Relative = round(max(unit[n-1].For, 0)+settle), true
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
	return s.When.Window() || s.Outage || s.For < 0 && s.Verb != scenario.Delay && s.Verb != scenario.Reset && !isCall(s) ||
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
	k.lab.Doing = "repeating steps"
	for _, c := range repetitions(k.best.draft(), k.chance) {
		c = tidy(c)
		if !valid(c) {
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
		k.fallBackTo(t)
	}
}

// fallBackTo makes a candidate that has failed the result, until a scenario is as likely to fail.
func (k *shrinker) fallBackTo(t *tally) {
	k.fallback.tally, k.fallback.chance, k.status.Rate = t, min(t.estimate(), likelyEnough), t.rate(trialSeeds)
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
	if n := len(k.input.Steps); Drawn(k.input) || n <= mostSteps || n > 4*mostSteps || 3*len(distinct) > n {
		return false
	}
	k.measure()
	k.amplify()
	return k.chance < likely
}
