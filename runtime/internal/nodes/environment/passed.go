//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file lets a run go on past known failures, which would otherwise hide every later one.

// passes reports whether a failure is known, and then notes it.
func (v *Verdict) passes(f run.Failure) bool {
	if v.options.IsKnown == nil {
		return false
	}
	defer probe.Hide()() // the pools of package regexp would order the goroutines of a node
	i := slices.IndexFunc(v.Passed, func(p run.Failure) bool { return p.Check == f.Check && p.State == f.State })
	isRepeated := i >= 0 && v.Passed[i].Text == f.Text // as c.Always fails after every event
	if !isRepeated && !v.options.IsKnown(&f) {
		return false
	}
	if i < 0 {
		v.Passed = append(v.Passed, f)
		probe.Logf("known: %s: %s", probe.ViolationKey(f.Check, f.State), f.Text)
	}
	v.timeline.history.own = 0 // a diagram contrasts the statements of the failure that ends the run
	v.timeline.history.rival = 0
	return true
}

// passesAnnotation is passes for a violated annotation, whose failure has the text of its panic.
func (v *Verdict) passesAnnotation(violation *probe.Violation) bool {
	return v.passes(run.Failure{Check: violation.Oracle, Text: "panic: " + violation.Error()})
}
