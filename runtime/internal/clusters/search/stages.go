//go:build go1.27

package search

import "github.com/ijongo/ijongo/runtime/internal/clusters/generate"

// stages is the source that goes on from the furthest stages of suspicions.
type stages struct{}

func (stages) demand(b *board) float64 { return rareFeatures{}.demand(b) }

// next plans a run that injects at a stage, or draws further steps after it. What the next stage needs may come much
// later, so some scenes always follow.
func (stages) next(b *board) *request {
	f := b.table.PickStage(b.RNG)
	if f == nil {
		return nil
	}
	p := goOn(b, f)
	p.Watch, p.Injections = generate.RareStates, b.RNG.Intn(3)
	if f.Entry.Waits && b.RNG.Intn(4) > 0 {
		p.At = f
	}
	p.Thrifty = !f.Topic.Completes // a run answers a suspicion only if it goes on to its checks
	return &request{plan: p, from: f}
}
