package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/rig"
	"github.com/ijongo/ijongo/cmd/bench/stat"
	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A library is a module with an example on which determinism is measured.
type library struct{ example, module string }

var (
	etcdRaft = library{"examples/etcd-raft", "go.etcd.io/raft/v3"}
	dBFT     = library{"examples/dbft", "github.com/nspcc-dev/dbft"}
)

// sidecar returns a sidecar that instruments the library, and has no annotations. Both builds guess the same states.
func (l library) sidecar() string { return "ijon 1\nmodule " + l.module + "\n" }

// determinism compares the CPU time of instrumented libraries with and without deterministic off.
func determinism(flags *flag.FlagSet) action {
	pairs := flags.Int("pairs", 20, "run both builds in turn, `N` times")
	inputs := flags.Int("inputs", 200, "play `N` inputs each time")
	return func(ctx context.Context, dir string) error {
		if *pairs < 1 || *inputs < 1 {
			return errors.New("-pairs and -inputs must be at least 1")
		}
		fmt.Println("| library | CPU time, relative to deterministic off |\n|---|---|")
		for _, l := range []library{etcdRaft, dBFT} {
			on, err := newPlayer(ctx, "./"+l.example, l.sidecar(), filepath.Join(dir, l.example, "on"), *inputs)
			if err != nil {
				return err
			}
			sidecar := l.sidecar()
			for _, path := range on.binary.Manifest.Packages {
				sidecar += "package " + path + "\ndeterministic off\n"
			}
			off, err := newPlayer(ctx, "./"+l.example, sidecar, filepath.Join(dir, l.example, "off"), *inputs)
			if err != nil {
				return err
			}
			ratio, err := relativeCPU(ctx, on, off, *pairs)
			if err != nil {
				return err
			}
			fmt.Printf("| %s | %v |\n", l.module, ratio)
		}
		return nil
	}
}

// A player is a build of a harness, with random inputs that are the same for every build.
type player struct {
	target *target.Target
	binary *build.Binary
	inputs [][]byte
}

// newPlayer builds a harness in dir, with the text of a sidecar instead of its own sidecars.
func newPlayer(ctx context.Context, harness, sidecar, dir string, inputs int) (*player, error) {
	if err := writeFiles(dir, map[string]string{"only.ijon": sidecar}); err != nil {
		return nil, err
	}
	t, err := target.Source{Logf: func(string, ...any) {}}.OpenPackage(ctx, harness, "")
	if err != nil {
		return nil, err
	}
	t.Dir = filepath.Join(dir, "campaign")
	t.Info.Annotations = []string{filepath.Join(dir, "only.ijon")}
	p := &player{target: t}
	if p.binary, err = t.Build(ctx); err != nil {
		return nil, err
	}
	d, err := t.Describe(ctx, p.binary)
	if err != nil {
		return nil, err
	}
	const events = 200
	for i := range inputs {
		p.inputs = append(p.inputs, sim.Random(rand.New(rand.NewSource(int64(i))), d.Layout.Declared(), events, nil))
	}
	return p, nil
}

// play runs all inputs in a new process.
func (p *player) play(ctx context.Context, trace bool) (outcomes []wire.Outcome, err error) {
	runner := process.NewRunner(p.target.Process(p.binary), time.Minute)
	defer runner.Fresh()
	for _, input := range p.inputs {
		o, err := runner.Run(ctx, input, trace)
		if err != nil {
			return nil, err
		}
		outcomes = append(outcomes, o)
	}
	return outcomes, nil
}

// cpu returns the CPU time that a process needs for all inputs.
func (p *player) cpu(ctx context.Context) (time.Duration, error) {
	before := rig.ChildrenCPU()
	_, err := p.play(ctx, false)
	return rig.ChildrenCPU() - before, err
}

// relativeCPU returns the CPU time of one player divided by that of another, as a geometric mean over pairs of runs.
func relativeCPU(ctx context.Context, p, base *player, pairs int) (stat.Interval, error) {
	ratios := make([]float64, pairs)
	for i := range ratios {
		cpu, err := p.cpu(ctx)
		baseCPU, baseErr := base.cpu(ctx)
		if err := errors.Join(err, baseErr); err != nil {
			return stat.Interval{}, err
		}
		ratios[i] = cpu.Seconds() / baseCPU.Seconds()
	}
	return stat.Bootstrap(func(pick stat.Pick) float64 {
		var picked []float64
		for _, i := range pick(pairs) {
			picked = append(picked, ratios[i])
		}
		return stat.GeoMean(picked)
	}), nil
}
