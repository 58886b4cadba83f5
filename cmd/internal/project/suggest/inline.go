package suggest

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/dave/dst"
	"github.com/dave/dst/decorator"

	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// Write writes suggestions into the source: that for a field after it, and that for a function
// into its doc comment. It changes no file if one of them cannot be changed. It returns how
// many there are of each file.
func Write(list []Suggestion) (written map[string]int, err error) {
	byFile := map[string][]Suggestion{}
	for _, s := range list {
		for _, s := range append([]Suggestion{s}, s.also...) {
			byFile[s.Pos.Filename] = append(byFile[s.Pos.Filename], s)
		}
	}
	files := map[string][]byte{}
	written = map[string]int{}
	for _, name := range slices.Sorted(maps.Keys(byFile)) {
		if files[name], err = annotate(name, byFile[name]); err != nil {
			return nil, err
		}
		written[name] = len(byFile[name])
	}
	for name, text := range files {
		info, err := os.Stat(name)
		if err != nil {
			return nil, err
		}
		if err := wholefile.Write(name, text, info.Mode().Perm()); err != nil {
			return nil, err
		}
	}
	return written, nil
}

// annotate returns a file with annotations.
func annotate(name string, list []Suggestion) ([]byte, error) {
	src, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	d := decorator.NewDecorator(nil)
	file, err := d.Parse(src)
	if err != nil {
		return nil, err
	}
	places := map[int]dst.Node{} // by line
	dst.Inspect(file, func(n dst.Node) bool {
		switch n.(type) {
		case *dst.Field, *dst.FuncDecl, *dst.AssignStmt, *dst.IncDecStmt, *dst.ExprStmt:
			line := d.Fset.Position(d.Ast.Nodes[n].Pos()).Line
			if places[line] == nil {
				places[line] = n
			}
		}
		return true
	})
	for _, s := range list {
		switch n := places[s.Pos.Line].(type) {
		case *dst.Field:
			at := &n.Decs.End
			if len(*at) > 0 { // there is a comment already
				at = &n.Decs.Start
			}
			at.Append("//ijon:" + s.Directives[0])
		case *dst.FuncDecl:
			if len(n.Decs.Start) > 0 {
				n.Decs.Start.Append("//")
			}
			for _, text := range s.Directives {
				n.Decs.Start.Append("//ijon:" + text + s.when(text))
			}
		case dst.Stmt:
			for _, text := range s.Directives {
				n.Decorations().End.Append("\n", "//ijon:"+text)
			}
		default:
			return nil, fmt.Errorf("%s: %s is not there any more", s.Pos, s.Place)
		}
	}
	var out bytes.Buffer
	err = decorator.Fprint(&out, file)
	return out.Bytes(), err
}

// when says when the directive of a doc comment is evaluated, if it is not when it would be
// anyway: a group when the function returns, and others when it is entered.
func (s *Suggestion) when(directive string) string {
	exit, group := strings.HasSuffix(s.Place, " exit"), strings.HasPrefix(directive, "group ")
	switch {
	case group && !exit:
		return " ; at entry"
	case !group && exit && len(s.Directives) == 1:
		return " ; at exit"
	}
	return ""
}
