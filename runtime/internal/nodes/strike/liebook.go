//go:build go1.26

package strike

import (
	"math"
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file learns which lies there are, and what has come of each.

// A lieKey is a lie without its nodes, positions and counts, such as "change Votes[].Round by -1 in Commit".
type lieKey struct {
	tamper.Edit
	kind, field string
}

func keyOf(s *course.Step) lieKey {
	return lieKey{tamper.Edit{Verb: s.Verb, By: s.Lie.By, To: s.Lie.To}, s.Lie.Kind, tamper.WithoutPositions(s.Lie.Field)}
}

// A lieStats has the statistics of one lie, in runs.
type lieStats struct {
	lieKey
	of *tamper.Field // nil for a lie about a whole message

	drawn  float64
	told   float64 // it has acted on a message
	failed float64 // it has acted, and the run has failed
	rarity float64 // of the edges and states to which it has lately taken a receiver, from 0 to 1

	own    arrivals
	shared *arrivals // of all lies about its field

	// Of the current run:
	isDrawn, isTold bool
	rarest          float64
}

// arrivals counts the messages that honest nodes have received. A run has many, so they tell sooner than runs do.
type arrivals struct{ all, accepted float64 }

func (a *arrivals) add(isAccepted bool) {
	a.all++
	if isAccepted {
		a.accepted++
	}
}

// rate estimates the share that is accepted. The guess counts as much as a few messages.
func (a *arrivals) rate(guess float64) float64 {
	const messages = 4
	return (a.accepted + messages*guess) / (a.all + messages)
}

// A lieBook has what the search knows of lies.
type lieBook struct {
	all     []*lieStats
	byKey   map[lieKey]*lieStats
	samples map[string]int // the messages of each kind from which fields were learned
	runs    uint64         // that have had a faulty node

	fruitful []tactic // that have taken a receiver to a new edge or state

	edgeRuns []uint32 // how many runs have taken each edge
	before   []byte   // the counters of the edges before the current lie has arrived
	fewest   uint64   // the least number of runs that have visited a state, among those visited since then
}

func (b *lieBook) add(key lieKey, of *tamper.Field) {
	if b.byKey[key] == nil {
		l := &lieStats{lieKey: key, of: of, shared: new(arrivals)}
		if i := slices.IndexFunc(b.all, func(other *lieStats) bool { return of != nil && other.of == of }); i >= 0 {
			l.shared = b.all[i].shared
		}
		b.byKey[key] = l
		b.all = append(b.all, l)
	}
}

// learnLies is called after each run.
func (s *Search) learnLies(hasPassed bool) {
	b := &s.lies
	spec := s.world.Spec()
	if spec == nil || !spec.HasLiars {
		return
	}
	if b.edgeRuns == nil {
		b.edgeRuns = make([]uint32, len(ijon.Counters()))
	}
	for i, count := range ijon.Counters() {
		b.edgeRuns[i] += uint32(min(count, 1))
	}
	if spec.Faulty == 0 {
		return
	}
	b.runs++
	s.learnFields(spec)
	for i := range s.Course.Steps {
		if step := &s.Course.Steps[i]; step.Lie != nil && b.byKey[keyOf(step)] != nil {
			l := b.byKey[keyOf(step)]
			l.isDrawn = true
			l.isTold = l.isTold || slices.Contains(s.world.Tally.Lies, step.Lie)
		}
	}
	for _, l := range b.all {
		l.endRun(hasPassed)
	}
}

func (l *lieStats) endRun(hasPassed bool) {
	if !l.isDrawn {
		return
	}
	l.drawn++
	l.rarity += (l.rarest - l.rarity) / min(l.drawn, rarityRuns)
	if l.isTold {
		l.told++
	}
	if l.isTold && !hasPassed {
		l.failed++
	}
	l.isDrawn = false
	l.isTold = false
	l.rarest = 0
}

// learnFields adds the fields of some true messages of the latest run to the catalog, and their lies to the book.
func (s *Search) learnFields(spec *environment.Spec) {
	type origin struct {
		kind   string
		sender int
	}
	const perOrigin = 3
	b := &s.lies
	catalog := &s.world.Catalog
	learned := map[origin]int{}
	known := s.world.Known()
	first := s.Intn(len(known) + 1)
	for i := range known {
		k := &known[(first+i)%len(known)]
		isDue := b.runs%learnEvery == 0 || b.samples[k.Kind] < enoughSamples // a rare kind counts in every run
		if !isDue || !k.IsTrue || learned[origin{k.Kind, k.Sender}] == perOrigin {
			continue
		}
		learned[origin{k.Kind, k.Sender}]++
		b.samples[k.Kind]++
		for _, verb := range []course.Verb{course.Withhold, course.Replay, course.Forward, course.Impersonate} {
			b.add(lieKey{Edit: tamper.Edit{Verb: verb}, kind: k.Kind}, nil)
		}
		if k.Content != nil {
			catalog.Learn(spec.Sealed, k.Kind, k.Content, k.Sender, b.runs)
		}
	}
	if len(learned) == 0 {
		return
	}
	b.add(lieKey{Edit: tamper.Edit{Verb: course.Withhold}}, nil) // withhold everything
	for _, f := range catalog.Fields {
		for _, edit := range f.Edits {
			b.add(lieKey{edit, f.Kind, f.Path}, f)
		}
	}
}

// BeforeLie prepares AfterLie.
func (s *Search) BeforeLie() {
	s.lies.before = append(s.lies.before[:0], ijon.Counters()...)
	s.lies.fewest = math.MaxUint32
}

func (b *lieBook) noteVisit(at *stateStats) { b.fewest = min(b.fewest, at.runs-1) }

// AfterLie learns how far a lie has taken its receiver.
func (s *Search) AfterLie(steps []int, isAccepted bool) {
	b := &s.lies
	for i, count := range ijon.Counters()[:len(b.edgeRuns)] {
		if count != b.before[i] {
			b.fewest = min(b.fewest, uint64(b.edgeRuns[i]))
		}
	}
	var t tactic
	for _, i := range steps {
		if l := b.byKey[keyOf(&s.Course.Steps[i])]; l != nil && !slices.Contains(t, l) {
			if isAccepted || len(steps) == 1 { // or else another lie may be to blame
				l.own.add(isAccepted)
				l.shared.add(isAccepted)
			}
			l.rarest = max(l.rarest, 1/math.Sqrt(float64(1+b.fewest)))
			t = append(t, l)
		}
	}
	isKnown := func(other tactic) bool { return slices.Equal(other, t) }
	if b.fewest == 0 && len(t) > 0 && !slices.ContainsFunc(b.fruitful, isKnown) {
		b.fruitful = append(b.fruitful, t)
	}
}

// weightOf returns how likely a lie is to be drawn for a run with a harness.
func (s *Search) weightOf(l *lieStats, spec *environment.Spec) float64 {
	if !s.mayTell(l, spec) {
		return 0
	}
	weight := 1.0
	if l.of == nil { // these are few, and apply to all fields at once
		weight = wholeMessageWeight
	}
	// A lie that always ends its run would keep the other lies of that run from being tried.
	survival := 1 - l.failed/(l.told+1)
	weight *= survival * survival * survival
	if s.uses.lies && l.Verb != course.Withhold {
		acts := (l.told + 0.5) / (l.drawn + 0.5) // c.Sign may refuse it, or the liar may never send that message
		acceptance := min(l.own.rate(l.shared.rate(1))/enoughAccepted, 1)
		weight *= max(acts*acceptance, rejectedWeight) * (1 + rarityWeight*l.rarity)
		if l.drawn == 0 {
			weight *= untriedWeight
		}
	}
	return max(weight, leastWeight)
}

// mayTell reports whether the harness allows a lie. Unless it allows impersonation, no lie may name another sender. With
// signatures, a liar can still pass on what another node has signed.
func (s *Search) mayTell(l *lieStats, spec *environment.Spec) bool {
	step := course.Step{Verb: l.Verb, Lie: &scenario.Lie{Field: l.field, To: l.To}}
	if spec.Faults&step.Needs(spec.Nodes) == 0 || s.model != nil && !slices.Contains(s.model.lies, l.lieKey) {
		return false
	}
	if spec.Faults&course.Impersonation != 0 || s.model != nil {
		return true
	}
	switch {
	case l.Verb == course.Forward:
		isSigned := spec.Sign != nil || len(spec.Sealed) > 0
		return isSigned || !s.world.Catalog.HoldsSender(l.kind, "")
	case l.Verb == course.Change:
		return !l.of.NamesSender && !(l.of.IsStruct && s.world.Catalog.HoldsSender(l.kind, l.field))
	case l.Verb == course.Omit: // protobuf reads a missing number as 0, which is a node too
		return !l.of.NamesSender || !l.of.IsNumber
	}
	return true
}
