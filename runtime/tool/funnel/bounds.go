//go:build go1.27

package funnel

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file reads the chronicle of a run: which faults have followed the first stage, and which checks the last.

// MostWays is how many ways a process tells apart for a question, unless its suspicion asks for more.
const MostWays = 250

// bounds has what the runs of one question have tried.
type bounds struct {
	due     verdict.Bounds // since the last call of take
	all     verdict.Bounds // the faults of all runs
	ways    map[uint32]bool
	newWays []uint32
	ofRun   []faultsOfKind // a buffer
}

// faultsOfKind sums up the faults of one kind in a run.
type faultsOfKind struct {
	tried, felt, atLimit bool
	longest              time.Duration
}

// date notes for each question when the run has passed its stages.
func (c *Counter) date(chronicle *wire.Chronicle) {
	if chronicle == nil {
		return
	}
	for _, hit := range chronicle.Bins {
		if int(hit.Bin) < len(c.marks) && c.marks[hit.Bin].of != nil {
			c.marks[hit.Bin].of.date(c.marks[hit.Bin].depth, hit.At)
		}
	}
	for _, visit := range chronicle.Visits {
		if t := c.visited[visit.ID]; t != nil {
			t.date(Passing(1), visit.At)
		}
	}
}

// date notes that the run has got to a depth at some moment.
func (t *tally) date(depth Depth, at wire.Moment) {
	for len(t.stages) < depth.Stages() {
		t.stages = append(t.stages, at)
	}
	isFirst := t.reachedAt.Order == 0 || at.Order < t.reachedAt.Order
	if t.Reach > 0 && depth >= t.Reach && isFirst {
		t.reachedAt = at
	}
}

// began returns the moment after which faults count.
func (t *tally) began() wire.Moment {
	if len(t.stages) > 0 && t.stages[0].Order < t.reachedAt.Order {
		return t.stages[0]
	}
	return t.reachedAt
}

// needsChecks reports whether only the checks of the harness can show the harm of the question. A never is a check
// itself, and a changed block has its own measure.
func (t *tally) needsChecks(c *wire.Chronicle) bool { return c != nil && !t.IsCheck() && !t.IsBlock() }

func (t *tally) isFollowedBy(check wire.PastCheck) bool { return check.Made > t.reachedAt.Order }

// isLate reports whether the run has reached the question only when some check could no longer see its harm.
func (t *tally) isLate(c *wire.Chronicle) bool {
	isPast := func(check wire.PastCheck) bool { return check.Closed != 0 && check.Closed <= t.reachedAt.Order }
	return t.needsChecks(c) && slices.ContainsFunc(c.Checks, isPast)
}

// isCheckedDespiteExcuse reports whether a run that the harness has excused counts all the same. It does if a check for
// its very situation has followed the last stage, or if the excuse has left out none of the final checks.
func (t *tally) isCheckedDespiteExcuse(c *wire.Chronicle) bool {
	if !t.needsChecks(c) || !c.Waived {
		return false
	}
	final, followed := 0, 0
	for _, check := range c.Checks {
		switch {
		case check.Role == wire.Occasional && t.isFollowedBy(check):
			return true
		case check.Role == wire.Final && t.isFollowedBy(check):
			final++
			followed++
		case check.Role == wire.Final:
			final++
		}
	}
	return final > 0 && followed == final
}

// A Passage is a run that has reached a question, and has passed or was excused. While no run has reached a suspicion,
// it is one that has passed as many stages as any, and has not failed.
type Passage struct {
	*Question
	Passes         bool
	IsPartial      bool          // it has not reached the question
	Began, Reached wire.Moment   // the first stage, and the last one that it needs
	Stages         []wire.Moment // valid until the next run

	bounds *bounds
}

// Missing returns the faults that the runs of this process have yet to try for the question. It includes later runs.
// A partial passage can supply none.
func (p *Passage) Missing() []verdict.FaultBound {
	if p.IsPartial {
		return nil
	}
	return p.bounds.all.Missing().Faults
}

// Passages returns those of the run that has ended last. They are valid until the next run.
func (c *Counter) Passages() []Passage { return c.passed }

