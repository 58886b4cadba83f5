package load

import (
	"go/ast"
	"go/build/constraint"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// InBuilds is the constraint that lets the added files be in just those builds that
// have a file of the package: elsewhere the package must stay without files. It is nil when a file of the package is in every build.
func (p *Package) InBuilds() constraint.Expr {
	var all constraint.Expr
	var seen []string
	for _, f := range p.Edited() {
		if f.AST == nil || p.IsForeign(f) && outsider(p, f.AST) != "" {
			continue
		}
		x := builds(f)
		if x == nil {
			return nil
		}
		if text := x.String(); !slices.Contains(seen, text) {
			seen = append(seen, text)
			all = or(all, x)
		}
	}
	return all
}

// BuildLine returns the start of a file that has a constraint, which may be nil.
func BuildLine(x constraint.Expr) string {
	if x == nil {
		return ""
	}
	return "//go:build " + x.String() + "\n\n"
}

// builds are the builds that a file is in, by its name, its constraints and
// whether it uses cgo; nil for all.
func builds(f *File) constraint.Expr {
	x := nameConstraint(filepath.Base(f.Name))
	for _, c := range Constraints(f.AST) {
		x = And(x, c)
	}
	if typecheck.UsesCgo(f.AST) {
		return And(x, &constraint.TagExpr{Tag: "cgo"})
	}
	return x
}

func And(x, y constraint.Expr) constraint.Expr {
	if x == nil {
		return y
	}
	if y == nil {
		return x
	}
	return &constraint.AndExpr{X: x, Y: y}
}

func or(x, y constraint.Expr) constraint.Expr {
	if x == nil {
		return y
	}
	return &constraint.OrExpr{X: x, Y: y}
}

// Constraints are the build constraints of a file. All of them must hold. The
// old form counts only where the new one is absent.
func Constraints(f *ast.File) []constraint.Expr {
	var old []constraint.Expr
	for _, g := range f.Comments {
		if g.Pos() >= f.Package {
			break
		}
		for _, c := range g.List {
			x, err := constraint.Parse(c.Text)
			switch {
			case err != nil: // another comment
			case constraint.IsGoBuild(c.Text):
				return []constraint.Expr{x}
			default:
				old = append(old, x)
			}
		}
	}
	return old
}

// Names of systems that a file name may end in: _OS, _ARCH or _OS_ARCH.
var (
	knownOS   = strings.Fields("aix android darwin dragonfly freebsd hurd illumos ios js linux nacl netbsd openbsd plan9 solaris wasip1 windows zos")
	knownArch = strings.Fields("386 amd64 amd64p32 arm armbe arm64 arm64be loong64 mips mipsle mips64 mips64le mips64p32 mips64p32le " +
		"ppc ppc64 ppc64le riscv riscv64 s390 s390x sparc sparc64 wasm")
)

// nameConstraint is what the name of a file says of its builds.
func nameConstraint(base string) constraint.Expr {
	stem, _, _ := strings.Cut(base, ".")
	words := strings.Split(strings.TrimSuffix(stem, "_test"), "_")[1:]
	n := len(words)
	switch {
	case n == 0:
		return nil
	case n > 1 && slices.Contains(knownOS, words[n-2]) && slices.Contains(knownArch, words[n-1]):
		return And(&constraint.TagExpr{Tag: words[n-2]}, &constraint.TagExpr{Tag: words[n-1]})
	case slices.Contains(knownOS, words[n-1]) || slices.Contains(knownArch, words[n-1]):
		return &constraint.TagExpr{Tag: words[n-1]}
	}
	return nil
}

// outsider says why a file that this build excludes belongs to p in no build:
// what is compiled without the rest of the package must not use the names
// that are added to it.
func outsider(p *Package, f *ast.File) string {
	switch {
	case f.Name.Name != p.Name:
		return NotInBuild + ", and of package " + f.Name.Name
	case ignored(f):
		return NotInBuild + " nor of another: its constraint has the tag ignore"
	case p.Name == "main" && declaresMain(f) && len(Constraints(f)) > 0:
		return NotInBuild + ", and may be a program of its own"
	}
	return ""
}

// ignored reports whether a file has the tag of files that go run takes alone.
func ignored(f *ast.File) bool {
	return slices.Contains(tagsOf(f), "ignore")
}

// tagsOf returns the tags that the build constraints of a file mention.
func tagsOf(f *ast.File) (tags []string) {
	for _, x := range Constraints(f) {
		x.Eval(func(tag string) bool { // Eval visits every tag, whatever the answers are
			tags = append(tags, tag)
			return true
		})
	}
	return tags
}

func declaresMain(f *ast.File) bool {
	for _, d := range f.Decls {
		if fn, ok := d.(*ast.FuncDecl); ok && fn.Recv == nil && fn.Name.Name == "main" {
			return true
		}
	}
	return false
}

// Why a directive of a file has no effect.
const (
	NotInBuild  = "the file is not part of this build"
	TestsAreNot = "test files are not instrumented"
)
