//go:build go1.27

package probe

import "slices"

// Place reports a visit of a failpoint. A place has no bins and gives no feedback: only a
// [Listener] hears of it, and may inject a fault there.
func Place(id ID) {
	if raceEnabled {
		defer Hide()()
	}
	visit(VisitPlace, id, 0, 0)
}

// annotated reports whether the rewriter has injected more than places.
func (in *Injected) annotated() bool {
	return len(in.Groups) > 0 || slices.ContainsFunc(in.Annotations, func(a Annotation) bool { return a.Verb != VerbPlace })
}
