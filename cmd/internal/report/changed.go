package report

import (
	"fmt"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/coverage"
	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// DescribeAim says at how many blocks a search with -changed or -aim is aimed.
func DescribeAim(t *target.Target, aim fuzzing.Aim) {
	if aim.Blocks > 0 {
		t.Logf("aimed at %s", plural.Of(aim.Blocks, "block"))
	} else if aim.Wanted {
		t.Logf("nothing to aim at: no code that %s links has changed since %s", t.Name, t.Info.Changed)
	}
}

// addBlocks adds a row for each changed block.
func addBlocks(d *doc.Document, blocks []answer.Answer) {
	d.Table("BLOCK\tANSWER\tREACHED\tBETWEEN FAULTS\tPASSED")
	for _, a := range blocks {
		between := "-"
		if a.Block.Between != nil {
			between = fmt.Sprint(*a.Block.Between)
		}
		why := doc.If(a.BlockReason() != "", "\t%s", a.BlockReason()).If(isAccepted(a), " (does not block)")
		d.Row("%s\t%s\t%d\t%s\t%d%s", a.Block.Lines(), a.Answer, a.Reached, between, a.Passed, why)
	}
	d.Table("")
}

// isAccepted reports whether a block would be open, if it had been asked for.
func isAccepted(a answer.Answer) bool {
	return !a.Asked && (a.Answer == verdict.NotReached || a.Answer == verdict.Undecided)
}

// Differences returns what [Search.differences] adds, for the search of a bundle that was made with -changed.
func (o *Search) Differences(found coverage.Differences) string {
	return doc.Text(func(d *doc.Document) { o.differences(d, found) })
}

// differences says where the old code would have decided otherwise, whether or not a check has failed.
func (o *Search) differences(d *doc.Document, found coverage.Differences) {
	dir := filepath.Join(o.Target.Dir, o.Target.Campaign)
	for _, i := range found.Items {
		if !slices.ContainsFunc(i.Bins, func(b probe.Bin) bool { return b.Hits > 0 }) {
			continue
		}
		pos := doc.Code(source.Public(o.Sources.ForRepository(i.Pos)))
		if b := i.Bins[0]; b.Hits > 0 {
			d.Item("%s: %s: %s in %s%s", pos, i.Name, plural.Of(b.Hits, "time"), plural.Of(found.Runs, "run"),
				doc.If(!d.Markdown, "; the shortest: %s", doc.Verbatim(o.Again([]string{dir}, b.First))))
		} else {
			d.Item("%s: no difference in %s", pos, plural.Of(found.Runs, "run"))
		}
	}
}
