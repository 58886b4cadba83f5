// Pin makes the root module require the runtime module that is checked out.
//
// Usage, in the root of the repository:
//
//	go run ./internal/dev/pin [-check]
//
// Go install ignores go.work and refuses a go.mod with replacements, so the command
// is installed with the version of the runtime that go.mod names. Pin writes the
// version of the last commit that changed the runtime to go.mod, and its hashes to
// go.sum. Unlike go get it needs no network, so that commit need not be pushed yet.
// A command that is built in the checkout reads the version from cmd/ijongo/pinned.txt.
// Pin commits those three files.
//
// Run it once, after the last commit that you push. Until then go.work supplies the runtime
// to all builds and tests in the checkout.
//
// With -check it changes nothing, and fails unless the required version has the
// files that are checked out. That works without history too.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

const (
	runtimeModule = "github.com/ijongo/ijongo/runtime"
	runtimeDir    = "runtime"
	versionFile   = "cmd/ijongo/pinned.txt"
	license       = "LICENSE" // the go command adds that of the root to a nested module

	advice = "commit all changes, and run go run ./internal/dev/pin"
)

func main() {
	log.SetFlags(0)
	log.SetPrefix("pin: ")
	onlyCheck := flag.Bool("check", false, "change nothing, and fail if go.mod requires another runtime")
	flag.Parse()
	if flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	do := commit
	if *onlyCheck {
		do = check
	}
	if err := do(); err != nil {
		log.Fatal(err)
	}
}

// commit makes the commit that requires the runtime at HEAD, unless go.mod does so already.
func commit() error {
	if err := pin(); err != nil {
		return err
	}
	if changed, err := git("status", "--porcelain", "--", "go.mod", "go.sum", versionFile); err != nil || changed == "" {
		return err
	}
	_, err := git("commit", "-m", "Require the latest runtime", "-m", "Go install builds the command with the version in go.mod.", "--", "go.mod", "go.sum", versionFile)
	return err
}

// pin writes the version and the hashes of the runtime at HEAD.
func pin() error {
	gomod, gosum, err := read()
	if err != nil {
		return err
	}
	changed, err := git("status", "--porcelain", "--untracked-files=all", "--", runtimeDir, license)
	if err != nil {
		return err
	}
	if changed != "" {
		return fmt.Errorf("only a commit has a version (%s):\n%s", advice, changed)
	}
	version, err := committedVersion()
	if err != nil {
		return err
	}
	lines, err := sumLines(version)
	if err != nil {
		return err
	}
	if err := gomod.AddRequire(runtimeModule, version); err != nil {
		return err
	}
	fmt.Println(runtimeModule, version)
	return errors.Join(
		os.WriteFile("go.mod", modfile.Format(gomod.Syntax), 0o666),
		os.WriteFile(versionFile, []byte(version+"\n"), 0o666),
		os.WriteFile("go.sum", []byte(strings.Join(replaceSums(gosum, lines), "")), 0o666),
	)
}

// check returns an error unless go.mod requires the runtime that is checked out.
func check() error {
	gomod, gosum, err := read()
	if err != nil {
		return err
	}
	if len(gomod.Replace)+len(gomod.Exclude) > 0 {
		return errors.New("go install refuses a go.mod with replace or exclude (remove them)")
	}
	version := modfiles.Required(gomod, runtimeModule)
	if version == "" {
		return fmt.Errorf("go.mod does not require %s", runtimeModule)
	}
	lines, err := sumLines(version)
	if err != nil {
		return err
	}
	for _, line := range lines {
		if !slices.Contains(gosum, line) {
			return fmt.Errorf("runtime/ differs from %s, which go.mod requires (%s)", version, advice)
		}
	}
	embedded, err := os.ReadFile(versionFile)
	if err != nil {
		return err
	}
	if strings.TrimSpace(string(embedded)) != version {
		return fmt.Errorf("%s does not say %s, which go.mod requires (run go run ./internal/dev/pin)", versionFile, version)
	}
	return checkHistory(version)
}

// read returns go.mod and the lines of go.sum.
func read() (*modfile.File, []string, error) {
	text, err := os.ReadFile("go.mod")
	if err != nil {
		return nil, nil, fmt.Errorf("%w (run pin in the root of the repository)", err)
	}
	gomod, err := modfile.Parse("go.mod", text, nil)
	if err != nil {
		return nil, nil, err
	}
	text, err = os.ReadFile("go.sum")
	return gomod, slices.Collect(strings.Lines(string(text))), err
}

// replaceSums returns the lines of go.sum with new ones for the runtime, where go mod
// tidy puts them.
func replaceSums(gosum, lines []string) []string {
	const prefix = runtimeModule + " "
	gosum = slices.DeleteFunc(gosum, func(line string) bool { return strings.HasPrefix(line, prefix) })
	at, _ := slices.BinarySearch(gosum, prefix)
	return slices.Insert(gosum, at, lines...)
}
