package main

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// workloadLines counts the operations of each workload by kind and result. w may be nil.
func workloadLines(w *wire.Workloads) (lines []string) {
	if w == nil {
		return nil
	}
	var names []string
	for _, k := range w.Kinds {
		if !slices.Contains(names, k.Workload) {
			names, lines = append(names, k.Workload), append(lines, quote.Line(k.Workload+": "+w.Summary(k.Workload)))
		}
	}
	return lines
}

// undecided says how many of some runs were not decided, and what to change, or returns "".
func undecided(w *wire.Workloads, runs uint64) string {
	if w == nil || w.Undecided == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %s not decided: %s", w.Undecided, plural.Of(max(runs, w.Undecided), "run"), quote.Line(w.Why))
}
