package gotest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Config says what to test.
type Config struct {
	Args
	Dir         string   // the folder; empty is .ijongo/test in the root of the module
	Annotations []string // sidecar files; nil is every *.ijon file in the folders of the packages
	Programs    []string // main packages that the clusters of the tests run; sidecars may annotate what they import
	Buggify     uint64   // the seed of the buggify annotations; with 0 none fires

	Stdout, Stderr io.Writer // of go test
	Logf           func(format string, args ...any)
	Warn           func(*manifest.Manifest) // gets what was instrumented, before the tests run
}

// A Result is the end of a run.
type Result struct {
	Code    int            // exit code of go test
	Tested  []string       // import paths of the packages
	Path    string         // of the profile
	Profile *cover.Profile // nil if no test binary ran; the file is then as it was
}

// DefaultDir is the folder of the results in the root of a module.
const DefaultDir = results.Home + "/test"

// Run instruments, runs the tests, and writes their coverage. Failing tests are
// not an error.
func Run(ctx context.Context, c Config) (*Result, error) {
	wd, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	if wd, c.Packages, err = module.Anchor(ctx, wd, c.Packages); err != nil {
		return nil, err
	}
	m, err := module.Find(ctx, wd)
	if err != nil {
		return nil, err
	}
	if c.Dir == "" {
		c.Dir = filepath.Join(m.Main.Dir, filepath.FromSlash(DefaultDir))
	}
	if c.Dir, err = filepath.Abs(c.Dir); err != nil {
		return nil, err
	}
	if err := results.Claim(c.Dir, ""); err != nil {
		return nil, err
	}
	if err := results.Make(c.Dir); err != nil {
		return nil, err
	}
	lock, err := c.lock(ctx)
	if err != nil {
		return nil, err
	}
	defer lock.Close()
	r := runner{Config: c, wd: wd, module: m, copy: filepath.Join(c.Dir, "copy"), raw: filepath.Join(c.Dir, "raw")}
	if err := r.find(ctx); err != nil {
		return nil, err
	}
	copied, err := r.instrument(ctx)
	if err != nil {
		return nil, err
	}
	defer copied.Release()
	code, err := r.test(ctx, copied)
	if code == 0 && err == nil {
		err = copied.NoteVetted(r.Flags)
	}
	if err := errors.Join(err, r.removeSource()); err != nil {
		return nil, err
	}
	return r.collect(code)
}

