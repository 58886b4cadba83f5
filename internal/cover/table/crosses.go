package table

import (
	"fmt"
	"io"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Crosses prints a line for each automatic cross, and below it the first holes, or all if most is 0.
// The command more lists the holes that are left out.
func Crosses(w io.Writer, p *cover.Profile, most int, more string) error {
	g := grid{}
	for k, c := range p.Crosses {
		if k > 0 {
			g.row("")
		}
		g.row(fmt.Sprintf("automatic cross %s (%s × %s): %s", c.Name, c.Points[0], c.Points[1], Total(cover.TotalOf(c))))
		holes := cover.HolesOf(c)
		shown := len(holes)
		if most > 0 {
			shown = min(shown, most)
		}
		for _, h := range holes[:shown] {
			g.row(fmt.Sprintf("  %s (%s)", h.Text, h.Effort()))
		}
		if shown < len(holes) {
			g.row(fmt.Sprintf("  … and %d more (%s shows them)", len(holes)-shown, more))
		}
	}
	return g.write(w)
}

// Total formats the totals of automatic crosses, as in "31 of 40 bins hit, 2 holes given up".
func Total(t cover.CrossTotal) string {
	return fmt.Sprintf("%d of %s hit, %s given up", t.Hit, plural.Of(t.Bins, "bin"), plural.Of(t.GivenUp, "hole"))
}

// A CrossReport is the summary of an automatic cross, with all its holes.
type CrossReport struct {
	cover.CrossTotal
	Points [2]string
	Holes  []cover.CrossHole
}

func crossReports(p *cover.Profile) (list []CrossReport) {
	for _, c := range p.Crosses {
		list = append(list, CrossReport{cover.TotalOf(c), c.Points, append([]cover.CrossHole{}, cover.HolesOf(c)...)})
	}
	return list
}

// mostCrossChanges is how many lost bins of an automatic cross are printed, and how many gained bins.
const mostCrossChanges = 10

// crossDiff returns the lines about what has changed in the automatic crosses, if there are any.
func crossDiff(from, to *cover.Profile) string {
	if len(from.Crosses)+len(to.Crosses) == 0 {
		return ""
	}
	g := grid{}
	kind := func(c cover.CrossChange) [2]string { return [2]string{c.Change, c.Cross} }
	for _, changes := range ordered.Groups(cover.DiffCrosses(from, to), kind) {
		shown := min(len(changes), mostCrossChanges)
		for _, c := range changes[:shown] {
			g.row(c.Change, "automatic cross "+c.Cross, c.Row+" × "+c.Column, fmt.Sprintf("%d -> %d", c.Was, c.Is))
		}
		if shown < len(changes) {
			g.row(fmt.Sprintf("  … and %d more (-json shows them)", len(changes)-shown))
		}
	}
	was, is := cover.SumTotals(from.CrossTotals()), cover.SumTotals(to.CrossTotals())
	g.row(fmt.Sprintf("automatic crosses %d/%d -> %d/%d, given up %d -> %d", was.Hit, was.Bins, is.Hit, is.Bins, was.GivenUp, is.GivenUp))
	return g.String()
}