// notePassage adds the run to the bounds of a question, if it is a passage.
func (c *Counter) notePassage(t *tally, e *Ending, passes bool) {
	chronicle := e.Chronicle
	if chronicle == nil {
		return
	}
	if t.depth < t.Reach {
		isFurthest := len(t.stages) > 0 && t.depth.Stages() >= t.deepest.Stages()
		if isFurthest && (e.Class == verdict.Pass || e.Class == verdict.Untold) {
			c.passed = append(c.passed, Passage{Question: t.Question, IsPartial: true, Began: t.stages[0], Stages: t.stages})
		}
		return
	}
	isExcused := e.Class == verdict.Untold && chronicle.Waived
	if !passes && !isExcused {
		return
	}
	c.passed = append(c.passed, Passage{Question: t.Question, Passes: passes, Began: t.began(), Reached: t.reachedAt, Stages: t.stages, bounds: &t.bounds})
	t.bounds.addFaults(chronicle, t.began(), passes)
	if !passes {
		return
	}
	most := MostWays
	if t.Suspicion != nil {
		most = max(most, t.Suspicion.AtLeast)
	}
	t.bounds.addWay(hashing.Fold(e.Origin, t.reachedAt.Way), most)
	if t.needsChecks(chronicle) {
		for _, check := range chronicle.Checks {
			t.bounds.addCheck(check.Name, t.isFollowedBy(check), check.Role == wire.Final && !chronicle.Waived)
		}
	}
}

// addFaults counts the faults that have been in force after a moment.
func (b *bounds) addFaults(c *wire.Chronicle, after wire.Moment, passes bool) {
	b.ofRun = append(b.ofRun[:0], make([]faultsOfKind, len(c.Kinds))...)
	for i := range c.Faults {
		f := &c.Faults[i]
		if f.Began.Order < after.Order && f.Until <= after.Time {
			continue
		}
		sum := &b.ofRun[f.Kind]
		if sum.tried = true; f.Idle {
			continue
		}
		lasted, limit := f.Until-max(f.Began.Time, after.Time), c.Kinds[f.Kind].Limit
		sum.felt, sum.longest = true, max(sum.longest, lasted)
		sum.atLimit = sum.atLimit || limit > 0 && (f.IsAtEnd || lasted >= limit-limit/100) // the stage may come a moment after it begins
	}
	for i, kind := range c.Kinds {
		sum := b.ofRun[i]
		if !kind.Needed && !sum.tried {
			continue
		}
		sum.addTo(&b.due, kind, passes)
		sum.addTo(&b.all, kind, passes)
	}
}

// addTo counts the run in some bounds.
func (sum faultsOfKind) addTo(b *verdict.Bounds, kind wire.FaultKind, passes bool) {
	i := slices.IndexFunc(b.Faults, func(f verdict.FaultBound) bool { return f.Kind == kind.Name })
	if i < 0 {
		i, b.Faults = len(b.Faults), append(b.Faults, verdict.FaultBound{Kind: kind.Name})
	}
	f := &b.Faults[i]
	f.Needed, f.Limit = f.Needed || kind.Needed, max(f.Limit, kind.Limit)
	f.Tried += oneIf(sum.tried)
	f.AtLimit += oneIf(sum.atLimit)
	if passes && sum.felt {
		f.Runs, f.Longest = f.Runs+1, max(f.Longest, sum.longest)
	}
}

func (b *bounds) addCheck(name string, hasFollowed, isNeeded bool) {
	if !hasFollowed && !isNeeded {
		return
	}
	i := slices.IndexFunc(b.due.Checks, func(c verdict.CheckBound) bool { return c.Name == name })
	if i < 0 {
		i, b.due.Checks = len(b.due.Checks), append(b.due.Checks, verdict.CheckBound{Name: name})
	}
	b.due.Checks[i].Runs += oneIf(hasFollowed)
	b.due.Checks[i].Needed = b.due.Checks[i].Needed || isNeeded
}

func (b *bounds) addWay(hash uint64, most int) {
	way := uint32(hashing.Mix(hash))
	if len(b.ways) >= most || b.ways[way] {
		return
	}
	if b.ways == nil {
		b.ways = map[uint32]bool{}
	}
	b.ways[way], b.newWays = true, append(b.newWays, way)
}

// take returns the counts since its last call, and the ways that are new.
func (b *bounds) take() (due verdict.Bounds, ways []uint32) {
	due, ways = b.due, b.newWays
	b.due, b.newWays = verdict.Bounds{}, nil
	return due, ways
}

func oneIf(condition bool) uint64 {
	if condition {
		return 1
	}
	return 0
}
