package shrink

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Seeds is with how many seeds a result is rated.
const Seeds = 20

// firstSeed is the first of them. A shrinker tries small seeds, those next to its input's, or random
// ones, and so none of these.
const firstSeed = 7_000_000_001

// A Job measures one failure with one command. It must be the only thing that its process does,
// which is charged with the CPU time of all its descendants, and reaps them.
type Job struct {
	Failure Failure
	Command string // the ijongo command
	Dir     string // of the harness, in a copy of the command's source; the job writes to it
	Input   string // the path of the scenario to shrink
	Limit   time.Duration
	Out     string // with extensions: the resulting scenario, the output of minimize, that of explain
}

// Run shrinks the failure and rates the result.
func (j *Job) Run(ctx context.Context) (r Result, err error) {
	r = Result{Limit: j.Limit.Seconds()}
	if err := os.Remove(j.Out + ".scenario"); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return r, err
	}
	if err := j.tryInput(ctx, &r); err != nil || r.Unmeasured != "" {
		return r, err
	}
	s, err := j.minimize(ctx, &r)
	if err != nil {
		return r, err
	}
	r.After = sizeOf(s)
	if r.Rate, err = j.rate(ctx, s); err != nil || r.Rate.Same < leastRate { // it cannot be good any more
		return r, err
	}
	edited, err := j.rateEdited(ctx, s)
	r.Edited = &edited
	return r, err
}

// The files of a job in the directory of the harness, to which a scenario then belongs.
const (
	inputFile = "input.scenario"
	trialFile = "trial.scenario"
)

// tryInput copies the input to inputFile, and notes whether it shows the bug. That also builds the target.
func (j *Job) tryInput(ctx context.Context, r *Result) error {
	s, err := read(j.Input)
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(j.Dir, inputFile), s.Format(), 0o644); err != nil {
		return err
	}
	p, err := j.replay(ctx, "-all", inputFile)
	if err == nil {
		r.Unmeasured, r.Before, r.Reseeded = p.objection(&j.Failure.Bug), sizeOf(s), !p.ownSeed
	}
	return err
}

// grace is how long before the limit a command is interrupted, so that it can write its result.
const grace = 2 * time.Second

// minimize returns the result of the command. If it leaves none, that is the input.
func (j *Job) minimize(ctx context.Context, r *Result) (*scenario.Scenario, error) {
	result := j.Out + ".scenario"
	p, err := j.execute(ctx, j.Limit-grace, "minimize", "-json", "-o", result, inputFile)
	if err != nil {
		return nil, err
	}
	r.CPU, r.Interrupted = p.cpu.Seconds(), p.interrupted
	if err := os.WriteFile(j.Out+".log", []byte(p.stderr+p.stdout), 0o644); err != nil {
		return nil, err
	}
	if p.code != 0 && !p.interrupted {
		return nil, p.failed()
	}
	if p.code == 0 {
		var printed struct {
			Data struct{ Passes []shrink.Pass }
		}
		if err := json.Unmarshal([]byte(p.stdout), &printed); err != nil {
			return nil, fmt.Errorf("the output of minimize: %w", err)
		}
		r.Passes = printed.Data.Passes
	}
	s, err := read(result)
	if errors.Is(err, fs.ErrNotExist) && p.interrupted {
		if s, err = read(filepath.Join(j.Dir, inputFile)); err == nil {
			err = os.WriteFile(result, s.Format(), 0o644)
		}
	}
	return s, err
}

// rate counts the fresh seeds with which a scenario fails.
func (j *Job) rate(ctx context.Context, s *scenario.Scenario) (r Rate, err error) {
	bug := &j.Failure.Bug
	for seed := range uint64(Seeds) {
		p, err := j.play(ctx, s, firstSeed+seed, "-q")
		if err != nil {
			return r, err
		}
		if !p.ownSeed || !bug.Matches(&p.Outcome) {
			continue
		}
		if r.Alike++; bug.Evidence+bug.Absent != "" { // a timeline costs a further run
			if p, err = j.play(ctx, s, firstSeed+seed, "-all"); err != nil {
				return r, err
			}
		}
		if bug.Doubt(&p.Outcome) == "" {
			r.Same++
		}
	}
	return r, nil
}

// rateEdited rates a scenario while the server has the failure's edit.
func (j *Job) rateEdited(ctx context.Context, s *scenario.Scenario) (r Rate, err error) {
	before, err := j.play(ctx, s, s.Seed, "-all")
	if err != nil {
		return r, err
	}
	file := filepath.Join(j.Dir, j.Failure.Edit.File)
	source, err := os.ReadFile(file)
	if err != nil {
		return r, err
	}
	edited, err := j.Failure.Edit.apply(string(source))
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, os.WriteFile(file, source, 0o644)) }()
	if err := os.WriteFile(file, []byte(edited), 0o644); err != nil {
		return r, err
	}
	switch after, err := j.play(ctx, s, s.Seed, "-all"); {
	case err != nil:
		return r, err
	case after.refused: // what the scenario waits for is gone, and so no seed fails
	case !strings.Contains(after.stdout, added) || after.hash() == before.hash():
		return r, fmt.Errorf("the edit of %s does not change the run", file)
	}
	return j.rate(ctx, s)
}

// play replays a scenario with a seed. It expects any failure, as the command tries another seed
// unless the first fails as expected.
func (j *Job) play(ctx context.Context, s *scenario.Scenario, seed uint64, flag string) (*replayed, error) {
	s = s.Clone()
	s.Seed, s.Expect, s.Run = seed, "", 0
	s.Check = ""
	if err := os.WriteFile(filepath.Join(j.Dir, trialFile), s.Format(), 0o644); err != nil {
		return nil, err
	}
	return j.replay(ctx, flag, "-seeds", "1", trialFile)
}

// Explain writes what the command says about the result of Run.
func (j *Job) Explain(ctx context.Context) error {
	text, err := os.ReadFile(j.Out + ".scenario")
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(j.Dir, trialFile), text, 0o644); err != nil {
		return err
	}
	p, err := j.execute(ctx, 0, "explain", trialFile)
	if err != nil {
		return err
	}
	if p.code > 1 {
		return p.failed()
	}
	return os.WriteFile(j.Out+".txt", []byte(p.stdout), 0o644)
}

func read(path string) (*scenario.Scenario, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	s, err := scenario.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%s:%w", path, err)
	}
	return s, nil
}
