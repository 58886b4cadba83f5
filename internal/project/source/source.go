package source

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Package is the output of go list for a package that goes into a binary.
type Package struct {
	ImportPath, Dir string
	Standard        bool
	Module          *struct{ GoMod, GoVersion string }

	GoFiles, CgoFiles, IgnoredGoFiles, TestGoFiles, XTestGoFiles   []string
	CFiles, CXXFiles, MFiles, HFiles, FFiles, SFiles, SysoFiles    []string
	EmbedFiles, TestEmbedFiles, XTestEmbedFiles, IgnoredOtherFiles []string
}

const listFields = "-json=ImportPath,Dir,Standard,Module,GoFiles,CgoFiles,IgnoredGoFiles,TestGoFiles,XTestGoFiles," +
	"CFiles,CXXFiles,MFiles,HFiles,FFiles,SFiles,SysoFiles,EmbedFiles,TestEmbedFiles,XTestEmbedFiles,IgnoredOtherFiles"

// Files returns the names of the package's files of every kind, relative to its directory.
func (p *Package) Files() []string {
	all := slices.Concat(
		p.GoFiles, p.CgoFiles, p.IgnoredGoFiles, p.TestGoFiles, p.XTestGoFiles,
		p.CFiles, p.CXXFiles, p.MFiles, p.HFiles, p.FFiles, p.SFiles, p.SysoFiles,
		p.EmbedFiles, p.TestEmbedFiles, p.XTestEmbedFiles, p.IgnoredOtherFiles,
	)
	return slices.DeleteFunc(all, filepath.IsAbs) // generated for the test, in go's cache
}

// List returns what the tests of the packages are built of, without the standard library.
// It leaves errors in the packages to the build.
func List(ctx context.Context, dir string, flags, patterns []string) ([]*Package, error) {
	args := slices.Concat([]string{"list", "-e", "-deps", "-test", listFields}, flags, []string{"--"}, patterns)
	list, err := goenv.Decode[*Package](module.Go(ctx, dir, args...))
	return slices.DeleteFunc(list, func(p *Package) bool { return p.Standard }), err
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

// OfSidecar returns the paths of a sidecar and of the files that it adds to packages. It leaves
// errors in the sidecar to the rewriter.
func OfSidecar(path string) []string {
	paths := []string{path}
	src, err := textfile.Read(path, textfile.MaxSize)
	if err != nil {
		return paths
	}
	parsed, _ := annot.ParseSidecar(path, src)
	for _, p := range parsed.Packages {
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
	list, err := List(ctx, dir, flags, patterns)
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
	for _, p := range list {
		importPath, _, _ := strings.Cut(p.ImportPath, " ") // a variant is "PATH [FOR.test]"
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
	slices.Sort(facts)
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%q", slices.Compact(facts)))), nil
}
