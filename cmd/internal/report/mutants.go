package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/mutants"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/rewrite/mutant"
)

// Mutants words what ijongo mutants has to say.
type Mutants struct {
	Target  *target.Target
	Sources *source.Finder
}

// List has mutants that have no verdict.
func (p Mutants) List(list []mutant.Mutant) string {
	var all []*mutants.Verdict
	for _, m := range list {
		all = append(all, &mutants.Verdict{Mutant: m})
	}
	p.Locate(all)
	return doc.Text(func(d *doc.Document) { byFunction(d, all) })
}

// Locate gives each verdict the path of its file.
func (p Mutants) Locate(all []*mutants.Verdict) {
	for _, v := range all {
		file, _, _ := cover.SplitPos(v.Pos)
		v.File = near(p.Sources.Path(file))
	}
}

// Report has the survivors, and last the score.
func (p Mutants) Report(r *mutants.Report) string {
	return doc.Text(func(d *doc.Document) {
		survivors := r.With(mutants.NotNoticed, mutants.NeverReached)
		byFunction(d, survivors)
		d.Line("%s of %s: %s", r.Target, r.Package, sampleText(r))
		if r.Score.Judged > 0 {
			fates(d, r)
			d.Line("score: %s", scoreText(r.Score))
		}
		if r.NeedFault.Judged > 0 && r.NeedFault != r.Score {
			d.Line("leaving out the %d %s: %s", r.Score.Judged-r.NeedFault.Judged, fateText(r, mutants.CaughtPlainly), scoreText(r.NeedFault))
		}
		byModule(d, r)
		if len(survivors) > 0 {
			d.Line("A survivor is a gap in the harness, or harmless: %s says how to tell, and how to mark it.", Command("help", "mutants"))
		}
		for _, f := range r.Failures {
			d.Line("--- FAIL: without a mutant: %s", f.Key)
			d.Quote(p.howToSee(f))
		}
		if len(r.Failures) > 0 {
			d.Line("With such a bug a mutant may be caught by chance, or not at all. Fix it, or hide it with -set or -known.")
		}
	})
}

// byFunction lists mutants in the order of the source, each with the line that it changes.
func byFunction(d *doc.Document, all []*mutants.Verdict) {
	slices.SortStableFunc(all, func(x, y *mutants.Verdict) int {
		file, line, column := cover.SplitPos(x.Pos)
		other, n, c := cover.SplitPos(y.Pos)
		return cmp.Or(strings.Compare(file, other), line-n, column-c, strings.Compare(string(x.Kind), string(y.Kind)))
	})
	for i, v := range all {
		if i == 0 || v.Func != all[i-1].Func {
			d.Gap()
			d.Line("%s", v.Func)
		}
		_, line, _ := cover.SplitPos(v.Pos)
		what := doc.F("%s", v.Kind).If(v.Fate != "", ", %s", v.Fate)
		if v.Fate == mutants.NeverReached && v.Executed {
			what = doc.F("%s, ran, but always did the same as the original", v.Kind)
		}
		d.Line("  %s:%d: %s (%s)", v.File, line, what, v.Name)
		d.Line("    - %.160s", v.Line)
		if !strings.HasPrefix(v.Changed, "// ") {
			d.Line("    + %.160s", v.Changed)
		}
	}
	d.Gap()
}

// byModule splits the score if the sample is from several modules, since a dependency may decide it.
func byModule(d *doc.Document, r *mutants.Report) {
	moduleOf := func(v *mutants.Verdict) string {
		if path, _, ok := strings.Cut(v.Pos, "@"); ok {
			return path
		}
		return "the main module"
	}
	caught, judged := map[string]int{}, map[string]int{}
	for _, v := range r.With(mutants.CaughtPlainly, mutants.Caught, mutants.NotNoticed, mutants.NeverReached) {
		judged[moduleOf(v)]++
		if v.Fate == mutants.Caught || v.Fate == mutants.CaughtPlainly {
			caught[moduleOf(v)]++
		}
	}
	if len(judged) < 2 {
		return
	}
	d.Line("by module (-only selects mutants by the path of their package):")
	for _, name := range slices.Sorted(maps.Keys(judged)) {
		d.Row("  %s\t%d of %d caught", name, caught[name], judged[name])
	}
}

// sampleText says how many mutants have a verdict, of how many.
func sampleText(r *mutants.Report) doc.Phrase {
	text := doc.F("%d of %s judged, with seed %d and up to %s each", len(r.Verdicts), plural.Of(r.Mutants, "mutant"), r.Seed, plural.Of(r.Execs, "run"))
	if r.Sample == 0 {
		text = doc.F("no mutant to judge")
	}
	lacking, invalid := r.Sample-len(r.Verdicts), len(r.With(mutants.Invalid))
	return text.If(lacking > 0, "; %d not tried yet", lacking).
		If(invalid > 0, "; %d left out for unlocking a mutex that is not locked", invalid).
		If(r.Harmless > 0, "; %d marked as harmless", r.Harmless)
}

// fates says how many mutants have each, and the checks that have caught them.
func fates(d *doc.Document, r *mutants.Report) {
	for _, fate := range []mutants.Fate{mutants.CaughtPlainly, mutants.Caught, mutants.NotNoticed, mutants.NeverReached} {
		all := r.With(fate)
		d.Row("  %s\t%3d%s", fateText(r, fate), len(all), checksText(all))
	}
}

// fateText names a fate. Only the inputs of a cluster are known to have faults.
func fateText(r *mutants.Report, fate mutants.Fate) string {
	switch {
	case fate == mutants.CaughtPlainly && !r.Cluster:
		return "caught by the seed inputs"
	case fate == mutants.Caught && !r.Cluster:
		return "caught by the search"
	case fate == mutants.Caught:
		return "caught with faults"
	}
	return string(fate)
}

// checksText counts the catches of each check, the most first.
func checksText(all []*mutants.Verdict) string {
	catches := map[string]int{}
	for _, v := range all {
		if v.Check != "" {
			catches[v.Check]++
		}
	}
	var parts []string
	for _, check := range slices.SortedFunc(maps.Keys(catches), func(a, b string) int { return cmp.Or(catches[b]-catches[a], strings.Compare(a, b)) }) {
		parts = append(parts, fmt.Sprintf("%q %d", check, catches[check]))
	}
	return strings.TrimRight("  "+strings.Join(parts, ", "), " ")
}

func scoreText(s mutants.Score) doc.Phrase {
	return doc.F("%.0f %%, %d of %d", s.Percent, s.Caught, s.Judged).If(s.Low < s.High, " (95 %% interval: %.0f to %.0f %%)", s.Low, s.High)
}

// howToSee says how to get at a failure that needs no mutant.
func (p Mutants) howToSee(f mutants.Failure) string {
	if fspath.Exists(f.File) {
		return "replay: " + Command("replay", PathArg(f.File))
	}
	args := []string{"fuzz", "-run", p.Target.Name}
	if f.Func != "" {
		args = append(args, "-aim", f.Func)
	}
	return "search for it, with the settings of this command: " + Command(append(args, PathArg(p.Target.Package.Dir))...)
}
