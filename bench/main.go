// Bench measures what ijongo finds and what it costs. The numbers in the README and
// in docs come from it.
//
//	go run ./bench              compare random, guided and other searches on etcd/raft: docs/results.md
//	go run ./bench find         how long it takes to find the stale read of etcd/raft, guided and random
//	go run ./bench speed        the hot paths; etcd/raft with and without instrumentation; an empty target, also with go test -fuzz
//	go run ./bench instrument   the cost of instrumenting etcd/raft, also with go build -cover and another instrumentor
//	go run ./bench init         the cost of ijongo init of nats-server, and of a run after an edit, against go build
//	go run ./bench overhead     the cost of counters at run time, also of those of the go command and of the compiler
//	go run ./bench coverage     which states of etcd/raft its own tests cover, and what a campaign adds
//	go run ./bench soak         kill a campaign every few seconds, check that nothing is lost, and measure its memory
//	go run ./bench afl speed    an empty target under AFL++, in Go and in C
//	go run ./bench afl stress   disturb a target under AFL++ in every way
//	go run ./bench afl mutator  our mutator and those of AFL++
//	go run ./bench witness      check that the schedule written for each fault of bench/mutants.rules detects it
//	go run ./bench tests        run the tests of well-known modules with seeds, and with plain go test
//	go run ./bench std          run the tests of the standard library under a seed, and with plain go test
//	go run ./bench planted      how soon seeds show a fault that needs a certain order of goroutines, and how soon go test -race does
//	go run ./bench recipes      how many failures seeds find in the tests of well-known modules, guided and not
//	go run ./bench disks        cut the power of databases at random operations of their simulated disk
//	go run ./bench clusters     run random schedules of whole servers twice, compare them, and say what they cost
//	go run ./bench branches     continue whole servers from snapshots or, with -steered, steer them; compare each run with its replay
//	go run ./bench cost         the CPU time of the same scenarios of etcd and nats-server, against an earlier commit
//	go run ./bench shrink       how short and how likely twelve real failures are after shrinking: see README.md
//	go run ./bench finds        search for the inputs of shrink again
//	go run ./bench reuse        many runs of a small cluster in one process: are they the same, what do they cost, does it grow
//	go run ./bench shards       the runs of two shards, and of one campaign with two workers
//	go run ./bench traffic      the requests and bytes of a shard, in simulated fleets of up to 256
//	go run ./bench systems      how soon random and guided search find bugs of released versions of servers
//	go run ./bench long         what a random and a guided campaign find in a server within an hour
//	go run ./bench field        search the systems of the field trial past their known failures
//	go run ./bench steer FIGURE the search that states steer against random search, on whole servers: see README.md
//	go run ./bench stages FILE  the chance of a search to time each step of a failing scenario
//
// Rates are compared only within one run, in which they are measured in turn.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/bench/figure"
	"github.com/ijongo/ijongo/bench/runner"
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

// commands declare their flags.
var commands = map[string]func(*flag.FlagSet) action{
	"afl mutator": aflMutator, "afl speed": aflSpeed, "afl stress": aflStress,
	"branches": branches, "clusters": clusters, "coverage": coverage, "disks": disks, "find": find, "finds": finds,
	"init": firstRun, "instrument": instrument, "overhead": overhead, "planted": planted,
	"shards": shards, "shrink": shrinking, "soak": soak, "speed": speed, "stages": stages, "std": std,
	"systems": systems, "tests": tests, "traffic": traffic, "witness": witness,
}

func init() {
	for _, f := range figure.Figures {
		commands["search "+f.Name] = measureFigure(f)
	}
}

func run(ctx context.Context, args []string) error {
	if served, err := runner.Serve(ctx); served {
		return err
	}
	if len(args) == 0 || strings.HasPrefix(args[0], "-") {
		return compareSearches(ctx, args, os.Stdout, os.Stderr)
	}
	name, args := args[0], args[1:]
	if (name == "afl" || name == "search") && len(args) > 0 {
		name, args = name+" "+args[0], args[1:]
	}
	if commands[name] == nil {
		return fmt.Errorf("no command %s (there are %s)", name, strings.Join(slices.Sorted(maps.Keys(commands)), ", "))
	}
	flags := flag.NewFlagSet(name, flag.ContinueOnError)
	do := commands[name](flags)
	if err := flags.Parse(args); err != nil {
		return err
	}
	dir, remove, err := workspace()
	if err != nil {
		return err
	}
	if err = do(ctx, dir); errors.As(err, new(lostError)) {
		return fmt.Errorf("%w (%s is kept)", err, dir)
	}
	remove()
	return err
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

// workspace makes a temporary directory. The function removes it.
func workspace() (dir string, remove func(), err error) {
	dir, err = os.MkdirTemp("", "ijongo-bench-")
	return dir, func() { os.RemoveAll(dir) }, err
}
