package expr

import (
	"go/ast"
	"go/types"
	"go/version"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// language is the version of Go that the file of the annotation is written in.
func (b *Builder) language() string {
	if v := b.Package.TypesInfo.FileVersions[b.Typed]; v != "" {
		return v
	}
	return "go1.16" // what the go command assumes
}

// predeclared are the names of the language that are not as old as Go.
var predeclared = map[string]string{"min": "go1.21", "max": "go1.21", "any": "go1.18"}

// tooNew reports a predeclared name that the language of the file does not have:
// go/types checks a lone expression by the newest rules. The rest is left to the
// compiler of the copy.
func (b *Builder) tooNew(e *annot.Expr, info *types.Info) bool {
	have := b.language()
	for id := range gocode.Nodes[*ast.Ident](e.Node) {
		since := predeclared[id.Name]
		if since != "" && info.Uses[id] == types.Universe.Lookup(id.Name) && version.Compare(have, since) < 0 {
			b.Fail(e, id.Pos(), "write an expression of "+version.Lang(have)+", or raise the go directive of go.mod", "%s needs %s, and this file is written in %s", id.Name, since, version.Lang(have))
			return true
		}
	}
	return false
}
