package explain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/source"
	"github.com/ijongo/ijongo/internal/failure/experiment"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// CauseLines returns what experiments have shown, with up to so many callers of each place on lines of their
// own. The diagnosis and the finder may be nil.
func CauseLines(d *experiment.Diagnosis, sources *source.Finder, callers int) (lines []string) {
	if d == nil {
		return nil
	}
	for i, c := range d.Causes {
		lines = append(lines, sentenceOf(c, i > 0))
		for j, p := range c.Places {
			var other []wire.Frame
			if j > 0 {
				other = c.Places[0].Stack
			}
			lines = append(lines, placeLines(p, other, sources, callers)...)
		}
		if c.Confirmed {
			lines = append(lines, "    "+confirmation(c))
		}
	}
	return lines
}

func sentenceOf(c experiment.Cause, further bool) string {
	text := quote.Line(c.Sentence) + "."
	switch {
	case c.Kind == experiment.Restart:
		return strings.ToUpper(text[:1]) + text[1:]
	case !c.Confirmed:
		return "Suspect: " + text
	case further:
		return "And: " + text
	}
	return text
}

// confirmation returns the sentence on the twins of a cause.
func confirmation(c experiment.Cause) string {
	return fmt.Sprintf("Confirmed: %s such runs fail, and %s %s.", of(c.With), of(c.Without), c.Change)
}

// placeLines returns the lines of a place. It leaves out the callers that it shares with another stack.
func placeLines(p experiment.Place, other []wire.Frame, sources *source.Finder, callers int) []string {
	head := fmt.Sprintf("    %s: %s, on %s at %.6f", p.Role, quote.Line(quote.Cut(p.What, widest)), p.Machine, p.At.Seconds())
	return append([]string{head}, stackLines(p.Callers(), other, sources, callers, "      ")...)
}

// stackLines returns a line for the first call of a stack, its source, and a line for each of some callers.
// The last line names further callers.
func stackLines(stack, other []wire.Frame, sources *source.Finder, callers int, margin string) (lines []string) {
	for len(stack) > 1 && len(other) > 0 && stack[len(stack)-1] == other[len(other)-1] {
		stack, other = stack[:len(stack)-1], other[:len(other)-1]
	}
	shown := min(len(stack), 1+callers)
	for i, f := range stack[:shown] {
		line := margin + "from " + f.Func + "  " + quote.Line(f.Pos)
		if i == 0 {
			line = margin + "in " + strings.TrimPrefix(line, margin+"from ")
		}
		if i == shown-1 {
			line += callerNames(stack[shown:], mostCallers)
		}
		if lines = append(lines, line); i == 0 {
			lines = append(lines, sourceLine(sources, f.Pos, margin+"  ")...)
		}
	}
	return lines
}

// callerNames returns the first of some callers for the end of a line.
func callerNames(callers []wire.Frame, most int) (text string) {
	names := make([]string, len(callers))
	for i, f := range callers {
		names[i] = f.Func
	}
	if names = slices.Compact(names); len(names) > 0 {
		text = ", from " + strings.Join(names[:min(len(names), most)], ", ")
	}
	return text
}

// sourceLine returns the line at a position, or none if its file is not on this machine.
func sourceLine(sources *source.Finder, pos, margin string) []string {
	lines, n := sources.Lines(pos, 0)
	if len(lines) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("%s%d | %s", margin, n, quote.Line(quote.Cut(strings.TrimSpace(lines[0]), widest)))}
}

// A SourceLine is a line of source near a place.
type SourceLine struct {
	Number int
	Text   string
	At     bool // it is that of the place
}

// sourceAround returns the lines around a position, without the indentation that they share.
func (r *Report) sourceAround(pos string) (all []SourceLine) {
	const around = 3
	lines, first := r.Sources.Lines(pos, around)
	_, own := r.Sources.Lines(pos, 0)
	tabs := len(pos) + widest
	for _, line := range lines {
		if line != "" {
			tabs = min(tabs, len(line)-len(strings.TrimLeft(line, "\t")))
		}
	}
	for i, line := range lines {
		text := strings.ReplaceAll(line[min(tabs, len(line)):], "\t", "    ")
		all = append(all, SourceLine{first + i, quote.Line(quote.Cut(text, widest)), first+i == own})
	}
	return all
}

// evidenceOfCauses returns the places of each cause as findings.
func (r *Report) evidenceOfCauses() (all []Evidence) {
	if r.Diagnosis == nil {
		return nil
	}
	for _, c := range r.Diagnosis.Causes {
		e := Evidence{Title: sentenceOf(c, false)}
		if c.Confirmed {
			e.Title, e.Notes = "Cause: "+e.Title, []string{confirmation(c)}
		}
		for _, p := range c.Places {
			f := &Finding{Kind: FindingLine, At: p.At, Machine: p.Machine, Text: p.Role + ": " + p.What, Stack: p.Callers(), rank: sharedRank}
			if len(f.Stack) > 0 {
				f.Source = r.sourceAround(f.Stack[0].Pos)
			}
			if c.Confirmed {
				f.Lead, f.rank = true, causeRank
			}
			e.Findings = append(e.Findings, f)
		}
		all = append(all, e)
	}
	return all
}

// Verdict returns the sentences on the confirmed causes of a cluster's failure, or one that says there is none.
func (r *Report) Verdict() (sentences []string) {
	for _, c := range r.Diagnosis.Confirmed() {
		sentences = append(sentences, "Cause: "+c.Sentence+". "+confirmation(c))
	}
	if len(sentences) == 0 && r.Diagnosis != nil {
		return []string{noCause}
	}
	return sentences
}

const noCause = "No experiment has confirmed a cause."
