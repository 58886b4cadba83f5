package ijon

// Observed reports whether samples of groups are being recorded. Instrumented code
// evaluates points only if so.
func Observed() bool { return counting }

// Recover, deferred around the evaluation of a point or an event, recovers from a
// panic in its expression.
func Recover() { recovered(recover()) }

// recovered reports whether the result of recover is a panic. A violation is not recovered from.
func recovered(r interface{}) bool {
	if v, ok := r.(*Violation); ok {
		panic(v)
	}
	return r != nil
}

// GuardGroup, deferred around a sample of the i-th injected group, recovers from a
// panic in its key or guard. The sample is counted as skipped at every point.
func GuardGroup(i int) {
	if recovered(recover()) {
		SkipGroup(i)
	}
}

// SkipGroup counts a sample of the i-th group that the rewriter injected as
// skipped at every point.
func SkipGroup(i int) {
	for _, p := range program.injected[i].points {
		hitRef(p[beforeBins+Panicked], noBin)
	}
}
