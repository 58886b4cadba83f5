package ijon

// Observed reports whether samples of groups are being recorded. Instrumented code
// evaluates points only if so.
func Observed() bool { return counting }

// Recover, deferred around the evaluation of a point or an event, recovers from a
// panic in its expression.
func Recover() {
	if v, ok := recover().(*Violation); ok {
		panic(v)
	}
}

// GuardGroup, deferred around a sample of the i-th injected group, recovers from a
// panic in its key or guard. The sample is counted as skipped at every point.
func GuardGroup(i int) {
	r := recover()
	if r == nil {
		return
	}
	if v, ok := r.(*Violation); ok {
		panic(v)
	}
	SkipGroup(i)
}

// SkipGroup counts a sample of the i-th group that the rewriter injected as
// skipped at every point.
func SkipGroup(i int) {
	for _, p := range program.injected[i].points {
		hitRef(p[beforeBins+Panicked], noBin)
	}
}
