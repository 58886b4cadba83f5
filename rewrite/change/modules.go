package change

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"go/version"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/change/mirror"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file finds the changed code that git does not report under the name by which a build reads it.

// linked returns the packages of a build, apart from the standard library, the runtime and the variants for tests.
func linked(l *golist.Listing) (list []*golist.Package) {
	seen := map[string]bool{}
	for _, p := range l.Built() {
		if p.Module != nil && p.Module.Path != module.Runtime && !seen[p.Dir] {
			list, seen[p.Dir] = append(list, p), true
		}
	}
	return list
}

// followLinks adds the files that a build reads through a symbolic link, if the file at its end has changed.
func (s *Set) followLinks(l *golist.Listing) {
	byTarget := map[string]*fileChange{}
	for name, v := range s.files {
		if target, err := filepath.EvalSymlinks(name); err == nil {
			byTarget[target] = v
		}
	}
	for _, p := range linked(l) {
		if golist.InCache(p.Module) {
			continue
		}
		for _, name := range p.Sources() {
			if target, err := filepath.EvalSymlinks(name); err == nil && byTarget[target] != nil && !s.Has(name) {
				s.files[name] = new(*byTarget[target])
			}
		}
	}
}

// selectsModules reports whether a file takes part in choosing the source of dependencies.
func selectsModules(name string) bool {
	isVendored := slices.Contains(strings.Split(name, string(filepath.Separator)), "vendor")
	return isVendored || filepath.Base(name) == "go.mod" || filepath.Base(name) == "go.work"
}

// followModules compares each package of a build with the one that had its import path in the base. The go command finds
// that in a mirror, so versions, replacements, workspaces and vendor directories need no rules of their own.
func (s *Set) followModules(ctx context.Context, l *golist.Listing) (err error) {
	selecting := ordered.Filter(s.Names(), func(name string) bool { return selectsModules(s.Base.Changed[name]) })
	if len(selecting) == 0 {
		return nil
	}
	blamed := selecting[max(0, slices.IndexFunc(selecting, func(name string) bool { return filepath.Base(name) == "go.mod" }))]
	m, err := mirror.New(ctx, s.Base, l, true)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, m.Remove()) }()
	lose := func(printed string) {
		why := quote.Cut(strings.Join(strings.Fields(m.Original(printed)), " "), 300)
		s.addUnseen(blamed, "go.mod", "the go command cannot tell which code the base had: "+why)
	}
	old, err := listIn(ctx, m, l)
	if err != nil {
		lose(err.Error())
		return ctx.Err()
	}
	before := map[string]*golist.Package{}
	for _, q := range old.Packages {
		before[q.ImportPath] = q
	}
	if was, is := old.Settings["GOVERSION"], l.Settings["GOVERSION"]; was != is {
		s.addUnseen(blamed, "go.toolchain", fmt.Sprintf("the base is built with %s, and the change with %s", was, is))
	}
	for _, p := range l.Built() {
		if q := before[p.ImportPath]; q != nil && q.Error == nil && q.DefaultGODEBUG != p.DefaultGODEBUG {
			s.addUnseen(blamed, "go.godebug", "the defaults of GODEBUG have changed, and with them what the standard library does")
		}
	}
	for _, p := range linked(l) {
		switch q := before[p.ImportPath]; {
		case q == nil || q.Error != nil && isNotRequired(q.Error.Err): // only changed code can import it
		case q.Module == nil || q.Dir == "":
			lose(p.Path() + ": " + cmp.Or(q.Error, &struct{ Err string }{"it has no directory"}).Err)
		default:
			if was, is := q.Module.GoVersion, p.Module.GoVersion; !isSameLanguage(was, is) {
				why := fmt.Sprintf("the go line of %s has changed from %s to %s, and with it the meaning of its code", p.Module.Path, was, is)
				s.addUnseen(blamed, "go.version."+p.Module.Path, why)
			}
			if m.Original(q.Dir) != p.Dir {
				if err := s.replace(p, q); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// listIn returns the listing of the same packages as l in a mirror.
func listIn(ctx context.Context, m *mirror.Mirror, l *golist.Listing) (*golist.Listing, error) {
	env, dir := goenv.From(ctx), m.Path(l.Dir)
	if work := env.Get("GOWORK"); filepath.IsAbs(work) {
		if work = m.Path(work); !fspath.Exists(work) {
			work = "off"
		}
		env = env.With("GOWORK=" + work)
	}
	ctx = env.Context(ctx)
	// With a flag, the listing of this temporary directory is not kept.
	return golist.Load(ctx, module.Runner(ctx, dir), dir, []string{"-buildvcs=false"}, l.Patterns)
}

// isNotRequired reports whether an error of the go command says only that no dependency has a package.
func isNotRequired(text string) bool {
	return slices.ContainsFunc([]string{"no required module provides package", "cannot find module providing package", "is replaced but not required"},
		func(words string) bool { return strings.Contains(text, words) })
}

// replace makes the files of the package old the earlier version of those of p, which is in another directory.
func (s *Set) replace(p, old *golist.Package) error {
	maps.DeleteFunc(s.files, func(name string, _ *fileChange) bool { return filepath.Dir(name) == p.Dir && golist.IsSource(name) })
	was := map[string][]byte{}
	for _, name := range old.Sources() {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		was[p.Dir+strings.TrimPrefix(name, old.Dir)] = text
	}
	for name, text := range was {
		s.files[name] = &fileChange{was: text, wasBuilt: true}
	}
	for _, name := range p.Sources() {
		text, err := os.ReadFile(name)
		switch {
		case err != nil:
			return err
		case was[name] == nil:
			s.files[name] = new(fileChange)
		case bytes.Equal(text, was[name]):
			delete(s.files, name)
		}
	}
	return nil
}

// languages are the ranges of versions of Go in which code that compiles has one meaning. Go 1.22 gave each iteration of
// a loop its own variables.
var languages = [][2]string{{"go1.0", "go1.21"}, {"go1.22", "go1.27"}}

// isSameLanguage reports whether code has the same meaning under two go lines. An absent line is "".
func isSameLanguage(a, b string) bool {
	const assumed = "1.16" // by the go command
	a, b = version.Lang("go"+cmp.Or(a, assumed)), version.Lang("go"+cmp.Or(b, assumed))
	return a == b || slices.ContainsFunc(languages, func(r [2]string) bool {
		has := func(v string) bool { return version.Compare(r[0], v) <= 0 && version.Compare(v, r[1]) <= 0 }
		return has(a) && has(b)
	})
}
