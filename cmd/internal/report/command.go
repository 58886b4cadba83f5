package report

import (
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/target/bundle"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// Command returns the shell command that runs this program with args.
func Command(args ...string) string { return self() + " " + quote.Shell(args...) }

// PathArg returns a path as it is printed, such that it cannot be taken for a flag.
func PathArg(path string) string {
	path = near(path)
	if strings.HasPrefix(path, "-") {
		return "." + string(filepath.Separator) + path
	}
	return path
}

// self is the command with which the user has called this program.
func self() string {
	if b, _ := bundle.Own(); b != nil {
		return quote.Shell(quote.LocalPath(near(b.Dir, bundle.Command)))
	}
	path, err := os.Executable()
	info, ok := debug.ReadBuildInfo()
	if err != nil || !ok || !strings.Contains(filepath.ToSlash(path), "/go-build") {
		return "ijongo"
	}
	if fspath.Exists("cmd/ijongo") {
		return "go run ./cmd/ijongo"
	}
	return "go run " + info.Path
}

// commandOn returns the shell command that runs a command of this program on a file.
func commandOn(command, path string) doc.Verbatim {
	return doc.Verbatim(Command(command, PathArg(path)))
}

// near returns a path as it is printed.
func near(elements ...string) string { return quote.ShortPath(filepath.Join(elements...)) }

// goTest is the command that tests the package in dir, from here.
func goTest(dir string) string {
	if wd, err := os.Getwd(); err == nil && wd == dir {
		return "go test"
	}
	return quote.Shell("go", "-C", PathArg(dir), "test")
}

// suggestCommand returns the command that proposes annotations for the servers of a cluster.
func suggestCommand(p *build.Package) string {
	servers := p.Servers()
	if len(servers) == 0 {
		return Command("help", "suggest")
	}
	command := Command(append([]string{"suggest", "-deps"}, servers...)...)
	if p.Module.Dir == p.Dir { // it may be the only module that has them
		return inDir(p.Dir, command)
	}
	return command
}

// inDir returns a shell command that runs another in a directory.
func inDir(dir, command string) string {
	if dir := PathArg(dir); dir != "." {
		return "cd " + quote.Shell(dir) + " && " + command
	}
	return command
}
