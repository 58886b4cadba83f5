package main

import (
	"context"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/ijongo/ijongo/bench/mutant"
)

//go:embed testdata/overhead_test.go
var overheadProbe string

// overhead measures what the harness of nodes costs in searches of etcd/raft. It charges each sample of a profile to
// the innermost function of the harness, the search or raft, so an allocation counts for its caller. Its runs for
// memory are random, and have no checks of liveness. This command shows that events allocate only copies:
//
//	go test ./runtime/nodes -run Allocate -bench . -benchmem
func overhead(flags *flag.FlagSet) action {
	runs := flags.Int("runs", 10000, "profile searches of `N` runs; 0 leaves them out")
	short := flags.Int("short", 1000000, "measure the memory after `N` short runs, and after a hundredth of them; 0 leaves that out")
	return withCommand(func(ctx context.Context, dir, ijongo string) error {
		var unchanged mutant.Mutant
		example, err := unchanged.Copy(ctx, ".", mutant.Example, dir)
		if err != nil {
			return err
		}
		p := probedExample{ijongo: ijongo, dir: example, results: dir}
		if *runs > 0 {
			if err := p.printCPU(ctx, *runs); err != nil {
				return err
			}
		}
		if *short > 0 {
			return p.printMemory(ctx, *short)
		}
		return nil
	})
}

// A probedExample is a copy of the example whose worker writes the files "cpu" and "memory" to a directory of results.
type probedExample struct{ ijongo, dir, results string }

// search adds the probe to the example as a test file, and searches it with one worker.
func (p probedExample) search(ctx context.Context, runs int, profilesCPU bool, flags ...string) error {
	probe := fmt.Sprintf("%s\nconst results = %q\nconst profilesCPU = %v\n", overheadProbe, p.results, profilesCPU)
	if err := writeFiles(p.dir, map[string]string{"overhead_test.go": probe}); err != nil {
		return err
	}
	campaign, err := os.MkdirTemp(p.results, "campaign")
	if err != nil {
		return err
	}
	args := []string{"fuzz", "-json", "-workers=1", "-seed=1", "-shrink=off", "-set=stepdown=on", "-dir", campaign, fmt.Sprint("-execs=", runs)}
	args = append(args, flags...)
	out, err := command(ctx, p.dir, p.ijongo, append(args, ".")...)
	if err != nil {
		return err
	}
	var end struct{ Runs, Restarts int }
	if err := decodeLines(out, "end", &end); err != nil {
		return err
	}
	if end.Runs < runs || end.Restarts > 0 {
		return fmt.Errorf("one process has to make all %d runs, but there were %d runs and %d restarts", runs, end.Runs, end.Restarts)
	}
	return nil
}

func (p probedExample) printCPU(ctx context.Context, runs int) error {
	if err := writeFiles(p.results, map[string]string{"empty.ijon": "ijon 1\n"}); err != nil {
		return err
	}
	fmt.Println("| raft | runs in a CPU second | world | copies | search, annotations and determinism | raft and its node |\n|---|---|---|---|---|---|")
	rows := []struct {
		name  string
		flags []string
	}{
		{"with its sidecar", nil},
		{"without a sidecar", []string{"-annotations", filepath.Join(p.results, "empty.ijon")}},
	}
	for _, row := range rows {
		if err := p.search(ctx, runs, true, row.flags...); err != nil {
			return err
		}
		traces, err := command(ctx, ".", "go", "tool", "pprof", "-traces", "-unit=ms", filepath.Join(p.results, "cpu"))
		if err != nil {
			return err
		}
		times, total, err := divideProfile(string(traces))
		if err != nil {
			return err
		}
		fmt.Printf("| %s | %.0f |", row.name, float64(runs)/total.Seconds())
		foreground := total - times[inBackground]
		for _, t := range times[:inBackground] {
			fmt.Printf(" %.1f%% |", 100*float64(t)/float64(foreground))
		}
		fmt.Println()
	}
	return nil
}

func (p probedExample) printMemory(ctx context.Context, most int) error {
	fmt.Println("\n| runs | live heap | memory from the system |\n|---|---|---|")
	for _, runs := range []int{max(most/100, 1), most} {
		// Without PreVote the example waits for no recovery, which would be most of a short run.
		if err := p.search(ctx, runs, false, "-x=length=10", "-x=feedback=none", "-set=nodes=3", "-set=prevote=false"); err != nil {
			return err
		}
		text, err := os.ReadFile(filepath.Join(p.results, "memory"))
		if err != nil {
			return err
		}
		var live, mapped float64
		if _, err := fmt.Sscan(string(text), &live, &mapped); err != nil {
			return err
		}
		fmt.Printf("| %d | %.1f MB | %.0f MB |\n", runs, live/1e6, mapped/1e6)
	}
	return nil
}

// The parts of a profile, in the order of the table's columns. The last part has no column.
const (
	inWorld      = iota // the simulated network and its faults
	inCopies            // deep copies of values
	inEngine            // the search, annotations and determinism
	inLibrary           // raft and its node
	inBackground        // mostly the garbage collector, which works for all parts
)

// partFunctions match the functions of each part. The standard library and ijongo's utilities count for their callers.
var partFunctions = [inBackground]*regexp.Regexp{
	inWorld:   regexp.MustCompile(`^github.com/ijongo/ijongo/runtime/(nodes|sim|internal/nodes/(environment|course|runner))\.`),
	inCopies:  regexp.MustCompile(`^github.com/ijongo/ijongo/runtime/internal/common/deep\.\(\*Copier\)`),
	inEngine:  regexp.MustCompile(`^github.com/ijongo/ijongo/runtime(\.|/fuzz|/seeded|/internal/nodes/(strike|states))`),
	inLibrary: regexp.MustCompile(`^(go.etcd.io|github.com/ijongo/ijongo/examples)/`),
}

// divideProfile adds up the output of pprof -traces for each part.
func divideProfile(traces string) (times [inBackground + 1]time.Duration, total time.Duration, err error) {
	separator := regexp.MustCompile(`-+\+-+\n`) // a line such as -----+-----
	samples := separator.Split(traces, -1)[1:]  // a header comes first
	for _, sample := range samples {
		amount, stack, ok := strings.Cut(strings.TrimSpace(sample), " ")
		if !ok {
			continue
		}
		t, err := time.ParseDuration(amount)
		if err != nil {
			return times, 0, err
		}
		times[partOf(stack)] += t
		total += t
	}
	if total == times[inBackground] {
		err = errors.New("the profile has no sample of a run (raise -runs)")
	}
	return times, total, err
}

// partOf returns the part of the innermost function that has one.
func partOf(stack string) int {
	for function := range strings.Lines(stack) {
		for part, pattern := range partFunctions {
			if pattern.MatchString(strings.TrimSpace(function)) {
				return part
			}
		}
	}
	return inBackground
}
