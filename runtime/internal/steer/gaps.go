package steer

import (
	"sort"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A handler that releases a lock and takes it again has a gap (ijon.SiteGap), in which another request or a
// shutdown can change what it has read. Most such sites come only after the right calls, so a random
// run seldom has both. This file sweeps them: it repeats the sequence that has reached a gap,
// delays the goroutine there, and tries each kind of rival.

const (
	// maxGaps of a call are kept, the rarest.
	maxGaps = 16

	// gapRivals is how many gaps are compared to find one that has had few tries.
	gapRivals = 16

	// A run sweeps gaps while they have had fewer than gapTries.
	gapTries = 8

	// callsAfterGap may show what has come of it.
	callsAfterGap = 3
)

// rivalVerbs are tried in turn at a gap. To wait leaves it to the clients and to the server's own goroutines.
var rivalVerbs = []scenario.Verb{scenario.Stop, scenario.Do, scenario.Do, scenario.Wait}

// sweeping is where a run is in the sweep of a gap.
type sweeping struct {
	sweeps, swept bool    // it has one, and has waited for it
	gap           int32   // the site
	others        []int32 // of the same call
	rivalVerb     scenario.Verb
}

// gapsOf returns the uncommon gaps among the sites of an interval.
func (t *siteTable) gapsOf(counts []uint8) (found []int32) {
	for _, site := range t.visited[gaps] {
		if counts[site] != 0 && t.uncommon(&t.sites[site]) {
			found = append(found, site)
		}
	}
	sort.SliceStable(found, func(i, j int) bool { return t.sites[found[i]].intervals < t.sites[found[j]].intervals })
	if len(found) > maxGaps {
		found = found[:maxGaps]
	}
	return found
}

// faultless reports whether the run has had no fault so far. A sequence has none, so it would not
// lead to a gap that needs one.
func (r *run) faultless() bool {
	for i := range r.s.Steps {
		if v := r.s.Steps[i].Verb; v != scenario.Do && v != scenario.Wait && v != scenario.Delay {
			return false
		}
	}
	return true
}

// register makes a sequence the one that leads to its gaps, unless another does that well.
func (t *siteTable) register(q *sequence) {
	for i := range q.calls {
		for _, site := range q.calls[i].gaps {
			s := &t.sites[site]
			if s.via == nil {
				t.sweepable = append(t.sweepable, site)
			}
			if s.via == nil || i < s.viaCalls && s.needsAll || s.misses > 1 {
				s.via, s.viaCalls, s.misses, s.needsAll = q, i, s.misses/2, false
			}
		}
	}
}

// tries returns how much a gap has had. One that does not come again is given up.
func (s *siteRecord) tries() int {
	if s.cell == nil {
		return s.misses
	}
	return s.misses + s.cell.injections
}

// planGap makes a run of operations repeat the sequence of a gap that has had few tries. It
// reports false if there is none.
func (s *Search) planGap(r *run) bool {
	t, best := s.sites, int32(-1)
	for n := 0; n < gapRivals && len(t.sweepable) > 0; n++ {
		if rival := t.sweepable[s.RNG.Intn(len(t.sweepable))]; best < 0 || t.sites[rival].before(&t.sites[best]) {
			best = rival
		}
	}
	if best < 0 || t.sites[best].tries() >= gapTries {
		return false
	}
	w := &t.sites[best]
	w.misses++ // until it comes
	r.sweeps, r.gap, r.others = true, best, w.via.calls[w.viaCalls].gaps
	r.varies, r.planned, r.due, r.left = w.via, w.via.calls[:w.viaCalls+1], callsAfterGap, 0
	if w.needsAll = w.needsAll || w.misses > 1; !w.needsAll {
		r.planned = s.slice(r.planned)
	}
	return true
}

// slice returns the last of some calls, after those that it probably depends on.
func (s *Search) slice(calls []playedCall) (few []playedCall) {
	all := make([]operation.Call, len(calls))
	for i := range calls {
		all[i] = calls[i].Call
	}
	for _, c := range operation.Slice(all, s.Operations) {
		few = append(few, playedCall{Call: c})
	}
	return few
}

// before orders gaps: the least tried goes first, and of those the rarest.
func (s *siteRecord) before(other *siteRecord) bool {
	if a, b := s.tries(), other.tries(); a != b {
		return a < b
	}
	return s.intervals < other.intervals
}

// wantGap is want for a run that sweeps a gap. Its last planned call leads there, and a rival
// follows the delay at once.
func (r *run) wantGap() {
	step := r.last()
	switch {
	case r.holds():
		r.held, step.At = r.tried.lasts, between(r.RNG, harnessActs, 4*harnessActs)
	case r.held > 0:
		step.At, r.held = r.held+aftermath.Time(r.RNG), 0
	case len(r.planned) == 0 && !r.swept:
		r.swept, step.At = true, step.At+aftermath.Time(r.RNG)
		r.wantGapsOfCall()
	}
}

// wantGapsOfCall wants the run's gap, and the others of its call that have had fewer tries
// than that has now. A gap may have come by chance, and then the run is not in vain.
func (r *run) wantGapsOfCall() {
	w, own := &r.wants, &r.sites.sites[r.gap]
	w.sites[0], w.numSites = r.gap, 1
	for _, site := range r.others {
		if site != r.gap && r.sites.sites[site].tries() < own.tries() && w.numSites < maxWantedSites {
			w.sites[w.numSites] = site
			w.numSites++
		}
	}
}

// sweepGap returns the delay at the run's gap, and chooses the rival whose turn it is.
func (r *run) sweepGap(c *cell) try {
	if w := &r.sites.sites[r.gap]; w.cell == c {
		w.misses = 0
	} else { // another has come first
		w.misses--
	}
	r.rivalVerb = rivalVerbs[c.injections%len(rivalVerbs)]
	if r.rivalVerb == scenario.Stop && !r.Allows(&fault.Moves[scenario.Stop]) {
		r.rivalVerb = scenario.Do
	}
	if !r.mayPause() {
		return r.delayFor(preemption)
	}
	return r.delayFor(longDelay)
}
