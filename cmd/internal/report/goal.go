package report

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/command/savedgoal"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/cover/table"
)

// Shortest names the saved scenario of each suspicion, and lists its steps if they are few.
func Shortest(suspicions []savedgoal.Shortest) string {
	return doc.Text(func(d *doc.Document) {
		for _, s := range suspicions {
			d.Line("%s passes %d of %s of %s in %s", near(s.Path), s.Passed, plural.Of(s.Of, "stage"), s.Suspicion, plural.Of(len(s.Steps), "step"))
			for i := 0; i < len(s.Steps) && len(s.Steps) <= reportedSteps; i++ {
				d.Line("    %v", s.Steps[i])
			}
		}
	})
}

// KnownCounts says why the line "known" of a saved scenario has not accepted a failure, and how to accept it.
func KnownCounts(pattern string) string {
	return "the -known of a search accepts no failure in a regression test (to accept those, add the flag " + quote.Line(quote.Shell("-known", pattern)) + ")"
}

// Goal says which bins the saved scenarios of a goal still hit. The flags are those that a replay needs.
func Goal(result *savedgoal.Result, keepBins float64, flags []string) string {
	return doc.Text(func(d *doc.Document) {
		d.Line("goal %s: %d of %s hit, in %s of %s", result.Goal, result.Hit(),
			plural.Of(result.Bins, "saved bin"), plural.Of(result.Runs, "run"), plural.Of(result.Scenarios, "scenario"))
		if result.Known != "" {
			d.Line("failures that match %q are ignored", result.Known)
		} else if result.KnownToSearch != "" && len(result.Failures) > 0 {
			d.Line("%s", KnownCounts(result.KnownToSearch))
		}
		for _, f := range result.Failures {
			if f.Sought != "" {
				d.Line("fails in a search for %s: %s (for its scenario, run ijongo fuzz -goal %s)", f.Sought, f.Key, result.Goal)
				continue
			}
			command := Command(slices.Concat([]string{"replay"}, flags, []string{PathArg(f.Path)})...)
			d.Line("fails: %s (%s%s)", f.Key, doc.If(f.Reseeded, `write "seed %d" in the file, and run `, f.Seed), doc.Verbatim(command))
		}
		for _, s := range result.Suspicions {
			d.Line("%s%s%s", s.Progress, doc.If(s.IsFixed, ": that counts as a fix"),
				doc.If(!s.IsNever, ` (if a fix has made it impossible, add "; never" to the suspicion, or delete this goal's directory)`))
		}
		for _, bin := range result.Lost {
			d.Line("lost: %s", cmp.Or(result.Labels[bin], bin))
		}
		if result.Kept() < keepBins {
			d.Line("%s of the bins are kept, less than -keep-bins %v (to get them back, search for the goal and run ijongo cmin -goal again)", table.Percent(result.Kept()), keepBins)
		}
	})
}
