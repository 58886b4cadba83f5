//go:build go1.27

package probe

import "fmt"

// An annotation must not crash the program, so a visit whose expression panics is skipped. A check is the exception:
// its expression often panics in the very state that it forbids, such as an index beyond the end of a log.

// Observed reports whether samples of groups are being recorded. Instrumented code
// evaluates points only if so.
func Observed() bool { return counting }

// Recover, deferred around the evaluation of a point or an event, recovers from a
// panic in its expression.
func Recover() { recovered(recover()) }

// recovered reports whether the result of recover is a panic. A violation is not recovered from.
func recovered(r any) bool {
	if v, ok := r.(*Violation); ok {
		panic(v)
	}
	return r != nil
}

// Guard, deferred around the evaluation of an annotation, recovers from a panic in its expression.
func Guard(id ID) {
	if r := recover(); recovered(r) {
		panicked(id, r)
	}
}

// Skip takes the place of a visit whose expression would dereference a nil pointer.
func Skip(id ID) { panicked(id, "nil pointer dereference") }

// panicked fails the run if the annotation is a check, and otherwise counts the visit as skipped.
func panicked(id ID, value any) {
	switch a := describe(id); a.Verb {
	case VerbAlways, VerbAgree, VerbUnreachable, VerbEventually:
		fail(&Violation{Oracle: string(a.Verb) + " " + a.Name, Pos: a.Pos, Detail: fmt.Sprintf("\n%s: %v", unevaluable, value)})
	default:
		if skips[id].Add(1) == 1 {
			skipped.add(uint64(id))
		}
	}
}

// unevaluable is the detail of the violation of a check that could not be evaluated.
const unevaluable = "the expression of the check panics"

// GuardGroup, deferred around a sample of the i-th injected group, recovers from a
// panic in its key or guard. The sample is counted as skipped at every point.
func GuardGroup(i int) {
	if recovered(recover()) {
		SkipGroup(i)
	}
}

// SkipGroup counts a sample of the i-th group that the rewriter injected as
// skipped at every point. That fails the run if the group has a Never bin.
func SkipGroup(i int) {
	g, bad := program.injected[i], noBin
	for _, p := range g.points {
		bad = hitRef(p[beforeBins+Panicked], bad)
	}
	if bad != noBin {
		fail(violationOf(bad))
	}
}
