package report

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Outcome says how a run of a stored input, and the runs like it, have ended.
func Outcome(in *stored.Input, o wire.Outcome, v verdict.Verdict) string {
	name := in.Target.Name
	title, message := in.Engine.Title(o), in.Engine.WithoutTitle(o.Key, in.Engine.Message(o))
	return doc.Text(func(d *doc.Document) {
		switch {
		case v == verdict.Failed:
			d.Line("--- FAIL: %s: %s", name, title)
			d.Quote(message)
		case v != verdict.Inconclusive:
			d.Line("ok: %s does not fail%s", name, doc.If(in.InFailure, " any more"))
		case o.Skipped:
			d.Line("inconclusive: %s skips this input, so it tests nothing", name)
		default:
			d.Line("inconclusive: %s does not fail, but no run was decided", name)
		}
	})
}

// Changes says why the run is not the one that was recorded.
func Changes(s *scenario.Scenario, v *rules.Verdict) (lines []string) {
	played := v.Outcome.Played
	if played == nil || played.Refused != nil {
		return nil
	}
	if len(s.Machines) > 0 && !slices.Equal(s.Machines, played.Machines) {
		lines = append(lines, fmt.Sprintf("the scenario was made for the machines %s, and the harness has %s", strings.Join(s.Machines, " "), strings.Join(played.Machines, " ")))
	}
	if s.Run == 0 || v.Exact && v.Departure == "" || v.Result == rules.Unrepeated { // whose error says why
		return lines
	}
	if v.Departure != "" {
		return append(lines, v.Departure)
	}
	what := "the code or the harness has changed"
	if s.Go != "" && s.Go != played.Go {
		what = fmt.Sprintf("Go has changed from %s to %s", s.Go, played.Go)
	} else if s.Tool != "" && s.Tool != folder.Version() {
		what = fmt.Sprintf("the code, the harness or ijongo (then %s, now %s) has changed", s.Tool, folder.Version())
	}
	if len(s.Steps) == 0 {
		what += engines.For(s).Words().EmptyRunDiffers
	}
	return append(lines, fmt.Sprintf("%s, so the recorded run cannot be repeated exactly (that is normal after a fix or an upgrade)", what))
}

// Verdict says what the runs have shown.
func Verdict(s *scenario.Scenario, v *rules.Verdict) string {
	switch {
	case v.Result == rules.Fixed:
		return describePass(s, v) + remarks(v) + Caveat(v.Workloads, v.Tried)
	case v.Result == rules.FailsOtherwise:
		return fmt.Sprintf("fails with seed %d, but not with %q: none of %s did\n", v.Seed, s.Expect, plural.Of(v.Tried, "seed"))
	case v.Variant != nil && v.Why != "":
		return fmt.Sprintf("%s, but this variant fails (ijongo minimize -o FILE shrinks and saves it):\n\n%s", quote.Line(v.Why), v.Variant.Format())
	case v.Variant != nil:
		return fmt.Sprintf("passes as written, but fails %s, as in this scenario (ijongo minimize -o FILE shrinks and saves it):\n\n%s", v.Variant.How, v.Variant.Format())
	case v.Tried > 1:
		return fmt.Sprintf("fails with seed %d, after %d that did not\n", v.Seed, v.Tried-1)
	case v.Exact:
		return "fails in the very run that was recorded\n"
	}
	return fmt.Sprintf("fails with seed %d\n", v.Seed)
}

// describePass says which runs a passing scenario has had.
func describePass(s *scenario.Scenario, v *rules.Verdict) string {
	text := "passes with " + plural.Of(v.Seeds(), "seed")
	waitsAsWritten := v.Remark == "" && len(s.States()) > 0
	if engines.For(s).Words().CountsCompleteRuns || waitsAsWritten {
		text += fmt.Sprintf(", of which %d took all steps", v.Effective)
	}
	text += "; " + failedBefore(s) + "\n"
	if v.NeighborRuns > 0 {
		text += plural.Of(v.NeighborRuns, "more run") + " with slightly changed steps did not show the failure either\n"
	}
	return text
}

