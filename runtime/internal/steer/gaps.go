package steer

import (
	"sort"
	"time"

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

	// The sequence of a gap is given up when it has failed to lead there so often in a row.
	maxMisses = 8

	repeatingOneIn = 2 // rounds that sweep repeats a sequence
	untriedOneIn   = 3 // of the others wants only the gaps without a try

	// callsAfterGap may show what has come of it.
	callsAfterGap = 3
)

// rivalVerbs are tried in turn at a gap. To wait leaves it to the clients and to the server's own goroutines.
var rivalVerbs = []scenario.Verb{scenario.Stop, scenario.Do, scenario.Do, scenario.Wait, scenario.Do}

// gapDelays has the numbers of delays that a round with new calls draws from.
var gapDelays = []int{1, 2, 4}

// timerDelay is for a gap without a rival: a lease may end meanwhile.
var timerDelay = fault.Times(50*time.Millisecond, 4*time.Second)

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

// tries returns how much a gap has had, also in vain.
func (s *siteRecord) tries() int { return s.misses + s.swept }

// planSweep makes a round sweep gaps, which are its only injections.
func (s *Search) planSweep(r *run) {
	r.sweeps, r.left = true, 0
	if s.RNG.Intn(repeatingOneIn) == 0 && s.planRepeating(r) {
		return
	}
	r.delays = oneOf(s.RNG, gapDelays)
	if visited := s.sites.visited[gaps]; len(visited) > 0 && s.RNG.Intn(untriedOneIn) > 0 {
		r.level = s.sites.sites[visited[s.RNG.Intn(len(visited))]].swept
	}
}

// planRepeating makes a round repeat the sequence of a gap that has had few tries. It reports false
// if there is none.
func (s *Search) planRepeating(r *run) bool {
	t, best := s.sites, int32(-1)
	for n := 0; n < gapRivals && len(t.sweepable) > 0; n++ {
		rival := t.sweepable[s.RNG.Intn(len(t.sweepable))]
		if w := &t.sites[rival]; w.misses < maxMisses && (best < 0 || w.before(&t.sites[best])) {
			best = rival
		}
	}
	if best < 0 {
		return false
	}
	w := &t.sites[best]
	r.repeating, r.gap, r.level, r.delays = true, best, w.swept, 1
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
		if s := &t.sites[site]; s.swept == 0 || s.swept <= r.level && t.uncommon(s) {
			w.sites[w.numSites] = site
			w.numSites++
		}
	}
}

// sweepGap returns the delay at a gap, and chooses the rival whose turn it is.
func (r *run) sweepGap(c *cell) try {
	site, _ := siteOf(c.value) // arriveAtSite has named it
	w := &r.sites.sites[site]
	r.rivalVerb = rivalVerbs[w.swept%len(rivalVerbs)]
	w.swept++
	r.delays--
	if own := &r.sites.sites[r.gap]; r.repeating && own == w {
		own.misses = 0
	} else if r.repeating && own.misses > 0 { // another has come first
		own.misses--
	}
	if r.rivalVerb == scenario.Stop && !r.Allows(&fault.Moves[scenario.Stop]) {
		r.rivalVerb = scenario.Do
	}
	switch {
	case !r.mayPause():
		return r.delayFor(preemption)
	case r.rivalVerb == scenario.Wait:
		return r.delayFor(timerDelay)
	}
	return r.delayFor(longDelay)
}
