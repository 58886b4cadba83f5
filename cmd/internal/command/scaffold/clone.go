package scaffold

import (
	"context"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/internal/gobuild/packed"
	"github.com/ijongo/ijongo/rewrite/module"
)

// MissingInClone says what the harness in an absolute directory needs, and a clone of its
// repository would lack. more are further files that must be committed. Outside a repository it
// returns nothing.
func MissingInClone(ctx context.Context, dir string, more ...string) (warnings []string, err error) {
	top, ok := revision.Top(dir)
	if !ok {
		return nil, nil
	}
	root, replaced, err := replacedByDirs(dir)
	if err != nil {
		return nil, err
	}
	files := append(sourceFiles(dir), more...)
	for _, r := range replaced {
		to := filepath.Join(root, r.New.Path)
		if !filepath.IsAbs(r.New.Path) && fspath.Within(top, to) {
			files = append(files, filepath.Join(to, "go.mod"))
			continue
		}
		warnings = append(warnings, fmt.Sprintf("%s:%d:%d: a clone of the repository has no directory %s (require a version of %s, or write a relative path within the repository)",
			filepath.Join(root, "go.mod"), r.Syntax.Start.Line, r.Syntax.Start.LineRune, quote.Line(r.New.Path), r.Old.Path))
	}
	files = append(files, filepath.Join(judge.Scenarios.Dir(dir, Target), "NAME"+judge.ScenarioExt))
	if packed.In(root) { // a clone unpacks the copy
		files = slices.DeleteFunc(files, func(name string) bool { return fspath.Within(filepath.Join(root, packed.Dir), name) })
		files = append(files, filepath.Join(root, packed.Archive))
	}
	if packed.Declared(root) {
		files = append(files, filepath.Join(root, packed.APIDir, "go.mod"))
	}
	ignored, err := revision.Ignored(ctx, top, files)
	if len(ignored) > 0 {
		name, others := quote.ShortPath(ignored[0]), ""
		if len(ignored) > 1 {
			others = " and " + plural.Of(len(ignored)-1, "other file")
		}
		warnings = append(warnings, fmt.Sprintf("git ignores %s%s, which a clone needs (git check-ignore -v %s shows the rule to change)", quote.Line(name), others, quote.Shell(name)))
	}
	return warnings, err
}

// sourceFiles returns what the build of the harness in dir reads there and in its copy of the runtime.
func sourceFiles(dir string) (files []string) {
	extensions := []string{".go", ".mod", ".sum", ".ijon"}
	copied := filepath.Join(dir, packed.Dir)
	filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil: // the build reports it
		case d.IsDir() && name != dir && !fspath.Within(copied, name):
			return fs.SkipDir
		case slices.Contains(extensions, filepath.Ext(name)) && d.Name() != "go.work.sum":
			files = append(files, name)
		}
		return nil
	})
	return files
}

// replacedByDirs returns the root of the module around dir, and its replace lines that name directories.
func replacedByDirs(dir string) (root string, replaced []*modfile.Replace, err error) {
	root, ok := module.Root(dir)
	if !ok {
		return "", nil, fmt.Errorf("%s: not in a module (write a go.mod: go mod init)", dir)
	}
	f, err := modfiles.Parse(filepath.Join(root, "go.mod"))
	if err != nil {
		return "", nil, err
	}
	return root, slices.DeleteFunc(f.Replace, func(r *modfile.Replace) bool { return r.New.Version != "" }), nil
}
