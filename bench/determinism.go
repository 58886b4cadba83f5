package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"

	"github.com/ijongo/ijongo/bench/stat"
	"github.com/ijongo/ijongo/rewrite"
)

// libraries is the module of the harnesses on which determinism is measured.
const libraries = "bench/testdata/libraries"

// determinism compares the CPU time of instrumented libraries with and without deterministic off.
func determinism(flags *flag.FlagSet) action {
	pairs := flags.Int("pairs", 30, "run both builds in turn, `N` times")
	inputs := flags.Int("inputs", 500, "play `N` inputs each time")
	return func(ctx context.Context, dir string) error {
		if *pairs < 1 || *inputs < 1 {
			return errors.New("-pairs and -inputs must be at least 1")
		}
		ijongo, err := buildCommand(ctx, dir)
		if err != nil {
			return err
		}
		fmt.Println("| library | CPU time, relative to deterministic off |\n|---|---|")
		for _, name := range []string{"raft", "dbft"} {
			on, off, err := buildOnAndOff(ctx, ijongo, name, filepath.Join(dir, name))
			if err != nil {
				return err
			}
			ratio, err := relativeCPU(ctx, on, off, *pairs, fmt.Sprint("-inputs=", *inputs))
			if err != nil {
				return err
			}
			fmt.Printf("| %s | %v |\n", name, ratio)
		}
		return nil
	}
}

// buildOnAndOff builds the two test binaries of a harness in dir.
func buildOnAndOff(ctx context.Context, ijongo, name, dir string) (on, off string, err error) {
	copied := filepath.Join(dir, "copy")
	build := func(binary, sidecar string) error {
		if err := writeFiles(dir, map[string]string{"more.ijon": sidecar}); err != nil {
			return err
		}
		_, err := command(ctx, libraries, ijongo, "instrument", "-hook", "-o", copied,
			"-annotations", filepath.Join(name, name+".ijon"), "-annotations", filepath.Join(dir, "more.ijon"), "./"+name)
		if err == nil {
			_, err = command(ctx, copied, "go", "test", "-c", "-vet=off", "-o", binary, "./"+name)
		}
		return err
	}
	on = filepath.Join(dir, "on.test")
	off = filepath.Join(dir, "off.test")
	sidecar := "ijon 1\n"
	if err := build(on, sidecar); err != nil {
		return "", "", err
	}
	manifest, err := rewrite.ReadManifest(copied)
	if err != nil {
		return "", "", err
	}
	for _, path := range manifest.Packages {
		sidecar += "package " + path + "\ndeterministic off\n"
	}
	return on, off, build(off, sidecar)
}

// relativeCPU returns the CPU time of one program divided by that of another, as a geometric mean over pairs of runs.
func relativeCPU(ctx context.Context, program, base string, pairs int, args ...string) (stat.Interval, error) {
	ratios := make([]float64, pairs)
	for i := range ratios {
		_, cpu, err := timeCommand(ctx, filepath.Dir(program), program, args...)
		_, baseCPU, baseErr := timeCommand(ctx, filepath.Dir(base), base, args...)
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
