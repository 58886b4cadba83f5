package shrinker

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Calls use objects that were made long before, so a short prefix of the calls does not fail. But most
// operations have nothing to do with a failure, and all their calls can be removed at once. Thinning finds
// these operations by adaptive group testing: it leaves out the groups of steps from which it expects to gain
// most.

const (
	manyOperations = 5  // with fewer operations, thinning is not worth its runs
	mostThinning   = 24 // the most waves of runs
)

// A stepGroup is the steps of a run that make the same move.
type stepGroup struct {
	steps  []int
	needed float64 // the probability that the failure needs one of them
}

// stepGroups groups the steps that have had an effect by their move.
func (r *reducer) stepGroups() (groups []*stepGroup) {
	type key struct {
		verb   scenario.Verb
		name   string
		failed bool
	}
	byKey := map[key]*stepGroup{}
	for i, s := range r.origin.Steps[:r.end] {
		if !r.log.DidSomething(i, s) {
			continue
		}
		k := key{s.Verb, s.Name, slices.Contains(r.origin.failed, i)}
		if byKey[k] == nil {
			byKey[k] = new(stepGroup)
			groups = append(groups, byKey[k])
		}
		byKey[k].steps = append(byKey[k].steps, i)
		byKey[k].needed = max(byKey[k].needed, r.prior(i, len(groups) == 1))
	}
	return groups
}

// prior returns the probability that the failure needs step i, before any probe has run.
func (r *reducer) prior(i int, first bool) float64 {
	switch {
	case i >= r.end-2:
		return 0.8
	case first, !r.origin.Steps[i].IsRequest() && r.origin.over(i) >= r.origin.before(r.end):
		return 0.5
	case slices.Contains(r.origin.failed, i):
		return 0.04
	}
	return 0.15
}

// thin leaves out whole groups of steps.
func (r *reducer) thin() {
	operations := map[string]bool{}
	for _, s := range r.origin.Steps[:r.end] {
		if s.IsRequest() {
			operations[s.Name] = true
		}
	}
	if len(operations) < manyOperations {
		return
	}
	r.Lab.Doing = "leaving out operations"
	const power = 0.6 // the chance that a wave fails if it has all that is needed
	groups := r.stepGroups()
	for range mostThinning {
		slices.SortStableFunc(groups, ordered.By(func(a *stepGroup) float64 { return a.needed / float64(len(a.steps)) }))
		n, harmless := bestRemoval(groups)
		if n == 0 || r.Lab.Err() != nil {
			break
		}
		if r.tryOnly(groups[n:]) {
			groups = groups[n:]
			continue
		}
		for _, g := range groups[:n] {
			g.needed /= 1 - power*harmless
		}
	}
}

// bestRemoval returns how many of the first groups to leave out, and the probability that none of them is
// needed. It returns 0 if the expected gain is at most one step.
func bestRemoval(groups []*stepGroup) (n int, harmless float64) {
	most, steps, p := 1.0, 0, 1.0
	for i, g := range groups {
		steps, p = steps+len(g.steps), p*(1-g.needed)
		if gain := float64(steps) * p; gain > most {
			n, harmless, most = i+1, p, gain
		}
	}
	return n, harmless
}

// tryOnly runs the steps of some groups at their times, and reports whether that fails.
func (r *reducer) tryOnly(groups []*stepGroup) bool {
	var kept []int
	for _, g := range groups {
		kept = append(kept, g.steps...)
	}
	slices.Sort(kept)
	var steps []scenario.Step
	last := r.since(0)
	for _, i := range kept {
		steps, last = append(steps, r.timed(i, last)...), r.origin.acted[i]
	}
	steps = append(steps, waitStep(max(r.loadEnd()-last, time.Millisecond)))
	wave := make([]lab.Variant, max(r.lanes(), 2))
	for i := range wave {
		wave[i] = r.variant(r.joined(0, steps), 1)
	}
	return r.Accept(wave, r.firstFailing)
}

// timed returns step i of the run at its original time, given that the step before it acts at the time last.
// The step keeps a trigger only if it cannot do without one, since the steps that led to the state may be
// gone.
func (r *reducer) timed(i int, last time.Duration) []scenario.Step {
	s, acted := r.origin.Steps[i], r.origin.acted[i]
	switch {
	case s.IsWindow():
		return []scenario.Step{s}
	case s.Verb == scenario.Delay, s.Target.Kind == scenario.It && r.log.Victim(s, acted) == "":
		return postponed([]scenario.Step{s}, r.origin.before(i)-last)
	}
	return []scenario.Step{r.log.Untriggered(s, acted, max(acted-last, 0))}
}
