package explain

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/experiment"
	"github.com/ijongo/ijongo/internal/failure/explain/life"
	"github.com/ijongo/ijongo/internal/failure/symptom"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/story"
)

// ScreenLines is the most lines that [Report.WriteScreen] writes.
const ScreenLines = 40

// A detail says how much each part of a screen shows. It is about the number of calls of a stack.
type detail int

const mostDetail detail = 5

// Headline says in one line what has gone wrong.
func (r *Report) Headline() string {
	if !r.Cluster {
		return r.Key
	}
	return symptom.Headline(r.Key, r.Check, r.Text)
}

// WriteScreen writes what matters most of the report, with the cause first. The last line is more, which says
// how to see the rest.
func (r *Report) WriteScreen(w io.Writer, more string) error {
	var lines []string
	for d := mostDetail; d >= 0 && (lines == nil || len(lines) > ScreenLines-2); d-- {
		lines = paragraphs(r.screen(d)...)
	}
	lines = append(lines[:min(len(lines), ScreenLines-2)], "", more, "")
	_, err := io.WriteString(w, r.Sources.Localize(strings.Join(lines, "\n")))
	return err
}

// paragraphs joins the parts that are not empty, with an empty line between two.
func paragraphs(parts ...[]string) (lines []string) {
	for _, part := range parts {
		if len(part) > 0 && len(lines) > 0 {
			lines = append(lines, "")
		}
		lines = append(lines, part...)
	}
	return lines
}

func (r *Report) screen(d detail) [][]string {
	head := append([]string{r.Test + ": " + quote.Cut(quote.Line(r.Headline()), longestLine)}, r.message(d)...)
	if !r.Cluster {
		return [][]string{head, r.end(d), r.Conclusion()}
	}
	return [][]string{head, r.causeLines(d), r.waits(d), r.value(d), r.suspectLines(d), r.steps(d)}
}

// atMost returns the first lines, and then one that counts the others.
func atMost(lines []string, n int) []string {
	if len(lines) <= n {
		return lines
	}
	return append(lines[:n-1:n-1], fmt.Sprintf("    (and %d more lines)", len(lines)-n+1))
}

// message returns the text of the failure without what the headline has, and with the source at the top of its
// first stack.
func (r *Report) message(d detail) (lines []string) {
	text, sourced := strings.TrimPrefix(r.Text, "violated: "+r.Key+"\n"), false
	if r.Check != "" {
		text = strings.TrimPrefix(text, r.Check+": ")
	}
	for _, l := range symptom.Message(text, 3+int(d)) {
		lines = append(lines, "    "+quote.Line(quote.Cut(l.Text, longestLine)))
		if l.Pos != "" && !sourced {
			lines, sourced = append(lines, sourceLine(r.Sources, l.Pos, "          ")...), true
		}
	}
	return atMost(lines, 4+3*int(d))
}

func (r *Report) causeLines(d detail) []string {
	lines := CauseLines(r.Diagnosis, r.Sources, int(d))
	switch {
	case len(r.Diagnosis.Confirmed()) > 0:
		lines[0] = "Cause: " + lines[0]
	case r.Diagnosis == nil:
		lines = []string{"No cause is known: a run that does not end in order allows no experiment."}
	default:
		lines = slices.Insert(lines, 0, noCause)
	}
	if r.Diagnosis != nil && r.Diagnosis.LastWords != nil {
		lines = append(lines, placeLines(*r.Diagnosis.LastWords, nil, r.Sources, min(int(d), 2))...)
	}
	return lines
}

// Waits returns the sentences on the goroutines that were stuck at the end of the run.
func (r *Report) Waits() []string { return symptom.Waits(r.Records, r.Text) }

func (r *Report) waits(d detail) (lines []string) {
	for i, sentence := range r.Waits() {
		if lines = append(lines, "    "+quote.Line(sentence)); i == 0 {
			lines = append(lines, sourceLine(r.Sources, firstPosition(sentence), "      ")...)
		}
	}
	if len(lines) == 0 {
		return nil
	}
	return append([]string{"Who waits for whom:"}, atMost(lines, 3+int(d))...)
}

// firstPosition returns the position in the first parentheses of a sentence that have one, or "".
func firstPosition(sentence string) string {
	_, rest, _ := strings.Cut(sentence, " (")
	pos, _, _ := strings.Cut(rest, ")")
	return pos
}

// value says what has become of the first value that the failure is about.
func (r *Report) value(d detail) []string {
	if len(r.Lives) == 0 {
		return nil
	}
	l := &r.Lives[0]
	lines := []string{fmt.Sprintf("%s is %s. %s", quote.Line(l.Value), l.Fate, quote.Line(quote.Cut(l.Conclusion, longestLine)))}
	decisive := slices.DeleteFunc(slices.Clone(l.Events), func(e life.Event) bool { // those that the conclusion names
		return !e.Decisive || len(e.Callers) == 0 || !strings.Contains(l.Conclusion, e.Text)
	})
	if n := len(decisive); n > 0 && d > 1 {
		e := decisive[n-1]
		lines = append(lines, fmt.Sprintf("    %s %s, at %.6f", e.Machine, quote.Line(e.Text), e.At.Seconds()))
		lines = append(lines, stackLines(trait.Shorten(e.Callers), nil, r.Sources, 1, "      ")...)
	}
	return lines
}

