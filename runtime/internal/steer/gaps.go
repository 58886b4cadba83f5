package steer

import (
	"sort"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A handler that releases a lock and takes it again has a gap (ijon.SiteGap), in which another request or a
// shutdown can change what it has read. Most such sites come only after the right calls, so a random
// run seldom has both. A round that sweeps them wants all gaps with few tries after each call, delays
// the goroutine that comes to one, and tries each kind of rival in turn. Its calls are new, or repeat the
// sequence that has reached a gap before.

const (
	// maxGaps of a call are kept, the rarest.
	maxGaps = 16

	// gapRivals is how many gaps are compared to find one that has had few tries.
	gapRivals = 16

	// A run sweeps gaps while they have had fewer than gapTries.
	gapTries = 8

	repeatingOneIn = 2 // rounds that sweep repeats a sequence

	// callsAfterGap may show what has come of it.
	callsAfterGap = 3
)

// rivalVerbs are tried in turn at a gap. To wait leaves it to the clients and to the server's own goroutines.
var rivalVerbs = []scenario.Verb{scenario.Stop, scenario.Do, scenario.Do, scenario.Wait}

// gapLevels has the most tries of the gaps that a round with new calls wants, and gapDelays how many
// it delays at.
var (
	gapLevels = []int{0, 0, 0, 1, 1, 2, 3, gapTries - 1}
	gapDelays = []int{1, 2, 4}
)

// sweeping is where a round is in the sweep of gaps.
type sweeping struct {
	sweeps    bool
	repeating bool  // the sequence of one gap, unchanged
	gap       int32 // that one
	level     int   // it wants those with at most so many tries
	delays    int   // that it has left
	rivalVerb scenario.Verb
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
func (s *siteRecord) tries() int { return s.misses + s.injections() }

func (s *siteRecord) injections() int {
	if s.cell == nil {
		return 0
	}
	return s.cell.injections
}

// planSweep makes a round sweep gaps, which are its only injections.
func (s *Search) planSweep(r *run) {
	r.sweeps, r.left = true, 0
	if s.RNG.Intn(repeatingOneIn) > 0 || !s.planRepeating(r) {
		r.level, r.delays = oneOf(s.RNG, gapLevels), oneOf(s.RNG, gapDelays)
	}
}

// planRepeating makes a round repeat the sequence of a gap that has had few tries. It reports false
// if there is none.
func (s *Search) planRepeating(r *run) bool {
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
	r.repeating, r.gap, r.level, r.delays = true, best, w.injections(), 1
	r.varies, r.planned, r.due = w.via, w.via.calls[:w.viaCalls+1], callsAfterGap
	w.misses++ // until it comes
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

// wantGaps is want for a round that sweeps. A rival follows a delay at once.
func (r *run) wantGaps() {
	step := r.last()
	switch {
	case r.holds():
		r.held, step.At = r.tried.lasts, between(r.RNG, harnessActs, 4*harnessActs)
	case r.held > 0:
		step.At, r.held = r.held+aftermath.Time(r.RNG), 0
	case r.delays > 0 && r.lastCause().verb == scenario.Do && !(r.repeating && len(r.planned) > 0):
		step.At += aftermath.Time(r.RNG) // for the call to get there
		r.wantLeastTriedGaps()
	}
}

// wantLeastTriedGaps wants those up to the round's level, also if no run has visited them. A common
// gap would come before all others, so it gets one try.
func (r *run) wantLeastTriedGaps() {
	t, w := r.sites, &r.wants
	for i, first := 0, r.RNG.Intn(len(t.gaps)); i < len(t.gaps) && w.numSites < len(w.sites); i++ {
		site := t.gaps[(first+i)%len(t.gaps)]
		if s := &t.sites[site]; s.injections() == 0 || s.injections() <= r.level && t.uncommon(s) {
			w.sites[w.numSites] = site
			w.numSites++
		}
	}
}

// sweepGap returns the delay at a gap, and chooses the rival whose turn it is.
func (r *run) sweepGap(c *cell) try {
	r.delays--
	if w := &r.sites.sites[r.gap]; r.repeating && w.cell == c {
		w.misses = 0
	} else if r.repeating && w.misses > 0 { // another has come first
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
