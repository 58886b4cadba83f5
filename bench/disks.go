package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/simulator"
)

// disks cuts the power of databases at random operations of their disk and counts in how many trials
// one does not open or takes no writes afterwards, or lacks a write that it had acknowledged.
func disks(flags *flag.FlagSet) action {
	t := trials{}
	flags.IntVar(&t.count, "n", 100, "trials for each engine and disk")
	flags.IntVar(&t.cuts, "cuts", 3, "power cuts in a trial")
	flags.BoolVar(&t.verbose, "v", false, "print how each bad trial ends")
	return func(ctx context.Context, dir string) (err error) {
		if t.program, err = buildDisks(ctx, dir); err != nil {
			return err
		}
		// Files that are in memory make it faster.
		if t.dir, err = os.MkdirTemp("/dev/shm", "ijongo-bench-"); err != nil {
			t.dir = dir
		}
		defer os.RemoveAll(t.dir)
		fmt.Printf("| of %d trials | default | Btrfs | Strict | Careless |\n|---|---|---|---|---|\n", t.count)
		for _, engine := range []string{"bbolt", "pebble", "goleveldb", "badger", "raft-wal", "tidwall/wal"} {
			fmt.Printf("| %s |", engine)
			for _, disk := range []string{"", ",names=btrfs", ",names=strict", ",sync=never"} {
				bad, err := t.run(ctx, engine, disk)
				if err != nil {
					return err
				}
				fmt.Printf(" %d |", bad)
			}
			fmt.Println()
		}
		return nil
	}
}

// buildDisks builds the program that writes to the databases, to be simulated.
func buildDisks(ctx context.Context, dir string) (program string, err error) {
	module := filepath.Join(dir, "disks")
	if err := os.CopyFS(module, os.DirFS("bench/testdata/disks")); err != nil {
		return "", err
	}
	overlay, env, err := simulator.Prepare(ctx, module)
	if err != nil {
		return "", err
	}
	program = filepath.Join(dir, "program")
	_, err = goenv.Env(env).With("CGO_ENABLED=0", "GOWORK=off").Go(ctx, module, "build", "-mod=mod", "-overlay", overlay, "-o", program, ".")
	return program, err
}

// trials are many with one program.
type trials struct {
	program, dir string
	count, cuts  int
	verbose      bool
}

// run returns how many trials end badly.
func (t *trials) run(ctx context.Context, engine, disk string) (bad int, err error) {
	for n := range t.count {
		how, err := t.trial(ctx, engine, disk, uint64(n))
		if err != nil {
			return bad, err
		}
		if how != "" {
			bad++
		}
		if how != "" && t.verbose {
			fmt.Fprintf(os.Stderr, "%s%s, seed %d: %s\n", engine, disk, n, how)
		}
	}
	return bad, nil
}

// trial starts the program again after each power cut. It returns what the program
// says if something is wrong.
func (t *trials) trial(ctx context.Context, engine, disk string, seed uint64) (string, error) {
	dir, err := os.MkdirTemp(t.dir, "trial")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	history, err := os.OpenFile(filepath.Join(dir, "history"), os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o600)
	if err != nil {
		return "", err
	}
	defer history.Close()
	random := rand.New(rand.NewPCG(seed, 0))
	for cut := range t.cuts + 1 {
		words, args := "root="+filepath.Join(dir, "disk")+disk, []string{engine, history.Name()}
		if cut < t.cuts {
			words += fmt.Sprint(",cut=", 1+random.IntN(120))
		} else {
			args = append(args, "check")
		}
		cmd := exec.CommandContext(ctx, t.program, args...)
		cmd.Env = append(os.Environ(), fmt.Sprint("IJONGO_SEED=", random.Uint64()), "IJONGO_DISK="+words)
		cmd.Stdout = history
		var stderr strings.Builder
		cmd.Stderr = &stderr
		err := cmd.Run()
		exit := new(exec.ExitError)
		switch {
		case ctx.Err() != nil:
			return "", ctx.Err()
		case err == nil && cut == t.cuts:
			return "", nil
		case err == nil:
			return "", errors.New("the program has ended before the power failed")
		case !errors.As(err, &exit):
			return "", err
		case exit.ExitCode() >= 0: // it was not killed
			return lastLine(history.Name(), stderr.String()), nil
		}
	}
	return "", nil
}

// lastLine is that of the history, or the first of a panic.
func lastLine(history, stderr string) string {
	if stderr != "" {
		first, _, _ := strings.Cut(stderr, "\n")
		return first
	}
	text, err := os.ReadFile(history)
	if err != nil {
		return err.Error()
	}
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	return lines[len(lines)-1]
}
