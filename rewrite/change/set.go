package change

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Set is all that has changed since a base. It reads the Go files together, because a function may have moved to
// another file, or may have been renamed in another package.
type Set struct {
	*revision.Base
	files   map[string]versions // the Go files, by their absolute names
	renames renames             // of what is declared outside of functions
}

// versions are those of one file. Either is nil if it does not exist, or does not parse.
type versions struct{ old, now *source }

// Resolve returns what stays the same when a branch goes on: the commit at which the work
// around dir began, MODULE@VERSION as it is, or the whole path of a patch.
func Resolve(ctx context.Context, dir, what string) (string, error) {
	if Module(what) != "" {
		return what, nil
	}
	return revision.Resolve(ctx, dir, what)
}

// Module is the path in MODULE@VERSION, and empty for a revision of git.
func Module(what string) string {
	path, version, _ := strings.Cut(what, "@")
	if version == "" || version[0] == '{' || revision.IsPatch(what) { // main@{yesterday}, a@b/fix.diff
		return ""
	}
	return path
}

// Since returns what has changed since a revision of git, with a patch, or since another
// version of a module that the one around dir depends on, MODULE@VERSION.
func Since(ctx context.Context, dir, what string) (*Set, error) {
	since := revision.Since
	if Module(what) != "" {
		since = sinceVersion
	}
	base, err := since(ctx, dir, what)
	if err != nil {
		return nil, err
	}
	return Of(ctx, base)
}

// Of reads the Go files that differ from a base.
func Of(ctx context.Context, base *revision.Base) (*Set, error) {
	s := &Set{Base: base, files: map[string]versions{}}
	var before, after []declaration
	for _, name := range s.Names() {
		if filepath.Ext(name) != ".go" {
			continue
		}
		old, err := base.Read(ctx, name)
		if err != nil {
			return nil, err
		}
		now, err := os.ReadFile(name)
		if wholefile.IgnoreMissing(err) != nil {
			return nil, err
		}
		v := versions{parse(name, old), parse(name, now)}
		if v.old != nil && v.now != nil && !isBuilt(ctx, name, old) && isBuilt(ctx, name, now) {
			v.old = nil // its code is new to the program
		}
		s.files[name] = v
		before, after = append(before, v.old.globals()...), append(after, v.now.globals()...)
	}
	s.renames = match(before, after)
	return s, nil
}

// isBuilt reports whether the build constraints of a file hold.
func isBuilt(ctx context.Context, name string, text []byte) bool {
	c := build.Default
	c.BuildTags = strings.Split(goenv.From(ctx).Flag("tags"), ",")
	c.OpenFile = func(string) (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(text)), nil }
	matches, _ := c.MatchFile(filepath.Split(name)) // the go command reports a malformed constraint
	return matches
}

// parse returns nil for a text with errors. The compiler reports those if they matter.
func parse(name string, text []byte) *source {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, text, parser.ParseComments|parser.SkipObjectResolution)
	if text == nil || err != nil {
		return nil
	}
	return &source{fset, file, text}
}

// Names returns the absolute names of all files that have changed, in order.
func (s *Set) Names() []string { return slices.Sorted(maps.Keys(s.Changed)) }

// Has reports whether a file has changed. The nil Set has none.
func (s *Set) Has(name string) bool { return s != nil && s.Changed[name] != "" }

// earlier returns the units that the package of a file had in all changed files, and first those of the file itself.
func (s *Set) earlier(name string) []unit {
	list := s.files[name].old.units()
	for _, other := range slices.Sorted(maps.Keys(s.files)) {
		if other != name && filepath.Dir(other) == filepath.Dir(name) && isTest(other) == isTest(name) {
			list = append(list, s.files[other].old.units()...)
		}
	}
	return list
}

// A Method is named as it is after the change.
type Method struct{ Type, Name string }

// RemovedMethods returns the methods that the package in a directory no longer has. The nil Set has none.
func (s *Set) RemovedMethods(dir string) (removed []Method) {
	if s == nil {
		return nil
	}
	var kept []Method
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		if filepath.Dir(name) == dir && !isTest(name) {
			removed = append(removed, s.methodsIn(s.files[name].old)...)
			kept = append(kept, s.methodsIn(s.files[name].now)...)
		}
	}
	return slices.DeleteFunc(removed, func(m Method) bool { return slices.Contains(kept, m) })
}

func (s *Set) methodsIn(file *source) (list []Method) {
	for _, u := range file.units() {
		if fn, ok := u.node.(*ast.FuncDecl); ok && fn.Recv.NumFields() == 1 {
			list = append(list, Method{s.WithNewNames(annot.TypeName(fn.Recv.List[0].Type)), s.WithNewNames(fn.Name.Name)})
		}
	}
	return list
}

func isTest(name string) bool { return strings.HasSuffix(name, "_test.go") }

func sinceVersion(ctx context.Context, dir, what string) (*revision.Base, error) {
	now, err := module.Go(ctx, dir, "list", "-m", "-f", "{{.Dir}}", Module(what))
	if err != nil {
		return nil, err
	}
	old, err := download(ctx, what)
	if err != nil {
		return nil, err
	}
	return revision.Between(strings.TrimSpace(string(now)), old)
}

// download returns the directory of a module in the module cache. No module around it may
// replace that version.
func download(ctx context.Context, version string) (dir string, err error) {
	out, failed := goenv.From(ctx).With("GOWORK=off").Command(ctx, os.TempDir(), "mod", "download", "-json", version).Output()
	var m struct{ Dir, Error string }
	if err := json.Unmarshal(out, &m); err != nil {
		return "", fmt.Errorf("go mod download %s: %w", version, cmp.Or(failed, err))
	}
	if m.Error != "" {
		return "", fmt.Errorf("%s (go list -m -versions %s prints what there is)", m.Error, Module(version))
	}
	return m.Dir, nil
}
