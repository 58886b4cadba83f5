package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/bench/stat"
	"github.com/ijongo/ijongo/bench/steer"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// costExamples have the machines a, b and c, which serve after three seconds.
var costExamples = []struct{ dir, test string }{
	{"examples/etcd", "FuzzEtcd"},
	{"examples/nats", "FuzzStream"},
}

// costSteps are the scenarios. They have 1 to 6 crashes.
var costSteps = []string{
	`at 3s: kill a for 500ms
	after 2s: wait`,

	`at 3s: kill a for 300ms
	after 1s: kill b for 300ms
	after 1s: kill c for 300ms
	after 1s: wait`,

	`at 3s: powercut b for 1s
	after 2s: partition a from b c for 1s
	after 2s: powercut c for 100ms
	after 1s: wait`,

	`at 3s: kill a for 10ms
	after 400ms: kill b for 10ms
	after 400ms: kill c for 10ms
	after 400ms: kill a for 10ms
	after 400ms: kill b for 10ms
	after 400ms: kill c for 10ms
	after 400ms: wait`,
}

// playerPackage builds and plays with the packages of the source that it is copied to.
const playerPackage = "./bench/player"

// runCosts compares the CPU time of the same scenarios under an earlier commit and the checkout. Both
// have the harnesses of that commit.
func runCosts(flags *flag.FlagSet) action {
	dir := flags.String("dir", ".ijongo/cost", "keep the builds in `DIR`")
	commit := flags.String("commit", "1b1ab79", "compare the checkout with the `REVISION` of git")
	seeds := flags.Int("seeds", 20, "play each scenario with `N` seeds")
	only := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, _ string) error {
		if isolated() {
			return runCostTask(ctx)
		}
		if flags.NArg() > 0 || *seeds < 2 || *commit == "" {
			return errors.New("cost takes only flags, a -commit, and at least two -seeds")
		}
		kept, err := filepath.Abs(*dir)
		if err != nil {
			return err
		}
		sources := [2]source{{commit: *commit}, {}}
		for i := range sources {
			if err := sources[i].withPlayer(ctx, kept); err != nil {
				return err
			}
		}
		fmt.Printf("%s against %s, on %s\n\n", sources[1].origin.Commit, sources[0].name, sources[1].origin.Machine)
		fmt.Println("| example | runs | failed | CPU ms of a run | ratio | of turns | of CPU time per turn | of system time | of page faults | of context switches |")
		fmt.Println("|---|---|---|---|---|---|---|---|---|---|")
		for _, e := range costExamples {
			if !only.MatchString(e.dir) {
				continue
			}
			t := costTask{Test: e.test, Seeds: *seeds}
			for i := range sources {
				if t.Sides[i], err = sources[i].side(ctx, sources[0].name, e.dir); err != nil {
					return err
				}
			}
			pairs, err := runTask[[][2]expense](ctx, "cost", t)
			if err != nil {
				return fmt.Errorf("%s: %w", e.dir, err)
			}
			fmt.Printf("| %s | %s |\n", e.dir, costRow(pairs))
		}
		return nil
	}
}

// withPlayer makes the copy below dir, with the player of the checkout as its command.
func (s *source) withPlayer(ctx context.Context, dir string) (err error) {
	if err := s.copyTo(ctx, dir); err != nil {
		return err
	}
	if err := s.copy(ctx, playerPackage); err != nil {
		return err
	}
	s.command, err = s.build(ctx, playerPackage)
	return err
}

// A side is a harness, as one source has built it.
type side struct{ Player, Binary, Dir string }

// side builds an example as a commit has it, beside the copy, unless that is up to date.
func (s *source) side(ctx context.Context, commit, example string) (side, error) {
	if err := errors.Join(os.RemoveAll(filepath.Join(s.root, example)), s.extract(ctx, commit, example)); err != nil {
		return side{}, err
	}
	dir, err := s.harness(ctx, steer.Build{Dir: example})
	if err != nil {
		return side{}, err
	}
	binary, err := command(ctx, dir, s.command, "build", ".", filepath.Join(s.root, "..", filepath.Base(example)))
	return side{s.command, string(binary), dir}, err
}

// An expense is what all processes of some runs have used.
type expense struct {
	CPU, System, Turns, Faults, Switches, Failed float64 // times in ms
}

