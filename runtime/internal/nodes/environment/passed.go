//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file lets a run go on past known failures, which would otherwise hide every later one.

// passes reports whether a failure is known, and then notes it.
func (w *World) passes(f run.Failure) bool {
	if w.IsKnown == nil {
		return false
	}
	defer probe.Hide()() // the pools of package regexp would order the goroutines of a node
	i := slices.IndexFunc(w.Passed, func(p run.Failure) bool { return p.Check == f.Check && p.State == f.State })
	isRepeated := i >= 0 && w.Passed[i].Text == f.Text // as c.Always fails after every event
	if !isRepeated && !w.IsKnown(&f) {
		return false
	}
	if i < 0 {
		w.Passed = append(w.Passed, f)
		probe.Logf("known: %s: %s", probe.ViolationKey(f.Check, f.State), f.Text)
	}
	w.history.own = 0 // a diagram contrasts the statements of the failure that ends the run
	w.history.rival = 0
	return true
}

// passesAnnotation is passes for a violated annotation, whose failure has the text of its panic.
func (w *World) passesAnnotation(v *probe.Violation) bool {
	return w.passes(run.Failure{Check: v.Oracle, Text: "panic: " + v.Error()})
}

// A checkPart is what the recovery no longer waits for after a known failure; see [stall].
type checkPart struct {
	check string
	part  int
}

// hasPassed reports whether a part of a check has ended in a known failure, in this phase of the recovery.
func (w *World) hasPassed(check string, part int) bool {
	return slices.Contains(w.recovery.passed, checkPart{check, part})
}
