package shrink

import (
	"context"
	"math"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Local is the loop of an engine whose runs are calls in the process of a worker. They are cheap, and may be flaky.
type Local struct {
	*Loop[Witness]

	// Fails is the test of a candidate. It returns a failing run of an input, or nil.
	Fails func(input []byte) *wire.Outcome
}

// A Witness is an input that has had the failure, and what is known of that run.
type Witness struct {
	*scenario.Scenario              // nil for bytes
	Data               []byte       // the bytes, or the text of the scenario
	Text               string       // the message of the failure
	Played             *wire.Played // nil for bytes, and if the run has ended its process or is flaky
}

// MinimizeLocal is [Minimize] with a [Local] loop.
func MinimizeLocal(ctx context.Context, h repro.Harness, runs *lab.Lab, in repro.Input, g Goal, search func(*Local) error) (Result, error) {
	return Minimize(ctx, h, runs, in, g, func(l *Loop[Witness]) error {
		local := &Local{Loop: l}
		l.Best, l.Keep = Witness{Scenario: in.Scenario, Data: in.Data}, local.Replace
		return search(local)
	})
}

func (w Witness) Input() repro.Input { return repro.Input{Data: w.Data, Scenario: w.Scenario} }

// withOwnStages returns the input with a line "stages" that is true of its run. Shrinking may end before the last
// records are made, and a fix is judged by that line.
func (w Witness) withOwnStages() repro.Input {
	if w.Scenario == nil || w.Played == nil || w.Stages.Suspicion == "" || w.Stages == scenario.Stages(w.Played.Stages) {
		return w.Input()
	}
	s := w.Clone()
	s.Stages = scenario.Stages(w.Played.Stages)
	return repro.InputOf(s)
}

// InRounds gives a round so many runs. A round that uses them up and halves the input earns another round.
func (l *Local) InRounds(runs int, round func()) {
	length := func() int {
		if l.Best.Scenario != nil {
			return len(l.Best.Steps)
		}
		return len(l.Best.Data)
	}
	for isPromising := true; isPromising && l.Err == nil; {
		before := length()
		l.left = runs
		round()
		isPromising = l.left <= 0 && 2*length() <= before
	}
	l.left = math.MaxInt
}

// Replace makes w the best input and the result.
func (l *Local) Replace(w Witness) {
	l.Credit(l.Current.Size - l.Size(w.Input()))
	l.Best = w
	l.Publish(w.withOwnStages(), w.Text)
}
