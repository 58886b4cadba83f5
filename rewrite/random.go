package rewrite

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/determine"
)

// A stream is a package of random numbers that can be drawn from the run
// instead. Its value takes the package's place in a selector.
type stream struct {
	name string // of the value in the added file
	text string // the added file: imports and the value
}

// streams are the packages, by import path. In the text, ijongo_ stands for
// the prefix of the package.
var streams = map[string]stream{
	"math/rand": {"mathrand", `
import (
	ijongo_rand "math/rand"

	ijongo_rt "github.com/ijongo/ijongo/runtime/tool/probe"
)

var ijongo_mathrand = ijongo_rand.New(ijongo_rt.Source{})

func ijongo_mathrandRand(*ijongo_rand.Rand) *ijongo_rand.Rand             { return ijongo_mathrand }
func ijongo_mathrandSource(ijongo_rand.Source) ijongo_rand.Source         { return ijongo_mathrand }
func ijongo_mathrandSource64(ijongo_rand.Source64) ijongo_rand.Source64   { return ijongo_mathrand }
func ijongo_mathrandAny(interface{}) *ijongo_rand.Rand                    { return ijongo_mathrand }
`},
	"math/rand/v2": {"mathrand2", `
import (
	ijongo_rand "math/rand/v2"

	ijongo_rt "github.com/ijongo/ijongo/runtime/tool/probe"
)

var ijongo_mathrand2 = ijongo_rand.New(ijongo_rt.Source{})

func ijongo_mathrand2Rand(*ijongo_rand.Rand) *ijongo_rand.Rand     { return ijongo_mathrand2 }
func ijongo_mathrand2Source(ijongo_rand.Source) ijongo_rand.Source { return ijongo_mathrand2 }
func ijongo_mathrand2PCG(*ijongo_rand.PCG) ijongo_rand.Source      { return ijongo_mathrand2 }
func ijongo_mathrand2ChaCha8(*ijongo_rand.ChaCha8) ijongo_rand.Source { return ijongo_mathrand2 }
func ijongo_mathrand2Any(interface{}) *ijongo_rand.Rand            { return ijongo_mathrand2 }
`},
	"crypto/rand": {"cryptorand", `
import (
	ijongo_crypto "crypto/rand"
	ijongo_base32 "encoding/base32"
	ijongo_io "io"
	ijongo_big "math/big"

	ijongo_rt "github.com/ijongo/ijongo/runtime/tool/probe"
)

var ijongo_cryptorand ijongo_stream

func ijongo_cryptorandSource(ijongo_io.Reader) ijongo_io.Reader { return ijongo_cryptorand.Reader }

// ijongo_stream has the functions and the variable of crypto/rand.
type ijongo_stream struct{ ijongo_rt.Reader }

// Int draws as crypto/rand.Int does from the same reader, so that a harness
// that sets crypto/rand.Reader plays an input alike without the rewriter.
func (s ijongo_stream) Int(_ ijongo_io.Reader, max *ijongo_big.Int) (*ijongo_big.Int, ijongo_rt.Error) {
	return ijongo_crypto.Int(s.Reader, max)
}

func (s ijongo_stream) Text() ijongo_rt.String {
	var src [17]ijongo_rt.Byte
	s.Read(src[:])
	return ijongo_base32.StdEncoding.EncodeToString(src[:])[:26]
}
`},
}

// cryptoNames is what the stream of crypto/rand has.
var cryptoNames = []string{"Int", "Read", "Reader", "Text"}

// planReplace lets the uses of a random function, or of a generator, inside a function
// draw from the run:
//
//	n, err := rand.Int(rand.Reader, max)
//	n, err := ijongo_cryptorand.Int(rand.Reader, max)
func (prog *program) planReplace(p *pkg, r *annot.Replace) *annot.Error {
	f, fn := p.function(r.Func)
	if fn == nil {
		return p.stale(r.Pos, r.Func)
	}
	if f.skipped != "" {
		return f.leftOut(r.Pos)
	}
	if f.cgo != nil {
		return annot.ErrorAt(r.Pos, "", "replace does not reach into a file with cgo")
	}
	where, name, ok := strings.CutLast(r.Callee, ".")
	if !ok {
		where, name = "", r.Callee
	}
	n := 0
	var fault *annot.Error // unless it makes a generator
	for sel := range gocode.Nodes[*ast.SelectorExpr](fn.Body) {
		imported := packageOf(p.TypesInfo, sel)
		if sel.Sel.Name != name || imported == nil || imported.Path() != where && imported.Name() != where {
			continue
		}
		s, ok := streams[imported.Path()]
		if !ok || !hasRandom(imported, name) {
			fault = annot.ErrorAt(r.Pos, "there are those of crypto/rand (Int, Read, Reader, Text), what math/rand and math/rand/v2 have as methods of Rand, and what makes a Rand or a Source",
				"%s.%s has no replacement", imported.Path(), name)
			continue
		}
		f.Replace(f.tok.Offset(sel.X.Pos()), f.tok.Offset(sel.X.End()), p.Prefix+s.name)
		p.texts[p.added(s.name+".go")] = strings.TrimPrefix(s.text, "\n")
		f.replaced = append(f.replaced, sel)
		n++
	}
	switch {
	case n > 0 || prog.planGenerator(f, fn, r) > 0:
		return nil
	case fault == nil:
		fault = annot.ErrorAt(r.Pos, "write what stands there: a function of a random package, a Rand or Source of one, such as r.rng, or a method like theirs",
			"%s has no random %s", r.Func, r.Callee)
	}
	return fault
}

// packageOf is the package that sel selects from, if it does.
func packageOf(info *types.Info, sel *ast.SelectorExpr) *types.Package {
	if id, ok := sel.X.(*ast.Ident); ok {
		if name, ok := info.Uses[id].(*types.PkgName); ok {
			return name.Imported()
		}
	}
	return nil
}

// hasRandom reports whether the stream of a package has the name.
func hasRandom(imported *types.Package, name string) bool {
	if imported.Path() == "crypto/rand" {
		return slices.Contains(cryptoNames, name)
	}
	return determine.IsMethodOfRand(imported, name)
}

// keepImports uses an import of f again if every use of it was replaced.
// The use goes after the last declaration, on its line.
func (p *pkg) keepImports(f *file) {
	if len(f.replaced) == 0 {
		return
	}
	gone := map[*ast.Ident]bool{}
	for _, sel := range f.replaced {
		gone[sel.X.(*ast.Ident)] = true
	}
	used := map[types.Object]bool{}
	for id := range gocode.Nodes[*ast.Ident](f.ast) {
		if !gone[id] {
			used[p.TypesInfo.Uses[id]] = true
		}
	}
	end := f.tok.Offset(f.ast.Decls[len(f.ast.Decls)-1].End())
	for _, sel := range f.replaced {
		if obj := p.TypesInfo.Uses[sel.X.(*ast.Ident)]; !used[obj] {
			used[obj] = true
			f.Insert(end, "; var _ = "+obj.Name()+"."+sel.Sel.Name)
		}
	}
}
