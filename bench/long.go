package main

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/bench/trial"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"golang.org/x/sync/errgroup"
)

// long runs a random and a guided campaign on whole servers side by side. They go on after
// failures, so that the guided one can make use of all that it has learned.
func long(flags *flag.FlagSet) action {
	file := flags.String("bugs", "bench/rare.csv", "read the bugs from `FILE`")
	budget := flags.Duration("cpu", time.Hour, "give each campaign `D` of CPU time")
	seed := flags.Uint64("seed", 1001, "begin the random campaign with seed `N`, and the guided one with the next")
	which := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, dir string) error {
		bugs, err := readBugs(*file)
		if err != nil {
			return err
		}
		for i, b := range bugs {
			if !which.MatchString(b.name) {
				continue
			}
			h := hunt{bug: b, work: filepath.Join(dir, fmt.Sprint(i))}
			if err := h.sideBySide(ctx, *seed, *budget); err != nil {
				return fmt.Errorf("%s: %w", b.name, err)
			}
		}
		return nil
	}
}

// A marathon is a long campaign of one worker.
type marathon struct {
	name     string
	feedback []string

	cpu   time.Duration
	first map[string]time.Duration // CPU time until each failure, by key
	campaign.Progress
}

// sideBySide prints the table of a bug, also after an interrupt.
func (h *hunt) sideBySide(ctx context.Context, seed uint64, budget time.Duration) error {
	t, err := h.build(ctx, h.has, false)
	if err != nil {
		return err
	}
	random, guided := &marathon{name: "random"}, &marathon{name: "guided", feedback: guidance}
	both, running := errgroup.WithContext(ctx)
	for i, m := range []*marathon{random, guided} {
		c := campaign.Config{
			Target: t, Seed: seed + uint64(i), Workers: 1, Feedback: m.feedback, AtOnce: true, Timeout: clusterTimeout,
			KeepGoing: true, Unminimized: true, Which: wire.Which{Sought: h.failure.String()},
		}
		both.Go(func() error { return m.run(running, c, filepath.Join(h.work, m.name), budget) })
	}
	if err := both.Wait(); err != nil {
		return err
	}
	fmt.Printf("| %s, %s | random | guided |\n|---|---|---|\n", h.name, h.has)
	row := func(name string, of func(*marathon) any) {
		fmt.Printf("| %s | %v | %v |\n", name, of(random), of(guided))
	}
	row("CPU time", func(m *marathon) any { return m.cpu.Round(time.Second) })
	row("runs", func(m *marathon) any { return m.Runs })
	row("costly runs", func(m *marathon) any { return m.Costly })
	row("edges", func(m *marathon) any { return m.Edges })
	row("values", func(m *marathon) any { return m.Values })
	all := maps.Clone(random.first)
	maps.Copy(all, guided.first)
	for _, key := range slices.Sorted(maps.Keys(all)) {
		row(key, func(m *marathon) any {
			if after, ok := m.first[key]; ok {
				return after
			}
			return "-"
		})
	}
	return ctx.Err()
}

func (m *marathon) run(ctx context.Context, c campaign.Config, dir string, budget time.Duration) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	m.first = map[string]time.Duration{}
	c.Received = func(r wire.Message) {
		if r.Spent != nil {
			m.cpu = r.Spent.CPU
		}
		if f := r.Failure; f != nil && m.first[f.Key] == 0 {
			m.first[f.Key] = m.cpu.Truncate(time.Second) + time.Second
			fmt.Fprintf(os.Stderr, "%s, after %v: %s\n", m.name, m.first[f.Key], f.Text)
		}
		if m.cpu >= budget {
			stop()
		}
	}
	r, err := trial.RunIn(ctx, dir, c)
	if err == nil {
		m.Progress = r.Progress
	}
	return err
}
