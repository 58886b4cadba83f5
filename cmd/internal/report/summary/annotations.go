package summary

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover/table"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// annotationsLabel is the label of the rows on the annotations in a search of bytes or nodes.
const annotationsLabel = "annotations"

// annotations adds the rows that say what each annotation has seen in a search of bytes or nodes.
func (s *search) annotations() {
	const valuesWidth = 120
	var unreached, records, values, items []string
	for _, r := range s.tested.Readings {
		title := string(r.Verb) + " " + r.Name
		switch {
		case r.Record != "": // the best value of an annotation such as max
			records = append(records, title+" "+r.Record)
		case r.Unreached():
			unreached = append(unreached, title)
		default:
			values = append(values, title+": "+r.Describe(valuesWidth))
		}
	}
	for _, i := range s.tested.Items {
		panicked := slices.ContainsFunc(s.Skipped, func(skip progress.Skipped) bool { return skip.Verb == i.Kind && skip.Name == i.Name })
		title := i.Kind + " " + i.Name
		neverEvaluated := i.Vacuous > 0
		switch {
		case neverEvaluated && panicked:
			values = append(values, title+": no value, since its expression panicked")
		case neverEvaluated && i.Obstacle != "":
			values = append(values, title+": "+i.Obstacle)
		case neverEvaluated && i.Kind != "unreachable":
			unreached = append(unreached, title)
		default:
			items = append(items, title+" "+outcome(i))
		}
	}
	// Each number is the rank of one line of the row. On a short screen, lines of a lower rank get room first.
	s.list(row{Label: annotationsLabel, Lead: "never reached: ", Items: unreached}, 0, 3)
	s.list(row{Label: annotationsLabel, Lead: "records" + s.withEarlier() + ": ", Items: records}, 1, 4)
	s.list(row{Label: annotationsLabel, Items: values, Sep: "; "}, 1, 4, 9)
	s.list(row{Label: annotationsLabel, Items: items, Sep: "; "}, 1, 9)
}

// outcome says what the runs have covered of an annotation with bins.
func outcome(i table.ItemReport) string {
	violated := slices.ContainsFunc(i.Remarks, func(remark string) bool { return strings.HasPrefix(remark, "VIOLATED") })
	switch {
	case violated:
		return "was violated"
	case i.Kind == "always", i.Kind == "agree", i.Kind == "unreachable":
		return "was true"
	case (i.Kind == "cover" || i.Kind == "reachable") && i.Covered > 0:
		return "was reached"
	case i.Kind == "sometimes" && i.Covered > 0:
		return "was true"
	}
	return fmt.Sprintf("%d of %s", i.Covered, plural.Of(i.Wanted, "bin"))
}

// growth says when the coverage of bytes or nodes has last grown. The argument is the word for that coverage.
func (s *search) growth(coverage string) string {
	g := s.Growth
	text := fmt.Sprintf("no new %s since run %d", coverage, g.Run)
	switch {
	case g.Late > 0:
		return fmt.Sprintf("%s grew %s in the last quarter of the runs, last in run %d (%s)", coverage, plural.Of(g.Late, "time"), g.Run, g.What)
	case g.Run == 0 && s.Before > 0:
		text = "no " + coverage + " beyond that of earlier searches"
	case g.Run == 0 && s.Goal != "":
		text = "no run has reached a bin or value of the goal " + s.Goal
	case g.Run == 0:
		text = "no run has reached an edge, bin or value that is counted"
	}
	overflowed := slices.ContainsFunc(s.tested.Readings, func(r wire.Reading) bool { return r.More })
	return text + when(overflowed, " (only %d values of an annotation count)", wire.MaxValues) +
		when(g.RecordRun > g.Run, "; the last record came in run %d", g.RecordRun)
}

// keptInputs replaces growth for a search that reports only the inputs that it keeps, as afl-fuzz does.
func (s *search) keptInputs() string {
	if s.LastFind == 0 {
		return "the search has kept no new input"
	}
	return fmt.Sprintf("the search kept its last input after %v", rounded(s.LastFind))
}
