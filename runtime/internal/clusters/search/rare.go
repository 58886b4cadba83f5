//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
)

// rareFeatures is a source that goes on from the scenario of a rare feature.
type rareFeatures struct {
	pick  func(*feature.Table, *mutate.RNG, func(*feature.Feature) bool) *feature.Feature // draws a feature that suits
	suits func(*feature.Feature) bool
	plan  func(*board, *feature.Feature) *generate.Plan
}

func hasTrigger(f *feature.Feature) bool { return f.Entry.Waits }
func anyFeature(*feature.Feature) bool   { return true }

// The demands of the sources that follow the corpus.
const (
	goalDemand     = 2    // the user has said where to look
	unchosenDemand = 0.25 // without annotations, a rare state is a weaker hint
)

func (rareFeatures) demand(b *board) float64 {
	switch {
	case b.opening():
		return 0
	case b.Goal:
		return goalDemand
	case len(b.table.All(feature.Written)) == 0:
		return unchosenDemand
	}
	return 1
}

func (s rareFeatures) next(b *board) *request {
	f := s.pick(b.table, b.RNG, s.suits)
	if f == nil {
		return nil
	}
	return &request{plan: s.plan(b, f), from: f}
}

// planFrom returns a plan that plays the whole scenario of a feature.
func planFrom(f *feature.Feature) *generate.Plan {
	return &generate.Plan{Prefix: f.Prefix(), Unplayed: f.Entry.Unplayed, Related: true}
}

// inject tries the next fault or call at the state f, and goes on at the rare states that follow. Replaying the way to
// f makes the cost of a chain of rare steps the sum of their costs, and not the product.
func inject(b *board, f *feature.Feature) *generate.Plan {
	p := planFrom(f)
	p.At, p.Watch, p.Injections, p.Thrifty = f, generate.RareStates, []int{0, 1, 1, 3}[b.RNG.Intn(4)], true
	switch {
	case f.IsRecord() && b.RNG.Intn(4) > 0: // at the record of a max or min, mostly no scene follows
	case b.workload >= generate.SomeRequests:
		p.Scenes = []generate.Scene{generate.FewRequests}
	case b.RNG.Intn(3) == 0 || b.Goal:
		p.Scenes, p.Watch, p.Injections = faults, generate.States, 8
	}
	return p
}

// goOn draws further scenes after a feature, mostly of the operations that have led to it.
func goOn(b *board, f *feature.Feature) *generate.Plan {
	p := planFrom(f)
	p.Scenes, p.Related = faults, b.RNG.Intn(4) > 0
	if b.needsRequests() {
		p.Scenes = someRequests
	}
	return p
}
