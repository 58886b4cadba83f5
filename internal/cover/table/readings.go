package table

import (
	"fmt"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// valuesWidth is how many columns of a line the values of an annotation may take.
const valuesWidth = 80

// readings returns a line for each annotation without bins, package by package. A width of 0 shows all values.
func readings(p *cover.Profile, width int) string {
	g := grid{}
	cut := false
	for _, list := range ordered.Groups(p.Readings, func(r wire.Reading) string { return r.Package }) {
		g.row("records and values of " + PackageName(list[0].Package))
		for _, r := range list {
			g.row("    "+r.Name, string(r.Verb), r.Describe(width))
			cut = cut || r.Describe(width) != r.Describe(0)
		}
	}
	if cut {
		g.row(fmt.Sprintf("ijongo cover gaps -all lists up to %d values of each", wire.MaxValues))
	}
	return g.String()
}

// unreached returns a line for each annotation without bins that has never had a value.
func unreached(p *cover.Profile) string {
	g := grid{}
	for _, r := range p.Readings {
		if r.Empty() {
			g.row(positioned(r.Pos, fmt.Sprintf("%s %s %s: %s", PackageName(r.Package), r.Verb, r.Name, r.Describe(0))))
		}
	}
	return g.String()
}

// positioned puts a position before a text. What a harness declares has no position.
func positioned(pos, text string) string {
	if pos == "" {
		return text
	}
	return pos + ": " + text
}
