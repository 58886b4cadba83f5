package scaffold

import (
	"context"
	"fmt"
	"go/build"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// commands returns the main packages of the module in root, as paths below prefix. It serves
// error messages, and leaves out what it cannot read.
func commands(root, prefix string) (list []string) {
	fs.WalkDir(os.DirFS(root), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.IsDir() {
			return nil
		}
		dir := filepath.Join(root, filepath.FromSlash(name))
		if base := d.Name(); name != "." && (base == "testdata" || base == "vendor" || base[0] == '.' || base[0] == '_' || module.IsRoot(dir)) {
			return fs.SkipDir
		}
		if p, err := build.ImportDir(dir, 0); err == nil && p.IsCommand() && len(p.GoFiles)+len(p.CgoFiles) > 0 {
			list = append(list, strings.TrimSuffix(prefix+"/"+name, "/."))
		}
		return nil
	})
	return list
}

// localCommands returns the directories of the main packages in the module around dir, which
// need not exist.
func localCommands(dir string) []string {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil
	}
	root, ok := module.Root(dir)
	if !ok {
		return nil
	}
	wd, err := os.Getwd()
	if err != nil {
		return nil
	}
	list := commands(root, filepath.ToSlash(root))
	for i, dir := range list {
		list[i] = module.Relative(wd, filepath.FromSlash(dir))
	}
	return list
}

// releasedCommands returns the main packages of the innermost module that could provide pkg
// at a version. The go command runs in dir.
func releasedCommands(ctx context.Context, dir, pkg, query string) []string {
	for ; pkg != "."; pkg = path.Dir(pkg) {
		if m, err := goenv.DecodeOne[module.Listed](module.Go(ctx, dir, "mod", "download", "-json", pkg+"@"+query)); err == nil {
			return commands(m.Dir, m.Path)
		}
	}
	return nil
}

// offer adds to an error about a program the main packages that may have been meant.
func offer(err error, program string, list []string) error {
	const most = 20
	if len(list) == 0 {
		return err
	}
	text := "the module has these main packages:"
	if near := spell.Nearest(program, list); near != "" && len(list) > 1 {
		text = "did you mean " + near + "? " + text
	}
	if len(list) > most+1 {
		list = append(list[:most:most], fmt.Sprintf("(and %d more)", len(list)-most))
	}
	return fmt.Errorf("%w\n%s\n\t%s", err, text, strings.Join(list, "\n\t"))
}
