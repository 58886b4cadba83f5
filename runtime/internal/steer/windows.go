package steer

import (
	"sort"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A handler that releases a lock and takes it again has a window, in which another request or a
// shutdown can change what it has read. Most such sites come only after the right calls, so a random
// run seldom has both. This file sweeps them: it repeats the sequence that has reached a window,
// delays the goroutine there, and tries each kind of rival.

const (
	// maxWindows of a call are kept, the rarest.
	maxWindows = 16

	// windowRivals is how many windows are compared to find one that has had few tries.
	windowRivals = 16

	// A run sweeps windows while they have had fewer than windowTries.
	windowTries = 8

	// callsAfterWindow may show what has come of it.
	callsAfterWindow = 3
)

// rivalVerbs are tried in turn at a window. To wait leaves it to the clients and to the server's own goroutines.
var rivalVerbs = []scenario.Verb{scenario.Stop, scenario.Do, scenario.Do, scenario.Wait}

// sweeping is where a run is in the sweep of a window.
type sweeping struct {
	sweeps, swept bool    // it has one, and has waited for it
	window        int32   // the site
	others        []int32 // of the same call
	rivalVerb     scenario.Verb
}

// windowsOf returns the uncommon windows among the sites of an interval.
func (t *siteTable) windowsOf(counts []uint8) (windows []int32) {
	for _, site := range t.visited[gaps] {
		if counts[site] != 0 && t.uncommon(&t.sites[site]) {
			windows = append(windows, site)
		}
	}
	sort.SliceStable(windows, func(i, j int) bool { return t.sites[windows[i]].intervals < t.sites[windows[j]].intervals })
	if len(windows) > maxWindows {
		windows = windows[:maxWindows]
	}
	return windows
}

// faultless reports whether the run has had no fault so far. A sequence has none, so it would not
// lead to a window that needs one.
func (r *run) faultless() bool {
	for i := range r.s.Steps {
		if v := r.s.Steps[i].Verb; v != scenario.Do && v != scenario.Wait && v != scenario.Delay {
			return false
		}
	}
	return true
}

// register makes a sequence the one that leads to its windows, unless another does that well.
func (t *siteTable) register(q *sequence) {
	for i := range q.calls {
		for _, site := range q.calls[i].windows {
			s := &t.sites[site]
			if s.via == nil {
				t.windows = append(t.windows, site)
			}
			if s.via == nil || i < s.viaCalls && s.needsAll || s.misses > 1 {
				s.via, s.viaCalls, s.misses, s.needsAll = q, i, s.misses/2, false
			}
		}
	}
}

// tries returns how much a window has had. One that does not come again is given up.
func (s *siteRecord) tries() int {
	if s.cell == nil {
		return s.misses
	}
	return s.misses + s.cell.injections
}

// planWindow makes a run of operations repeat the sequence of a window that has had few tries. It
// reports false if there is none.
func (s *Search) planWindow(r *run) bool {
	t, best := s.sites, int32(-1)
	for n := 0; n < windowRivals && len(t.windows) > 0; n++ {
		if rival := t.windows[s.RNG.Intn(len(t.windows))]; best < 0 || t.sites[rival].before(&t.sites[best]) {
			best = rival
		}
	}
	if best < 0 || t.sites[best].tries() >= windowTries {
		return false
	}
	w := &t.sites[best]
	w.misses++ // until it comes
	r.sweeps, r.window, r.others = true, best, w.via.calls[w.viaCalls].windows
	r.varies, r.planned, r.due, r.left = w.via, w.via.calls[:w.viaCalls+1], callsAfterWindow, 0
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

// before orders windows: the least tried goes first, and of those the rarest.
func (s *siteRecord) before(other *siteRecord) bool {
	if a, b := s.tries(), other.tries(); a != b {
		return a < b
	}
	return s.intervals < other.intervals
}

// wantWindow is want for a run that sweeps a window. Its last planned call leads there, and a rival
// follows the delay at once.
func (r *run) wantWindow() {
	step := r.last()
	switch {
	case r.holds():
		r.held, step.At = r.tried.lasts, between(r.RNG, harnessActs, 4*harnessActs)
	case r.held > 0:
		step.At, r.held = r.held+aftermath.Time(r.RNG), 0
	case len(r.planned) == 0 && !r.swept:
		r.swept, step.At = true, step.At+aftermath.Time(r.RNG)
		r.wantWindowsOfCall()
	}
}

// wantWindowsOfCall wants the run's window, and the others of its call that have had fewer tries
// than that has now. A window may have come by chance, and then the run is not in vain.
func (r *run) wantWindowsOfCall() {
	w, own := &r.wants, &r.sites.sites[r.window]
	w.sites[0], w.numSites = r.window, 1
	for _, site := range r.others {
		if site != r.window && r.sites.sites[site].tries() < own.tries() && w.numSites < maxWantedSites {
			w.sites[w.numSites] = site
			w.numSites++
		}
	}
}

// sweepWindow returns the delay at the run's window, and chooses the rival whose turn it is.
func (r *run) sweepWindow(c *cell) try {
	if w := &r.sites.sites[r.window]; w.cell == c {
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
