//go:build go1.27

package probe

import (
	"slices"
	"sync/atomic"
)

// propertyBin is the first bin of each annotation that is a property.
var propertyBin [maxIDs]uint32

// propertyBins are the bins of a property. A hit of the first one means that its condition was true, or that its place
// was reached.
func propertyBins(v Verb) []Bin {
	switch v {
	case VerbCover, VerbReachable:
		return []Bin{{Name: "hit"}}
	case VerbUnreachable:
		return []Bin{{Name: "reached", Kind: Never}}
	case VerbAlways:
		return []Bin{{Name: "held"}, {Name: "false", Kind: Never}}
	case VerbAgree:
		return []Bin{{Name: "hit"}, {Name: "differs", Kind: Never}}
	case VerbEventually:
		return slices.Clone(eventuallyBins[:])
	case VerbSometimes:
		return []Bin{{Name: "true"}, {Name: "evaluated", Kind: Info}}
	case VerbMaybe:
		return []Bin{{Name: "true"}, {Name: "false"}}
	}
	return nil
}

func (r *registry) declareProperty(id ID, a Annotation) {
	r.Lock()
	defer r.Unlock()
	r.load()
	if propertyBins(a.Verb) == nil {
		return
	}
	r.addProperty(id, a)
	r.grown()
}

// addProperty adds the item of an annotation, if it is one with bins. There is
// room for as many as there can be.
func (r *registry) addProperty(id ID, a Annotation) {
	bins := propertyBins(a.Verb)
	if bins == nil {
		return
	}
	propertyBin[id] = uint32(len(r.owner))
	if len(a.Guard) > 0 && a.Verb != VerbAlways { // a check with a hit in any bin counts as evaluated
		missedBin[id] = uint32(len(r.owner) + len(bins))
		bins = append(bins, missedBins("", a.Guard)...)
	}
	r.add(Item{
		Kind: string(a.Verb), Package: a.Package, Name: a.Name, Key: a.Key, Expr: a.Expr, Pos: a.Pos,
		Bins: bins, First: len(r.owner), Clauses: a.Clauses,
	})
}

func reach(place ID, named bool) {
	for _, l := range wanted.reaches.all() {
		l.Reach(place, named)
	}
}

// happened counts a property that is evaluated only when it is true.
func happened(id ID) {
	visit(VisitPlace, id, 0, 0)
	event := Event
	if onlyObserves(id) {
		event = peekEvent // the run has to be the same as without the annotation
		noteAmongFaults(id)
	} else {
		reach(id, true)
	}
	if hitBinIn(propertyBin[id], event) && Tracing() {
		traceHit(id)
	}
}

// onlyObserves reports whether an annotation has the clause observe.
func onlyObserves(id ID) bool {
	return int(id) < len(injected.Annotations) && injected.Annotations[id].Observe
}

// peekEvent is Event in no simulated time. In a simulator each look at the clock advances it.
func peekEvent() uint32 {
	if world != nil && world.Event != nil {
		return world.Event()
	}
	return Event()
}

// evaluated counts a property that has a bin for how often it was evaluated.
func evaluated(id ID, ok bool) {
	hitBin(propertyBin[id] + 1)
	if ok {
		wasTrue(id, VisitPlace)
	}
}

// Evaluated reports whether the run has evaluated a sometimes, or has found a maybe to be false.
func (Run) Evaluated(id ID) bool {
	verb := describe(id).Verb
	return counting && (verb == VerbSometimes || verb == VerbMaybe) && atomic.LoadUint64(&hits[propertyBin[id]+1]) > 0
}

// decided counts a property of which both outcomes have a bin.
func decided(id ID, ok bool) {
	if ok {
		wasTrue(id, VisitPlace)
	} else {
		hitBin(propertyBin[id] + 1)
	}
}

// wasTrue counts a property that is true.
func wasTrue(id ID, kind VisitKind) {
	if bin := propertyBin[id]; !hitAgain(bin) && hitBin(bin) && Tracing() {
		traceHit(id)
	}
	visit(kind, id, 0, 0)
}
