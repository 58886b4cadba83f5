package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/shipped"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/limits"
)

// passive are the commands that neither compile nor run anything.
var passive = map[string]bool{"version": true, "completion": true, "status": true, "cover": true, "merge": true}

// adapt returns the context in which a command runs on this host.
func adapt(ctx context.Context, bundled bool, stderr io.Writer) (context.Context, error) {
	ctx = shipped.Remember(ctx)
	ctx = goenv.WithWarnings(ctx, func(text string) { logTo(stderr, "%s", text) })
	env := goenv.From(ctx).With(fitCPUs(stderr)...)
	if runtime.GOOS != "linux" || bundled { // a bundle needs no caches
		return env.Context(ctx), nil
	}
	if temp := os.TempDir(); crash.Noexec(temp) {
		logTo(stderr, "the temporary directory %s is mounted noexec, so tests that are built there cannot run (TMPDIR names another)", temp)
	}
	caches, err := spareCaches(ctx, stderr)
	return env.With(caches...).Context(ctx), err
}

// What one job of the compiler or the linker, and one process of a test, are assumed to need.
var (
	buildNeed = limits.Amount{Memory: 512 << 20, Tasks: 32}
	testNeed  = limits.Amount{Memory: 128 << 20, Tasks: 24}
)

// fitCPUs makes this process use no more CPUs than the host's other limits can keep busy, and returns
// the variable that does so for the go command. Go itself heeds only the limit on CPU time.
func fitCPUs(stderr io.Writer) (env []string) {
	free, all := limits.Host().Free(), runtime.GOMAXPROCS(0)
	n := free.Fit(all, buildNeed)
	if n == all || os.Getenv("GOMAXPROCS") != "" {
		return nil
	}
	logTo(stderr, "the host's limits leave %v: using %d of %d CPUs (GOMAXPROCS overrides this)", free, n, all)
	runtime.GOMAXPROCS(n)
	return []string{fmt.Sprint("GOMAXPROCS=", n)}
}

// spareCaches returns the variables that move the caches to the temporary directory, if the user
// has no home to write to: in a container with an arbitrary user, or with a read-only root.
func spareCaches(ctx context.Context, stderr io.Writer) (env []string, err error) {
	if dir, err := goenv.From(ctx).CacheDir(); err == nil && posix.CanCreate(filepath.Join(dir, "ijongo")) {
		return nil, nil
	}
	dir := filepath.Join(os.TempDir(), fmt.Sprint("ijongo-cache-", os.Getuid()))
	if dir, err = filepath.Abs(dir); err == nil {
		err = os.MkdirAll(dir, 0o700)
	}
	// What lies there is compiled into the user's programs.
	if info, statErr := os.Lstat(dir); err == nil && (statErr != nil || !posix.Private(info)) {
		err = fmt.Errorf("%s is not a private directory of this user", dir)
	}
	if err != nil {
		return nil, fmt.Errorf("ijongo: no directory for caches: %w (set XDG_CACHE_HOME to a writable one)", err)
	}
	logTo(stderr, "the user's cache directory is not writable: using %s (XDG_CACHE_HOME names another)", dir)
	env = []string{"XDG_CACHE_HOME=" + dir}
	// Without a go command, the first step that needs one says so.
	out, _ := goenv.From(ctx).With(env...).With("GOTOOLCHAIN=local").Go(ctx, "", "env", "GOMODCACHE")
	modules := strings.TrimSpace(string(out))
	if !fspath.Exists(modules) && (modules == "" || !posix.CanCreate(modules)) { // one that exists may be complete
		env = append(env, "GOPATH="+filepath.Join(dir, "go"))
	}
	return env, nil
}
