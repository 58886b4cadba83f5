package module

import (
	"cmp"
	"context"
	"fmt"
	"go/version"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/internal/gobuild/packed"
	"github.com/ijongo/ijongo/internal/gobuild/shipped"
)

// Find finds the module around dir.
func Find(ctx context.Context, dir string) (*Build, error) {
	main, err := mainModule(ctx, dir)
	if err != nil {
		return nil, err
	}
	b := &Build{Main: main, env: goenv.From(ctx)}
	plan, err := shipped.For(ctx, main.Dir)
	if b.derived = plan.Dir; err != nil || b.derived != "" {
		return b, err
	}
	if b.work, err = modfiles.FindWorkspace(b.env, main.Dir); err != nil {
		return nil, err
	}
	if b.work != nil {
		return b, checkVendor(b.work)
	}
	b.vendored = usesVendor(b.env, main)
	return b, nil
}

// mainModule finds the module around dir.
func mainModule(ctx context.Context, dir string) (*Module, error) {
	gomod, err := findGoMod(dir)
	if err != nil {
		return nil, err
	}
	if err := checkGoVersion(gomod); err != nil {
		return nil, err
	}
	if err := goenv.From(ctx).RefuseOtherFiles(); err != nil {
		return nil, err
	}
	list, err := goenv.Decode[struct{ Path, Dir, GoVersion string }](Go(ctx, dir, "list", "-m", "-json"))
	if err != nil {
		return nil, fmt.Errorf("go list -m: %w", err)
	}
	for len(list) > 0 && !modfiles.Same(list[0].Dir, filepath.Dir(gomod)) { // a workspace has several
		list = list[1:]
	}
	if len(list) == 0 {
		return nil, fmt.Errorf("go list -m: no module has %s", gomod)
	}
	m := list[0]
	if m.Path == Runtime {
		return nil, fmt.Errorf("%s is never instrumented", Runtime)
	}
	if isCopy(m.Dir) {
		return nil, fmt.Errorf("%s is an instrumented copy already (instrument the original)", m.Dir)
	}
	runtime, err := RequiredRuntime(gomod)
	return &Module{Path: m.Path, Dir: m.Dir, Runtime: runtime, goVersion: m.GoVersion}, err
}

// RequiredRuntime returns the version of the runtime that a go.mod requires, or "". The go command may
// select another one, because of a replacement, a workspace or another module.
func RequiredRuntime(gomod string) (string, error) {
	f, err := modfiles.Parse(gomod)
	if err != nil {
		return "", err
	}
	return modfiles.Required(f, Runtime), nil
}

// IsRoot reports whether dir has a go.mod.
func IsRoot(dir string) bool {
	return fspath.Exists(filepath.Join(dir, "go.mod"))
}

// Root returns the directory of the module around dir, which is absolute and need not exist.
func Root(dir string) (root string, ok bool) {
	name := modfiles.Above(dir, "go.mod")
	return filepath.Dir(name), name != ""
}

func findGoMod(dir string) (string, error) {
	if _, err := os.Stat(dir); err != nil {
		return "", err
	}
	if name := modfiles.Above(dir, "go.mod"); name != "" {
		return name, nil
	}
	if work := modfiles.Above(dir, "go.work"); work != "" {
		return "", fmt.Errorf("%s is in none of the modules that %s uses (work on one at a time, in its directory)", dir, work)
	}
	return "", fmt.Errorf("%s is not in a module: no go.mod there or above", dir)
}

// checkGoVersion refuses a module that this program's type checker may not
// understand. A patch release does not change the language.
func checkGoVersion(gomod string) error {
	f, err := modfiles.Parse(gomod)
	if err != nil {
		return err
	}
	if f.Go == nil || !goenv.IsNewer("go"+f.Go.Version) {
		return nil
	}
	return annot.Errors{{
		Pos:  modfiles.Position(f, f.Go.Syntax),
		Msg:  fmt.Sprintf("module requires go %s, ijongo was built with %s", f.Go.Version, runtime.Version()),
		Hint: goenv.Reinstall("go" + f.Go.Version),
	}}
}

