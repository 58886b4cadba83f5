package scaffold

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"

	"github.com/ijongo/ijongo/internal/base/packed"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/module"
	ijon "github.com/ijongo/ijongo/runtime"
)

// requireRuntime makes the go.mod in dir use the runtime of this command: the release with that
// version if there is one, or else source, the checkout in which the command was built. An archive of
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
		if err := packRuntime(dir, source); err != nil {
			return err
		}
		edit = append(edit, "-replace="+module.Runtime+"=./"+packed.Dir)
		if source != "" {
			edit = append(edit, "-replace="+linearizable+"=./"+packed.Dir+"/linearizable")
		}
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

// packRuntime writes the archive of the module in dir, without tests. Only a checkout has [linearizable].
func packRuntime(dir, source string) error {
	trees := map[string]fs.FS{"": ijon.Files}
	if source != "" {
		trees["linearizable/"] = os.DirFS(filepath.Join(source, "..", "linearizable"))
	}
	files := map[string][]byte{"go.mod": []byte("module " + module.Runtime + "\n\ngo 1.17\n")}
	for prefix, tree := range trees {
		err := fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() && !strings.HasSuffix(name, "_test.go") {
				files[prefix+name], err = fs.ReadFile(tree, name)
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return packed.Write(dir, files)
}
