package explanation

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mostCallers is how many callers of a place are shown where there is room.
const mostCallers = 6

// A Passage is a sentence, and the lines of code below it.
type Passage struct {
	Sentence string
	Code     []doc.Phrase
}

// Causes returns what experiments have shown, with up to so many callers of each place on lines of their own.
// The finder may be nil.
func Causes(d *experiment.Diagnosis, sources *source.Finder, callers int) (all []Passage) {
	for i, c := range d.Causes {
		var code []doc.Phrase
		var first []wire.Frame
		for _, p := range c.Places {
			code = append(code, placeLines(p, first, sources, callers)...)
			first = c.Places[0].Stack
		}
		if c.Confirmed {
			for _, sentence := range explain.Confirmation(c) {
				code = append(code, doc.F("%s", sentence))
			}
		}
		all = append(all, Passage{explain.SentenceOf(c, i > 0), code})
	}
	return all
}

func (r sections) cause(d *doc.Document)      { r.causeWith(d, mostCallers) }
func (r sections) briefCause(d *doc.Document) { r.causeWith(d, d.Detail) }

// shortCause leaves room for the suspects, which say more about nodes than the callers of a place do.
func (r sections) shortCause(d *doc.Document) { r.causeWith(d, 0) }

// manySteps is more faults and calls than a shrunk scenario usually has.
const manySteps = 12

func (r sections) causeWith(d *doc.Document, callers int) {
	if !r.Engine.HasScenarios() {
		return
	}
	d.Heading(2, "Cause")
	if r.Diagnosis == nil {
		d.Line("%s", r.NoCause())
		return
	}
	causes := Causes(r.Diagnosis, r.Sources, callers)
	switch {
	case r.Diagnosis.NeedsNoFault:
	case len(r.Diagnosis.Confirmed()) == 0:
		d.Line("%s", r.NoCause())
		if r.Scenario != nil && len(edit.Acting(r.Scenario)) > manySteps && !d.Markdown && !r.Shortens {
			d.Line("A shorter scenario is easier to explain: shrink this one with ijongo minimize, and try again.")
		}
	case d.Markdown:
		causes[0].Sentence = capital(causes[0].Sentence)
	default:
		causes[0].Sentence = "Cause: " + causes[0].Sentence
	}
	for _, c := range causes {
		d.Line("%s", c.Sentence)
		d.Uncut()
		d.Code(c.Code...)
	}
	if last := r.Diagnosis.LastWords; last != nil {
		d.Code(placeLines(*last, nil, r.Sources, min(callers, 2))...)
	}
	d.List(r.Diagnosis.Controls...)
}

func capital(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// placeLines returns the lines of a place. It leaves out the callers that it shares with another stack.
func placeLines(p experiment.Place, other []wire.Frame, sources *source.Finder, callers int) []doc.Phrase {
	stack := p.Callers()
	for len(stack) > 1 && len(other) > 0 && stack[len(stack)-1] == other[len(other)-1] {
		stack, other = stack[:len(stack)-1], other[:len(other)-1]
	}
	head := doc.F("%s: %.160s, on %s", p.Role, p.What, p.Machine).If(!p.Prevented(), " at %.6f", p.At.Seconds())
	return slices.Insert(stackLines(stack, sources, callers), 0, head)
}

// stackLines returns a line for the first call of a stack, its source, and a line for each of some callers.
// The last line names further callers.
func stackLines(stack []wire.Frame, sources *source.Finder, callers int) (lines []doc.Phrase) {
	for i, f := range ordered.Head(stack, 1+callers) {
		call := f.Func + "  " + f.Pos
		if i == callers {
			call = withCallers(stack[i:])
		}
		if i == 0 {
			lines = slices.Insert(sourceLine(sources, f.Pos, "    "), 0, doc.F("  in %s", call))
		} else {
			lines = append(lines, doc.F("  from %s", call))
		}
	}
	return lines
}

// withCallers returns the first call of a stack with its position, and the names of the next callers.
func withCallers(stack []wire.Frame) string {
	var names []string
	for _, f := range stack[1:] {
		names = append(names, f.Func)
	}
	names = slices.Compact(names)
	text := stack[0].Func + "  " + stack[0].Pos
	if len(names) > 0 {
		text += ", from " + strings.Join(ordered.Head(names, 4), ", ")
	}
	return text
}

// sourceLine returns the line at a position, or none if its file is not on this machine.
func sourceLine(sources *source.Finder, pos, margin string) []doc.Phrase {
	lines, n := sources.Lines(pos, 0)
	if len(lines) == 0 {
		return nil
	}
	return []doc.Phrase{doc.F("%s%d | %.100s", margin, n, strings.TrimSpace(lines[0]))}
}
