package change

import (
	"bytes"
	"context"
	"go/build"
	"go/parser"
	"go/token"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Set is all that has changed since a base. It reads the Go files together, because a function may have moved to
// another file, or may have been renamed in another package.
type Set struct {
	Base   *revision.Base
	Unseen []Unseen // what no probe can count; only a set that was made with a listing knows that

	files   map[string]*fileChange // by their absolute names
	byDir   map[string][]string    // the same names, in order
	renames []rename               // of what is declared outside of functions, as far as the text tells
}

// A fileChange has both versions of a file.
type fileChange struct {
	was      []byte  // the old text of source code; nil for a new file, and for other kinds of files
	wasBuilt bool    // the name and the constraints of the old file held
	old, now *source // of a Go file; either is nil if it does not exist, is not built, or does not parse
}

// Since returns what has changed since a revision of git, with a patch, or since another version of a module that the
// one around dir depends on, MODULE@VERSION. If the context has a listing, the set also has the changes of that build's
// dependencies.
func Since(ctx context.Context, dir, what string) (*Set, error) {
	since := revision.Since
	if Module(what) != "" {
		since = sinceVersion
	}
	base, err := since(ctx, dir, what)
	if err != nil {
		return nil, err
	}
	s, err := oldTexts(ctx, base)
	if err != nil {
		return nil, err
	}
	l := golist.From(ctx)
	if l == nil {
		return s, s.parse(ctx)
	}
	s.followLinks(l)
	if Module(what) == "" { // the go.mod of a dependency selects nothing by itself
		if err := s.followModules(ctx, l); err != nil {
			return nil, err
		}
	}
	if err := s.parse(ctx); err != nil {
		return nil, err
	}
	s.findUnseen(l)
	return s, nil
}

// Of reads the Go files that differ from a base.
func Of(ctx context.Context, base *revision.Base) (*Set, error) {
	s, err := oldTexts(ctx, base)
	if err != nil {
		return nil, err
	}
	return s, s.parse(ctx)
}

// oldTexts returns a set whose files are not parsed yet.
func oldTexts(ctx context.Context, base *revision.Base) (s *Set, err error) {
	s = &Set{Base: base, files: map[string]*fileChange{}}
	for name := range base.Changed {
		v, from := new(fileChange), name
		if s.files[name] = v; !golist.IsSource(name) {
			continue
		}
		// In another package the same text has another meaning, unless all of its package has moved with it.
		if former := base.Former(name); former != name && !hasGo(filepath.Dir(former)) {
			from = former
		}
		if v.was, err = base.Had(ctx, from); err != nil {
			return nil, err
		}
		v.wasBuilt = isBuilt(ctx, from, v.was)
	}
	return s, nil
}

func hasGo(dir string) bool {
	names, _ := module.Sources(dir, ".go") // a directory that cannot be read is in no build
	return len(names) > 0
}

// parse parses both versions of the Go files, and pairs their declarations.
func (s *Set) parse(ctx context.Context) error {
	s.byDir = map[string][]string{}
	for _, name := range s.Names() {
		dir, v := filepath.Dir(name), s.files[name]
		if s.byDir[dir] = append(s.byDir[dir], name); filepath.Ext(name) != ".go" || fspath.IsDir(name) {
			continue
		}
		now, err := os.ReadFile(name)
		if wholefile.IgnoreMissing(err) != nil {
			return err
		}
		if v.wasBuilt {
			v.old = parse(name, v.was)
		}
		if isBuilt(ctx, name, now) {
			v.now = parse(name, now)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(s.byDir)) {
		for _, tests := range []bool{false, true} {
			s.renames = append(s.renames, matchGlobals(s.sources(dir, tests))...)
		}
	}
	return nil
}

// sources returns both versions of the changed Go files in a directory: either of its tests, or of the others.
func (s *Set) sources(dir string, tests bool) (old, now []*source) {
	for _, name := range s.byDir[dir] {
		if v := s.files[name]; isTest(name) == tests {
			old, now = append(old, v.old), append(now, v.now)
		}
	}
	isNil := func(s *source) bool { return s == nil }
	return slices.DeleteFunc(old, isNil), slices.DeleteFunc(now, isNil)
}

// isBuilt reports whether a file exists, and its name and build constraints hold.
func isBuilt(ctx context.Context, name string, text []byte) bool {
	c, env := build.Default, goenv.From(ctx)
	c.BuildTags = strings.Split(env.Flag("tags"), ",")
	if l := golist.From(ctx); l != nil {
		c.GOOS, c.GOARCH, c.CgoEnabled = l.Settings["GOOS"], l.Settings["GOARCH"], l.Settings["CGO_ENABLED"] == "1"
	}
	if env.Race() {
		c.BuildTags = append(c.BuildTags, "race")
	}
	c.OpenFile = func(string) (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(text)), nil }
	matches, _ := c.MatchFile(filepath.Split(name)) // the go command reports a malformed constraint
	return text != nil && matches
}

// parse returns nil for a text with errors. The compiler reports those if they matter.
func parse(name string, text []byte) *source {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return nil
	}
	return &source{fset: fset, file: file, text: text}
}

// Names returns the absolute names of all files that have changed, in order.
func (s *Set) Names() []string { return slices.Sorted(maps.Keys(s.files)) }

// Has reports whether a file has changed. The nil Set has none.
func (s *Set) Has(name string) bool { return s != nil && s.files[name] != nil }

// Touches reports whether the Go code of the package in a directory has changed, or a file that it embeds. Its patterns
// of go:embed may be absolute. The nil Set touches none.
func (s *Set) Touches(dir string, embedPatterns []string) bool {
	if s == nil {
		return false
	}
	old, now := s.sources(dir, false)
	return len(old)+len(now) > 0 || s.embedsChange(dir, embedPatterns)
}

// embedsChange reports whether some patterns of go:embed in a directory match a changed file.
func (s *Set) embedsChange(dir string, patterns []string) bool {
	for _, pattern := range patterns {
		pattern = strings.TrimPrefix(strings.TrimPrefix(pattern, dir+string(filepath.Separator)), "all:")
		for name := range s.files {
			rel, err := filepath.Rel(dir, name)
			for ; err == nil && filepath.IsLocal(rel) && rel != "."; rel = filepath.Dir(rel) {
				if matches, _ := filepath.Match(pattern, rel); matches { // the go command reports a malformed pattern
					return true
				}
			}
		}
	}
	return false
}

func isTest(name string) bool { return strings.HasSuffix(name, "_test.go") }
