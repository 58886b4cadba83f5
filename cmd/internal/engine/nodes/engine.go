package nodes

import (
	"context"
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/nodes/shrinker"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/cmd/internal/failure/stages"
	"github.com/ijongo/ijongo/runtime/tool/neighbor/nodes"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Engine is the [engine.Engine] of nodes.
type Engine struct{ engine.Local }

func (Engine) HasScenarios() bool              { return true }
func (Engine) KeepsBytes() bool                { return false }
func (Engine) Scenarios() engine.Scenarios     { return scenarios{} }
func (Engine) Calm(*wire.Description) [][]byte { return [][]byte{nil} }

func (Engine) Shrink(ctx context.Context, h repro.Harness, l *lab.Lab, in repro.Input, g shrink.Goal) (shrink.Result, error) {
	return shrinker.Shrink(ctx, h, l, in.Scenario, g)
}

func (Engine) RunsToPass(before lab.Rate, miss float64) int {
	return nodes.Runs(before.Hits, before.Runs, miss)
}

// Inquiries leaves the chances to programs, because the diagram and the cause say more to a reader.
func (Engine) Inquiries(c engine.Case) (all []engine.Inquiry) {
	if c.HasScenario && !repro.Fatal(c.Ending) {
		if !c.AsWritten {
			all = append(all, engine.Shorten)
		}
		all = append(all, engine.FindCause)
	}
	if c.ForPrograms && c.HasEvents {
		all = append(all, engine.ContinueEvents)
	}
	return all
}

func (e Engine) Budget() engine.Budget {
	b := e.Local.Budget()
	b.Similar, b.GoalSeeds, b.Suspicion = nodes.LeastRuns, nodes.LeastRuns, stages.SearchRuns(nodes.LeastRuns)
	return b
}

func (e Engine) Refuse(u engine.Use, harness string) error {
	if u == engine.SearchNear {
		return fmt.Errorf("-near is for clusters, and %s is a harness of nodes (ijongo replay -seeds N tries the scenario with other seeds)", harness)
	}
	return e.Local.Refuse(u, harness)
}

// Title says that a check is violated. Alone, a key such as "no decision is lost" reads as good news.
func (Engine) Title(o wire.Outcome) string {
	if title := "violated: " + o.Key; strings.HasPrefix(o.Text, title) {
		return title
	}
	return o.Key
}

// Style puts the diagram below the screen, because it must not fold what has led to the failure. The report of a search
// has the diagram too, and leaves the experiments to ijongo explain.
func (e Engine) Style() engine.Style {
	s := e.Local.Style()
	s.Failure = []engine.Section{
		engine.InputMessage, engine.Doubts, engine.Events, engine.Waits, engine.Repeats, engine.Triggers, engine.Needs, engine.Settings,
		engine.Flaky, engine.Remarks, engine.TestCommands,
	}
	s.Screen = []engine.Section{engine.ShortCause, engine.Waits, engine.Repeats, engine.Branches}
	s.BelowScreen = []engine.Section{engine.Run}
	s.Summary = append(s.Summary, engine.Injections)
	s.Counted = "step"
	return s
}
