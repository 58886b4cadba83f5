// Ijongo finds bugs in Go systems that appear only with unlucky timing or after a fault, such as a
// crash or a network partition.
//
// Run "ijongo help" for the commands, which docs/tutorial.md introduces. The exit code is 0 on success,
// 1 if the code under test has failed, and 2 for an inconclusive result or any other error.
//
// To add a command, add a file like merge.go, a line in main.go, and a page in help.txt. A topic of the help is the
// beginning of a reference page; see help_topics.go.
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

	"github.com/ijongo/ijongo/cmd/internal/target/bundle"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/internal/simulator/abi"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// A command is a line of ijongo help. Its own help is a page of help.txt.
type command struct {
	name, args, summary string
	run                 commandFunc
}

// A commandFunc gets the arguments after the name of its command. What it returns is printed,
// and makes the exit code.
type commandFunc func(ctx context.Context, args []string, stdout, stderr io.Writer) error

// A commandGroup is a list of commands under a title.
type commandGroup struct {
	title    string
	commands []command
}

// commandGroups has every command. Without -all, ijongo help shows only the first group.
var commandGroups = []commandGroup{
	{"Main commands:", []command{
		{"init", "[flags] PROGRAM [ARG…]", "write a harness, which runs your server or library as a cluster", runInit},
		{"fuzz", "[flags] PACKAGES", "search for a run that fails, and save it", runFuzz},
		{"test", "[flags] PACKAGES", "run the tests and the saved failures, or find flaky tests", runTest},
		{"explain", "[flags] FILE", "show the cause of a failure, with its source code", runExplain},
		{"replay", "[flags] FILE", "repeat a run, and print its timeline", runReplay},
		{"cover", "[flags] DIR|FILE…", "show which states and which code the runs have reached", runCover},
	}},
	{"Failures:", []command{
		{"minimize", "[flags] FILE", "shrink a failing scenario or input", runMinimize},
		{"convert", "[flags] FILE", "turn a run from bytes into a scenario", runConvert},
		{"confirm", "[flags] FILE", "test a fix with the run that failed and with similar runs", runConfirm},
		{"bisect", "-module MODULE FILE", "find the versions of a dependency that have a bug", runBisect},
	}},
	{"Searches:", []command{
		{"status", "[flags] DIR…", "show the progress or the result of a search", runStatus},
		{"mutants", "[flags] PACKAGE", "score a harness by how many planted bugs it catches", runMutants},
		{"merge", "[-o DIR] DIR…", "combine the results of several searches", runMerge},
		{"cmin", "[flags] DIR|PACKAGE", "drop the saved runs that add no coverage", runCmin},
	}},
	{"Annotations:", []command{
		{"suggest", "[flags] PACKAGES", "propose annotations for code that has none", runSuggest},
		{"list", "[flags] PACKAGES", "list the annotations, and whether each takes effect", runList},
		{"vet", "[flags] PACKAGES", "report mistakes in annotations", runVet},
		{"instrument", "[flags] PACKAGES", "write an instrumented copy of the module", runInstrument},
		{"expand", "[flags] FILE.go", "print a file with its annotations turned into code", runExpand},
		{"strip", "[flags] PACKAGES", "remove every annotation from the source", runStrip},
	}},
	{"Builds:", []command{
		{"bundle", "[flags] PACKAGES", "build once, for hosts without Go or the source", runBundle},
		{"build", "[flags] PACKAGE", "build a harness as one binary for afl-fuzz", runBuild},
		{"mutator", "[flags] PACKAGE", "build a custom mutator for afl-fuzz", runMutator},
		{"overlay", "", "print the path of the simulator's build overlay", runOverlay},
	}},
	{"Maintenance:", []command{
		{"clean", "[-n] [DIR…]", "remove caches and builds, but keep all results", runClean},
		{"completion", "bash|zsh|fish", "print a script that completes commands and flags in a shell", runCompletion},
		{"version", "", "print the version", runVersion},
	}},
}

// findCommand returns the command with a name, or an error that proposes a similar name.
func findCommand(name string) (command, error) {
	names := []string{"help"}
	for _, g := range commandGroups {
		for _, c := range g.commands {
			if c.name == name {
				return c, nil
			}
			names = append(names, c.name)
		}
	}
	for _, t := range topics {
		names = append(names, t.name)
	}
	hint := spell.Hint(name, names)
	if t, ok := findTopic(spell.Nearest(name, names)); ok {
		hint = "did you mean ijongo help " + t.name + "? "
	}
	return command{}, fmt.Errorf("ijongo: unknown command %q (%sijongo help -all lists the commands)", name, hint)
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
	if date := os.Getenv(abi.EnvDate); date != "" {
		if _, err := simulator.ParseDate(date); err != nil {
			return exitCode(ctx, fmt.Errorf("%s: %w", abi.EnvDate, err), stdout, stderr)
		}
	}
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
		usage(stderr, false)
		return &exitError{Code: 2}
	}
	name, rest := args[0], args[1:]
	switch {
	case name == "help" || isHelpFlag(name):
		return runHelp(ctx, rest, stdout)
	case name == completeCommand:
		return printCompletions(ctx, rest, stdout)
	case name == "-version" || name == "--version":
		name = "version"
	}
	c, err := findCommand(name)
	if err != nil {
		return err
	}
	return c.start(ctx, rest, stdout, stderr)
}

// start runs a command, if this host and this copy of ijongo allow it.
func (c command) start(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	own, err := bundle.Own() // no command runs from an incomplete copy
	last := slices.DeleteFunc(slices.Clone(args), isAllFlag)
	asksHelp := len(last) > 0 && isHelpFlag(last[len(last)-1])
	if err == nil && !asksHelp {
		err = checkPlatform(c.name)
	}
	isActive := !asksHelp && !passive[c.name]
	if err == nil && isActive {
		ctx, err = adapt(ctx, own != nil, stderr)
	}
	if err != nil {
		return err
	}
	if isActive && c.name != "clean" {
		release := useCaches(ctx, own != nil, stderr)
		defer release()
	}
	return c.run(ctx, args, stdout, stderr)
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
