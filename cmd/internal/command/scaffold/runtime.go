package scaffold

import (
	"context"
	"path/filepath"
	"reflect"
	"runtime"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/packed"
	"github.com/ijongo/ijongo/internal/gobuild/shipped"
	"github.com/ijongo/ijongo/rewrite/module"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Runtime is the runtime module of this command.
type Runtime struct {
	Version   string
	Published bool // the command was built from a download, so a harness can download it too
}

// UpdateRuntime makes the harness module in root use r in place of the runtime that it has, or has lost.
func UpdateRuntime(ctx context.Context, root string, r Runtime) error {
	ctx = shipped.Ignore(ctx)
	_, replaced, err := replacedByDirs(root)
	if err != nil {
		return err
	}
	if err := packed.Remove(root); err != nil {
		return err
	}
	ctx = goenv.From(ctx).With("GOWORK=off").Context(ctx)
	edit := []string{"mod", "edit", "-droprequire=" + packed.API, "-dropreplace=" + module.Runtime}
	for _, old := range replaced {
		if !fspath.Within(packed.Dir, old.New.Path) {
			continue
		}
		edit = append(edit, "-dropreplace="+old.Old.String(), "-droprequire="+old.Old.Path)
	}
	if _, err := module.Go(ctx, root, edit...); err != nil {
		return err
	}
	if err := requireRuntime(ctx, root, r, checkout()); err != nil {
		return err
	}
	// The tests of a dependency may need a module that is gone. go list reports what the harness itself lacks.
	if _, err := module.Go(ctx, root, "mod", "tidy", "-e"); err != nil {
		return err
	}
	_, err = module.Go(ctx, root, "list", "-mod=readonly", "-deps", "-test", "./...")
	return err
}

// requireRuntime makes the go.mod in dir require r. If r is not published, its code comes from a packed copy, or
// from source, the checkout in which the command was built, if that is in the repository of dir.
func requireRuntime(ctx context.Context, dir string, r Runtime, source string) error {
	edit := []string{"mod", "edit", "-require=" + module.Runtime + "@" + r.Version}
	switch top, inRepository := revision.Top(dir); {
	case r.Published:
	case source != "" && inRepository && fspath.Within(top, source):
		edit = append(edit, "-replace="+module.Runtime+"="+module.Relative(dir, source))
	default:
		edit = append(edit, "-replace="+module.Runtime+"=./"+packed.Dir,
			"-require="+packed.API+"@v0.0.0", "-replace="+packed.API+"=./"+packed.APIDir)
		if err := packed.Write(dir, packed.Runtime{Version: r.Version, Files: ijon.Files}); err != nil {
			return err
		}
	}
	_, err := module.Go(ctx, dir, edit...)
	return err
}

// checkout returns the directory from which the runtime in this command was compiled, or ""
// if that is gone or was trimmed.
func checkout() string {
	f := runtime.FuncForPC(reflect.ValueOf(probe.Declare).Pointer())
	file, _ := f.FileLine(f.Entry())
	dir := filepath.Dir(file)
	if !module.IsRoot(dir) || !filepath.IsAbs(dir) {
		return ""
	}
	return dir
}
