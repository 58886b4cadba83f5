package explain

import (
	"fmt"
	"io"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/failure/symptom"
)

// WriteText writes the whole report for a terminal. Unless whole is set, a long diagram is shortened.
func (r *Report) WriteText(w io.Writer, whole bool) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s\n%s\n\n", r.Test, quote.Line(r.Headline()), indent(r.Message()))
	if r.Cluster {
		b.WriteString(strings.Join(r.causeLines(mostCallers), "\n") + "\n\n")
	}
	r.writeCycle(&b)
	for _, sentence := range r.Summary {
		b.WriteString(quote.Line(sentence) + "\n")
	}
	if len(r.Summary) > 0 {
		b.WriteString("\n")
	}
	r.writeShared(&b)
	r.writeLives(&b)
	if err := r.writeDiagram(&b, whole); err != nil {
		return err
	}
	_, err := io.WriteString(w, r.Sources.Localize(b.String()))
	return err
}

// Message returns the text of the failure. That of a cluster has short stacks.
func (r *Report) Message() string {
	if !r.Cluster {
		return r.Text
	}
	return symptom.Text(symptom.Message(r.Text, symptom.AllCalls))
}

func indent(text string) string {
	return "    " + strings.ReplaceAll(strings.TrimRight(text, "\n"), "\n", "\n    ")
}
