package scaffold

import (
	"context"
	"os"
	"path/filepath"
	"reflect"
	"runtime"

	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/module"
	ijon "github.com/ijongo/ijongo/runtime"
)

// runtimeCopy is where the runtime goes if it has no version, and no checkout that a clone would have.
const runtimeCopy = "_ijongo"

// requireRuntime makes the go.mod in dir use the runtime of this command: the release with that
// version if there is one, or else source, the checkout in which the command was built. A copy of
// the sources in the command stands in for a checkout that is gone, or outside the repository of dir.
func requireRuntime(ctx context.Context, dir, version, source string) error {
	edit := []string{"mod", "edit", "-require=" + module.Runtime + "@v0.0.0"}
	top, inRepository := revision.Top(dir)
	switch {
	case version != "":
		edit[2] = "-require=" + module.Runtime + "@" + version
	case source != "" && (!inRepository || within(top, source)):
		edit = append(edit, "-replace="+module.Runtime+"="+module.Relative(dir, source),
			"-replace="+linearizable+"="+module.Relative(dir, filepath.Join(source, "..", "linearizable")))
	default:
		if err := copyRuntime(filepath.Join(dir, runtimeCopy)); err != nil {
			return err
		}
		edit = append(edit, "-replace="+module.Runtime+"=./"+runtimeCopy)
		if source == "" {
			break
		}
		if err := os.CopyFS(filepath.Join(dir, runtimeCopy, "linearizable"), os.DirFS(filepath.Join(source, "..", "linearizable"))); err != nil {
			return err
		}
		edit = append(edit, "-replace="+linearizable+"=./"+runtimeCopy+"/linearizable")
	}
	_, err := module.Go(ctx, dir, edit...)
	return err
}

// linearizable is the module that the register workload needs.
const linearizable = "github.com/ijongo/ijongo/linearizable"

// checkout returns the directory from which the runtime in this command was compiled, or ""
// if that is gone or was trimmed.
func checkout() string {
	f := runtime.FuncForPC(reflect.ValueOf(ijon.Declare).Pointer())
	file, _ := f.FileLine(f.Entry())
	dir := filepath.Dir(file)
	if !module.IsRoot(dir) || !filepath.IsAbs(dir) {
		return ""
	}
	return dir
}

func copyRuntime(dir string) error {
	if err := os.CopyFS(dir, ijon.Files); err != nil {
		return err
	}
	return create(filepath.Join(dir, "go.mod"), "module "+module.Runtime+"\n\ngo 1.17\n")
}