// A costTask is for namespaces of its own, in which no process escapes the accounting.
type costTask struct {
	Sides [2]side
	Test  string
	Seeds int
}

// runCostTask returns what both sides use for each seed. They take turns to go first.
func runCostTask(ctx context.Context) error {
	return serveTask(ctx, func(t costTask) ([][2]expense, error) {
		pairs := make([][2]expense, t.Seeds)
		for n := range 2 * t.Seeds {
			seed, i := n/2, (n+1)/2%2
			var err error
			if pairs[seed][i], err = t.Sides[i].play(ctx, t.Test, 1+seed); err != nil {
				return nil, err
			}
		}
		return pairs, nil
	})
}

// play plays the scenarios with a seed. The caller has no other children, and inherits all orphans.
func (s side) play(ctx context.Context, test string, seed int) (u expense, err error) {
	var scenarios []string
	for _, steps := range costSteps {
		scenarios = append(scenarios, fmt.Sprintf("ijongo scenario 1\ntest %s\nseed %d\n%s\n", test, seed, strings.ReplaceAll(steps, "\t", "")))
	}
	text, err := json.Marshal(scenarios)
	if err != nil {
		return u, err
	}
	cmd := exec.CommandContext(ctx, s.Player, "play", s.Binary, s.Dir, test)
	cmd.Env = append(os.Environ(), wire.EnvKnown+"=revoked") // a bug of etcd that would end runs early
	cmd.Stdin, cmd.Stderr = bytes.NewReader(text), os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return u, fmt.Errorf("%s: %w", s.Player, err)
	}
	u.add(cmd.ProcessState.SysUsage().(*syscall.Rusage))
	for {
		var orphan syscall.Rusage
		if _, err := syscall.Wait4(-1, nil, 0, &orphan); err == syscall.ECHILD {
			break
		} else if err != nil && err != syscall.EINTR {
			return u, os.NewSyscallError("wait4", err)
		}
		u.add(&orphan)
	}
	var outcomes []wire.Outcome
	err = json.Unmarshal(out, &outcomes)
	for _, o := range outcomes {
		if u.Turns += float64(o.Played.Digest.Turns); o.Fault != wire.OK {
			u.Failed++
		}
	}
	return u, err
}

func (u *expense) add(r *syscall.Rusage) {
	u.CPU += float64(r.Utime.Nano()+r.Stime.Nano()) / float64(time.Millisecond)
	u.System += float64(r.Stime.Nano()) / float64(time.Millisecond)
	u.Faults += float64(r.Minflt + r.Majflt)
	u.Switches += float64(r.Nvcsw)
}

// costRow compares the sums of both sides. A seed does not give the same run under two commits, so
// the intervals are over seeds, and turns show whether the runs have done as much.
func costRow(pairs [][2]expense) string {
	sum := func(picked []int, side int, of func(expense) float64) (total float64) {
		for _, i := range picked {
			total += of(pairs[i][side])
		}
		return total
	}
	ratio := func(picked []int, of func(expense) float64) float64 { return sum(picked, 1, of) / sum(picked, 0, of) }
	interval := func(of func(expense) float64) stat.Interval {
		return stat.Bootstrap(func(pick stat.Pick) float64 { return ratio(pick(len(pairs)), of) })
	}
	cpu, turns := func(u expense) float64 { return u.CPU }, func(u expense) float64 { return u.Turns }
	perTurn := stat.Bootstrap(func(pick stat.Pick) float64 {
		picked := pick(len(pairs))
		return ratio(picked, cpu) / ratio(picked, turns)
	})
	all, runs := stat.All(len(pairs)), float64(len(pairs)*len(costSteps))
	both := func(of func(expense) float64, per float64) string {
		return fmt.Sprintf("%.0f against %.0f", sum(all, 1, of)/per, sum(all, 0, of)/per)
	}
	return fmt.Sprintf("%.0f | %s | %s | %v | %v | %v | %.2f | %.2f | %.2f",
		runs, both(func(u expense) float64 { return u.Failed }, 1), both(cpu, runs), interval(cpu), interval(turns), perTurn,
		ratio(all, func(u expense) float64 { return u.System }),
		ratio(all, func(u expense) float64 { return u.Faults }),
		ratio(all, func(u expense) float64 { return u.Switches }))
}
