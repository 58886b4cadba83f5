package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/bench/rig"
	ijonafl "github.com/ijongo/ijongo/runtime/afl"
)

// tools returns the installed versions of AFL++, at least one, and reports which are
// missing.
func tools() ([]rig.Tool, error) {
	found, missing := rig.Tools()
	if len(found) == 0 {
		return nil, missing
	}
	if missing != nil {
		fmt.Fprintln(os.Stderr, "left out:", missing)
	}
	return found, nil
}

// aflTarget builds a package of bench/testdata for AFL++.
func aflTarget(ctx context.Context, name, dir string) (binary string, err error) {
	ijongo, err := buildCommand(ctx, dir)
	if err != nil {
		return "", err
	}
	pkg := filepath.Join(dir, name)
	if err := os.CopyFS(pkg, os.DirFS(filepath.Join("bench", "testdata", name))); err != nil {
		return "", err
	}
	binary = pkg + ".afl"
	_, err = command(ctx, pkg, ijongo, "build", "-o", binary, ".")
	return binary, err
}

// An emptyTarget does nothing, under one version of AFL++.
type emptyTarget struct {
	name  string
	start rig.Instance
}

// An execRate is executions a second, and per second of CPU time of the tool and the target.
type execRate struct{ wall, cpu float64 }

// aflSpeed compares executions a second of empty targets.
func aflSpeed(flags *flag.FlagSet) action {
	length := flags.Duration("time", 4*time.Second, "length of one measurement, in whole seconds")
	rounds := flags.Int("rounds", 9, "how often each is measured")
	return func(ctx context.Context, dir string) error {
		if *length < time.Second || *rounds < 1 {
			return errors.New("afl speed: -time is at least 1s and -rounds 1")
		}
		versions, err := tools()
		if err != nil {
			return err
		}
		ours, err := aflTarget(ctx, "empty", dir)
		if err != nil {
			return err
		}
		fmt.Printf("Executions a second of an empty target, %d rounds of %v in turn: median [least, most].\n\n", *rounds, *length)
		fmt.Println("| AFL++ | target | executions a second | as a multiple of C | the same in CPU time |\n|---|---|---|---|---|")
		for _, t := range versions {
			list, err := emptyTargets(ctx, t, ours, dir, *length)
			if err != nil {
				return err
			}
			rates, err := inTurn(*rounds, list, func(c emptyTarget, _ int) (execRate, error) { return c.measure(ctx, dir) })
			if err != nil {
				return err
			}
			wall := func(k int) []float64 { return column(rates[k], func(r execRate) float64 { return r.wall }) }
			cpu := func(k int) []float64 { return column(rates[k], func(r execRate) float64 { return r.cpu }) }
			for k, c := range list {
				fmt.Printf("| %s | %s | %s | %s | %s |\n", t.Version, c.name, spread(wall(k), "%.0f"),
					spread(ratios(wall(k), wall(0)), "%.2f"), spread(ratios(cpu(k), cpu(0)), "%.2f"))
			}
		}
		return nil
	}
}

// emptyTargets are one in C, built by the compiler of that version, and ours with
// each protocol.
func emptyTargets(ctx context.Context, t rig.Tool, ours, dir string, length time.Duration) ([]emptyTarget, error) {
	c := filepath.Join(dir, "c-"+t.Version)
	if err := t.Compile(ctx, "bench/testdata/empty-c/empty.c", c); err != nil {
		return nil, err
	}
	instance := func(target string, env ...string) rig.Instance {
		return rig.Instance{Tool: t, Target: []string{target}, Env: env, Args: []string{"-t", "1000", "-V", fmt.Sprint(int(length.Seconds()))}}
	}
	list := []emptyTarget{{name: "C", start: instance(c)}}
	for _, sync := range t.Syncs() {
		list = append(list, emptyTarget{name: "Go, " + sync, start: instance(ours, ijonafl.EnvSync+"="+sync)})
	}
	return list, nil
}

// measure runs the target once.
func (c emptyTarget) measure(ctx context.Context, dir string) (r execRate, err error) {
	i := c.start
	if i.Dir, err = os.MkdirTemp(dir, "speed-"); err != nil {
		return r, err
	}
	defer os.RemoveAll(i.Dir)
	stats, cpu, err := i.Run(ctx, []byte("hello"))
	if err == nil && (stats.Execs == 0 || stats.PerSec == 0) {
		err = errors.New("fuzzer_stats has no executions")
	}
	if err != nil {
		return r, fmt.Errorf("%s: %w", c.name, err)
	}
	return execRate{stats.PerSec, float64(stats.Execs) / cpu.Seconds()}, nil
}