// Command returns a go command about the module around dir. It uses the workspace that the module is part of, if
// any, since one that is only further up would keep the go command from loading anything. It has the settings of the
// context, such as those of [With]. It first unpacks a harness's copy of the runtime, which a fresh clone has only as
// an archive. In a harness module it builds the server as its own module does.
func Command(ctx context.Context, dir string, args ...string) *exec.Cmd {
	if abs, err := filepath.Abs(dir); err == nil { // else the go command fails as well
		dir = abs
	}
	env := goenv.From(ctx)
	if root, ok := Root(dir); ok && isCopy(root) && env.Get("GOWORK") != "off" {
		env = env.With("GOWORK=") // it has a workspace of its own
	}
	unpacked := unpack(env, dir)
	env, followed := shipped.Env(env.Context(ctx), dir)
	if len(args) > 0 && args[0] == "env" { // which works in a module that does not load
		followed = nil
	}
	cmd := env.Command(ctx, dir, args...)
	cmd.Err = cmp.Or(cmd.Err, unpacked, followed)
	return cmd
}

// unpack unpacks the copies of the runtime that a go command in dir needs.
func unpack(env goenv.Env, dir string) (err error) {
	for _, root := range mainRoots(env, dir) {
		if err == nil && !isCopy(root) {
			err = packed.Unpack(root)
		}
	}
	return err
}

// mainRoots returns the directories of the modules whose replace lines apply to a go command in dir.
// That command reports what is wrong with a go.work.
func mainRoots(env goenv.Env, dir string) (roots []string) {
	if root, ok := Root(dir); ok {
		roots = append(roots, root)
	}
	name := cmp.Or(env.Get("GOWORK"), modfiles.Above(dir, "go.work"))
	if name == "off" || name == "" {
		return roots
	}
	text, _ := os.ReadFile(name)
	if f, err := modfile.ParseWork(name, text, nil); err == nil {
		for _, use := range f.Use {
			roots = append(roots, modfiles.Resolve(filepath.Dir(name), use.Path))
		}
	}
	return roots
}

// Go runs a [Command] and returns its output. The error is what it printed to standard error.
func Go(ctx context.Context, dir string, args ...string) ([]byte, error) {
	return goenv.Output(ctx, Command(ctx, dir, args...))
}

// Runner returns [Go] for one directory.
func Runner(ctx context.Context, dir string) func(args ...string) ([]byte, error) {
	return func(args ...string) ([]byte, error) { return Go(ctx, dir, args...) }
}

// checkVendor refuses a workspace that is built from its vendor folder.
func checkVendor(w *modfiles.Workspace) error {
	if fspath.Exists(filepath.Join(w.Dir, "vendor", "modules.txt")) {
		return fmt.Errorf("%s: a vendored workspace is not supported (set GOWORK=off to instrument the module alone)", w.Name)
	}
	return nil
}

// Patterns names the packages of nested modules by import path: the go
// command takes a path into a module for a pattern only if it is the main one.
func (b *Build) Patterns(ctx context.Context, in string, patterns []string) ([]string, error) {
	list := slices.Clone(patterns)
	for i, pattern := range list {
		if pattern != "." && !strings.HasPrefix(pattern, "./") && !strings.HasPrefix(pattern, "../") && !filepath.IsAbs(pattern) {
			continue
		}
		folder, rest, tree := strings.Cut(pattern, "/...")
		dir := modfiles.Resolve(in, folder)
		gomod, err := findGoMod(dir)
		if err != nil || modfiles.Same(filepath.Dir(gomod), b.Main.Dir) || !fspath.Within(b.Main.Dir, dir) {
			continue
		}
		f, err := modfiles.Parse(gomod)
		if err != nil {
			return nil, err
		}
		if f.Module == nil || !requires(ctx, in, f.Module.Mod.Path, filepath.Dir(gomod)) {
			return nil, fmt.Errorf("%s is in a module of its own, which the build of %s does not have (go to %s and instrument from there)",
				pattern, b.Main.Path, filepath.Dir(gomod))
		}
		list[i] = strings.TrimSuffix(f.Module.Mod.Path+"/"+fromFolder(filepath.Dir(gomod), dir), "/.")
		if tree {
			list[i] += "/..." + rest
		}
	}
	return list, nil
}

// requires reports whether the build list, seen from a folder, has the module in
// another one.
func requires(ctx context.Context, in, path, dir string) bool {
	out, err := Go(ctx, in, "list", "-m", "-f", "{{.Dir}}", path)
	return err == nil && modfiles.Same(strings.TrimSpace(string(out)), dir)
}

// usesVendor reports whether the go command builds the module from its vendor
// folder: it does by itself since go 1.14, unless told not to.
func usesVendor(env goenv.Env, m *Module) bool {
	if !modfiles.HasVendor(m.Dir) {
		return false
	}
	if mode := env.Flag("mod"); mode != "" {
		return mode == "vendor"
	}
	return m.goVersion != "" && version.Compare("go"+m.goVersion, "go1.14") >= 0
}
