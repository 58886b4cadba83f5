package buildid

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/gobuild/shipped"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// List returns what the tests of the packages are built of.
func List(ctx context.Context, dir string, flags, patterns []string) (*golist.Listing, error) {
	return golist.Load(ctx, module.Runner(ctx, dir), dir, flags, patterns)
}

// ChooseCgo is [goenv.Env.ChooseCgo] for the tests of the packages. Most have no C, and the listing that
// shows this is the one that their build needs.
func ChooseCgo(ctx context.Context, dir string, patterns []string) goenv.Env {
	env := goenv.From(ctx)
	if env.Get("CGO_ENABLED") != "" || env.Race() {
		return env
	}
	without := env.With("CGO_ENABLED=0")
	if l, err := List(without.Context(ctx), dir, nil, patterns); err == nil && !l.MayHaveC() {
		return without
	}
	inModule, _ := shipped.Env(ctx, dir) // the build reports the error
	chosen := inModule.ChooseCgo(ctx, dir, append([]string{"-test"}, patterns...)...)
	return env.With("CGO_ENABLED=" + chosen.Get("CGO_ENABLED"))
}

// Sidecars returns the *.ijon files in the directory of a package, sorted, which all commands use
// by default. It skips hidden ones, such as the lock files of an editor.
func Sidecars(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	var names []string
	for _, e := range entries {
		if name := e.Name(); strings.HasSuffix(name, ".ijon") && name[0] != '.' && !e.IsDir() {
			names = append(names, filepath.Join(dir, name))
		}
	}
	return names, err
}

// ReadSidecar parses a sidecar, which is empty if it cannot be read. It leaves errors of syntax to the rewriter.
func ReadSidecar(path string) (*annot.Sidecar, error) {
	src, err := textfile.Read(path, textfile.MaxSize)
	parsed, _ := annot.ParseSidecar(path, src)
	return parsed, err
}

// OfSidecar returns the paths of a sidecar and of the files that it adds to packages. It leaves
// errors in the sidecar to the rewriter.
func OfSidecar(path string) []string {
	paths := []string{path}
	sidecar, _ := ReadSidecar(path)
	for _, p := range sidecar.Packages {
		for _, a := range p.Adds {
			paths = append(paths, a.Path())
		}
	}
	return paths
}

// Sum names the code in the tests of the packages: the contents of their sources and sidecars,
// the flags of the go command, and the tags in GOFLAGS. Paths, times and the Go release do
// not count, so that checkouts on different machines agree.
func Sum(ctx context.Context, dir string, flags, patterns, sidecars []string) (string, error) {
	l, err := List(ctx, dir, flags, patterns)
	if err != nil {
		return "", err
	}
	facts := slices.DeleteFunc(slices.Clone(flags), func(flag string) bool { return strings.HasPrefix(flag, "-p=") })
	for flag := range strings.FieldsSeq(goenv.From(ctx).Get("GOFLAGS")) {
		if strings.HasPrefix(flag, "-tags=") {
			facts = append(facts, flag)
		}
	}
	files := make(map[string]string) // portable names, by path
	for _, p := range l.Packages {
		if p.Standard {
			continue
		}
		importPath := p.Path()
		for _, name := range p.Files() {
			files[filepath.Join(p.Dir, name)] = strings.TrimSuffix(importPath, "_test") + "/" + name
		}
		if p.Module != nil {
			facts = append(facts, importPath+" go"+p.Module.GoVersion)
		}
	}
	for _, sidecar := range sidecars {
		for _, path := range OfSidecar(sidecar) {
			files[path] = filepath.Base(path)
		}
	}
	for path, name := range files {
		data, err := os.ReadFile(path)
		if err != nil {
			return "", err
		}
		facts = append(facts, fmt.Sprintf("%s %x", name, sha256.Sum256(data)))
	}
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%q", ordered.Distinct(facts)))), nil
}
