package table

import (
	"fmt"
	"io"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Gaps are the settings of a list of holes.
type Gaps struct {
	Most  int                       // holes of an item or automatic cross that are shown; 0 is all
	Again func(first string) string // returns the command that runs the first input or test of a bin again, or ""
}

// Write prints the holes of the profile, item by item. Each has the bin from which
// to start, and the command that runs the input or test that hit it. The automatic
// crosses follow the items.
func (o *Gaps) Write(w io.Writer, p *cover.Profile) error {
	var items []string
	for _, i := range p.Items {
		if holes := i.Holes(); len(holes) > 0 {
			items = append(items, o.item(i, holes))
		}
	}
	if text := unreached(p); text != "" {
		items = append(items, text)
	}
	text := strings.Join(items, "\n")
	switch {
	case len(p.Crosses) > 0 && items != nil:
		text += "\n"
	case len(p.Crosses) > 0 && len(p.Items) > 0:
		text = "no holes in what is declared\n\n"
	case len(p.Crosses) > 0:
	case len(p.Items)+len(p.Readings) == 0:
		text = "no bins are declared, so there are no holes to name (add a cover or a covergroup, or see the edges: ijongo cover -func)\n"
	case items == nil:
		text = "no holes\n"
	}
	if _, err := io.WriteString(w, o.readings(p)+text); err != nil {
		return err
	}
	most := o.Most
	if items != nil { // the user's own holes must not scroll away
		most = min(most, 2)
	}
	return Crosses(w, p, most, "-all")
}

// readings returns the records and values, which come first so that the holes stay on the screen.
func (o *Gaps) readings(p *cover.Profile) string {
	switch {
	case len(p.Readings) == 0:
		return ""
	case o.Most == 0:
		return readings(p, 0) + "\n"
	}
	return readings(p, valuesWidth) + "\n"
}

func (o *Gaps) item(i *cover.Item, holes []cover.Hole) string {
	g := grid{}
	g.row(heading(i))
	if i.IsSuspicion() {
		o.addStages(&g, i)
		return g.String()
	}
	for k, h := range holes {
		if k == o.Most && o.Most > 0 {
			g.row(fmt.Sprintf("  … and %d more (-all shows them)", len(holes)-k))
			break
		}
		g.row("  "+hole(i, &h), o.start(i, &h))
	}
	return g.String()
}

// addStages adds a row for each stage of a suspicion. The last that was passed has the command that passes it.
func (o *Gaps) addStages(g *grid, i *cover.Item) {
	stages, bins := i.Stages(), (*probe.Item)(i).Stages()
	for k, s := range stages {
		text := plural.Of(s.Passed, "time")
		isFurthest := k+1 == len(stages) || stages[k+1].Passed == 0
		if command := o.again(&i.Bins[bins[k].Passed]); isFurthest && command != "" {
			text += ": " + command
		}
		g.row(fmt.Sprintf("  %d  %s", k+1, s.Text), text)
	}
}

func heading(i *cover.Item) string {
	s := cover.ScoreOf([]*cover.Item{i})
	text := fmt.Sprintf("%s %s %s: %d of %s missing", PackageName(i.Package), i.Kind, i.Title(), s.Holes(), plural.Of(s.Wanted, "bin"))
	text = positioned(i.Pos, text)
	if least := i.Least(); least > 1 {
		text += fmt.Sprintf(", which take %d hits each", least)
	}
	if i.Vacuous() {
		text += ", " + neverDone(i)
	} else if obstacle := i.Obstacle(); obstacle != "" && i.IsSuspicion() {
		text += ", " + obstacle
	}
	if i.Rare {
		text += ", rare"
	}
	return text
}

func hole(i *cover.Item, h *cover.Hole) string {
	if len(h.Bins) > 1 {
		return fmt.Sprintf("%s (%d)", h.Label, len(h.Bins))
	}
	b := &i.Bins[h.Bins[0]]
	text := h.Label
	if b.Hits > 0 {
		text += fmt.Sprintf(" (%s)", plural.Of(b.Hits, "hit"))
	}
	if b.Only != "" {
		text += " (only in " + b.Only + ")"
	}
	return text
}

// start says how to get into the hole: from which bin, and what hit that.
func (o *Gaps) start(i *cover.Item, h *cover.Hole) string {
	b := i.From(h.Bins[0])
	if b == nil {
		return ""
	}
	text := "from " + i.Label(b)
	switch {
	case b == &i.Bins[h.Bins[0]]:
		text = "once more"
	case i.Property() && i.Vacuous():
		text = "nearest"
	}
	if command := o.again(b); command != "" {
		text += ": " + command
	}
	return text
}

func (o *Gaps) again(b *cover.Bin) string {
	if o.Again == nil || b.First == "" {
		return ""
	}
	return o.Again(b.First)
}

// A Gap is a hole in JSON.
type Gap struct {
	Package, Kind, Title, Key, Pos string

	Name  string
	Bins  []string
	From  string `json:",omitempty"` // the bin to start from
	First string `json:",omitempty"` // the input or test that hit that bin first
	Again string `json:",omitempty"` // the command that runs that again

	Obstacle string `json:",omitempty"` // see [cover.Item.Obstacle]
}

// List returns the holes of the items of the profile. A [Report] has those of automatic crosses.
func (o *Gaps) List(p *cover.Profile) []Gap {
	list := []Gap{}
	for _, i := range p.Items {
		for _, h := range i.Holes() {
			g := Gap{Package: i.Package, Kind: i.Kind, Title: i.Title(), Key: i.Key, Pos: i.Pos, Name: h.Name, Obstacle: i.Obstacle()}
			for _, k := range h.Bins {
				g.Bins = append(g.Bins, i.Bins[k].Name)
			}
			if b := i.From(h.Bins[0]); b != nil {
				g.From, g.First, g.Again = b.Name, b.First, o.again(b)
			}
			list = append(list, g)
		}
	}
	return list
}
