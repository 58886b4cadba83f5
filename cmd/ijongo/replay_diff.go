package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/flake"
	"github.com/ijongo/ijongo/internal/goenv"
	"github.com/ijongo/ijongo/simulator/abi"
)

// diff runs the schedule twice and prints the first decision that differs.
func (s *schedule) diff(ctx context.Context, stdout io.Writer) error {
	dir, err := os.MkdirTemp("", "ijongo-diff-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	var runs [2]string
	for i := range runs {
		runs[i] = filepath.Join(dir, strconv.Itoa(i))
		if err := os.Mkdir(runs[i], 0o700); err != nil {
			return err
		}
		t := s.runner.Target()
		t.Env = goenv.Env(t.Env).With(abi.EnvTurns + "=" + filepath.Join(runs[i], "turns"))
		runner := campaign.NewRunner(t, s.timeout)
		defer runner.Fresh()
		if _, err := runner.Run(ctx, s.input, false); err != nil {
			return err
		}
	}
	turns, first, err := compareRuns(runs[0], runs[1])
	switch {
	case err != nil:
		return err
	case turns == 0:
		return fmt.Errorf("ijongo replay: -diff: %s is not a simulated cluster (see package cluster)", s.target.Name)
	case first == nil:
		_, err = fmt.Fprintf(stdout, "ok: both runs are the same, all %d turns\n", turns)
		return err
	}
	if _, err := fmt.Fprint(stdout, first); err != nil {
		return err
	}
	return errFound
}

// A parting is where two runs of a process stop being the same.
type parting struct {
	process string
	*flake.Split
}

func (p *parting) at() (at time.Duration) {
	for _, t := range []*flake.Turn{p.One, p.Other} {
		if t != nil {
			at = max(at, t.At)
		}
	}
	return at
}

func (p *parting) String() string {
	return fmt.Sprintf("the runs diverge on machine %s. In their last common scheduling step,\n%sthen in one run\n%sand in the other\n%s",
		p.process, describeTurn(p.Last), describeTurn(p.One), describeTurn(p.Other))
}

func describeTurn(t *flake.Turn) string {
	if t == nil {
		return "  it does not run\n"
	}
	text := fmt.Sprintf("  at %.6f s goroutine %s resumes in\n", t.At.Seconds(), t.Goroutine)
	for _, f := range t.Stack {
		text += "    " + f.Func + " " + f.Pos + "\n"
	}
	return text
}

// compareRuns compares the traces in two directories, a file for each process.
func compareRuns(one, other string) (turns int, first *parting, err error) {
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
		if p := (&parting{processName(name), s}); s != nil && (first == nil || p.at() < first.at()) {
			first = p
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
