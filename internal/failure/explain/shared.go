package explain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/failure/trait"
)

// What is shown of a sighting.
const (
	widest      = 160 // characters of its text
	mostCallers = 6   // of a crash or a last disk call
)

// writeShared lists the traits that failing runs share. If the main suspect is not a place in the code, it
// adds what the machines were doing when the needed faults came.
func (r *Report) writeShared(b *strings.Builder) {
	if len(r.Shared) > 0 {
		fmt.Fprintf(b, "Suspects: what %s of it share, and the nearest passing ones lack (> is the main one):\n\n", plural.Of(r.Failing, "failing run"))
		b.WriteString("  failing passing\n")
		for _, s := range r.Shared {
			mark, callers := " ", 0
			if s.Likeliest {
				mark = ">"
			}
			if s.Likeliest || s.Kind == trait.Stack {
				callers = max(mostCallers, s.Within+1)
			}
			writeSighting(b, fmt.Sprintf("%s %7s %7s", mark, fmt.Sprint(s.Failing, "/", s.OfFailing), fmt.Sprint(s.Passing, "/", s.OfPassing)), s.Sighting, callers)
		}
		b.WriteString("\n")
	}
	if !slices.ContainsFunc(r.Shared, func(s trait.Shared) bool { return s.Likeliest && s.Func != "" }) {
		r.writeMoments(b)
	}
	if r.OtherRun && len(r.Shared)+len(r.Moments) > 0 {
		b.WriteString("These times are of another failing run: recording its visits changes the one below.\n\n")
	}
}

func (r *Report) writeMoments(b *strings.Builder) {
	for _, m := range r.Moments {
		when := "it ended"
		if m.Step >= 0 {
			when = r.step(m.Step)
		}
		fmt.Fprintf(b, "The last that %s did before %s, at %.6f:\n\n", m.Machine, quote.Line(when), m.At.Seconds())
		for _, s := range m.Last {
			writeSighting(b, " ", s, mostCallers)
		}
		b.WriteString("\n")
	}
}

// writeSighting writes a line with the margin and what has happened. Below it come the place in the code and
// at most the given number of callers.
func writeSighting(b *strings.Builder, margin string, s trait.Sighting, callers int) {
	margin += fmt.Sprintf(" %10.6f %s| ", s.At.Seconds(), s.Machine)
	text := quote.Line(quote.Cut(s.Text, widest))
	if s.Phase != trait.Always {
		text = string(s.Phase) + ", " + text
	}
	b.WriteString(margin + text + "\n")
	margin = strings.Repeat(" ", len(margin)+2)
	if s.Func != "" {
		fmt.Fprintf(b, "%sin %s  %s\n", margin, s.Func, quote.Line(s.Pos))
	}
	for _, f := range s.Callers[:min(len(s.Callers), callers)] {
		fmt.Fprintf(b, "%sfrom %s  %s\n", margin, f.Func, quote.Line(f.Pos))
	}
}
