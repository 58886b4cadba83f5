package main

import (
	"flag"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/cover/table"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// gates are the limits that make ijongo cover and ijongo test fail.
type gates struct {
	under float64 // percent; 0 is no limit
	lost  string  // path of a profile, or ""
}

func (g *gates) flags(fs *flag.FlagSet) {
	fs.Float64Var(&g.under, "fail-under", 0, "exit with 1 if less than `PERCENT` of the annotated states is covered (of the code's edges, if no state is declared); annotations marked rare do not count")
	fs.StringVar(&g.lost, "fail-lost", "", "exit with 1 if a state that is covered in `BASE`, a profile or directory, is no longer covered; annotations marked rare do not count")
}

func (g *gates) check() error {
	if g.under < 0 || g.under > 100 {
		return fmt.Errorf("ijongo cover: -fail-under %v (a percentage, 0 to 100)", g.under)
	}
	return nil
}

// howToMeasure says how a program gets counters and bins.
const howToMeasure = "give ijongo fuzz the packages to measure, as in -instrument example.com/server/..., or annotate them: ijongo suggest PACKAGE"

// pass prints the limits that the profile does not reach, and returns errFound if
// there are any. A limit that has nothing to compare is an error.
func (g *gates) pass(p *cover.Profile, stderr io.Writer) error {
	under, err := g.isUnder(p, stderr)
	if err != nil {
		return err
	}
	lost, err := g.hasLost(p, stderr)
	if err == nil && (under || lost) {
		return errFound
	}
	return err
}

// isUnder applies -fail-under to the bins, or to the edges of a program without bins.
func (g *gates) isUnder(p *cover.Profile, stderr io.Writer) (bool, error) {
	s, of := p.Score(), ""
	if s.Wanted == 0 {
		s, of = cover.EdgeScore(p.Edges), " of the edges"
	}
	switch {
	case s.Demand() >= g.under:
		return false, nil
	case s.Wanted == 0:
		return false, fmt.Errorf("ijongo: -fail-under %v: nothing was measured, as the program has no counters and no bins (%s)", g.under, howToMeasure)
	}
	fmt.Fprintf(stderr, "ijongo: %s%s covered, less than -fail-under %v\n", table.Percent(s.Demand()), of, g.under)
	return true, nil
}

// hasLost applies -fail-lost.
func (g *gates) hasLost(p *cover.Profile, stderr io.Writer) (lost bool, _ error) {
	if g.lost == "" {
		return false, nil
	}
	base, err := cover.Read(g.lost)
	if err != nil {
		return false, err
	}
	shared := base.Score().Wanted
	for _, c := range cover.Diff(base, p) {
		switch {
		case c.Kind == cover.Gone && c.Bin.Kind == probe.Wanted:
			shared--
		case c.Kind == cover.Lost && !c.Item.Rare:
			lost = true
			fmt.Fprintf(stderr, "ijongo: lost: %s %s %s: %s\n", table.PackageName(c.Item.Package), c.Item.Kind, c.Item.Title(), c.Item.Label(c.Bin))
		}
	}
	if shared == 0 {
		return false, fmt.Errorf("ijongo: -fail-lost %s: nothing was compared, as the two profiles have no bin in common "+
			"(name a profile of the same program; if that has no bins, annotate it: ijongo suggest PACKAGE)", g.lost)
	}
	return lost, nil
}
