//go:build go1.27

package strike

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file learns which lies there are, and how often each has failed a run.

// A lieKey is a lie without its nodes, positions and counts, such as "change Votes[].Round by -1 in Commit".
type lieKey struct {
	tamper.Edit
	kind, field string
}

func keyOf(s *course.Step) lieKey {
	return lieKey{tamper.Edit{Verb: s.Verb, By: s.Lie.By, To: s.Lie.To, IsMissing: s.Lie.IsMissing}, s.Lie.Kind, tamper.WithoutPositions(s.Lie.Field)}
}

// A lieStats has the statistics of one lie, in runs.
type lieStats struct {
	lieKey
	of *tamper.Field // nil for a lie about a whole message

	told   float64 // it has acted on a message
	failed float64 // it has acted, and the run has failed
}

// A lieBook has what the search knows of lies.
type lieBook struct {
	all     []*lieStats
	byKey   map[lieKey]*lieStats
	samples map[string]int // the messages of each kind from which fields were learned
	runs    uint64         // that have had a faulty node
}

func (b *lieBook) add(key lieKey, of *tamper.Field) {
	if b.byKey[key] == nil {
		l := &lieStats{lieKey: key, of: of}
		b.byKey[key] = l
		b.all = append(b.all, l)
	}
}

// learnLies is called after each run.
func (s *Search) learnLies(hasPassed bool) {
	b := &s.lies
	spec := s.world.Spec()
	if spec == nil || !spec.HasLiars || spec.Faulty == 0 {
		return
	}
	b.runs++
	s.learnFields(spec)
	told := map[*lieStats]bool{} // a lie counts once in a run, however many steps tell it
	for i := range s.Course.Steps {
		step := &s.Course.Steps[i]
		if step.Lie == nil || !slices.Contains(s.world.Tally.Liars.Lies, step.Lie) {
			continue
		}
		if l := b.byKey[keyOf(step)]; l != nil && !told[l] {
			told[l] = true
			l.told++
			if !hasPassed {
				l.failed++
			}
		}
	}
}

// learnFields adds the fields of some true messages of the latest run to the catalog, and their lies to the book.
func (s *Search) learnFields(spec *environment.Spec) {
	type origin struct {
		kind   string
		sender int
	}
	const perOrigin = 3
	b := &s.lies
	catalog := &s.world.Learned.Catalog
	learned := map[origin]int{}
	known := s.world.Liars.Known()
	first := s.Intn(len(known) + 1)
	for i := range known {
		k := &known[(first+i)%len(known)]
		isDue := b.runs%learnEvery == 0 || b.samples[k.Kind] < enoughSamples // a rare kind counts in every run
		if !isDue || !k.IsTrue || learned[origin{k.Kind, k.Sender}] == perOrigin {
			continue
		}
		learned[origin{k.Kind, k.Sender}]++
		b.samples[k.Kind]++
		for _, verb := range []nemesis.Verb{nemesis.Withhold, nemesis.Replay, nemesis.Forward, nemesis.Impersonate} {
			b.add(lieKey{Verb: verb, kind: k.Kind}, nil)
		}
		if k.Content != nil {
			catalog.Learn(spec.Sealed, k.Kind, k.Content, k.Sender, b.runs)
		}
	}
	if len(learned) == 0 {
		return
	}
	b.add(lieKey{Verb: nemesis.Withhold}, nil) // withhold everything
	for _, f := range catalog.Fields {
		for _, edit := range f.Edits {
			b.add(lieKey{edit, f.Kind, f.Path}, f)
		}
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
	return max(weight, leastWeight)
}

// mayTell reports whether the harness allows a lie. A liar that may name no other author can still pass on what
// another node has signed.
func (s *Search) mayTell(l *lieStats, spec *environment.Spec) bool {
	step := course.Step{Verb: l.Verb, Lie: &scenario.Lie{Field: l.field, To: l.To}}
	if spec.Faults&step.Needs(spec.Nodes) == 0 || s.model != nil && !slices.Contains(s.model.lies, l.lieKey) {
		return false
	}
	if s.world.Liars.MayNameOthers(spec) || s.model != nil {
		return true
	}
	switch {
	case l.Verb == nemesis.Forward:
		return spec.IsSigned() || !s.world.Learned.Catalog.HoldsSender(l.kind, "")
	case l.Verb == nemesis.Change:
		return !l.of.NamesSender && !(l.of.IsStruct && s.world.Learned.Catalog.HoldsSender(l.kind, l.field))
	case l.Verb == nemesis.Omit: // protobuf reads a missing number as 0, which is a node too
		return !l.of.NamesSender || !l.of.IsNumber
	}
	return true
}
