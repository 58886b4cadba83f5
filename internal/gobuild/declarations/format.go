package declarations

import (
	"fmt"
	"go/ast"
	"go/format"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// directive matches lines such as //go:embed, which need files or imports that are left out.
var directive = regexp.MustCompile(`(?m)^\t*//go:.*\n`)

// format returns a file with the kept declarations.
func (p *index) format(m Module) ([]byte, error) {
	source := fmt.Appendf(nil, "%s\n%spackage %s\n\nimport (\n_ %q\n", m.Header, p.doc, p.name, m.Guard)
	for spec := range p.imports { // format.Source sorts them
		source = fmt.Appendln(source, spec)
	}
	source = fmt.Appendln(source, ")")
	for _, d := range p.decls {
		if d.kept {
			source = fmt.Appendf(source, "\n%s\n", directive.ReplaceAllString(d.text(), ""))
		}
	}
	return format.Source(source)
}

// text returns the source of d, without bodies and private fields.
func (d *decl) text() string {
	replacements := replacementsIn(d.Decl)
	var b strings.Builder
	next, end := extent(d.Decl) // the source from next to end remains to be copied
	ast.Inspect(d.Decl, func(n ast.Node) bool {
		text, isReplaced := replacements[n]
		if !isReplaced {
			return true
		}
		from, to := extent(n)
		b.WriteString(d.file.text(next, from) + text)
		next = to
		return false
	})
	return b.String() + d.file.text(next, end)
}

// replacementsIn returns the text that replaces each body and each private field in a declaration.
func replacementsIn(d ast.Decl) map[ast.Node]string {
	replacements := map[ast.Node]string{}
	for n := range ast.Preorder(d) {
		switch n := n.(type) {
		case *ast.BlockStmt:
			replacements[n] = "{ panic(0) }"
		case *ast.StructType:
			// The first private field becomes blank, so that literals of the struct still need keys. The rest are deleted.
			text := "_ struct{}"
			for _, field := range n.Fields.List {
				if isPrivate(field) {
					replacements[field] = text
					text = ""
				}
			}
		}
	}
	return replacements
}

// extent returns the range of a node with its comments.
func extent(n ast.Node) (from, to token.Pos) {
	from = n.Pos()
	to = n.End()
	for part := range ast.Preorder(n) {
		if comment, ok := part.(*ast.CommentGroup); ok {
			from = min(from, comment.Pos())
			to = max(to, comment.End())
		}
	}
	return from, to
}

// isPrivate reports whether other packages cannot use a field. An embedded one may have exported methods.
func isPrivate(field *ast.Field) bool {
	return len(field.Names) > 0 && !slices.ContainsFunc(field.Names, (*ast.Ident).IsExported)
}
