// Bench measures what ijongo finds and what it costs. The figures in the README and in docs come from it.
// Run it in the root of the repository. Without arguments it lists its commands:
//
//	go run ./bench
//	go run ./bench search real
//
// README.md says how searches are compared, and where the method of each published figure is.
//
// # Judging a change of the search
//
// Record the search as it is, change it, and compare:
//
//	go run ./bench search effort -arms default -seeds 3 -save before.jsonl
//	go run ./bench search effort -arms default -seeds 3 -from before.jsonl
//
// Each command searches nats-server and hashicorp/raft as clusters, and counts what does not depend on the luck of a
// find (figure/effort.go). Package deep has the command for the search of nodes.
//
// If the change can be switched by -x, add it as a row to runner/arm.go and write -arms default,NAME. Both arms then
// run in turn, which is fairer: on a busy machine the same work can take twice the CPU time. The speedup in runs does
// not depend on the machine.
//
// Expect noise: -arms default,default@2001 compares a search with itself, on the seeds from 2001. A change that gains
// here should then be measured on the bugs of real servers, with the figures field and recent, which takes CPU hours.
//
// # Long tests
//
// The tests in the files with the build tag long check properties of ijongo on many runs. They take from minutes to
// hours, so they run only on request. The flag -runs changes the number of runs, and -from the first seed:
//
//	go test -tags long -list TestLong ./bench
//	go test -tags long -timeout 0 -v ./bench -run TestLongBranches/register -runs 50
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/cmd/bench/figure"
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, os.Args[1:]); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			return
		}
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(2)
	}
}

// An action is what a command does after its flags are parsed. Dir is a temporary directory.
type action func(ctx context.Context, dir string) error

// A subcommand is one measurement. Its name may have two words.
type subcommand struct {
	name    string
	declare func(*flag.FlagSet) action // its flags
	about   string
}

// subcommands returns all commands, in the order in which the usage lists them.
func subcommands() (list []subcommand) {
	for _, f := range figure.Figures {
		list = append(list, subcommand{"search " + f.Name, measureFigure(f), f.About})
	}
	return append(list, []subcommand{
		{"causes", explanations, "what ijongo explain says of real failures with known causes, and what that costs"},
		{"edits", edits, "check that a scenario fails with its bug and passes without it, after harmless edits or half fixes"},
		{"determinism", determinism, "what it costs to make etcd/raft and dBFT deterministic"},
		{"lock", lock, "how soon the search finds the liveness lock of dBFT, and how short it gets"},
		{"elections", elections, "count the elections of hashicorp/raft in a CPU second, as servers and as nodes"},
		{"loop", loop, "the CPU time from an edit, or from a new checkout, to the first run of etcd/raft"},
		{"clusters", clusters, "run random schedules of whole servers twice, compare them, and say what they cost"},
	}...)
}

func usage() string {
	text := "usage: go run ./bench COMMAND [flags]\n"
	for _, c := range subcommands() {
		text += fmt.Sprintf("\n  %-18s %s", c.name, c.about)
	}
	return text
}

func run(ctx context.Context, args []string) error {
	if served, err := runner.Serve(ctx); served {
		return err
	}
	if len(args) == 0 || slices.Contains([]string{"-h", "-help", "--help"}, args[0]) {
		fmt.Println(usage())
		return nil
	}
	for _, c := range subcommands() {
		if words := strings.Fields(c.name); slices.Equal(words, ordered.Head(args, len(words))) {
			return c.run(ctx, args[len(words):])
		}
	}
	return fmt.Errorf("no command %q\n%s", strings.Join(ordered.Head(args, 2), " "), usage())
}

func (c subcommand) run(ctx context.Context, args []string) error {
	flags := flag.NewFlagSet(c.name, flag.ContinueOnError)
	do := c.declare(flags)
	if err := flags.Parse(args); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "ijongo-bench-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	return do(ctx, dir)
}

// withCommand returns an action that first builds the ijongo command.
func withCommand(do func(ctx context.Context, dir, ijongo string) error) action {
	return func(ctx context.Context, dir string) error {
		ijongo, err := buildCommand(ctx, dir)
		if err != nil {
			return err
		}
		return do(ctx, dir, ijongo)
	}
}

// leaveOut is the usual usage of -only.
const leaveOut = "leave out what does not match `REGEXP`"

// onlyFlag declares the flag -only. Without it everything matches.
func onlyFlag(flags *flag.FlagSet, usage string) *regexp.Regexp {
	only := regexp.MustCompile("")
	flags.Func("only", usage, func(text string) error { return only.UnmarshalText([]byte(text)) })
	return only
}