// remarks returns the lines that say where a pass has departed from the steps, or may have.
func remarks(v *rules.Verdict) (text string) {
	for line := range strings.Lines(v.Remark) {
		text += quote.Line(strings.TrimSuffix(line, "\n")) + "\n"
	}
	const mostDoubts = 3 // a scenario that is not shrunk has dozens
	for i, doubt := range v.Doubtful {
		if i == mostDoubts {
			return text + fmt.Sprintf("and %s\n", plural.Of(len(v.Doubtful)-i, "more such step"))
		}
		text += fmt.Sprintf("step %d: %s\n", doubt.Step, quote.Line(doubt.Why))
	}
	return text
}

// failedBefore says what a pass is worth.
func failedBefore(s *scenario.Scenario) string {
	switch {
	case s.Seeds == 0:
		return "how often it failed before is not recorded"
	case s.Fails == 0:
		return fmt.Sprintf("before, it failed only with its own seed and with none of %d others, so this proves little (search again: ijongo fuzz)", s.Seeds)
	}
	return fmt.Sprintf("before, it failed with %d of %d", s.Fails, s.Seeds)
}

// Confirmation says what the runs of an input and of similar ones have shown of a fix.
func Confirmation(in *stored.Input, v *rules.Verdict) string {
	key := quote.Line(v.Outcome.Key)
	switch {
	case v.Result == rules.Fixed:
		return describeFix(lab.Rate(in.Recorded.Near), v.Tried-1)
	case v.Result == rules.FailsOtherwise:
		return fmt.Sprintf("not confirmed: %s fails in another way: %s\n", near(in.Path), key)
	case v.Tried == 1:
		return fmt.Sprintf("not fixed: %s fails as before: %s\n", near(in.Path), key)
	}
	return fmt.Sprintf("not fixed: this input passes, but similar input %d fails as before: %s\n", v.Tried-1, key)
}

// describeFix says what it is worth that n similar inputs have passed.
func describeFix(before lab.Rate, n int) string {
	text := fmt.Sprintf("fixed, as far as %s like it can tell: all pass\n", plural.Of(n, "input"))
	if before.Runs == 0 {
		return text + "The failure does not record how many similar inputs failed before the fix, so this may prove little.\n"
	}
	miss := "below 1e-9"
	if p := math.Pow(1-before.Least(), float64(n)); p >= 1e-9 {
		miss = fmt.Sprintf("of %.2g", p)
	}
	return text + fmt.Sprintf(`Before the fix %d of %d failed, so at least %.1f %% of all, with a confidence of 95 %%.
If the failure were still there and as frequent, all would pass with a probability %s.
A failure that has only become rarer is easier to miss.
`, before.Hits, before.Runs, 100*before.Least(), miss)
}

// Release says in a few words what has come of a release, and then the rest.
func Release(r *stored.Release) (result, detail string) {
	if r.Err != nil {
		line, _, _ := strings.Cut(r.Err.Error(), "\n")
		return "does not build", ": " + strings.TrimSuffix(line, ":")
	}
	switch key := ": " + quote.Line(r.Outcome.Key); {
	case r.Result == rules.Inapplicable:
		return rules.NoLongerApplies, ": " + quote.Line(r.Why)
	case r.Result == rules.Ineffective:
		return rules.NoLongerApplies, ": " + quote.Line(r.Idle[0].Why)
	case r.Result == rules.Unrepeated:
		return "does not repeat the recorded run", ": " + quote.Line(r.Departure)
	case r.Result == rules.FailsOtherwise:
		return "fails in another way", key
	case r.Result == rules.Fixed && r.Scenario:
		return "passes with " + plural.Of(r.Seeds(), "seed"), ""
	case r.Result == rules.Fixed:
		return "passes", fmt.Sprintf(", as do %s and %s", plural.Of(r.Tried-1, "similar run"), plural.Of(r.Random, "random run"))
	case r.Random > 0:
		return "fails", fmt.Sprintf(" in random run %d%s", r.Random, key)
	case r.Tried > 1 && !r.Scenario:
		return "fails", fmt.Sprintf(" in similar run %d%s", r.Tried-1, key)
	default:
		return "fails", key
	}
}

// Releases says which releases fail, and what ends the range on either side.
func Releases(releases []stored.Release, first, last int) string {
	text := "only " + releases[first].Version + " fails"
	if first < last {
		text = fmt.Sprintf("%s to %s fail", releases[first].Version, releases[last].Version)
	}
	for _, i := range []int{first - 1, last + 1} {
		if 0 <= i && i < len(releases) {
			result, _ := Release(&releases[i])
			text += "; " + releases[i].Version + " " + result
		}
	}
	return text
}
