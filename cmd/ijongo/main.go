// Ijongo finds failures of Go systems that need an unlucky order of events.
//
// Ijongo help lists its commands, and docs/reference/commands.md describes them. The exit code
// is 0 if all is well, 1 if the code under test has failed, and 2 for every other
// error.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/tools/go/analysis/unitchecker"

	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/rewrite"
)

// A command is a line of ijongo help. Its own help is a page of help.txt.
type command struct {
	name, args, summary string
	run                 commandFunc
}

// A commandFunc gets the arguments after the name of its command. What it returns is printed,
// and makes the exit code.
type commandFunc func(ctx context.Context, args []string, stdout, stderr io.Writer) error

// The commands, as ijongo help groups them.
var commandGroups = []struct {
	title    string
	commands []command
}{
	{"Begin with one of these:", []command{
		{"init", "[flags] PROGRAM [ARG…]", "write a cluster harness for a server, and run it once", runInit},
		{"fuzz", "[flags] PACKAGES", "search for inputs and schedules that make a fuzz test fail", runFuzz},
		{"test", "[flags] PACKAGES", "find flaky tests, or report which declared situations came up", runTest},
	}},
	{"Examine the results:", []command{
		{"replay", "[flags] FILE", "print the timeline of an input, or of a run without faults", runReplay},
		{"explain", "[flags] FILE", "say why a run fails: its cause, with the source", runExplain},
		{"minimize", "[flags] FILE", "shrink a failing input", runMinimize},
		{"convert", "[flags] FILE", "print the byte input of a cluster as a scenario", runConvert},
		{"confirm", "[flags] FILE", "check a fix against a failing input and similar ones", runConfirm},
		{"bisect", "-module MODULE FILE", "find the versions of a dependency with which an input fails", runBisect},
		{"status", "[flags] DIR…", "show how a campaign is doing, or how it ended", runStatus},
		{"cover", "[flags] DIR|FILE…", "report coverage: bins hit, holes, differences, HTML", runCover},
		{"mutants", "[flags] PACKAGE", "score a harness: which bugs in the servers would it notice?", runMutants},
		{"merge", "[-o DIR] DIR…", "merge the directories of several campaigns", runMerge},
		{"cmin", "[flags] DIR|PACKAGE", "drop inputs from a corpus that add nothing to it", runCmin},
	}},
	{"Annotations in the code:", []command{
		{"suggest", "[flags] PACKAGES", "propose annotations for code that has none", runSuggest},
		{"list", "[flags] PACKAGES", "show every annotation and what becomes of it", runList},
		{"vet", "[flags] PACKAGES", "check the annotations; also a go vet -vettool", runVet},
		{"instrument", "[flags] PACKAGES", "write an instrumented copy of the module", runInstrument},
		{"expand", "[flags] FILE.go", "print one file as it is in the copy", runExpand},
		{"strip", "[flags] PACKAGES", "remove every annotation from the source", runStrip},
	}},
	{"Other tools:", []command{
		{"bundle", "[flags] PACKAGES", "build once, for machines without Go or the source", runBundle},
		{"build", "[flags] PACKAGE", "build a fuzz test as one binary for afl-fuzz", runBuild},
		{"mutator", "[flags] PACKAGE", "build a custom mutator for afl-fuzz", runMutator},
		{"overlay", "", "print the build overlay for deterministic simulation", runOverlay},
	}},
	{"Maintenance:", []command{
		{"clean", "[-n] [DIR…]", "remove caches and built targets, never failures or corpora", runClean},
		{"version", "", "print the version", runVersion},
	}},
}

// exitError ends the program with Code. Msg is empty if everything has been
// printed already.
type exitError struct {
	Code int
	Msg  string
}

func (e *exitError) Error() string { return e.Msg }

// errFound is returned by a command that has found and reported a failure of the code
// under test.
var errFound = &exitError{Code: 1}

// withCode adds to err the exit code of a command that has reported why.
func withCode(code int, err error) error {
	if code == 0 {
		return err
	}
	return errors.Join(&exitError{Code: code}, err)
}

