package report

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/command/closure"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover/table"
)

// Goal says which bins the saved scenarios of a goal still hit. The flags are those that a replay needs.
func Goal(result *closure.Result, keepBins float64, flags []string) string {
	return doc.Text(func(d *doc.Document) {
		d.Line("goal %s: %d of %s hit, in %s of %s", result.Goal, result.Bins-len(result.Lost),
			plural.Of(result.Bins, "saved bin"), plural.Of(result.Runs, "run"), plural.Of(result.Scenarios, "scenario"))
		if result.Known != "" {
			d.Line(`failures that match %q are ignored (once they are fixed, delete the line "known" of each scenario)`, result.Known)
		}
		for _, f := range result.Failures {
			command := Command(slices.Concat([]string{"replay"}, flags, []string{PathArg(f.Path)})...)
			d.Line("fails: %s (%s%s)", f.Key, doc.If(f.Reseeded, `write "seed %d" in the file, and run `, f.Seed), doc.Verbatim(command))
		}
		for _, bin := range result.Lost {
			d.Line("lost: %s", cmp.Or(result.Labels[bin], bin))
		}
		if result.Kept() < keepBins {
			d.Line("%s of the bins are kept, less than -keep-bins %v (to get them back, search for the goal and run ijongo cmin -goal again)", table.Percent(result.Kept()), keepBins)
		}
	})
}
