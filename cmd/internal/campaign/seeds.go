package campaign

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const (
	randomLengths = 4 // of random inputs: the shortest ones
	randomEach    = 4 // inputs of each length
)

// Seeds returns inputs from which another fuzzer can start: the seeds of the target, and
// random ones if inputs are schedules. A fuzzer that changes bytes finds nothing if it
// starts from an empty schedule.
func Seeds(d *wire.Description, seed uint64) (inputs [][]byte) {
	for _, s := range d.Seeds {
		if len(s) > 0 && engines.Parse(s, d).Scenario == nil {
			inputs = append(inputs, s)
		}
	}
	if d.Record == 0 && len(inputs) > 0 {
		return inputs
	}
	return append(inputs, random(d, seed)...)
}

// random returns random schedules. If inputs are not schedules, it returns a single byte,
// which is enough for afl-fuzz.
func random(d *wire.Description, seed uint64) (inputs [][]byte) {
	if d.Record == 0 {
		return [][]byte{{'0'}}
	}
	m := mutate.New(mutate.NewRNG(seed, 0, 0), d.Declared(), wire.MaxInput, mutate.Vocabulary{})
	lengths := m.Lengths()
	for _, n := range ordered.Head(lengths, randomLengths) {
		for range randomEach {
			inputs = append(inputs, m.Fresh(make([]byte, 0, wire.MaxInput), n))
		}
	}
	return inputs
}

// decidesNothing reports whether the checks of nodes have nothing to judge in many random runs. These runs then count
// as the search, which is inconclusive. afl-fuzz cannot tell such a run from a pass or from a stall.
func (s *search) decidesNothing(ctx context.Context, r *process.Runner) (bool, error) {
	const batches = 16
	var sum *wire.Workloads
	for batch := range uint64(batches) {
		for _, input := range random(s.desc, s.Seed+batch) {
			o, err := r.Census(ctx, input)
			if err != nil || o.Played == nil || o.Played.Workloads == nil || o.Played.Workloads.Undecided == 0 {
				return false, err
			}
			sum = sum.Plus(o.Played.Workloads)
		}
	}
	s.tally.past.Execs += sum.Undecided
	s.tally.past.Silent += sum.Undecided
	s.tally.past.Workloads = sum
	return true, nil
}

// seedInstances writes the inputs from which new instances of AFL++ start, and returns
// how many there are. Inputs that fail or hang become suspects, because afl-fuzz refuses
// to start with them.
func (s *search) seedInstances(ctx context.Context) (good int, err error) {
	dir := s.Folder.AFLSeedsDir()
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
		return 0, err
	}
	r := process.NewRunner(s.Target, 2*s.Timeout)
	defer r.Fresh()
	const trialRuns = 1000
	if e := engines.Of(s.desc); e.HasScenarios() && e.Budget().Affords(trialRuns) {
		if undecided, err := s.decidesNothing(ctx, r); undecided || err != nil {
			return 0, err
		}
	}
	for _, inputs := range [][][]byte{Seeds(s.desc, s.Seed), random(s.desc, s.Seed+1)} {
		for _, input := range inputs {
			o, err := r.Run(ctx, input, false)
			switch {
			case err != nil:
				return good, err
			case o.Ending != wire.OK:
				s.addSuspect(triage.Suspect{Outcome: o}, compareByKey)
				continue
			}
			if _, _, err := corpus.Add(dir, input); err != nil {
				return good, err
			}
			good++
		}
		if good > 0 {
			return good, nil
		}
	}
	if len(s.queue) == 0 {
		err = fmt.Errorf("%s has no seed for afl-fuzz: no input ended within %v", s.Target.Name, 2*s.Timeout)
	}
	return 0, err
}
