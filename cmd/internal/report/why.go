package report

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Why says which annotations helped, and what to do about the others.
func Why(why *advice.Why, sources *source.Finder) string {
	return doc.Text(func(d *doc.Document) {
		d.Sources = sources
		if why.Nodes {
			injectionTable(d, why)
			addNeeds(d, why)
			return
		}
		d.Row("ANNOTATION\tADMITTED\tLED TO\tFAILURES\tCOST\tVISITS\tPOSITION\tADVICE")
		for _, y := range why.Yields {
			d.Row("%s\t%d\t%d\t%d\t%.1f %%\t%s\t%s\t%s: %s",
				y.Title(), y.Admitted+y.Known, y.Led, y.Failures, 100*y.Share, visits(y.PerRun), cmp.Or(y.Pos, "-"), y.Advice, y.Reason)
		}
	})
}

// visits formats how often a run visits an annotation. It returns "-" for 0, as for max, whose visits are not counted.
func visits(n float64) string {
	switch {
	case n == 0:
		return "-"
	case n < 10:
		return fmt.Sprintf("%.1f", n)
	}
	return fmt.Sprintf("%.0f", n)
}

// injectionTable adds a row for each annotation of a harness of nodes. A strike is a fault or an operation that the search
// injects when a node visits a state of the annotation.
func injectionTable(d *doc.Document, why *advice.Why) {
	d.Row("ANNOTATION\tSTATES\tINJECTED\tLED TO\tCOST\tPOSITION\tADVICE")
	for _, y := range why.Yields {
		pos := cmp.Or(y.Pos, "-")
		if wire.IsGuessed(pos) {
			pos = "guessed"
		}
		d.Row("%s\t%d\t%d\t%d\t%.1f %%\t%s\t%s: %s", y.Title(), y.Admitted, y.Runs, y.Led, 100*y.Share, pos, y.Advice, y.Reason)
	}
	d.Gap()
}

// addNeeds says which triggers each failure of nodes needs, and what the search has spent on the other annotations.
func addNeeds(d *doc.Document, why *advice.Why) {
	if len(why.Needs) == 0 {
		d.Line("Without a failure, the search cannot tell whether any annotation helps to find bugs.")
		return
	}
	for _, n := range why.Needs {
		d.Line("%s fails with: %s", n.Failure, n.Check)
		switch {
		case n.Untested != "":
			d.Line("  It is not known whether it needs a trigger, because %s.", n.Untested)
		case len(n.States) == 0:
			d.Line("  Its shrunk scenario has no trigger.")
		}
		for _, t := range n.Triggers {
			d.Row("  %s\t%s\t%d of %d runs fail, and %d of %d at random moments",
				verdictOn(t), t.Step, t.AtState.Hits, t.AtState.Runs, t.AtRandom.Hits, t.AtRandom.Runs)
		}
	}
	var others int
	var share float64
	for _, y := range why.Yields {
		if y.Runs > 0 && y.Failures == 0 {
			others++
			share += y.Share
		}
	}
	allTested := !slices.ContainsFunc(why.Needs, func(n advice.Need) bool { return n.Untested != "" })
	if others > 0 && allTested {
		d.Line("%.0f %% of the steps followed injections at %s that no failure is known to need.", 100*share, plural.Of(others, "annotation"))
	}
}

func verdictOn(t repro.TriggerTest) string {
	switch {
	case t.Needed():
		return "needed"
	case t.Needless():
		return "not needed"
	}
	return "unclear"
}
