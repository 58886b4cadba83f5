package doc

import (
	"strings"
	"testing"
)

func TestMarkdownFits(t *testing.T) {
	long := strings.Repeat("one entry of the log\n", 4000)
	for name, report := range map[string]Report{
		"many lines": func(d *Document) { d.Quote(long) },
		"one line":   func(d *Document) { d.Line("%s", Name(strings.Repeat("\x01é`", 30000))) },
		"a file":     func(d *Document) { d.File("", long) },
		"many blocks": func(d *Document) {
			d.Folded("all", func() {
				for range 400 {
					d.Folded("one", func() { d.Quote(long[:500]) })
				}
			})
		},
	} {
		titled := func(d *Document) { d.Heading(2, "the answer"); report(d) }
		for _, text := range []string{Markdown(titled), Issue(titled, func(s string) string { return s })} {
			if len(text) > MaxIssue || !strings.HasPrefix(text, "## the answer\n") {
				t.Errorf("%s: %d bytes, which begin with %.20q", name, len(text), text)
			}
			if strings.Count(text, "\n```")%2 != 0 || strings.Count(text, "<details>") != strings.Count(text, "</details>") {
				t.Errorf("%s: a block is left open", name)
			}
			if !strings.Contains(text, " more)") && !strings.Contains(text, "…") && !strings.Contains(text, "left out") {
				t.Errorf("%s: nothing says that the text is cut", name)
			}
		}
	}
}

func TestMarkdownThatFitsIsWhole(t *testing.T) {
	line := strings.Repeat("word ", 8000) + "end"
	if text := Markdown(func(d *Document) { d.Quote(line) }); !strings.Contains(text, line) {
		t.Errorf("only %d bytes are left", len(text))
	}
}
