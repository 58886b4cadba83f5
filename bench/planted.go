package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// planted looks for faults that need a certain order of goroutines, with seeds alone, guided,
// aimed at what has changed, and, for the CPU time of the first, with go test -race.
func planted(flags *flag.FlagSet) action {
	seeds := flags.Int("seeds", 1000, "seeds for each fault")
	return withCommand(func(ctx context.Context, dir, ijongo string) error {
		module := filepath.Join(dir, "planted")
		if err := os.CopyFS(module, os.DirFS("bench/testdata/planted")); err != nil {
			return err
		}
		for _, args := range []string{"init -q", "add go.mod work.go planted_test.go", "-c user.name=a -c user.email=a@b commit -qm one"} { // so planted.go is new
			if _, err := command(ctx, module, "git", strings.Fields(args)...); err != nil {
				return err
			}
		}
		binary := filepath.Join(dir, "race.test")
		if _, err := command(ctx, module, "go", "test", "-c", "-race", "-o", binary, "."); err != nil {
			return err
		}
		fmt.Printf("| fault | found with seed | CPU s until then | seeds of %d that fail | guided | guided, with -changed | go test -race -count, failures in the CPU time of all seeds |\n|---|---|---|---|---|---|---|\n", *seeds)
		for _, test := range []string{"TestLostUpdate", "TestTwoOwners", "TestMissedWakeUp", "TestBusyLostUpdate", "TestBusyTwoOwners", "TestBusyMissedWakeUp"} {
			found, err := seek(ctx, ijongo, module, test, *seeds, "-guided=false")
			if err != nil {
				return err
			}
			guided, err := seek(ctx, ijongo, module, test, *seeds)
			if err != nil {
				return err
			}
			aimed, err := seek(ctx, ijongo, module, test, *seeds, "-changed=HEAD")
			if err != nil {
				return err
			}
			failed, runs, err := stress(ctx, binary, test, found.CPU)
			if err != nil {
				return err
			}
			fmt.Printf("| %s | %s | %.1f | %d | %d | %d | %d of %d |\n", test, found.seed, found.until().Seconds(), found.Failed, guided.Failed, aimed.Failed, failed, runs)
		}
		return nil
	})
}

// A verdict is what ijongo test reports about a test.
type verdict struct {
	Runs, Failed int
	CPU          time.Duration // of all runs

	seed   string // the first that fails
	before int    // seeds that ran before it
}

// until is the CPU time until the fault was found.
func (h verdict) until() time.Duration {
	return h.CPU / time.Duration(h.Runs) * time.Duration(h.before+1)
}

func seek(ctx context.Context, ijongo, module, test string, seeds int, flags ...string) (h verdict, err error) {
	args := append([]string{"test", "-json", "-p=1", fmt.Sprintf("-seeds=%d", seeds), "-run=^" + test + "$"}, flags...)
	cmd := exec.CommandContext(ctx, ijongo, append(args, ".")...)
	cmd.Dir, cmd.Stderr = module, os.Stderr
	out, err := cmd.Output()
	if broken(err) {
		return h, err
	}
	var flake *struct{ Seed int }
	err = cmp.Or(decodeLines(out, "test", &h), decodeLines(out, "flake", &flake))
	h.seed, h.before = "none", seeds-1
	if flake != nil {
		h.seed, h.before = fmt.Sprint(flake.Seed), flake.Seed
	}
	return h, err
}

// stress runs a test again and again for some CPU time. One that hangs
// fails when its time is up, which costs no CPU time.
func stress(ctx context.Context, binary, test string, budget time.Duration) (failed, runs int, err error) {
	for budget > 0 && ctx.Err() == nil {
		cmd := exec.CommandContext(ctx, binary, "-test.run=^"+test+"$", "-test.v", "-test.count=500", "-test.timeout=3s")
		cmd.Env = append(os.Environ(), "GORACE=atexit_sleep_ms=0")
		out, err := cmd.CombinedOutput()
		if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) {
			return failed, runs, err
		}
		runs += strings.Count(string(out), "=== RUN ")
		failed += strings.Count(string(out), "--- FAIL: ") + strings.Count(string(out), "panic: test timed out")
		budget -= cpuOf(cmd)
	}
	return failed, runs, ctx.Err()
}
