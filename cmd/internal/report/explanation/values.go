package explanation

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/command/explain/life"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
)

// value says what has become of the first value that the failure is about.
func (r sections) value(d *doc.Document) {
	if len(r.Lives) == 0 {
		return
	}
	l := r.Lives[0]
	d.Line("%s is %s. %s", l.Value, l.State(), l.Conclusion)
	d.Uncut()
	if e := l.Loss; e != nil && d.Detail > 1 {
		d.Code(doc.F("%s %s, at %.6f", e.Machine, e.Text, e.At.Seconds()))
		d.Code(stackLines(trait.Shorten(e.Callers), r.Sources, 1)...)
	}
	if r.OtherLives {
		d.Code(doc.F("(this value and its times are of another failing run)"))
	}
}

func (r sections) lives(d *doc.Document) {
	for _, l := range r.Lives {
		d.Section("%s", doc.Words(l.Title()))
		for _, e := range l.Events {
			if e.Kind == life.Omitted {
				d.Draw("%13s%s", "", e.Text)
			} else {
				d.Draw("%12.6f %s| %s", e.At.Seconds(), e.Machine, e.Line())
			}
		}
		d.Gap()
		at := len(l.Doubts)
		if d.Markdown { // an issue may lose the end of a list
			at = 0
		}
		d.List(slices.Insert(slices.Clone(l.Doubts), at, l.Conclusion)...)
	}
}

func (r sections) cycle(d *doc.Document) {
	if p := r.Picture(); p != nil {
		d.Section("%s", p.Title)
		d.Quote(drawCycle(p))
		d.Gap()
		d.List(p.Notes...)
	}
}

// drawCycle draws the boxes and arrows. An asterisk marks the operations that the arrows are about.
func drawCycle(p *explain.Picture) string {
	var s strings.Builder
	rule := strings.Repeat("─", p.Width)
	for i, b := range p.Boxes {
		outside, entrance, top := "│  ", "│  ", "─▼──"
		if i == 0 {
			outside, entrance, top = "   ", "┌─►", "────"
		}
		fmt.Fprintf(&s, "%s┌%s%s┐\n", outside, top, rule)
		fmt.Fprintf(&s, "%s│ %-*s │\n", entrance, p.Width+2, b.Heading())
		for _, o := range b.Ops {
			mark := ' '
			if o.Involved {
				mark = '*'
			}
			fmt.Fprintf(&s, "│  │ %c %-*s │\n", mark, p.Width, o.Text)
		}
		fmt.Fprintf(&s, "│  └─┬──%s┘\n│    │ %s: %s\n", rule, b.Next.Kind, b.Next.Why)
	}
	return s.String() + "└────┘\n"
}
