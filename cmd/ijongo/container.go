package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/command/container"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// hostOS and hostArch are variables for tests.
var hostOS, hostArch = runtime.GOOS, runtime.GOARCH

// checkPlatform refuses the commands that cannot work on this host, before they have any effect.
// The others find out when they build a target.
func checkPlatform(name string) error {
	if hostOS == "windows" && name != "version" && name != "completion" {
		return fmt.Errorf("ijongo %s: no command runs on Windows, and %w", name, simulator.ErrPlatform)
	}
	return nil
}

// withContainer adds the command that does the same in a container to an error for lack of Linux.
func withContainer(ctx context.Context, err error, args []string) error {
	if hostOS == "linux" || !errors.Is(err, simulator.ErrPlatform) {
		return err
	}
	dir, wdErr := os.Getwd()
	if wdErr != nil {
		return errors.Join(err, wdErr)
	}
	install := installationOf(buildInfo())
	what := "the same"
	if install.what != "" {
		what += " with " + install.what + ","
	}
	if hostOS == "windows" {
		what += " from PowerShell"
	}
	settings, cache, unread := goSettings(ctx)
	if unread != nil {
		err = errors.Join(err, fmt.Errorf("ijongo: the container gets none of your Go settings: %w", unread))
	}
	in := container.Invocation{
		GOOS: hostOS, UID: os.Getuid(), GID: os.Getgid(), Dir: dir, Settings: settings, ModCache: cache,
		Install: install.script, Args: args, Exists: fspath.Exists,
	}
	m := &mounter{Invocation: &in}
	m.addModule(ctx, dir, writable)
	m.addArgs(ctx)
	m.addSettings()
	if cache != "" { // the container downloads into it
		m.add(cache, writable)
	}
	m.passEnvironment()
	in.Go = containerGo(m.modules, goenv.From(ctx).Get("GOTOOLCHAIN"))
	return &containerError{err, what, in.Command(), m.withheld}
}

// firstEnviron is the environment of the shell. A command that has opened a bucket has removed the secrets from its own.
var firstEnviron = os.Environ()

var namesBucket = regexp.MustCompile(`(^|=)s3://`)

var (
	// ofRuns matches the variables that ijongo, or Go's runtime, reads in any run.
	ofRuns = regexp.MustCompile(`^(IJONGO_.*|GITHUB_RUN_ID|SLURM_ARRAY_.*|GODEBUG|GOGC|GOMAXPROCS|GOMEMLIMIT|GORACE|GOTRACEBACK|TZ)$`)

	// ofHost matches the variables whose values would be wrong in a container, or that the line sets itself.
	ofHost = regexp.MustCompile(`^(HOME|HOSTNAME|LOGNAME|PATH|PWD|SHELL|TE?MP|TMPDIR|USER|(DOCKER|SSH|XDG)_.*|` +
		`GO(ARCH|BIN|CACHE|ENV|MODCACHE|OS|PATH|ROOT|TMPDIR|TOOLCHAIN))$`)
)

// passEnvironment gives the container the variables that ijongo or the mounted modules read, and the user's
// configuration for AWS if the command names a bucket.
func (m *mounter) passEnvironment() {
	needsAWS := slices.ContainsFunc(m.Args, namesBucket.MatchString)
	read := variablesBelow(m.modules)
	for _, variable := range firstEnviron {
		name, value, _ := strings.Cut(variable, "=")
		isAWS := needsAWS && strings.HasPrefix(name, "AWS_")
		if isAWS || ofRuns.MatchString(name) || slices.Contains(read, name) && !ofHost.MatchString(name) {
			m.Variables = append(m.Variables, name)
		}
		if isAWS && (strings.HasSuffix(name, "_FILE") || name == "AWS_CA_BUNDLE") {
			m.addInput(m.pathOf(value))
		}
	}
	home, err := os.UserHomeDir()
	if dir := filepath.Join(home, ".aws"); needsAWS && err == nil && fspath.IsDir(dir) {
		m.AWSDir = dir
	}
}

// variablesBelow returns the names of the variables that the packages in and below some directories read. It leaves
// what it cannot read to the build.
func variablesBelow(roots []string) (names []string) {
	for _, root := range ordered.Distinct(roots) {
		if hasHome(root) && !fspath.Exists(filepath.Join(root, "go.mod")) {
			continue
		}
		_ = fs.WalkDir(os.DirFS(root), ".", func(dir string, d fs.DirEntry, err error) error {
			if err != nil || !d.IsDir() {
				return nil
			}
			if dir != "." && (modfiles.IsHidden(d.Name()) || d.Name() == "testdata") {
				return fs.SkipDir
			}
			read, _ := (&build.Package{Dir: filepath.Join(root, dir)}).Variables()
			names = append(names, read...)
			return nil
		})
	}
	return names
}

// goSettings returns what the user has set in the environment or with go env -w, and the module cache if it exists.
func goSettings(ctx context.Context) (changed map[string]string, cache string, err error) {
	env := goenv.From(ctx).With("GOTOOLCHAIN=local")
	if changed, err = goenv.DecodeOne[map[string]string](env.Go(ctx, "", "env", "-changed", "-json")); err != nil {
		return nil, "", err
	}
	changed["GOWORK"] = env.Get("GOWORK") // go env has the file that it finds
	out, err := env.Go(ctx, "", "env", "GOMODCACHE")
	if dir := strings.TrimSpace(string(out)); fspath.IsDir(dir) {
		cache = dir
	}
	return changed, cache, err
}

// A containerError has a command that is printed as it is, after the error.
type containerError struct {
	error
	what, command string
	withheld      string // see mounter
}

func (e *containerError) Unwrap() error { return e.error }

func (e *containerError) hint() string {
	text := fmt.Sprintf("This does %s in a container:\n\n    %s\n", e.what, e.command)
	text += "\nIf you use private modules, run go mod download first: the container shares your module cache, but not your keys.\n"
	if e.withheld != "" {
		text += fmt.Sprintf("\nThe container does not get all of %s, so it cannot keep results there. Work in a directory below it.\n", quote.Line(e.withheld))
	}
	if hostArch == "arm64" {
		text += "\nOn arm64 hosts such as Apple silicon, C code is not simulated: it uses the container's files and clock.\n" +
			"Test a server that needs cgo on Linux for amd64, such as in CI.\n"
	}
	return text
}
