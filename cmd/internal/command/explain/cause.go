package explain

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// widest is the most characters of a line of the user's that a finding quotes.
const widest = 160

// SentenceOf returns the sentence on a cause, which may be further to another.
func SentenceOf(c experiment.Cause, further bool) string {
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

// Confirmation returns the sentences on the twins of a cause, and on its control.
func Confirmation(c experiment.Cause) []string {
	twins := fmt.Sprintf("Confirmed: %s such runs fail, and %s %s.", of(c.With), of(c.Without), c.Change)
	if c.Control == "" {
		return []string{twins}
	}
	return []string{twins, c.Control}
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
		e := Evidence{Title: SentenceOf(c, false)}
		if c.Confirmed {
			e.Title, e.Notes = "Cause: "+e.Title, Confirmation(c)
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
	if r.Diagnosis == nil {
		return nil
	}
	for _, c := range r.Diagnosis.Confirmed() {
		sentences = append(sentences, "Cause: "+c.Sentence+". "+strings.Join(Confirmation(c), " "))
	}
	if len(sentences) == 0 {
		sentences = []string{r.NoCause()}
	}
	return append(sentences, r.Diagnosis.Controls...)
}

// NoCause returns the sentence on the failure of a cluster that has no confirmed cause.
func (r *Report) NoCause() string {
	switch {
	case r.Unfinished != nil && (r.Diagnosis == nil || r.Diagnosis.Unfinished):
		return "No cause is known yet."
	case r.Diagnosis == nil:
		return "No cause is known: a run that does not end in order allows no experiment."
	}
	return "No experiment has confirmed a cause."
}
