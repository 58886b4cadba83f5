package site

import (
	"bytes"
	"go/ast"
	"go/token"
	"slices"
	"sort"
	"strings"
)

// maxText keeps a step on a line.
const maxText = 100

// A hole is source that is left out.
type hole struct {
	from, to token.Pos
	instead  string
}

// joined removes what remains of the line breaks in a list.
var joined = strings.NewReplacer("( ", "(", ", )", ")", ", }", "}")

// text returns the part of a node's source between two positions, on one line.
func (f *File) text(n ast.Node, from, to token.Pos) string {
	src := f.between(from, to)
	if bytes.IndexByte(src, '\n') < 0 && !bytes.Contains(src, []byte("/*")) {
		return cut(string(src))
	}
	var b bytes.Buffer
	for _, h := range f.holes(n, from, to) {
		if h.from >= from { // or it is a comment in a block
			b.Write(f.between(from, h.from))
			b.WriteString(h.instead)
			from = h.to
		}
	}
	b.Write(f.between(from, to))
	return cut(joined.Replace(strings.Join(strings.Fields(b.String()), " ")))
}

func (f *File) between(from, to token.Pos) []byte { return f.Src[f.Tok.Offset(from):f.Tok.Offset(to)] }

// holes returns the blocks and comments between two positions of a node, in order.
func (f *File) holes(root ast.Node, from, to token.Pos) (list []hole) {
	ast.Inspect(root, func(n ast.Node) bool {
		b, ok := n.(*ast.BlockStmt)
		if ok && b.End() <= to {
			list = append(list, hole{b.Pos(), b.End(), "{ ... }"})
		}
		return !ok && n != nil && n.Pos() < to
	})
	all := f.AST.Comments
	for _, c := range all[sort.Search(len(all), func(i int) bool { return all[i].Pos() >= from }):] {
		if c.End() > to {
			break
		}
		list = append(list, hole{c.Pos(), c.End(), " "})
	}
	slices.SortFunc(list, func(a, b hole) int { return int(a.from - b.from) })
	return list
}

func cut(text string) string {
	if len(text) <= maxText {
		return text
	}
	return strings.ToValidUTF8(text[:maxText], "") + "..."
}
