package golist

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Package is the output of go list for one package.
type Package struct {
	ImportPath, Name, Dir, ForTest string
	Standard, DepOnly              bool
	Module                         *packages.Module `json:",omitempty"`
	Imports                        []string
	DefaultGODEBUG                 string                `json:",omitempty"` // of a main package
	ImportMap                      map[string]string     `json:",omitempty"`
	Error                          *struct{ Err string } `json:",omitempty"`

	GoFiles, CgoFiles, IgnoredGoFiles, TestGoFiles, XTestGoFiles   []string `json:",omitempty"`
	CFiles, CXXFiles, MFiles, HFiles, FFiles, SFiles, SysoFiles    []string `json:",omitempty"`
	EmbedFiles, TestEmbedFiles, XTestEmbedFiles, IgnoredOtherFiles []string `json:",omitempty"`
	EmbedPatterns                                                  []string `json:",omitempty"`
}

const fields = "-json=ImportPath,Name,Dir,ForTest,Standard,DepOnly,Module,Imports,ImportMap,Error,DefaultGODEBUG," +
	"GoFiles,CgoFiles,IgnoredGoFiles,TestGoFiles,XTestGoFiles,CFiles,CXXFiles,MFiles,HFiles,FFiles,SFiles,SysoFiles," +
	"EmbedFiles,TestEmbedFiles,XTestEmbedFiles,IgnoredOtherFiles,EmbedPatterns"

// Files returns the names of the package's files of every kind, relative to its directory.
func (p *Package) Files() []string {
	all := slices.Concat(
		p.GoFiles, p.CgoFiles, p.IgnoredGoFiles, p.TestGoFiles, p.XTestGoFiles,
		p.CFiles, p.CXXFiles, p.MFiles, p.HFiles, p.FFiles, p.SFiles, p.SysoFiles,
		p.EmbedFiles, p.TestEmbedFiles, p.XTestEmbedFiles, p.IgnoredOtherFiles,
	)
	return slices.DeleteFunc(all, filepath.IsAbs) // generated for the test, in go's cache
}

// OtherSources returns the names of the package's source files that are not Go, relative to its directory.
func (p *Package) OtherSources() []string {
	return slices.Concat(p.CFiles, p.CXXFiles, p.MFiles, p.HFiles, p.FFiles, p.SFiles, p.SysoFiles)
}

// Sources returns the absolute names of the files that are compiled or embedded into the package.
func (p *Package) Sources() []string {
	all := slices.DeleteFunc(slices.Concat(p.GoFiles, p.CgoFiles, p.OtherSources(), p.EmbedFiles), filepath.IsAbs)
	return ordered.Map(all, func(name string) string { return filepath.Join(p.Dir, name) })
}

// Path returns the import path without the test for which the package is compiled, as in "PATH [FOR.test]".
func (p *Package) Path() string {
	path, _, _ := strings.Cut(p.ImportPath, " ")
	return path
}

// InCache reports whether a module is in the module cache, where it never changes.
func InCache(m *packages.Module) bool {
	if m.Replace != nil {
		m = m.Replace
	}
	return m.Version != "" && m.Dir != "" // a vendored one has no directory
}

// A Listing has the packages that some patterns name, their tests, and all that those import.
type Listing struct {
	Dir      string
	Patterns []string
	Settings Settings
	Packages []*Package // each after its imports

	// Sum changes with the settings, and with every file of the packages and of their modules.
	Sum string
	// Names changes when a file appears or disappears that could change the listing.
	Names string
}

// A Go runs the go command in one directory, and returns its output.
type Go func(args ...string) ([]byte, error)

// Load lists the packages that patterns name in dir, where run has to run the go command. It leaves errors
// in the packages to the build.
func Load(ctx context.Context, run Go, dir string, flags, patterns []string) (*Listing, error) {
	settings, err := ReadSettings(run)
	if err != nil {
		return nil, err
	}
	l := &Listing{Dir: dir, Patterns: patterns, Settings: settings}
	file := l.cacheFile(ctx, flags)
	if stored := readListing(file); stored != nil {
		if now := stored.inputs(); now.sum() == stored.Sum && now.names() == stored.Names {
			return stored, nil
		}
	}
	began := time.Now()
	args := slices.Concat([]string{"list", "-e", "-deps", "-test", "-pgo=off", fields}, flags, []string{"--"}, patterns)
	if l.Packages, err = goenv.Decode[*Package](run(args...)); err != nil {
		return nil, err
	}
	in := l.inputs()
	l.Sum, l.Names = in.sum(), in.names()
	if file != "" && in.olderThan(began) && l.complete() {
		_ = l.write(file) // without the file, the next command lists again
	}
	return l, nil
}

// cacheFile returns the file that may have the listing, or "" if it cannot be kept. What a pattern
// with ... matches depends on every directory, and an overlay may replace any file.
func (l *Listing) cacheFile(ctx context.Context, flags []string) string {
	cache, err := goenv.From(ctx).CacheDir()
	if err != nil || len(flags) > 0 || !filepath.IsAbs(l.Dir) || l.Settings.Flag("overlay") != "" ||
		slices.ContainsFunc(l.Patterns, func(p string) bool { return strings.Contains(p, "...") }) {
		return ""
	}
	key := sha256.Sum256(fmt.Appendf(nil, "%q %q %q %q", fields, l.Dir, l.Patterns, l.Settings))
	return filepath.Join(cache, "ijongo", "builds", fmt.Sprintf("%.12x.json", key))
}

func readListing(file string) (l *Listing) {
	if text, err := os.ReadFile(file); err != nil || json.Unmarshal(text, &l) != nil {
		return nil
	}
	return l
}

func (l *Listing) write(file string) error {
	text, err := json.Marshal(l)
	if err != nil {
		return err
	}
	return wholefile.Cache(file, text)
}

// Built returns the packages of which the tests of the first pattern and the packages of the others are built.
func (l *Listing) Built() []*Package {
	roots := slices.Clone(l.Patterns[1:])
	if p := ordered.Find(l.Packages, func(p *Package) bool { return !p.DepOnly && p.Dir == l.Dir }); p != nil {
		roots = append(roots, p.ImportPath, p.ImportPath+".test")
	}
	return l.Closure(roots)
}

// Closure returns the packages with some import paths and all that they import, each after its imports.
func (l *Listing) Closure(paths []string) []*Package {
	needed := map[string]bool{}
	for _, path := range paths {
		needed[path] = true
	}
	for _, p := range slices.Backward(l.Packages) {
		for _, path := range p.Imports {
			needed[path] = needed[path] || needed[p.ImportPath]
		}
	}
	return ordered.Filter(l.Packages, func(p *Package) bool { return needed[p.ImportPath] })
}

// complete reports whether the listing is of the package in its directory, and what is built has no errors.
// Those may pass without a change of any file, as when a download has failed.
func (l *Listing) complete() bool {
	built := l.Built()
	return l.Patterns[0] == "." && slices.ContainsFunc(built, func(p *Package) bool { return p.Dir == l.Dir }) &&
		!slices.ContainsFunc(built, func(p *Package) bool { return p.Error != nil })
}
