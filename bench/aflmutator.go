package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/bench/rig"
	"github.com/ijongo/ijongo/bench/trial"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/afl"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A mixture says which mutators afl-fuzz uses.
type mixture struct {
	name string
	use  trial.Use
}

var mixtures = []mixture{{"its own", trial.Unused}, {"both", trial.Beside}, {"ours", trial.Only}}

// An outcome has the results of a mixture, by round.
type outcome struct{ runs, perRun, events, edges, bins []float64 }

// A mutatorTest is what all campaigns have in common.
type mutatorTest struct {
	dir     string
	target  campaign.Target
	desc    *wire.Description
	mutator string // shared object
	cpu     time.Duration
}

// aflMutator compares the mutators of afl-fuzz with ours on etcd/raft, with equal
// CPU time.
func aflMutator(flags *flag.FlagSet) action {
	cpu := flags.Duration("cpu", 20*time.Second, "CPU time of a campaign, of the tool and the target")
	rounds := flags.Int("rounds", 3, "campaigns of each version and mixture")
	first := flags.Uint64("first", 1001, "seed of the first")
	return func(ctx context.Context, dir string) error {
		versions, err := tools()
		if err != nil {
			return err
		}
		m := &mutatorTest{dir: dir, cpu: *cpu}
		if err := m.build(ctx); err != nil {
			return err
		}
		fmt.Printf("etcd/raft for %v of CPU time, %d rounds in turn: median [least, most].\n\n", *cpu, *rounds)
		fmt.Println("| AFL++ | mutators | runs a CPU-second | events a run | events a CPU-second | edges | bins |\n|---|---|---|---|---|---|---|")
		for _, t := range versions {
			outcomes := make([]outcome, len(mixtures))
			for r := range *rounds {
				for k := range mixtures {
					if err := m.campaign(ctx, t, mixtures[k], *first+uint64(r), &outcomes[k]); err != nil {
						return fmt.Errorf("AFL++ %s, %s: %w", t.Version, mixtures[k].name, err)
					}
				}
			}
			for k, y := range outcomes {
				fmt.Printf("| %s | %s | %s | %s | %s | %s | %s |\n", t.Version, mixtures[k].name,
					spread(y.runs, "%.0f"), spread(y.perRun, "%.0f"), spread(y.events, "%.0f"), spread(y.edges, "%.0f"), spread(y.bins, "%.0f"))
			}
		}
		return nil
	}
}

// build builds the target and the mutator.
func (m *mutatorTest) build(ctx context.Context) (err error) {
	if m.target, err = makeTarget(ctx, "./"+trial.Example, "^FuzzRaft$", build.Options{}, m.dir); err != nil {
		return err
	}
	m.target.Env = trial.Unmodified.Env
	if m.desc, err = campaign.Describe(ctx, m.target, campaign.DefaultTimeout); err != nil {
		return err
	}
	m.mutator = filepath.Join(m.dir, "mutator.so")
	return build.Mutator(ctx, &m.desc.Layout, m.mutator)
}

// campaign runs a campaign and records its results.
func (m *mutatorTest) campaign(ctx context.Context, t rig.Tool, mix mixture, seed uint64, y *outcome) error {
	dir, err := os.MkdirTemp(m.dir, "campaign-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	i, err := trial.Instance(m.target, m.desc, seed, dir)
	if err != nil {
		return err
	}
	tally, err := afl.CreateTally(i.Tally)
	if err != nil {
		return err
	}
	defer tally.Close()
	used, err := m.run(ctx, trial.Command(ctx, &t, m.target, i, mix.use, m.mutator))
	if err != nil {
		return err
	}
	r, err := m.covered(ctx, filepath.Join(dir, i.Name), filepath.Join(dir, "replay"))
	if err != nil {
		return err
	}
	runs, events := float64(tally.Runs()), float64(tally.Events())
	y.runs = append(y.runs, runs/used.Seconds())
	y.perRun = append(y.perRun, events/runs)
	y.events = append(y.events, events/used.Seconds())
	y.edges = append(y.edges, float64(r.Edges))
	y.bins = append(y.bins, float64(r.Bins))
	return nil
}

// run runs afl-fuzz until it has used its CPU time.
func (m *mutatorTest) run(ctx context.Context, c *exec.Cmd) (used time.Duration, err error) {
	c.Cancel = func() error { return c.Process.Signal(syscall.SIGTERM) } // it ends its target
	c.WaitDelay = 10 * time.Second
	if err := c.Start(); err != nil {
		return 0, err
	}
	ended := make(chan error, 1)
	go func() { ended <- c.Wait() }()
	for used < m.cpu {
		select {
		case err := <-ended:
			return used, errors.Join(ctx.Err(), fmt.Errorf("afl-fuzz ended after %v of CPU time (%v)", used, err))
		case <-time.After(50 * time.Millisecond):
			used = max(used, rig.CPU(c.Process.Pid))
		}
	}
	return used, errors.Join(c.Cancel(), <-ended)
}

// covered runs the queue again, and returns what it covers.
func (m *mutatorTest) covered(ctx context.Context, instance, dir string) (*campaign.Result, error) {
	f, err := campaign.Open(dir, "", campaign.Info{Target: m.target.Name, Dir: m.target.Dir})
	if err != nil {
		return nil, err
	}
	defer f.Close()
	queue := filepath.Join(instance, "queue")
	if err := os.CopyFS(filepath.Join(dir, "afl0", "queue"), os.DirFS(queue)); err != nil {
		return nil, err
	}
	inputs, err := filepath.Glob(filepath.Join(queue, "id:*"))
	if err != nil {
		return nil, err
	}
	return campaign.Run(ctx, campaign.Config{Target: m.target, Folder: f, Execs: uint64(len(inputs)), Workers: 1, Seed: 1, Timeout: campaign.DefaultTimeout})
}
