//go:build go1.26

package generate

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/operation"
)

// A swarm is the operations that a scene calls.
type swarm struct {
	r       *run
	ops     []*op
	options map[*op][]*operation.Arg // the optional arguments that the scene gives to each
}

// Factors for the weight of an operation.
const (
	backgroundWeight = 0.25 // clients call it all the time
	strangerWeight   = 0.25 // it works on another kind of resource

	// In a swarm for the annotations, an operation has this weight if it reaches none of them.
	unannotatedWeight = 0.003
)

// newSwarm begins a scene of calls. It chooses the object and the operations.
func (r *run) newSwarm() *swarm {
	const largest, renameOneIn = 15, 8
	w := &swarm{r: r, options: map[*op][]*operation.Arg{}}
	size := int(3 * math.Pow(largest/3, r.RNG.Float64()))
	if r.plan.Related {
		w.addCalled()
		size = r.oneOf(0, 1, 2, 4)
	}
	if !r.plan.Related || len(r.calls.all) == 0 {
		r.focusOnNewObject()
	}
	weights := r.weights()
	for ; size > 0 || len(w.ops) == 0; size-- { // an operation may be drawn twice, so few heavy ones stay among themselves
		w.draw(func(i int, o *op) float64 { return weights[i] * w.kinship(o) })
	}
	if r.oneIn(2) {
		w.draw(r.globalWeight)
	}
	if r.oneIn(2) { // an object that is made again differs from the one before in ways that servers overlook
		w.draw(func(_ int, o *op) float64 { return oneIf(o.removes) * o.Weight * r.chance(o) * w.kinship(o) })
	}
	if !r.calls.uses(r.calls.focus) && r.oneIn(renameOneIn) {
		r.rename(w.ops[0])
	}
	for _, o := range slices.Clip(w.ops) {
		for i := 0; i < len(o.recipe.calls) && r.uses(recipesRule); i++ {
			if len(o.recipe.calls) <= shortRecipe || r.oneIn(2) {
				w.add(r.variant.named[o.recipe.calls[i].name])
			}
		}
	}
	return w
}

// globalWeight returns the weight of an operation among those that are about no object. One that removes all
// objects is left out, because it would erase the evidence.
func (r *run) globalWeight(_ int, o *op) float64 {
	return oneIf(o.isGlobal() && !o.removes) * o.Weight * r.chance(o)
}

// focusOnNewObject lets the scene work on an object that no call has named, if there is one.
func (r *run) focusOnNewObject() {
	const usedWeight = 0.01
	r.calls.focus = r.pick(r.objects, func(object int) float64 { return usedWeight + oneIf(!r.calls.uses(object)) })
}

// rename gives the object of the scene another of the names that an operation takes, such as a constant of
// the servers. All calls of the run then use that, or they would not meet.
func (r *run) rename(o *op) {
	a := o.objectArg
	if a == nil {
		return
	}
	names := slices.Concat(a.Values, a.Rare)
	drawn := r.pick(len(names), func(v int) float64 {
		if v < r.objects {
			return 0
		}
		return 1 / float64(v) // the first are the most promising
	})
	if drawn >= 0 {
		r.calls.renamed[r.calls.focus] = names[drawn]
	}
}

// addCalled adds the operations of the run's latest calls.
func (w *swarm) addCalled() {
	const latest = 16
	annotated := w.r.annotated()
	suits := func(o *op) bool { return annotated == nil || annotated[o] || o.isGlobal() || w.r.oneIn(16) }
	for i, c := range w.r.calls.all {
		if i >= len(w.r.calls.all)-latest && c.Status != operation.Failed && suits(c.op) {
			w.add(c.op)
		}
	}
}

// draw adds an operation by some weights, unless those are all 0.
func (w *swarm) draw(weight func(i int, o *op) float64) { w.add(w.r.pickOp(w.r.ops, weight)) }

func (w *swarm) add(o *op) {
	if o != nil && !w.has(o) {
		w.ops = append(w.ops, o)
	}
}

func (w *swarm) has(o *op) bool {
	return slices.Contains(w.ops, o)
}

