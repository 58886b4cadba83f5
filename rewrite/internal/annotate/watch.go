package annotate

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Watcher plans the annotations that run after each write to a field.
type Watcher struct {
	*load.Code
	Registry *Registry

	watches []*watch
	calls   map[*load.Package][]*watch // those of other packages that a package calls
}

// base is the name without the prefix of a package.
func (watch *watch) base() string {
	if watch.inTest { // test files share the names of their package
		return fmt.Sprintf("testwatch%d", watch.number)
	}
	return fmt.Sprintf("watch%d", watch.number)
}

// mention matches the source of a file that may write a field of the watch.
func (watch *watch) mention() *regexp.Regexp {
	fields := strings.Join(watch.fields, "|")
	return regexp.MustCompile(fmt.Sprintf(`\.(%s)\b|\b%s\{`, fields, watch.typ))
}

// Alias is its name in other packages, which may call the watches of several.
func (watch *watch) Alias() string {
	return fmt.Sprintf("%s_%.4x", watch.base(), sha256.Sum256([]byte(watch.Pkg.ID)))
}

// declaration is the function, one that returns its argument, and a name for
// the type that nothing can shadow.
func (watch *watch) declaration(recv, stmt string) string {
	return fmt.Sprintf("; func %[1]s(%[2]s *%[3]s) { %[4]s }; func %[1]snew(%[2]s *%[3]s) *%[3]s { %[1]s(%[2]s); return %[2]s }; type %[1]sT = %[3]s",
		watch.call, recv, watch.typ, stmt)
}

// watched is the declaration of a field to watch.
type watched struct {
	file   *load.File
	decl   *ast.GenDecl
	spec   *ast.TypeSpec
	body   *ast.StructType
	fields []string
}

// planWatch plans the function of a watch.
func (wt *Watcher) planWatch(w *watched, d *annot.Directive) annot.Errors {
	if errs := w.refused(d); len(errs) > 0 {
		return errs
	}
	at, recv := w.spot()
	qualified, errs := qualify(d, recv, w.hasField)
	if len(errs) > 0 {
		return errs
	}
	stmt, errs := wt.Registry.statement(w.file, at, qualified, 0, false)
	if stmt != "" {
		wt.addWatch(*w, recv, d.Pos, stmt, d.IsCheck())
	}
	return errs
}

// refused says why a field cannot be watched.
func (w *watched) refused(d *annot.Directive) annot.Errors {
	name := w.spec.Name.Name
	fault := func(msg, hint string) annot.Errors {
		return annot.Errors{{Pos: d.Pos, Msg: msg, Hint: hint}}
	}
	switch {
	case w.file.Cgo != nil:
		return fault("a type of a file that uses cgo cannot be watched", "move the type to another file")
	case w.spec.TypeParams != nil:
		return fault(fmt.Sprintf("%s has type parameters: its fields cannot be watched", name), "annotate the writes")
	case w.spec.Assign.IsValid():
		return fault(fmt.Sprintf("%s is an alias", name), "annotate the writes")
	case w.object() == nil:
		return fault(fmt.Sprintf("%s is not a type of the package", name), "")
	}
	return nil
}

// object is the type, or nil if the package does not declare it.
func (w *watched) object() *types.TypeName {
	obj, _ := w.file.Pkg.Types.Scope().Lookup(w.spec.Name.Name).(*types.TypeName)
	return obj
}

// hasField reports whether the struct has a field of that name.
func (w *watched) hasField(name string) bool {
	return name != "_" && hasField(w.body, name)
}

// spot is a scope of its own, at a place that no other has, in which the
// receiver is a variable: what is selected from it cannot be nil.
func (w *watched) spot() (at expr.Spot, recv string) {
	p, name := w.file.Pkg, w.spec.Name.Name
	recv = receiverName(p, name)
	pos := w.body.Fields.Closing
	scope := types.NewScope(p.TypesInfo.Scopes[w.file.AST], pos, pos+1, "watch")
	scope.Insert(types.NewVar(token.NoPos, p.Types, recv, w.object().Type()))
	return w.file.Spot(name+"."+w.fields[0], nil, pos), recv
}

