package table

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Summary prints how much is covered: in each package, each group and each item. The annotations
// without bins follow.
func Summary(w io.Writer, p *cover.Profile) error {
	g := grid{}
	for _, pkg := range p.Packages() {
		if len(pkg.Groups) == 0 {
			continue
		}
		total := cover.ScoreOf(pkg.Items())
		g.row(PackageName(pkg.Path), "", bins(&total), share(&total), "")
		for _, group := range pkg.Groups {
			addGroup(&g, &group)
		}
	}
	if total := p.Score(); len(p.Items) > 0 {
		g.row("total", "", bins(&total), share(&total), strings.Join(totalRemarks(&total), ", "))
	}
	if edges := cover.EdgeScore(p.Edges); edges.Wanted > 0 {
		g.row("edges", "", bins(&edges), share(&edges), "")
	}
	g.alignRight(2)
	g.alignRight(3)
	if len(g.rows) > 0 && len(p.Readings) > 0 {
		g.row("")
	}
	_, err := io.WriteString(w, g.String()+readings(p, valuesWidth))
	return err
}

func addGroup(g *grid, group *cover.Group) {
	s := cover.ScoreOf(group.Items)
	g.row("  "+cmp.Or(group.Name, "properties"), "", bins(&s), share(&s), "")
	for _, i := range group.Items {
		s := cover.ScoreOf([]*cover.Item{i})
		g.row("    "+i.Name, i.Kind, bins(&s), share(&s), strings.Join(remarks(i, i.Label), ", "))
	}
}

// PackageName returns the name of a package in a report.
func PackageName(path string) string { return cmp.Or(path, "harness") }

func bins(s *cover.Score) string {
	if s.Wanted == 0 {
		return "-"
	}
	return fmt.Sprintf("%d/%d", s.Covered, s.Wanted)
}

// share returns the percentage of a score, or a dash if nothing was measured.
func share(s *cover.Score) string {
	if s.Wanted == 0 {
		return "-"
	}
	return Percent(s.Percent())
}

// Percent formats a percentage. Only 100 becomes 100.0%, and only 0 becomes 0.0%.
func Percent(p float64) string {
	shown := math.Round(p*10) / 10
	switch {
	case shown == 100 && p < 100:
		shown = 99.9
	case shown == 0 && p > 0:
		shown = 0.1
	}
	return fmt.Sprintf("%.1f%%", shown)
}

// totalRemarks returns the rest of the line of the total. Large crosses make the mean of the items much higher
// than the share of all bins, so that it would mislead alone.
func totalRemarks(s *cover.Score) (list []string) {
	const misleading = 10 // percentage points
	if ofBins := 100 * float64(s.Covered) / float64(max(s.Wanted, 1)); s.Percent() > ofBins+misleading {
		list = append(list, "the mean of the items; "+Percent(ofBins)+" of all bins")
	}
	if s.Rare > 0 {
		list = append(list, plural.Of(s.Rare, "bin")+" of rare items missing")
	}
	return list
}

// remarks returns the rest of the line of an item, with bins named by name.
func remarks(i *cover.Item, name func(*cover.Bin) string) (list []string) {
	if b := i.Violated(); b != nil {
		list = append(list, fmt.Sprintf("VIOLATED: %s, %s", name(b), plural.Of(b.Hits, "hit")))
	}
	if i.Vacuous() {
		list = append(list, neverDone(i))
	} else if obstacle := i.Obstacle(); obstacle != "" && i.IsSuspicion() && !probe.HasNever(i.Bins) {
		list = append(list, obstacle)
	}
	for k := range i.Bins {
		if b := &i.Bins[k]; b.Kind == probe.Info && b.Hits > 0 && (b.Name == "outside" || b.Name == "skipped") {
			list = append(list, fmt.Sprintf("%d %s", b.Hits, b.Name))
		}
	}
	if i.Forgotten {
		list = append(list, "instances forgotten")
	}
	if i.Rare {
		list = append(list, "rare")
	}
	return list
}

// neverDone says that the item was never evaluated, and why if its bins show that.
func neverDone(i *cover.Item) string {
	switch {
	case i.Obstacle() != "":
		return i.Obstacle()
	case i.Property() && len(i.Stages()[0].Conditions) > 0 && i.Kind != string(probe.VerbSometimes):
		return "never evaluated: its line never ran"
	case i.Kind == "unreachable":
		return "never reached"
	case i.Property():
		return "never evaluated"
	case i.Kind == "seq":
		return "never begun"
	}
	return "never sampled"
}

// addFunction adds a row that ends in what is known of the edges of a function.
func addFunction(g *grid, f cover.Function, text string) {
	file, line, _ := cover.SplitPos(f.Pos)
	g.row(fmt.Sprintf("%s:%d:", file, line), f.Name, text)
}

// Funcs prints the share of edges taken in each function, as go tool cover -func
// does for statements.
func Funcs(w io.Writer, p *cover.Profile) error {
	g := grid{}
	for _, f := range cover.Functions(p.Edges) {
		addFunction(&g, f, Percent(100*float64(f.Covered)/float64(f.Edges)))
	}
	total := cover.EdgeScore(p.Edges)
	g.row("total:", "(edges)", share(&total))
	g.alignRight(2)
	return g.write(w)
}

// Missed prints the n functions in which most edges were not taken.
func Missed(w io.Writer, p *cover.Profile, n int) error {
	list := cover.Functions(p.Edges)
	missed := func(f cover.Function) int { return f.Edges - f.Covered }
	slices.SortStableFunc(list, func(a, b cover.Function) int { return cmp.Compare(missed(b), missed(a)) })
	g := grid{}
	for _, f := range ordered.Head(list, n) {
		if missed(f) > 0 {
			addFunction(&g, f, fmt.Sprintf("%d of %d", missed(f), f.Edges))
		}
	}
	return g.write(w)
}