// weights returns the claim of each operation to be in the next swarm. Half of all swarms are for the user's
// annotations, and prefer the operations that reach them and have had few successes.
func (r *run) weights() []float64 {
	annotated := r.annotationShares()
	if r.oneIn(2) && !r.plan.Related {
		annotated = nil
	}
	usual := 1 + float64(r.succeeded)/float64(len(r.methods))
	weights := make([]float64, len(r.ops))
	for i, o := range r.ops {
		weights[i] = o.claim()
		if annotated != nil {
			weights[i] *= (unannotatedWeight + annotated[i]) * math.Sqrt(usual/(usual+float64(o.succeeded)))
		}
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

// kinship returns a factor for an operation that is to join the swarm. It is low if that works on another kind
// of resource than the swarm so far.
func (w *swarm) kinship(o *op) float64 {
	if slices.ContainsFunc(w.ops, o.meets) {
		return 1
	}
	return strangerWeight
}

// next draws the operation of the next call.
func (w *swarm) next() *op {
	const repeatOneIn = 5
	r := w.r
	if c := r.calls.last(); c != nil && w.mayRepeat(c) && r.oneIn(repeatOneIn) {
		return c.op
	}
	if o := r.pickOp(w.ops, r.nextWeight); o != nil {
		return o
	}
	return w.ops[0]
}

// mayRepeat reports whether the operation of a call is worth calling again at once.
func (w *swarm) mayRepeat(c *call) bool {
	return c.Status != operation.Failed && !c.isRoot() && !c.removes && w.has(c.op)
}

// nextWeight returns the claim of an operation to be the next on the scene's object.
func (r *run) nextWeight(_ int, o *op) float64 {
	const removerWeight, makerWeight = 0.7, 0.7
	weight := math.Sqrt(o.claim())
	switch {
	case o.removes && r.watch == Gaps && r.spares && r.injected != nil: // it would erase what the rivals have broken
		return 0
	case o.removes:
		weight *= removerWeight
	case o.isRoot():
		weight *= makerWeight
	}
	failures := float64(r.failures(o))
	return weight / (1 + failures*failures/4)
}

// failures returns how often in a row an operation has failed on the object of the scene.
func (r *run) failures(o *op) (n int) {
	history(r.calls.all, r.calls.focus, func(c *call) bool {
		if c.op == o && c.Status == operation.Failed {
			n++
		}
		return c.op != o || c.Status == operation.Failed
	})
	return n
}

// rivals returns some operations to call at a feature, or while a goroutine is delayed there. They are
// mostly holes of its row, and have to do with the latest call. One that removes its object
// comes last, or the others would fail.
func (r *run) rivals(f *feature.Feature, n int) (drawn []*op) {
	const closedWeight = 0.1
	weights, annotated, last := make([]float64, len(r.ops)), r.annotationShares(), r.calls.last()
	for i, o := range r.ops {
		if thrift := r.size.thrift(o); thrift < 1 && r.RNG.Float64() > thrift { // a weight would only put it last
			continue
		}
		weights[i] = o.Weight * (0.25 + r.chance(o))
		if last != nil && !o.meets(last.op) {
			weights[i] *= strangerWeight
		}
		if r.Blind {
			continue
		}
		need := 1.0
		if b := f.Actions.Find(callPrefix + o.Name); b != nil {
			need = b.Need()
		} else if f.Kind == feature.Gap {
			need = f.Cases.Find(o.Name).Need()
		}
		if annotated != nil && f.Kind == feature.Written {
			weights[i] *= unannotatedWeight + annotated[i] + 0.05*oneIf(o.isGlobal())
		}
		weights[i] *= closedWeight + need
	}
	var remover []*op
	for ; n > 0; n-- {
		winner := r.pick(len(weights), func(i int) float64 { return weights[i] })
		if winner < 0 {
			break
		}
		weights[winner] = 0
		if !r.ops[winner].removes {
			drawn = append(drawn, r.ops[winner])
		} else if !r.spares && (len(drawn) < 2 && n == 1 || r.oneIn(3)) { // it may erase what the others have broken
			remover = []*op{r.ops[winner]}
		}
	}
	for i := range drawn { // one rival may undo what another would break, so the heaviest must not always be first
		j := r.RNG.Intn(i + 1)
		drawn[i], drawn[j] = drawn[j], drawn[i]
	}
	return append(drawn, remover...)
}
