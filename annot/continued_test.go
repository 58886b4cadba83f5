package annot_test

import (
	"go/ast"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/annot"
)

const sidecarHead = "ijon 1\npackage p\n"

func TestContinuedLineReadsAsOne(t *testing.T) {
	const want = `max a+b + last ; doc "two words"`
	const wrapped = "at F exit : \\\n  max a+\\\n  b + \\\n  last \\\n  ; doc \"two \\\n  words\"\n"
	for name, src := range map[string]string{
		"plain":           sidecarHead + wrapped,
		"CRLF and BOM":    "\ufeff" + strings.ReplaceAll(sidecarHead+wrapped, "\n", "\r\n"),
		"trailing blanks": sidecarHead + strings.ReplaceAll(wrapped, "\n", " \t\n"),
		"aligned":         sidecarHead + strings.ReplaceAll(wrapped, " \\", " \t  \\"),
		"comments":        sidecarHead + "# no continuation \\\n" + strings.ReplaceAll(wrapped, "\n", "\n  # why\n"),
		"empty parts":     sidecarHead + strings.ReplaceAll(wrapped, "\\\n", "\\\n \\\n"),
		"no last newline": sidecarHead + strings.TrimSpace(wrapped),
	} {
		s, errs := annot.ParseSidecar("s.ijon", []byte(src))
		if len(errs) > 0 {
			t.Errorf("%s: %v", name, errs)
			continue
		}
		a := s.Packages[0].Anchors[0]
		if a.Directive.Text != want {
			t.Errorf("%s: got %q, want %q", name, a.Directive.Text, want)
		}
		e := a.Directive.Args[0]
		pos := e.Position(e.Node.(*ast.BinaryExpr).Y.Pos())
		src = strings.TrimPrefix(src, "\ufeff")
		offset := strings.Index(src, "last")
		line := strings.Count(src[:offset], "\n") + 1
		if pos.Offset != offset || pos.Line != line || pos.Column != 3 || s.FirstLine(line) != a.Pos.Line {
			t.Errorf("%s: the last operand is at %v, which continues line %d", name, pos, s.FirstLine(pos.Line))
		}
	}
}

func TestErrorsOfContinuedLines(t *testing.T) {
	for src, want := range map[string]string{
		"at F exit : max n \\\n  ; iff x\n":        "s.ijon:4:5: unknown clause iff",
		"at F exit : max \\\n  n\nat F\n":          "s.ijon:5:1: an at line needs",
		"at F exit : max n \\":                     "s.ijon:3:19: no line follows the backslash",
		"at F exit : max n \\\r\n# end\r\n":        "s.ijon:3:19: no line follows the backslash",
		"at F exit : max n \\\n\nskip F\n":         "s.ijon:3:19: no line follows the backslash",
		"\\\n":                                     "s.ijon:3:1: no line follows the backslash",
		"at F exit : max n \\ # why\n":             "s.ijon:3:19: illegal character U+005C '\\' (a backslash continues",
		"at F exit : max n\n  ; if x\n":            "s.ijon:4:3: unknown line ; (to continue the line above",
		"at F exit : max n + \\\n\t<-c ; if x > 0": "s.ijon:4:2: an annotation must not receive",
	} {
		_, errs := annot.ParseSidecar("s.ijon", []byte(sidecarHead+src))
		if len(errs) != 1 || !strings.HasPrefix(errs.Error(), want) {
			t.Errorf("%q: got %v, want %s", src, errs, want)
		}
	}
}
