package stored

import (
	"bufio"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// Diff runs the input of a cluster twice. It returns the turns that it has compared, and the first
// decision that differs or nil.
func (in *Input) Diff(ctx context.Context) (turns int, first *Divergence, err error) {
	temp, err := lease.Temp("diff")
	if err != nil {
		return 0, nil, err
	}
	defer temp.Remove()
	var runs [2]string
	for i := range runs {
		runs[i] = filepath.Join(temp.Dir, strconv.Itoa(i))
		if err := os.Mkdir(runs[i], 0o700); err != nil {
			return 0, nil, err
		}
		t := in.runner.Target()
		t.Env = goenv.Env(t.Env).With(abi.EnvTurns + "=" + filepath.Join(runs[i], "turns"))
		runner := process.NewRunner(t, in.runner.Timeout)
		defer runner.Fresh()
		if _, err := runner.Run(ctx, in.Flat.Data, false); err != nil {
			return 0, nil, err
		}
	}
	turns, first, err = compareRuns(runs[0], runs[1])
	if err == nil && turns == 0 {
		err = in.errorf("-diff: %s is not a simulated cluster (see package cluster)", in.Target.Name)
	}
	return turns, first, err
}

// A Divergence is where two runs of a process stop being the same.
type Divergence struct {
	Process string
	*flake.Split
}

func (d *Divergence) at() (at time.Duration) {
	for _, t := range []*flake.Turn{d.One, d.Other} {
		if t != nil {
			at = max(at, t.At)
		}
	}
	return at
}

// compareRuns compares the traces in two directories, a file for each process.
func compareRuns(one, other string) (turns int, first *Divergence, err error) {
	files, err := filepath.Glob(filepath.Join(one, "turns*"))
	if err != nil {
		return 0, nil, err
	}
	for _, file := range files {
		name := filepath.Base(file)
		n, s, err := compareTraces(file, filepath.Join(other, name))
		if err != nil {
			return 0, nil, err
		}
		turns += n
		if d := (&Divergence{processName(name), s}); s != nil && (first == nil || d.at() < first.at()) {
			first = d
		}
	}
	return turns, first, nil
}

// processName turns turns.a.2 into a, process 2.
func processName(file string) string {
	machine, n, ok := strings.Cut(strings.TrimPrefix(file, "turns."), ".")
	if !ok {
		return "harness"
	}
	return machine + ", process " + n
}

func compareTraces(one, other string) (turns int, s *flake.Split, err error) {
	a, err := os.Open(one)
	if err != nil {
		return 0, nil, err
	}
	defer a.Close()
	b, err := os.Open(other)
	if errors.Is(err, os.ErrNotExist) {
		b, err = os.Open(os.DevNull) // it was not started in this run
	}
	if err != nil {
		return 0, nil, err
	}
	defer b.Close()
	return flake.Compare(bufio.NewReader(a), bufio.NewReader(b))
}
