package explain

import (
	"fmt"
	"io"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
)

// WriteText writes the report for a terminal. Unless whole is set, a long diagram is shortened.
func (r *Report) WriteText(w io.Writer, whole bool) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s\n%s\n\n", r.Test, quote.Line(r.Key), indent(r.Text))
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
	_, err := io.WriteString(w, b.String())
	return err
}

func indent(text string) string {
	return "    " + strings.ReplaceAll(strings.TrimRight(text, "\n"), "\n", "\n    ")
}