func main() {
	defer fatal.OnPanic()
	if isVetTool(os.Args[1:]) {
		unitchecker.Main(rewrite.Analyzer) // it does not return
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// Much of what commands print comes from the code under test.
	stdout, stderr := quote.NewWriter(os.Stdout), quote.NewWriter(os.Stderr)
	stdout.Before, stderr.Before = transient.erase, transient.erase
	code := run(ctx, os.Args[1:], stdout, stderr)
	transient.erase()
	stop()
	if err := errors.Join(stdout.Flush(), stderr.Flush()); err != nil {
		fmt.Fprintln(os.Stderr, "ijongo:", err)
		code = 2
	}
	os.Exit(code)
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	return exitCode(ctx, withContainer(ctx, dispatch(ctx, args, stdout, stderr), args), stdout, stderr)
}

// exitCode prints the error of a command, which may be nil, and returns its exit code.
func exitCode(ctx context.Context, err error, stdout, stderr io.Writer) int {
	if help, ok := errors.AsType[helpRequest](err); ok {
		help.print(stdout)
		return 0
	}
	if err == nil {
		return 0
	}
	code := 2
	if exit := new(exitError); errors.As(err, &exit) {
		code = exit.Code
	}
	if errors.Is(err, context.Canceled) && ctx.Err() != nil {
		err = errors.New("ijongo: interrupted")
	}
	err = plainMistake(err)
	if msg := message(err); msg != "" {
		fmt.Fprintln(stderr, shortPaths(msg))
	}
	if lack := hostLack(err); code == 2 && lack != nil {
		fmt.Fprintln(stderr, lack)
	}
	if e, ok := errors.AsType[*containerError](err); ok {
		fmt.Fprint(stderr, e.hint())
	}
	return code
}

func dispatch(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	if len(args) == 0 {
		usage(stderr)
		return &exitError{Code: 2}
	}
	name, rest := args[0], args[1:]
	switch name {
	case "help", "-h", "-help", "--help":
		if len(rest) == 0 {
			usage(stdout)
			return nil
		}
		if name = rest[0]; len(rest) > 1 && helpPage(name+" "+rest[1]) != "" {
			rest = []string{rest[1], "-h"}
		} else {
			rest = []string{"-h"}
		}
	case "-version", "--version":
		name = "version"
	}
	for _, g := range commandGroups {
		for _, c := range g.commands {
			if c.name == name {
				return c.start(ctx, rest, stdout, stderr)
			}
		}
	}
	return fmt.Errorf("ijongo: unknown command %q (ijongo help lists them)", name)
}

// start runs a command, if this host and this copy of ijongo allow it.
func (c command) start(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	bundle, err := ownBundle() // no command runs from an incomplete copy
	asksHelp := len(args) > 0 && slices.Contains([]string{"-h", "-help", "--help"}, args[len(args)-1])
	if err == nil && !asksHelp {
		err = checkPlatform(c.name)
	}
	if err == nil && !asksHelp && !passive[c.name] {
		ctx, err = adapt(ctx, bundle != nil, stderr)
	}
	if err != nil {
		return err
	}
	return c.run(ctx, args, stdout, stderr)
}

// usage prints what docs/reference/commands.md begins with.
func usage(w io.Writer) {
	fmt.Fprintln(w, "usage: ijongo COMMAND [arguments]")
	for _, g := range commandGroups {
		fmt.Fprintf(w, "\n%s\n\n", g.title)
		for _, c := range g.commands {
			fmt.Fprintf(w, "  %-30s %s\n", c.name+" "+c.args, c.summary)
		}
	}
	fmt.Fprintln(w, "\nijongo help COMMAND describes a command and its flags.")
}

// shortPaths shows the files of a message relative to the current directory, as
// go vet does.
func shortPaths(msg string) string {
	wd, err := os.Getwd()
	if err != nil || wd == filepath.Dir(wd) {
		return msg
	}
	wd += string(filepath.Separator)
	return strings.NewReplacer("file://"+wd, "file://"+wd, wd, "").Replace(msg) // a URL stays whole
}
