package bytes

import (
	"context"
	"fmt"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Engine is the [engine.Engine] of bytes.
type Engine struct{ engine.Local }

func (Engine) HasScenarios() bool          { return false }
func (Engine) KeepsBytes() bool            { return true }
func (Engine) Scenarios() engine.Scenarios { return nil }

// Calm returns the seeds, which are what plain go test runs.
func (Engine) Calm(d *wire.Description) [][]byte { return d.Seeds }

func (Engine) Shrink(ctx context.Context, h repro.Harness, l *lab.Lab, in repro.Input, g shrink.Goal) (shrink.Result, error) {
	return Shrink(ctx, h, l, in.Data, g)
}

// RunsToPass returns 0 for a rate of 0, which says nothing.
func (Engine) RunsToPass(before lab.Rate, miss float64) int {
	if before.Hits == 0 {
		return 0
	}
	return rules.Enough(rules.Least(before.Hits, before.Runs), miss)
}

func (Engine) Inquiries(c engine.Case) []engine.Inquiry {
	if !c.HasEvents {
		return nil
	}
	return []engine.Inquiry{engine.ContinueEvents}
}

func (Engine) Plan(o engine.Options) (engine.Plan, error) { return o.Mutating(), nil }

// SteeringNote has nothing to say, because no search of bytes injects faults.
func (Engine) SteeringNote(*wire.Steering, string) string { return "" }

func (e Engine) Refuse(u engine.Use, harness string) error {
	switch u {
	case engine.SearchNear:
		return fmt.Errorf("%s is no simulated cluster (name a harness that calls cluster.Fuzz)", harness)
	case engine.KnowScenario:
		return fmt.Errorf("%s is neither a simulated cluster nor a harness of nodes (give -known a regular expression)", harness)
	case engine.SaveGoal:
		return fmt.Errorf("%s is neither a cluster nor a harness of nodes, and has no scenarios of goals (leave out -goal to shrink its corpus)", harness)
	}
	return e.Local.Refuse(u, harness)
}

func (Engine) Title(o wire.Outcome) string { return o.Key }

func (e Engine) Style() engine.Style {
	s := e.Local.Style()
	s.Failure = []engine.Section{engine.InputMessage, engine.Events, engine.InputSize, engine.Flaky, engine.Remarks, engine.InputCommands}
	s.Screen = []engine.Section{engine.Events, engine.Conclusion}
	s.Summary = append(s.Summary, engine.Channels)
	s.Counted = "event"
	return s
}
