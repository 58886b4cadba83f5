package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/command/container"
	"github.com/ijongo/ijongo/simulator"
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
		Install: install.script, Args: args, Exists: exists,
	}
	// Settings name paths too, such as a proxy of files.
	named := strings.FieldsFunc(settings["GOPROXY"], func(r rune) bool { return r == ',' || r == '|' })
	named = append(named, strings.Fields(settings["GOFLAGS"])...)
	named = append(named, passEnvironment(&in)...)
	in.Mounts, in.Git = containerMounts(ctx, dir, append(placesOf(dir, args), placesOf(dir, named)...))
	in.Go = containerGo(in.Mounts)
	if cache != "" {
		in.Mounts = append(in.Mounts, cache)
	}
	return &containerError{err, what, in.Command()}
}

// firstEnviron is the environment of the shell. A command that has opened a bucket has removed the secrets from its own.
var firstEnviron = os.Environ()

var namesBucket = regexp.MustCompile(`(^|=)s3://`)

// passEnvironment gives the container the variables of ijongo, and the user's configuration for AWS if the command
// names a bucket. It returns the files that this configuration names.
func passEnvironment(in *container.Invocation) (files []string) {
	needsAWS := slices.ContainsFunc(in.Args, namesBucket.MatchString)
	for _, variable := range firstEnviron {
		name, value, _ := strings.Cut(variable, "=")
		isAWS := needsAWS && strings.HasPrefix(name, "AWS_")
		if isAWS || strings.HasPrefix(name, "IJONGO_") {
			in.Variables = append(in.Variables, name)
		}
		if isAWS && (strings.HasSuffix(name, "_FILE") || name == "AWS_CA_BUNDLE") {
			files = append(files, value)
		}
	}
	home, err := os.UserHomeDir()
	if dir := filepath.Join(home, ".aws"); needsAWS && err == nil && isDirectory(dir) {
		in.AWSDir = dir
	}
	return files
}

// goSettings returns what the user has set in the environment or with go env -w, and the module cache if it exists.
func goSettings(ctx context.Context) (changed map[string]string, cache string, err error) {
	env := goenv.From(ctx).With("GOTOOLCHAIN=local")
	if changed, err = goenv.DecodeOne[map[string]string](env.Go(ctx, "", "env", "-changed", "-json")); err != nil {
		return nil, "", err
	}
	out, err := env.Go(ctx, "", "env", "GOMODCACHE")
	if dir := strings.TrimSpace(string(out)); isDirectory(dir) {
		cache = dir
	}
	return changed, cache, err
}

// A containerError has a command that is printed as it is, after the error.
type containerError struct {
	error
	what, command string
}

func (e *containerError) Unwrap() error { return e.error }

func (e *containerError) hint() string {
	text := fmt.Sprintf("This does %s in a container:\n\n    %s\n", e.what, e.command)
	text += "\nIf you use private modules, run go mod download first: the container shares your module cache, but not your keys.\n"
	if hostArch == "arm64" {
		text += "\nOn arm64 hosts such as Apple silicon, C code is not simulated: it uses the container's files and clock.\n" +
			"Test a server that needs cgo on Linux for amd64, such as in CI.\n"
	}
	return text
}

// nearest returns the innermost directory around dir that has a file, or "".
func nearest(dir, file string) string {
	for ; !exists(filepath.Join(dir, file)); dir = filepath.Dir(dir) {
		if dir == filepath.Dir(dir) {
			return ""
		}
	}
	return dir
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}