// Suspects returns what only failing runs do, in order of time.
func (r *Report) Suspects() []trait.Shared {
	if r.Diagnosis != nil && len(r.Diagnosis.Suspects) > 0 {
		return r.Diagnosis.Suspects
	}
	return r.Shared
}

func (r *Report) suspectLines(d detail) (lines []string) {
	most := 1 + int(d)
	if len(r.Diagnosis.Confirmed()) > 0 {
		most = min(most, 3)
	}
	for _, s := range mainSuspects(slices.DeleteFunc(slices.Clone(r.Suspects()), r.isInCause), most) {
		text := quote.Cut(s.Text, widest)
		if text == trait.Entered { // the function is on the next line
			text = "enters the function"
		}
		if s.Phase == trait.AfterRestart {
			text = string(s.Phase) + ", " + text
		}
		lines = append(lines, fmt.Sprintf("    %.6f %s| %s", s.At.Seconds(), s.Machine, quote.Line(text)))
		if s.Func != "" {
			lines = append(lines, "      in "+s.Func+"  "+quote.Line(s.Pos)+callerNames(s.Callers, 3))
		}
	}
	if len(lines) == 0 {
		return nil
	}
	return slices.Insert(lines, 0, "Suspects, which the failing runs have and the nearest passing ones lack:")
}

// isInCause reports whether a suspect only repeats a confirmed cause, or a machine's last words.
func (r *Report) isInCause(s trait.Shared) bool {
	isAt := func(p experiment.Place) bool { return len(p.Stack) > 0 && p.Stack[0].Pos == s.Pos }
	if d := r.Diagnosis; d != nil && d.LastWords != nil && isAt(*d.LastWords) {
		return true
	}
	return slices.ContainsFunc(r.Diagnosis.Confirmed(), func(c experiment.Cause) bool {
		return c.Kind == experiment.Crash && s.Kind == trait.Stack || slices.ContainsFunc(c.Places, isAt)
	})
}

// mainSuspects returns the likeliest suspect, and then those that are places in the code, in order of time.
func mainSuspects(all []trait.Shared, most int) (chosen []trait.Shared) {
	for _, fits := range []func(trait.Shared) bool{
		func(s trait.Shared) bool { return s.Likeliest },
		func(s trait.Shared) bool { return s.Kind == trait.Error && !s.Observed() },
		func(s trait.Shared) bool { return s.Func != "" && !s.Observed() },
	} {
		for _, s := range all {
			if len(chosen) < most && fits(s) && !slices.ContainsFunc(chosen, func(c trait.Shared) bool { return c.Trait == s.Trait }) {
				chosen = append(chosen, s)
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(s trait.Shared) bool {
		return !slices.ContainsFunc(chosen, func(c trait.Shared) bool { return c.Trait == s.Trait })
	})
}

// steps lists the steps that act. If they are too many, it leaves out those that the failure does not need, and
// then the first ones.
func (r *Report) steps(d detail) (lines []string) {
	if r.Scenario == nil {
		return nil
	}
	var needed, needless []int
	if r.Diagnosis != nil {
		needed, needless = r.Diagnosis.Needed, r.Diagnosis.Needless
	}
	steps, title := edit.Acting(r.Scenario), "Steps:"
	if all, most := len(steps), 3+int(d); all > most || len(needless) > 2 {
		steps = slices.DeleteFunc(steps, func(i int) bool { return slices.Contains(needless, i) && len(needed) > 0 })
		steps = steps[max(len(steps)-most, 0):]
		title = fmt.Sprintf("Steps, %d of %d (without needless and earlier steps):", len(steps), all)
	} else if all > 1 && len(needed) == all {
		title = "Steps, each of which the run needs to fail:"
	}
	for _, i := range steps {
		line := "    " + quote.Line(quote.Cut(r.Scenario.Steps[i].String(), widest))
		if slices.Contains(needless, i) {
			line += "  # the run fails without it too"
		}
		lines = append(lines, line)
	}
	if len(lines) == 0 {
		return []string{"The run has no step that acts."}
	}
	return slices.Insert(lines, 0, title)
}

// end draws the last rows of a library's run.
func (r *Report) end(d detail) []string {
	told := story.Of(nil, r.Timeline).Brief(FirstRows, LastRows)
	left := max(0, len(told.Rows)-6-4*int(d))
	told.Rows = told.Rows[left:]
	var b strings.Builder
	if err := told.Write(&b, r.margin); err != nil || len(told.Rows) == 0 { // a Builder does not fail
		return nil
	}
	lines := strings.Split(strings.TrimRight(b.String(), "\n"), "\n")
	if left > 0 {
		lines = slices.Insert(lines, 0, "The end of the run:")
	}
	return lines
}
