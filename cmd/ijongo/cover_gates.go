package main

import (
	"flag"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/cover/table"
)

// gates are the limits that make ijongo cover and ijongo test fail.
type gates struct {
	under float64 // percent; 0 is no limit
	lost  string  // path of a profile, or ""
}

func (g *gates) flags(fs *flag.FlagSet) {
	fs.Float64Var(&g.under, "fail-under", 0, "exit with 1 if less than `PERCENT` is covered; rare items are exempt")
	fs.StringVar(&g.lost, "fail-lost", "", "exit with 1 if a bin is no longer covered that `BASE`, a profile or directory, covers; rare items are exempt")
}

func (g *gates) check() error {
	if g.under < 0 || g.under > 100 {
		return fmt.Errorf("ijongo cover: -fail-under %v (a percentage, 0 to 100)", g.under)
	}
	return nil
}

// pass prints the limits that the profile does not reach, and returns errFound if
// there are any.
func (g *gates) pass(p *cover.Profile, stderr io.Writer) (verdict error) {
	s := p.Score()
	if demand := s.Demand(); demand < g.under {
		verdict = errFound
		fmt.Fprintf(stderr, "ijongo: %s covered, less than -fail-under %v\n", table.Percent(demand), g.under)
	}
	if g.lost != "" {
		base, err := cover.Read(g.lost)
		if err != nil {
			return err
		}
		for _, c := range cover.Diff(base, p) {
			if c.Kind == cover.Lost && !c.Item.Rare {
				verdict = errFound
				fmt.Fprintf(stderr, "ijongo: lost: %s %s %s: %s\n", table.PackageName(c.Item.Package), c.Item.Kind, c.Item.Title(), c.Bin.Name)
			}
		}
	}
	return verdict
}
