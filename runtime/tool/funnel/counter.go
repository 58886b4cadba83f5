//go:build go1.27

package funnel

import (
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Counter counts runs for some questions. For each run, call Hit and Visit with what it has touched, and then End.
type Counter struct {
	tallies []tally
	marks   []mark              // by bin
	visited map[probe.ID]*tally // nil if no question is about visits
	traits  traits
	runs    uint64    // since the last call of Take
	all     []uint64  // those with each trait
	passed  []Passage // of the latest run
}

// A mark says what a hit of a bin means.
type mark struct {
	of     *tally // nil if it means nothing
	depth  Depth
	isDrop bool
}

// A tally has the counts of one question.
type tally struct {
	*Question
	depth      Depth         // of the run in hand
	hasDropped bool          // that run has had no room for an attempt
	stages     []wire.Moment // when it has first passed each stage
	reachedAt  wire.Moment   // when it has first got to the depth Reach

	bounds bounds

	due     wire.Funnel // since the last call of Take
	deepest Depth       // of all runs
	shared  []uint64    // the due runs of that depth with each trait
	origins []int       // of those runs
	best    uint64      // the rank of the nearest run

	shortest map[string]uint64 // by the key of a failure: the rank of its example
}

// NewCounter returns a counter for questions about the items of a program.
func NewCounter(questions []Question, items []probe.Item) *Counter {
	c := &Counter{tallies: make([]tally, len(questions))}
	first := make([]int, len(items)+1) // the number of each item's first bin
	for k := range items {
		first[k+1] = first[k] + len(items[k].Bins)
	}
	c.marks = make([]mark, first[len(items)])
	for i := range questions {
		t := &c.tallies[i]
		t.Question = &questions[i]
		for _, k := range t.Items {
			t.mark(&items[k], c.marks[first[k]:first[k+1]])
		}
		for _, id := range t.Visits {
			if c.visited == nil {
				c.visited = map[probe.ID]*tally{}
			}
			c.visited[id] = t
		}
	}
	return c
}

// mark sets the marks of an item's bins.
func (t *tally) mark(item *probe.Item, marks []mark) {
	if t.IsBlock() {
		marks[0] = mark{of: t, depth: t.Reach}
		if strings.HasSuffix(item.Name, probe.BlockBegins) {
			marks[0].depth = t.Last
		}
		return
	}
	for k, bin := range item.Bins {
		if bin.Kind != probe.Info {
			marks[k] = mark{of: t, depth: Passing(1)}
		}
	}
	for i, stage := range item.Stages() {
		for met, miss := range stage.Missed {
			marks[miss.Bin] = mark{of: t, depth: Passing(i) + Depth(1+met)}
		}
		if item.IsSuspicion() {
			marks[stage.Passed] = mark{of: t, depth: Passing(i + 1)}
			marks[stage.Dropped] = mark{of: t, isDrop: true}
		}
	}
}

// Hit notes a bin that the run in hand has hit.
func (c *Counter) Hit(bin uint32) {
	if int(bin) >= len(c.marks) { // the harness has declared it during a run
		return
	}
	if m := &c.marks[bin]; m.of != nil {
		m.of.depth = max(m.of.depth, m.depth)
		m.of.hasDropped = m.of.hasDropped || m.isDrop
	}
}

// CountsVisits reports whether calls of Visit matter.
func (c *Counter) CountsVisits() bool { return c.visited != nil }

// Visit notes an annotation that has left a value or a record in the run in hand.
func (c *Counter) Visit(id probe.ID) {
	if t := c.visited[id]; t != nil {
		t.depth = Passing(1)
	}
}

// An Ending is the rest of what a counter needs to know of a run.
type Ending struct {
	Class     verdict.Class // Known also if the run has gone past a known failure
	Key       string        // of its failure
	Traits    []wire.Trait
	Faults    *probe.Faults        // or nil
	Known     []string             // the keys of the known failures that it has met, in their order
	Chronicle *wire.Chronicle      // nil for a plain fuzz function, and for a run that has ended its process
	Origin    uint64               // the same for runs that vary one another
	Size      int                  // in any unit, to prefer short runs
	Keep      func() *wire.Outcome // returns the run with its input; nil if it is no example
}

// End counts the run in hand. It reports whether that has got further than any earlier run, or is the first to pass
// after getting so far. The counts should then be sent before the process can die.
func (c *Counter) End(e Ending) (isNews bool) {
	if e.Keep != nil { // the run may be the nearest of many questions
		e.Keep = sync.OnceValue(e.Keep)
	}
	traits := c.traits.number(e.Traits)
	c.runs++
	c.all = countEach(c.all, traits)
	c.passed = c.passed[:0]
	c.date(e.Chronicle)
	for i := range c.tallies {
		t := &c.tallies[i]
		t.due.Level(int(t.depth)).Runs++
		t.countFailures(&e)
		passes := t.countEnding(&e)
		if !t.IsBlock() { // a change may have a thousand
			c.notePassage(t, &e, passes)
			t.countTraits(traits, int(e.Origin%mostOrigins))
			isNews = t.keepNearest(&e, passes) || isNews
		} else if t.depth >= t.Reach && e.Faults != nil && slices.ContainsFunc(t.Probes, e.Faults.Surround) {
			t.due.Between++
		}
		t.depth, t.hasDropped, t.stages, t.reachedAt = 0, false, t.stages[:0], wire.Moment{}
	}
	return isNews
}

// mostOrigins bounds the origins that are told apart. So many are enough to rule out chance.
const mostOrigins = 127

func (t *tally) countTraits(traits []int, origin int) {
	if t.depth > t.deepest {
		t.deepest, t.shared, t.origins = t.depth, nil, nil
	}
	if t.depth == t.deepest && t.depth > 0 {
		t.shared = countEach(t.shared, traits)
		t.origins = ordered.Add(t.origins, origin)
	}
}

// countFailures counts the failures of the run, each with or without all stages.
func (t *tally) countFailures(e *Ending) {
	isComplete := t.depth >= t.Last
	count := func(f *wire.FailingRuns, hasAllStages bool) {
		f.Stages = max(f.Stages, t.depth.Stages())
		if hasAllStages {
			f.Runs++
			t.keepShortest(f, e)
		} else {
			f.Without++
		}
	}
	if e.Class == verdict.Fail {
		count(t.due.Failure(e.Key), isComplete)
	}
	isUnjudged := e.Class == verdict.Untold || e.Class == verdict.Pass && e.Chronicle != nil && e.Chronicle.IsCut
	if t.Suspicion == nil || isUnjudged {
		return
	}
	for i, key := range e.Known {
		count(t.due.KnownFailure(key), isComplete && i >= t.reachedAt.Known) // a later stage is not its cause
	}
	if !isComplete {
		t.due.Others++
	}
}

// keepShortest keeps a failing run that has passed all stages of a suspicion, if it is the shortest with its key so far.
func (t *tally) keepShortest(f *wire.FailingRuns, e *Ending) {
	rank := uint64(math.MaxUint32 - uint32(e.Size))
	if t.Suspicion == nil || e.Keep == nil || rank <= t.shortest[f.Key] {
		return
	}
	if t.shortest == nil {
		t.shortest = map[string]uint64{}
	}
	t.shortest[f.Key], f.Shortest = rank, wire.RankedRun{Rank: rank, Run: e.Keep()}
}

// countEnding counts how the run has ended, and reports whether it has passed.
func (t *tally) countEnding(e *Ending) (passes bool) {
	ends := &t.due.Ends
	switch {
	case t.depth < t.Reach:
		return e.Class == verdict.Pass
	case e.Class == verdict.Fail:
		ends.Failed++
	case e.Class == verdict.Known:
		ends.Known++
	case t.hasDropped && t.IsCheck(): // the attempt that it has dropped might have been complete
		ends.Dropped++
	case e.Class == verdict.Untold && !t.isCheckedDespiteExcuse(e.Chronicle), t.needsChecks(e.Chronicle) && e.Chronicle.IsCut:
		ends.Excused++
	case t.isLate(e.Chronicle):
		ends.Late++
	default:
		ends.Passed++
		return true
	}
	return false
}

// keepNearest keeps the run if it is the best so far: the deepest, then one that passes, then the shortest.
func (t *tally) keepNearest(e *Ending, passes bool) (isNews bool) {
	const sizeBits = 32
	merit := uint64(t.depth) << 1
	if passes {
		merit++
	}
	rank := merit<<sizeBits | uint64(math.MaxUint32-uint32(e.Size))
	if t.depth == 0 || rank <= t.best || e.Keep == nil {
		return false
	}
	isNews = merit > t.best>>sizeBits
	t.best = rank
	t.due.Nearest = wire.Nearest{Rank: rank, Depth: int(t.depth), Passes: passes, Run: e.Keep()}
	return isNews
}

// Take returns the counts since its last call, or nil if there are none.
func (c *Counter) Take() *wire.Funnels {
	if c.runs == 0 || len(c.tallies) == 0 {
		return nil
	}
	due := &wire.Funnels{Runs: c.runs, Traits: c.traits.counts(c.all)}
	c.runs, c.all = 0, nil
	for i := range c.tallies {
		t := &c.tallies[i]
		if t.origins != nil {
			deepest := t.due.Level(int(t.deepest))
			deepest.Traits, deepest.Origins = c.traits.counts(t.shared), t.origins
		}
		t.due.Name = t.Name
		t.due.Bounds, t.due.Ways = t.bounds.take()
		due.Each = append(due.Each, t.due)
		t.due, t.shared, t.origins = wire.Funnel{}, nil, nil
	}
	return due
}

// traits gives each trait a number, so that a run looks it up once for all questions.
type traits struct {
	list    []wire.Trait
	numbers map[wire.Trait]int
	ofRun   []int
}

// number returns the numbers of a run's traits. They are valid until the next call.
func (t *traits) number(ofRun []wire.Trait) []int {
	t.ofRun = t.ofRun[:0]
	for _, trait := range ofRun {
		n, ok := t.numbers[trait]
		if !ok {
			if t.numbers == nil {
				t.numbers = map[wire.Trait]int{}
			}
			n, t.list = len(t.list), append(t.list, trait)
			t.numbers[trait] = n
		}
		t.ofRun = append(t.ofRun, n)
	}
	return t.ofRun
}

// counts names the traits that some runs have had.
func (t *traits) counts(runs []uint64) (list []wire.TraitCount) {
	for n, count := range runs {
		if count > 0 {
			list = append(list, wire.TraitCount{Trait: t.list[n], Runs: count})
		}
	}
	return list
}

// countEach adds 1 at each of some indexes, and makes the list long enough for them.
func countEach(counts []uint64, indexes []int) []uint64 {
	for _, i := range indexes {
		if i >= len(counts) {
			counts = slices.Concat(counts, make([]uint64, i+1-len(counts)))
		}
		counts[i]++
	}
	return counts
}
