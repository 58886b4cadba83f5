package module

import (
	"cmp"
	"context"
	"fmt"
	"go/token"
	"go/version"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/base/packed"
)

// Find finds the module around dir.
func Find(ctx context.Context, dir string) (*Build, error) {
	main, err := mainModule(ctx, dir)
	if err != nil {
		return nil, err
	}
	b := &Build{Main: main, env: goenv.From(ctx)}
	if b.work, err = findWorkspace(b.env, main.Dir); err != nil {
		return nil, err
	}
	if b.work != nil {
		return b, b.work.checkVendor()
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
	list, err := goenv.Decode[struct{ Path, Dir, GoMod, GoVersion string }](Go(ctx, dir, "list", "-m", "-json"))
	if err != nil {
		return nil, fmt.Errorf("go list -m: %w", err)
	}
	for len(list) > 0 && !sameFile(list[0].GoMod, gomod) { // a workspace has several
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
// select another one, because of a replacement, a workspace or another module. If the requirement names no
// release and the module has its own copy of the runtime, the result is the version of that copy.
func RequiredRuntime(gomod string) (string, error) {
	f, err := parseGoMod(gomod)
	if err != nil {
		return "", err
	}
	for _, r := range f.Require {
		if r.Mod.Path != Runtime {
			continue
		}
		unnamed := r.Mod.Version == noVersion || r.Mod.Version == lowest
		if unnamed && leadsTo(f, &Module{Path: Runtime, at: packed.Dir}) {
			copied, err := packed.Version(filepath.Dir(gomod))
			return cmp.Or(copied, r.Mod.Version), err
		}
		return r.Mod.Version, nil
	}
	return "", nil
}

// IsRoot reports whether dir has a go.mod.
func IsRoot(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return err == nil
}

// Root returns the directory of the module around dir, which is absolute and need not exist.
func Root(dir string) (root string, ok bool) {
	name := above(dir, "go.mod")
	return filepath.Dir(name), name != ""
}

func findGoMod(dir string) (string, error) {
	if _, err := os.Stat(dir); err != nil {
		return "", err
	}
	if name := above(dir, "go.mod"); name != "" {
		return name, nil
	}
	if work := above(dir, "go.work"); work != "" {
		return "", fmt.Errorf("%s is in none of the modules that %s uses (work on one at a time, in its directory)", dir, work)
	}
	return "", fmt.Errorf("%s is not in a module: no go.mod there or above", dir)
}

// checkGoVersion refuses a module that this program's type checker may not
// understand.
func checkGoVersion(gomod string) error {
	f, err := parseGoMod(gomod)
	if err != nil {
		return err
	}
	if f.Go == nil || version.Compare("go"+f.Go.Version, languageOf(runtime.Version())) <= 0 {
		return nil
	}
	return annot.Errors{{
		Pos:  modPosition(gomod, f.Go.Syntax),
		Msg:  fmt.Sprintf("module requires go %s, ijongo was built with %s", f.Go.Version, runtime.Version()),
		Hint: "reinstall ijongo with a newer Go",
	}}
}

// languageOf strips what a custom toolchain may add to its version.
func languageOf(v string) string {
	v, _, _ = strings.Cut(v, " ")
	return v
}

func parseGoMod(name string) (*modfile.File, error) {
	src, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	return modfile.Parse(name, src, nil)
}

func modPosition(name string, line *modfile.Line) token.Position {
	return token.Position{Filename: name, Line: line.Start.Line, Column: line.Start.LineRune}
}

// Env is the environment of go commands about the module around dir: with
// the workspace that it is part of, if any. One that is only further up
// would keep the go command from loading anything.
func Env(dir string) []string { return Command(context.Background(), dir).Env }

// Command returns a go command about the module around dir. It has the environment of [Env], with
// the settings of the context, such as those of [With]. It first unpacks a harness's copy of the runtime,
// which a fresh clone has only as an archive.
func Command(ctx context.Context, dir string, args ...string) *exec.Cmd {
	if abs, err := filepath.Abs(dir); err == nil { // else the go command fails as well
		dir = abs
	}
	env := goenv.From(ctx)
	switch w, err := findWorkspace(env, dir); {
	case above(dir, "go.mod") == "": // perhaps the root of a workspace
	case err != nil: // the go command says the same, with more words
	case w != nil:
		env = env.With("GOWORK=" + w.name)
	default:
		env = env.With("GOWORK=off")
	}
	cmd := env.Command(ctx, dir, args...)
	for _, root := range mainRoots(env, dir) {
		if cmd.Err == nil && !isCopy(root) {
			cmd.Err = packed.Unpack(root)
		}
	}
	return cmd
}

// mainRoots returns the directories of the modules whose replace lines apply to a go command in dir.
// That command reports what is wrong with a go.work.
func mainRoots(env goenv.Env, dir string) (roots []string) {
	if root, ok := Root(dir); ok {
		roots = append(roots, root)
	}
	name := cmp.Or(env.Get("GOWORK"), above(dir, "go.work"))
	if name == "off" || name == "" {
		return roots
	}
	text, _ := os.ReadFile(name)
	if f, err := modfile.ParseWork(name, text, nil); err == nil {
		w := workspace{dir: filepath.Dir(name)}
		for _, use := range f.Use {
			roots = append(roots, w.path(use.Path))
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

// findWorkspace finds the workspace of the module around dir. It is nil
// without one.
func findWorkspace(env goenv.Env, dir string) (*workspace, error) {
	gomod, err := findGoMod(dir)
	if err != nil {
		return nil, nil // so there is no module to be part of one
	}
	name := env.Get("GOWORK")
	switch {
	case name == "off":
		return nil, nil
	case name == "" || isCopy(filepath.Dir(gomod)): // which has a workspace of its own
		if name = above(filepath.Dir(gomod), "go.work"); name == "" {
			return nil, nil
		}
	}
	src, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	f, err := modfile.ParseWork(name, src, nil)
	if err != nil {
		return nil, err
	}
	w := &workspace{filepath.Dir(name), name, f}
	for _, u := range f.Use {
		if sameFile(w.path(u.Path), filepath.Dir(gomod)) {
			return w, nil
		}
	}
	return nil, nil
}

// above finds a file in dir or the nearest folder above that has one.
func above(dir, base string) string {
	for ; ; dir = filepath.Dir(dir) {
		name := filepath.Join(dir, base)
		if info, err := os.Stat(name); err == nil && !info.IsDir() {
			return name
		}
		if dir == filepath.Dir(dir) {
			return ""
		}
	}
}

func sameFile(a, b string) bool {
	x, err := os.Stat(a)
	if err != nil {
		return false
	}
	y, err := os.Stat(b)
	return err == nil && os.SameFile(x, y)
}

// checkVendor refuses a workspace that is built from its vendor folder.
func (w *workspace) checkVendor() error {
	if _, err := os.Stat(filepath.Join(w.dir, "vendor", "modules.txt")); err == nil {
		return fmt.Errorf("%s: a vendored workspace is not supported (set GOWORK=off to instrument the module alone)", w.name)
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
		dir := folder
		if !filepath.IsAbs(dir) {
			dir = filepath.Join(in, filepath.FromSlash(dir))
		}
		gomod, err := findGoMod(dir)
		if err != nil || sameFile(filepath.Dir(gomod), b.Main.Dir) || !inside(b.Main.Dir, dir) {
			continue
		}
		f, err := parseGoMod(gomod)
		if err != nil {
			return nil, err
		}
		if f.Module == nil || !requires(ctx, in, f.Module.Mod.Path, filepath.Dir(gomod)) {
			return nil, fmt.Errorf("%s is in a module of its own, which the build of %s does not have (go to %s and instrument from there)",
				pattern, b.Main.Path, filepath.Dir(gomod))
		}
		rel, err := filepath.Rel(filepath.Dir(gomod), dir)
		if err != nil {
			return nil, err
		}
		list[i] = strings.TrimSuffix(f.Module.Mod.Path+"/"+filepath.ToSlash(rel), "/.")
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
	return err == nil && sameFile(strings.TrimSpace(string(out)), dir)
}

// usesVendor reports whether the go command builds the module from its vendor
// folder: it does by itself since go 1.14, unless told not to.
func usesVendor(env goenv.Env, m *Module) bool {
	if info, err := os.Stat(filepath.Join(m.Dir, "vendor")); err != nil || !info.IsDir() {
		return false
	}
	if mode := env.Flag("mod"); mode != "" {
		return mode == "vendor"
	}
	return m.goVersion != "" && version.Compare("go"+m.goVersion, "go1.14") >= 0
}
