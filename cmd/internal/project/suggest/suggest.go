package suggest

import (
	"cmp"
	"context"
	"fmt"
	"go/ast"
	"go/format"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/project/deps"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Suggestion is a situation that may be worth declaring.
type Suggestion struct {
	Package, Module string
	Pos             token.Position // of the field or function that it is about
	Place           string         // as a sidecar names it
	Directives      []string       // what would follow //ijon:
	Reason          string
	Dropped         string // why it only observes, after [Trial.Drop]; or ""
	Dependency      bool   // Module is only imported by the packages that were asked for
	class           class
	score           int
	kind            string       // of a branch or a switch; a package gets only the best of each kind
	field           *field       // that it is about, or nil
	unwatched       *Suggestion  // the same without a watch, or nil
	also            []Suggestion // its directive at other places
}

// Options say where suggestions are found.
type Options struct {
	Compiler     typecheck.Compiler
	Dependencies bool     // also in what the packages import
	Sidecars     []string // files with which they must not conflict
}

// Find returns the n situations that are most worth declaring in packages, the best first.
func (o Options) Find(ctx context.Context, dir string, patterns []string, n int) (_ []Suggestion, err error) {
	o.Compiler.ImportsOnly = true
	var system deps.System
	if o.Dependencies {
		if system, err = deps.Find(ctx, dir, patterns); err != nil || len(system.Packages) == 0 {
			return nil, err
		}
		patterns = system.Packages
	}
	loaded, err := o.Compiler.Load(ctx, dir, patterns)
	if err != nil {
		return nil, err
	}
	all := ranked(loaded.Packages)
	if !o.Dependencies {
		all = inTurns(all)
	} else {
		all = interleave(all, system.Own)
		// The others need not be planned.
		patterns = nil
		for _, p := range loaded.Packages {
			if p.Module.Main || slices.ContainsFunc(all, func(s Suggestion) bool { return s.Module == p.Module.Path }) {
				patterns = append(patterns, p.PkgPath)
			}
		}
	}
	all = withoutNamesakes(all)
	var good []Suggestion
	for len(good) < n && len(all) > 0 {
		some := min(len(all), 2*n)
		checked, err := o.check(ctx, loaded, dir, patterns, all[:some])
		if err != nil {
			return nil, err
		}
		good, all = append(good, checked...), all[some:]
	}
	good = ordered.Head(good, n)
	for i, s := range good {
		good[i].Dependency = o.Dependencies && s.Module != "" && !slices.Contains(system.Modules, s.Module)
	}
	distinguish(good)
	return good, nil
}

// states suggests the fields that matter.
func (f *facts) states() (all []Suggestion) {
	for _, x := range f.order {
		if !x.matters() {
			continue
		}
		if s := f.field(x); s != nil {
			all = append(all, *s)
		}
	}
	return all
}

// The weights of what a field may be, for each branch that it decides. Enumerations come
// first: the code has already named their situations.
const (
	enumWeight    = 4
	specialWeight = 2
	otherWeight   = 1
)

// field suggests a directive for a field, or nothing.
func (f *facts) field(x *field) *Suggestion {
	s := f.suggestion(x.Pos())
	s.Place = "watch " + x.owner + "." + x.Name()
	s.Reason = fmt.Sprintf("decides %s, is written in %s", plural.Of(x.decides, "branch"), plural.Of(len(x.writers), "function"))
	basic, _ := x.Type().Underlying().(*types.Basic)
	values, times := x.bins()
	constants := constantsOf(x.Type())
	switch {
	case constants >= 2:
		s.score = enumWeight * x.decides
		s.Directives = []string{"point ; bins enum"}
		if constants <= mostStates {
			s.Directives = []string{"trans all"}
		}
	case times > 0 && times >= x.ordered:
		if s.score = specialWeight * times; x.special["nil"] != nil { // it is there, or not
			s.score = otherWeight * times
		}
		s.Directives = []string{"point ; bins " + strings.Join(values, " | ") + " ; other"}
	case basic != nil && basic.Kind() == types.Bool:
		s.score = otherWeight * x.decides
		s.Directives = []string{"point"}
	case basic != nil && basic.Info()&types.IsNumeric != 0 && x.countsTrouble():
		s.score = specialWeight * max(x.ordered, 1)
		s.Directives = []string{"max " + x.Name()}
	default:
		return nil
	}
	if s.field = x; x.setter != nil {
		f.atSetter(x, s)
	} else if x.generic {
		return f.atWrites(*s)
	} else {
		s.unwatched = f.atWrites(*s)
	}
	return s
}

// mostStates is how many constants make a readable matrix of transitions.
const mostStates = 8

// atSetter moves a directive to the method that writes the field through a pointer, where a
// watch would not see it.
func (f *facts) atSetter(x *field, s *Suggestion) {
	if len(x.setter.Recv.List[0].Names) == 0 {
		return
	}
	recv := x.setter.Recv.List[0].Names[0].Name
	s.Place = "at " + annot.FuncName(x.setter) + " exit"
	s.Pos = f.Fset.Position(x.setter.Pos())
	s.Reason = fmt.Sprintf("decides %s, is written by %s", plural.Of(x.decides, "branch"), x.setter.Name.Name)
	value := recv + "." + x.Name()
	verb, rest, _ := strings.Cut(s.Directives[0], " ")
	switch verb {
	case "trans":
		s.Directives = []string{"group " + x.Name() + " ; by " + recv, "point value = " + value, "trans value: all"}
	case "point":
		s.Directives = []string{"group " + x.Name(), "point value = " + value + " " + rest}
	default:
		s.Directives = []string{verb + " " + x.Name() + " = " + value}
	}
}

func (f *facts) suggestion(pos token.Pos) *Suggestion {
	s := &Suggestion{Package: f.PkgPath, Pos: f.Fset.Position(pos)}
	if f.Module != nil && !f.Module.Main {
		s.Module = f.Module.Path
	}
	return s
}

// after places s after a statement. It reports whether a sidecar can name that.
func (f *facts) after(s *Suggestion, fn *ast.FuncDecl, stmt ast.Stmt) bool {
	var text strings.Builder
	if err := format.Node(&text, f.Fset, stmt); err != nil || strings.ContainsAny(text.String(), "\n`") {
		return false
	}
	s.Pos, s.Place = f.Fset.Position(stmt.Pos()), "after `"+text.String()+"` in "+annot.FuncName(fn)
	return true
}

// bins are those for the values that a field is compared with, the most frequent first, and
// the number of comparisons.
func (x *field) bins() (bins []string, times int) {
	values := slices.SortedFunc(maps.Values(x.special), func(a, b *special) int {
		return cmp.Or(cmp.Compare(b.times, a.times), strings.Compare(a.text, b.text))
	})
	taken := map[string]bool{}
	for _, v := range values {
		times += v.times
		name := binName(v.text)
		for taken[name] {
			name += "_"
		}
		taken[name] = true
		bins = append(bins, fmt.Sprintf("%s: %s == %s", name, x.Name(), v.text))
	}
	return ordered.Head(bins, mostStates), times
}

// binName names the bin of a value after its text: None for pb.None, minus1 for -1.
func binName(text string) string {
	if text == "nil" || text == "0" || text == `""` {
		return "none"
	}
	if pkg, name, ok := strings.Cut(text, "."); ok && token.IsIdentifier(pkg) && token.IsIdentifier(name) {
		return name
	}
	if rest, ok := strings.CutPrefix(text, "-"); ok {
		text = "minus" + rest
	}
	name := strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' }), "_")
	if !token.IsIdentifier(name) {
		return "is" + name
	}
	return name
}

// matters reports whether a field changes, and decides more than what is written to it: in
// several functions, or in one that does not write it.
func (x *field) matters() bool {
	if !x.lives && x.setter == nil {
		return false
	}
	for fn := range x.readers {
		if !x.writers[fn] {
			return true
		}
	}
	return len(x.readers) > 1
}

// constantsOf counts the constants of a type that enumerates its values.
func constantsOf(t types.Type) int {
	named, ok := types.Unalias(t).(*types.Named)
	if !ok || named.Obj().Pkg() == nil || named.Obj().Pkg().Path() == "time" { // a second is no situation
		return 0
	}
	values := map[string]bool{}
	scope := named.Obj().Pkg().Scope()
	for _, name := range scope.Names() {
		if c, ok := scope.Lookup(name).(*types.Const); ok && types.Identical(c.Type(), named) {
			values[c.Val().ExactString()] = true
		}
	}
	return len(values)
}
