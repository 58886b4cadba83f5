package annot

import (
	"go/ast"
	"go/token"
	"strings"
)

// A Failpoint is a comment of go.etcd.io/gofail that declares a failpoint:
//
//	// gofail: var beforeCommit struct{}
type Failpoint struct {
	Pos     token.Position
	Name    string
	Offset  int    // where a statement takes the failpoint's place
	LeftOut string // why none can; empty if one can
}

// Failpoints finds the failpoints of a file. The code in the comments that follow one runs
// only when gofail activates it, so it is ignored, as are the labels that it jumps to.
func Failpoints(fset *token.FileSet, file *ast.File, src []byte) (list []Failpoint) {
	var l *locator
	for _, group := range file.Comments {
		for _, c := range group.List {
			words, ok := gofailWords(c.Text)
			if !ok {
				continue
			}
			if l == nil {
				l = newLocator(&parser{file: fset.File(file.FileStart), src: src}, file)
			}
			list = append(list, l.failpoint(group, c, words))
		}
	}
	return list
}

// gofailWords splits a comment that is meant as a failpoint. Early releases of gofail also had
// the prefix gofail-go, and wrote a label as a variable of type continue.
func gofailWords(comment string) (words []string, ok bool) {
	rest, ok := strings.CutPrefix(comment, "// gofail:")
	if !ok {
		rest, ok = strings.CutPrefix(comment, "// gofail-go:")
	}
	if !ok {
		return nil, false
	}
	words = strings.Fields(rest)
	return words, !strings.Contains(rest, ":") && !(len(words) == 3 && words[2] == "continue")
}

func (l *locator) failpoint(group *ast.CommentGroup, at *ast.Comment, words []string) Failpoint {
	c, _ := l.read(group, at)
	fp := Failpoint{Pos: l.position(c.off)}
	if len(words) < 3 || words[0] != "var" || !token.IsIdentifier(words[1]) {
		fp.LeftOut = "it declares no failpoint (write // gofail: var NAME TYPE)"
		return fp
	}
	fp.Name = words[1]
	l.errs = nil
	switch placed := l.place(&Directive{Verb: Cover, Name: fp.Name}, &c); {
	case placed == nil:
		fp.LeftOut = l.errs[0].Msg
	case placed.Place != Before && placed.Place != End:
		fp.LeftOut = "gofail takes it only on a line of its own, between statements"
	default:
		fp.Offset = placed.Offset
	}
	return fp
}
