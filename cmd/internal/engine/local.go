package engine

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Local has the methods that the engines share whose runs are calls in the process of a worker.
type Local struct{}

func (Local) RunsInWorker() bool       { return true }
func (Local) WarmUp([][]byte) [][]byte { return nil }
func (Local) MutantGoal() string       { return "" }

func (Local) Headline(o wire.Outcome) string             { return o.Key }
func (Local) Message(o wire.Outcome) string              { return o.Text }
func (Local) WithoutTitle(key, text string) string       { return symptom.WithoutKey(key, text) }
func (Local) Abridge(_ wire.Outcome, text string) string { return text }

// MostWaits is small, because the list ends with idle goroutines.
func (Local) MostWaits(detail int) int { return 4 + detail/3 }

// Budget returns that of runs which take at most a millisecond.
func (Local) Budget() Budget {
	const similar = 200
	return Budget{
		Run: time.Millisecond, Similar: similar, GoalSeeds: similar, Differences: 5000, Mutant: 3000,
		Confirm: 3 * time.Second, LeastWork: time.Second, SavePeriod: time.Second,
	}
}

// Style returns the parts of a style that do not depend on the form of an input.
func (Local) Style() Style {
	return Style{
		Finding:   []Section{Text, Flaky},
		BugReport: []Section{TestTitle},
		Summary:   []Section{Readings, BinCount, KeptInputs, OwnChecks},
		Timeline:  Diagram,

		Tool:       "a fuzzer",
		NotCounted: "it is in test files, in a module that -instrument does not name, or left out by a flag",
		RunMore:    "make the harness run",
	}
}

// Refuse refuses what needs servers.
func (Local) Refuse(u Use, harness string) error {
	switch u {
	case Debug:
		return fmt.Errorf("%s is no simulated cluster (write: dlv test -- -test.run=%[1]s/NAME)", harness)
	case MeasureTimes:
		return fmt.Errorf("%s is no simulated cluster (in a harness of nodes, set c.Timeout by hand)", harness)
	}
	return nil
}
