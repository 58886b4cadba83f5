//go:build go1.27

package generate

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
)

// A swarm is the operations that a scene calls.
type swarm struct {
	*runState
	requests *requestLog
	members  []*op
}

// Factors for the weight of an operation.
const (
	backgroundWeight = 0.25 // clients call it all the time
	readerWeight     = 0.25 // it has never changed state
	holeWeight       = 3    // it has never succeeded
	strangerWeight   = 0.25 // it works on another kind of resource

	// An operation that has never succeeded has half its weight after so many requests.
	halvingRequests = 64

	// In a swarm for the annotations, an operation has this weight if it reaches none of them.
	unannotatedWeight = 0.003
)

// newSwarm begins a scene of requests. It chooses the object and the operations.
func (cr *caller) newSwarm() {
	const largest, renameOneIn = 15, 8
	w := &swarm{runState: cr.runState, requests: cr.requests}
	cr.swarm = w
	cr.args.options = map[*op][]*operation.Arg{}
	size := int(3 * math.Pow(largest/3, cr.RNG.Float64()))
	if cr.plan.Related {
		w.addCalled()
		size = cr.oneOf(0, 1, 2, 4)
	}
	if !cr.plan.Related || len(cr.requests.all) == 0 {
		cr.focusOnNewObject()
	}
	weights := cr.weights()
	for ; size > 0 || len(w.members) == 0; size-- { // an operation may be drawn twice, so few heavy ones stay among themselves
		w.draw(func(o *op) float64 { return weights[o.index] * w.kinship(o) })
	}
	if cr.oneIn(2) {
		w.draw(cr.globalWeight)
	}
	if cr.oneIn(2) { // an object that is made again differs from the one before in ways that servers overlook
		w.draw(func(o *op) float64 { return oneIf(o.removes()) * o.Weight * cr.chance(o) * w.kinship(o) })
	}
	if !cr.requests.uses(cr.requests.focus) && cr.oneIn(renameOneIn) {
		cr.rename(w.members[0])
	}
	for _, o := range slices.Clip(w.members) {
		for i := 0; i < len(o.recipe.requests) && cr.uses(recipesRule); i++ {
			if len(o.recipe.requests) <= shortRecipe || cr.oneIn(2) {
				w.add(cr.variant.named[o.recipe.requests[i].name])
			}
		}
	}
}

// globalWeight returns the weight of an operation among those that are about no object. One that removes all
// objects is left out, because it would erase the evidence.
func (cr *caller) globalWeight(o *op) float64 {
	return oneIf(o.isGlobal() && !o.removes()) * o.Weight * cr.effect(o) * cr.chance(o)
}

// focusOnNewObject lets the scene work on an object that no request has named, if there is one.
func (cr *caller) focusOnNewObject() {
	const usedWeight = 0.01
	cr.requests.focus = cr.pick(cr.objects, func(object int) float64 { return usedWeight + oneIf(!cr.requests.uses(object)) })
}

// rename gives the object of the scene another of the names that an operation takes, such as a constant of
// the servers. All calls of the run then use that, or they would not meet.
func (cr *caller) rename(o *op) {
	a := o.objectArg
	if a == nil {
		return
	}
	names := slices.Concat(a.Values, a.Rare)
	drawn := cr.pick(len(names), func(v int) float64 {
		if v < cr.objects {
			return 0
		}
		return cr.args.rareWeight(o, a, v) / float64(v) // the first are the most promising
	})
	if drawn >= 0 {
		cr.requests.renamed[cr.requests.focus] = names[drawn]
	}
}

// addCalled adds the operations of the run's latest requests, above all the operations that often reach annotations.
func (w *swarm) addCalled() {
	const latest = 16
	const often = 0.1
	annotated := w.annotationShares()
	suits := func(o *op) bool {
		return annotated == nil || annotated[o.index] >= often || o.isGlobal() || w.oneIn(16)
	}
	for i, c := range w.requests.all {
		if i >= len(w.requests.all)-latest && c.Status != operation.Failed && suits(c.op) {
			w.add(c.op)
		}
	}
}

// draw adds an operation by some weights, unless those are all 0.
func (w *swarm) draw(weight func(o *op) float64) { w.add(w.pickOp(w.ops, weight)) }

func (w *swarm) add(o *op) {
	if o != nil && !slices.Contains(w.members, o) {
		w.members = append(w.members, o)
	}
}

// weights returns the claim of each operation to be in the next swarm. Effort is shared by successes, so an
// operation that seldom succeeds is called more often. Half of all swarms are for the user's annotations.
func (cr *caller) weights() []float64 {
	weights, usual := make([]float64, len(cr.ops)), 1.0
	for _, o := range cr.ops {
		usual += float64(o.succeeded) / float64(len(cr.ops))
	}
	annotated := cr.annotationShares()
	if cr.oneIn(2) && !cr.plan.Related {
		annotated = nil
	}
	for i, o := range cr.ops {
		w := o.claim()
		switch {
		case annotated != nil:
			w *= (unannotatedWeight + annotated[i]) * cr.effect(o) * math.Sqrt(usual/(usual+float64(o.succeeded)))
		case !cr.uses(balanceRule):
			w *= cr.effect(o)
		case o.succeeded == 0:
			w *= holeWeight / (1 + float64(o.requests)/halvingRequests)
		default:
			w *= cr.effect(o) * usual / (usual + float64(o.succeeded))
		}
		weights[i] = w
	}
	return weights
}

// claim returns the weight of an operation, which is less if clients call it all the time.
func (o *op) claim() float64 {
	if o.Background {
		return backgroundWeight * o.Weight
	}
	return o.Weight
}

// effect returns a factor for the weight of an operation, which is small if that only reads.
func (g *Generator) effect(o *op) float64 {
	if !g.uses(readersRule) || g.changes(o.method) {
		return 1
	}
	return readerWeight
}

// kinship returns a factor for an operation that is to join the swarm. It is low if that works on another kind
// of resource than the swarm so far.
func (w *swarm) kinship(o *op) float64 {
	if slices.ContainsFunc(w.members, o.meets) {
		return 1
	}
	return strangerWeight
}

// next draws the operation of the next request.
func (w *swarm) next(keepsObject bool) *op {
	const repeatOneIn = 5
	if c := w.requests.last(); c != nil && w.mayRepeat(c) && w.oneIn(repeatOneIn) {
		return c.op
	}
	drawn := w.pickOp(w.members, func(o *op) float64 { return w.nextWeight(o, keepsObject) })
	return cmp.Or(drawn, w.members[0])
}

// mayRepeat reports whether the operation of a request is worth calling again at once.
func (w *swarm) mayRepeat(c *request) bool {
	return c.Status != operation.Failed && !c.isRoot() && !c.removes() && slices.Contains(w.members, c.op)
}

// nextWeight returns the claim of an operation to be the next on the scene's object.
func (w *swarm) nextWeight(o *op, keepsObject bool) float64 {
	const removerWeight, makerWeight = 0.7, 0.7
	weight := math.Sqrt(o.claim() * w.effect(o))
	switch {
	case o.removes() && keepsObject:
		return 0
	case o.removes():
		weight *= removerWeight
	case o.isRoot():
		weight *= makerWeight
	}
	failures := float64(w.requests.failures(o))
	return weight / (1 + failures*failures/4)
}

// usualLatency returns about how long a request of the swarm takes. The swarm may be nil.
func (w *swarm) usualLatency() (sum time.Duration) {
	if w == nil {
		return 0
	}
	for _, o := range w.members {
		sum += o.latency()
	}
	return sum / time.Duration(len(w.members))
}