// addWatch adds a function that the writes to the fields call.
func (wt *Watcher) addWatch(w watched, recv string, pos token.Position, stmt string, check bool) {
	p := w.file.Pkg
	own := ordered.Filter(wt.watches, func(other *watch) bool { return other.Pkg == p })
	watch := &watch{Pkg: p, typ: w.spec.Name.Name, fields: w.fields, pos: pos, number: len(own), check: check, inTest: gocode.IsTestFile(w.file.Name)}
	watch.call = exportedPrefix(p) + watch.base()
	wt.watches = append(wt.watches, watch)
	text := watch.declaration(recv, stmt)
	if check {
		text += watch.decoder(w.object().Type().Underlying().(*types.Struct))
	}
	w.file.Insert(w.file.Tok.Offset(w.decl.End()), text)
}

// exportedPrefix is the prefix of added names that other packages use.
func exportedPrefix(p *load.Package) string { return strings.ToUpper(p.Prefix[:1]) + p.Prefix[1:] }

// LinksOf returns the watches of other packages that p calls.
func (wt *Watcher) LinksOf(p *load.Package) []*watch {
	return slices.SortedFunc(slices.Values(wt.calls[p]), func(a, b *watch) int { return cmp.Or(cmp.Compare(a.Pkg.ID, b.Pkg.ID), cmp.Compare(a.number, b.number)) })
}

// Link declares the names of a watch in another package.
func (watch *watch) Link() string {
	from := "ijongo_for" + watch.Alias() + "." + watch.call
	text := fmt.Sprintf("\nvar ijongo_%[1]s, ijongo_%[1]snew = %[2]s, %[2]snew\n\ntype ijongo_%[1]sT = %[2]sT\n", watch.Alias(), from)
	if watch.check {
		text += fmt.Sprintf("\nvar ijongo_%sdecode = %sdecode\n", watch.Alias(), from)
	}
	return text
}

// receiverName is what the methods of a type call it, or a name that is free.
func receiverName(p *load.Package, typ string) string {
	count, best := map[string]int{}, p.Prefix+"it"
	for _, f := range p.Files {
		for _, d := range f.AST.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if !ok || fn.Recv == nil || len(fn.Recv.List[0].Names) == 0 || annot.TypeName(fn.Recv.List[0].Type) != typ {
				continue
			}
			name := fn.Recv.List[0].Names[0].Name
			if count[name]++; name != "_" && count[name] > count[best] {
				best = name
			}
		}
	}
	return best
}

// qualify makes the names of fields selections from the receiver.
func qualify(d *annot.Directive, recv string, isField func(string) bool) (*annot.Directive, annot.Errors) {
	var errs annot.Errors
	one := func(e *annot.Expr) *annot.Expr {
		if e == nil {
			return nil
		}
		q, err := expr.QualifyWatched(e, recv, isField)
		if err != nil {
			errs = append(errs, err)
			return e
		}
		return q
	}
	q := *d
	all := func(list []annot.Expr) []annot.Expr {
		qualified := make([]annot.Expr, len(list))
		for i := range list {
			qualified[i] = *one(&list[i])
		}
		return qualified
	}
	q.Args, q.By = all(d.Args), all(d.By)
	q.If, q.Until = one(d.If), one(d.Until)
	return &q, errs
}

// watchedByComment is the field, or the fields declared together, that a directive
// stands on.
func watchedByComment(f *load.File, w *annot.Watched) *watched {
	return &watched{f, w.Decl, w.Type, w.Struct, w.Names()}
}

// Unseen returns how many writes to a field of a type its watches cannot follow. Each is a warning.
func (wt *Watcher) Unseen(pkg, typ, field string) (n int) {
	for _, w := range wt.watches {
		if w.Pkg.PkgPath == pkg && w.typ == typ && slices.Contains(w.fields, field) {
			n += w.unseen
		}
	}
	return n
}

// A watch evaluates a directive after every write to a field. Its code is a
// function that is added after the declaration of the type, where the names
// of the package are seen as its file sees them; the writes call it with a
// pointer to the struct.
type watch struct {
	Pkg    *load.Package
	typ    string
	fields []string
	number int
	call   string // name of the function in its own package, which exports it
	pos    token.Position
	writes int
	check  bool // it can fail a run
	inTest bool // a test file declares the type
	unseen int  // writes that it cannot follow
}
