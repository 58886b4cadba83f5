//go:build go1.27

package search

import "github.com/ijongo/ijongo/runtime/internal/clusters/generate"

// stages is the source that works towards the stages of suspicions.
type stages struct{}

// demand gives the source most of a search for a suspicion. The other sources keep a share, since it can be wrong.
func (stages) demand(b *board) float64 {
	const soughtDemand = 10
	if b.Goal {
		return soughtDemand
	}
	return rareFeatures{}.demand(b)
}

// next plans a run that goes on from a stage, or from a new cluster. Some begin with any fault or request at that stage.
func (stages) next(b *board) *request {
	const injectOneIn = 4
	suspicion, f := b.table.PickStage(b.RNG)
	p := &generate.Plan{Requests: true}
	if f != nil {
		p = planFrom(f)
		if f.Entry.Waits && b.RNG.Intn(injectOneIn) == 0 {
			p.At = f
		}
	}
	p.Scenes, p.Suspicion = []generate.Scene{generate.Climb}, suspicion
	p.Thrifty, p.Faultless = true, true
	p.Length = []float64{0.25, 0.5, 1}[b.RNG.Intn(3)]
	return &request{plan: p, from: f}
}
