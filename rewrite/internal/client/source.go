package client

import (
	"cmp"
	"fmt"
	"go/types"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Source returns a file of the harness from its imports on, which declares what the source says
// of its clients.
func Source(h *Harness) string {
	w := &walker{Harness: h, visited: map[visit]bool{}}
	for _, t := range h.Clients {
		w.addHomes(t, 0)
	}
	for _, t := range h.Clients {
		if w.walk(t, output); named(t) == nil {
			w.addMethods(gocode.Indirect(t))
		}
	}
	for _, f := range h.Funcs {
		w.walkParams(f)
	}
	p := &printer{walker: w}
	body := p.body()
	var b strings.Builder
	fmt.Fprintf(&b, "import (\n\t%scalls %q\n", h.Prefix, Calls)
	for i, path := range p.imports {
		fmt.Fprintf(&b, "\t%sp%d %q\n", h.Prefix, i, path)
	}
	fmt.Fprintf(&b, ")\n\nfunc init() {\n\t%[1]scalls.Declare(func() %[1]scalls.Source {\n\t\treturn %[1]scalls.Source{\n%[2]s\t\t}\n\t})\n}\n", h.Prefix, body)
	return b.String()
}

type printer struct {
	*walker
	imports []string
}

// body returns the fields of a calls.Source.
func (p *printer) body() string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, "\t\t\t"+format+"\n", args...) }
	line("Methods: map[string][]string{")
	var keys []string
	for _, t := range p.receivers {
		if key := keyOf(t); !slices.Contains(keys, key) { // the instances of a generic type have one
			keys = append(keys, key)
			line("\t%q: %s,", key, strings.TrimPrefix(fmt.Sprintf("%#v", p.methodLines(t)), "[]string"))
		}
	}
	line("},")
	line("Consts: []%scalls.Symbol{", p.Prefix)
	for _, c := range p.consts {
		line("\t{Name: %q, Value: %s},", c.Name(), p.nameOf(c))
	}
	line("},")
	line("Funcs: []%scalls.Symbol{", p.Prefix)
	for _, f := range p.funcs {
		line("\t{Name: %q, Value: %s},", withParams(f), p.nameOf(f))
	}
	for _, t := range p.options {
		line("\t{Name: %q, Value: func(%[2]sv %[3]s) %[3]s { return %[2]sv }},", named(t).Obj().Name()+" v", p.Prefix, types.TypeString(t, p.qualifier))
	}
	line("},")
	return b.String()
}

// keyOf returns the name of a type in Source.Methods.
func keyOf(t types.Type) string {
	if n := named(t); n != nil {
		return n.Obj().Pkg().Path() + "." + n.Obj().Name()
	}
	return "."
}

func (p *printer) methodLines(t types.Type) []string {
	methods := methodsOf(t)
	slices.SortStableFunc(methods, func(a, b *types.Func) int { return p.compare(a, b) })
	return ordered.Map(methods, withParams)
}

// withParams returns the name of a function, and those of its parameters.
func withParams(f *types.Func) string {
	text := f.Name()
	for v := range f.Signature().Params().Variables() {
		name := v.Name()
		if name == "" || strings.HasPrefix(name, "#") {
			name = "_"
		}
		text += " " + name
	}
	return text
}

// compare orders objects as their package declares them.
func (w *walker) compare(a, b types.Object) int {
	x, y := w.Fset.Position(a.Pos()), w.Fset.Position(b.Pos())
	return cmp.Or(strings.Compare(filepath.Base(x.Filename), filepath.Base(y.Filename)), cmp.Compare(x.Line, y.Line))
}

func (p *printer) nameOf(obj types.Object) string {
	if q := p.qualifier(obj.Pkg()); q != "" {
		return q + "." + obj.Name()
	}
	return obj.Name()
}

// qualifier returns the name under which the file imports a package.
func (p *printer) qualifier(pkg *types.Package) string {
	if pkg.Path() == p.Package.Path() {
		return ""
	}
	p.imports = ordered.Add(p.imports, pkg.Path())
	return fmt.Sprintf("%sp%d", p.Prefix, slices.Index(p.imports, pkg.Path()))
}