// lock waits until no other tests run in the directory. It polls, because an interrupt does not end a blocked flock.
func (c *Config) lock(ctx context.Context) (*os.File, error) {
	busy := errors.New("waiting for the tests that are running in this directory (-dir names another)")
	for first := true; ; first = false {
		f, err := results.Lock(c.Dir, busy)
		if !errors.Is(err, busy) {
			return f, err
		}
		if first {
			c.Logf("%v", err)
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
	}
}

type runner struct {
	Config
	wd     string // where the patterns are resolved
	module *module.Build
	copy   string
	raw    string
	tested []string // import paths
	dirs   []string // of the same packages
}

func (r *runner) instrument(ctx context.Context) (_ *build.TestCopy, err error) {
	sidecars := r.Annotations
	if sidecars == nil {
		if sidecars, err = r.beside(); err != nil {
			return nil, err
		}
	}
	c := rewrite.Config{
		Dir: r.wd, Patterns: r.Packages, Modules: []string{r.module.Main.Path}, Sidecars: sidecars, Programs: r.Programs,
		Out: r.copy, Tests: true, Counts: true, Share: true, Overlay: !r.Has("coverpkg"), Target: ijon.Files,
	}
	copied, err := build.CopyForTests(ctx, r.module, c, func() { r.Logf("instrumenting %s", strings.Join(r.Packages, " ")) })
	if err != nil {
		return nil, err
	}
	m := copied.Manifest
	r.Warn(m)
	if r.Buggify != 0 && slices.ContainsFunc(m.Annotations, func(a manifest.Annotation) bool { return a.Verb == probe.VerbBuggify }) {
		r.Logf("buggify with seed %d (-buggify N takes another, 0 none)", r.Buggify)
	}
	return copied, nil
}

// find lists the packages to test.
func (r *runner) find(ctx context.Context) error {
	out, err := module.Go(ctx, r.wd, append([]string{"list", "-find", "-f", "{{.ImportPath}} {{.Dir}}", "--"}, r.Packages...)...)
	if err != nil {
		return err
	}
	for line := range strings.Lines(string(out)) {
		path, dir, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		r.tested, r.dirs = append(r.tested, path), append(r.dirs, dir)
	}
	return nil
}

// beside lists the annotation files in the folders of the packages.
func (r *runner) beside() (list []string, err error) {
	for _, dir := range r.dirs {
		found, err := buildid.Sidecars(dir)
		if err != nil {
			return nil, err
		}
		list = append(list, found...)
	}
	return list, nil
}

// test runs go test in the folder of the copy that corresponds to the current
// folder.
func (r *runner) test(ctx context.Context, copied *build.TestCopy) (code int, err error) {
	if err := os.RemoveAll(r.raw); err != nil {
		return 0, err
	}
	if err := os.Mkdir(r.raw, 0o777); err != nil {
		return 0, err
	}
	dir, err := r.inCopy(r.wd)
	if err != nil {
		return 0, err
	}
	env := goenv.From(ctx)
	args := append([]string{"test"}, r.keepBinaries(env, copied.Binaries)...)
	if copied.IsVetted(r.Flags) { // the go command would look up the results of vet for every dependency
		args = append(args, "-vet=off")
	}
	if !r.Has("count") {
		args = append(args, "-count=1") // a result from the cache covers nothing
	}
	placing, err := r.outputFlags(env)
	if err != nil {
		return 0, err
	}
	args = slices.Concat(args, r.Flags, placing)
	for _, p := range r.Packages {
		if filepath.IsAbs(p) {
			if p, err = r.inCopy(p); err != nil {
				return 0, err
			}
		}
		args = append(args, p)
	}
	if overlay := module.OverlayFlags(r.copy); overlay != nil { // also for a test that runs the go command
		env = env.WithFlags(overlay...)
	}
	cmd := module.Command(env.Context(ctx), dir, append(args, r.Rest...)...)
	cmd.Env = append(cmd.Env, "IJONGO_COVERDIR="+r.raw, fmt.Sprintf("%s=%d", probe.EnvBuggify, r.Buggify))
	cmd.Stdout, cmd.Stderr = r.Stdout, r.Stderr
	// An interrupt ends the tests along with the go command.
	cmd.SysProcAttr = posix.OwnGroup()
	cmd.Cancel = func() error { return posix.Kill(-cmd.Process.Pid, syscall.SIGTERM) }
	cmd.WaitDelay = 5 * time.Second
	err = cmd.Run()
	if ctx.Err() != nil {
		return 0, ctx.Err()
	}
	if exit := new(exec.ExitError); errors.As(err, &exit) {
		return exit.ExitCode(), nil
	}
	return 0, err
}

// keepBinaries returns the flags with which go test leaves its binaries in a directory, and links only those
// that are out of date. It returns none if two would have the same name, or if a profile needs its binary beside it.
func (r *runner) keepBinaries(env goenv.Env, dir string) []string {
	names := ordered.Map(r.tested, func(p string) string { return path.Base(majorVersion.ReplaceAllString(p, "")) })
	if len(ordered.Distinct(names)) < len(r.tested) || r.profiles(env) {
		return nil
	}
	flags := []string{"-o=" + dir + string(filepath.Separator)}
	if !r.Has("ldflags") && env.Flag("ldflags") == "" {
		flags = append(flags, "-ldflags=-s -w") // as go test does without -o
	}
	return flags
}

// majorVersion matches the end of an import path that the go command leaves out of the name of a binary.
var majorVersion = regexp.MustCompile(`/v([2-9]|[1-9][0-9]+)$`)

// removeSource removes the Go files of the copy, which gofmt -l would list. The copy cannot be in the user's cache
// instead, because tests may look for the repository around them.
func (r *runner) removeSource() error {
	return filepath.WalkDir(r.copy, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && filepath.Ext(path) == ".go" {
			err = os.Remove(path)
		}
		if errors.Is(err, fs.ErrPermission) { // a test has made the directory
			return nil
		}
		return err
	})
}

// inCopy returns the folder of the copy that corresponds to a folder of the module.
func (r *runner) inCopy(path string) (string, error) {
	abs, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	if abs, err = filepath.EvalSymlinks(abs); err != nil {
		return "", err
	}
	root, err := filepath.EvalSymlinks(r.module.Main.Dir)
	if err != nil {
		return "", err
	}
	rel, err := filepath.Rel(root, abs)
	if err != nil || !filepath.IsLocal(rel) {
		return "", fmt.Errorf("%s is not in module %s", path, r.module.Main.Path)
	}
	return filepath.Join(r.copy, rel), nil
}

// collect writes the profile of the tests.
func (r *runner) collect(code int) (*Result, error) {
	res := &Result{Code: code, Tested: r.tested, Path: filepath.Join(r.Dir, cover.FileName)}
	left, err := os.ReadDir(r.raw)
	if err != nil || len(left) == 0 {
		return res, err
	}
	p, err := cover.ReadRaw(r.raw, filepath.Join(r.copy, "manifest.json"))
	if err != nil {
		return nil, err
	}
	res.Profile = p
	return res, p.WriteFile(res.Path)
}
