//go:build go1.27

package probe

import "slices"

// collected receives each bin that is hit, while it is not nil.
var collected *[]uint32

// sampleAndVisit counts a sample, and then passes its visits to one listener after the other: those of the points,
// those of their crosses, and those that depend on earlier samples. It returns the first never bin, unless it has
// failed the run for that.
func (g *Group) sampleAndVisit(key, by uint64, object any, events uint64, bins []int) (bad binRef) {
	if g.spec.By == "" {
		by = 0
	}
	meets := wanted.samples && len(g.meetings) > 0
	hearers, mayEnd := make([]*Listener, 0, maxListeners), false
	for _, l := range wanted.visitors.all() {
		if l.Kinds&VisitBin != 0 && g.withinBudget(key, l.Period) || meets && l.Sample != nil {
			hearers, mayEnd = append(hearers, l), mayEnd || l.EndsProcess
		}
	}

	// A listener may block while another goroutine samples the group, so it gets copies of these.
	var ofInstance []uint32
	var points []int
	g.mu.Lock()
	if mayEnd {
		bad = g.hit(bins)
	} else {
		bad = g.count(key, bins)
	}
	if g.live.words > 0 {
		const usualHits = 64 // more than these do not fit on the stack
		g.collected = g.collected[:0]
		collected = &g.collected
		bad = g.sampleInstance(by, object, events, bins, bad)
		collected = nil
		ofInstance = append(make([]uint32, 0, usualHits), g.collected...)
	}
	if meets {
		points = g.copies.of(key, bins)
	}
	g.mu.Unlock()

	for _, l := range hearers {
		if l.EndsProcess && bad != noBin {
			fail(violationOf(bad))
			bad = noBin // the violation is known
		}
		if meets && l.Sample != nil {
			l.Sample(Sample{g.identity(), by, points})
		}
		keyIsUnique := g.tally.tuples != nil
		if l.IsRepeat == nil || !keyIsUnique || !l.IsRepeat(g.number, key+1) {
			for bin := range g.binsOf(bins) {
				l.visitBin(bin, by)
			}
		}
		for _, bin := range ofInstance {
			l.visitBin(binRef(bin), by)
		}
	}
	return bad
}

func (l *Listener) visitBin(bin binRef, by uint64) {
	kind := VisitBin
	if bin&neverBin != 0 {
		kind, bin = VisitNeverBin, bin&^neverBin
	}
	if l.Kinds&kind != 0 {
		l.Visit(Visit{Kind: kind, ID: FirstItem + ID(program.owner[bin]), By: by, Value: uint64(bin)})
	}
}

// sampleCopies is a cache of the bins of samples. A listener may keep the bins that it gets, so it needs a copy,
// but equal samples can share one. The length is a prime, which spreads the keys.
type sampleCopies [127][]int

// of returns a copy of the bins that never changes.
func (c *sampleCopies) of(key uint64, bins []int) []int {
	kept := &c[key%uint64(len(c))]
	if !slices.Equal(*kept, bins) {
		*kept = slices.Clone(bins)
	}
	return *kept
}
