package shrinker

import (
	"context"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A toy is a harness of nodes whose runs fail as a function says. The trigger "echo" comes only after a step
// duplicate, and otherwise takes 20 seconds. All other triggers come at once.
type toy struct {
	repro.Runner
	fails func(*scenario.Scenario) bool
}

func (h toy) Run(_ context.Context, input []byte, _ bool) (o wire.Outcome, _ error) {
	s, err := scenario.Parse(input)
	if err != nil {
		return wire.Outcome{Played: &wire.Played{Refused: &wire.Mistake{Text: err.Error()}}}, nil
	}
	p := &wire.Played{Machines: strings.Fields("a b c"), Came: map[int]string{}, NodesTimeout: time.Second}
	echoes := false
	for i, step := range s.Steps {
		switch {
		case step.When == nil:
			p.Lasted += step.At
		case step.When.Name == "echo" && !echoes:
			p.Lasted += 20 * time.Second
		default:
			p.Came[i] = "a"
		}
		echoes = echoes || step.Verb == scenario.Duplicate
		p.Acted = append(p.Acted, p.Lasted)
	}
	if h.fails(s) {
		o.Ending = wire.Failed
	}
	o.Played = p
	return o, nil
}

func (h toy) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		requests(func(r wire.Request) bool {
			if r.Read { // any bytes are a scenario without steps
				return yield(wire.Outcome{Played: &wire.Played{Scenario: "ijongo scenario 3 for nodes\n"}}, nil)
			}
			return yield(h.Run(ctx, r.Input, false))
		})
	}
}

// shrink returns the result for some steps.
func (h toy) shrink(t *testing.T, steps string, g shrink.Goal) *scenario.Scenario {
	d := &wire.Description{OfNodes: true}
	l := lab.New(t.Context(), h, func(o wire.Outcome) bool { return o.Ending != wire.OK })
	got, err := Shrink(t.Context(), repro.Harness{Runner: h, Description: d}, l, parse("ijongo scenario 3 for nodes\n"+steps), g)
	if err != nil {
		t.Fatal(err)
	}
	return got.Scenario
}

func has(verb scenario.Verb) func(*scenario.Scenario) bool {
	return func(s *scenario.Scenario) bool {
		return slices.ContainsFunc(s.Steps, func(step scenario.Step) bool { return step.Verb == verb })
	}
}

// Shrinking may end at any result.
func TestEachResultOfNodesHasTriggersThatComeAndIsNoLonger(t *testing.T) {
	const steps = "when echo: hold a to b\nduplicate a to b\nwhen echo: heal\nwhen echo: heal\nwhen elected: pause it\n"
	h := toy{fails: has(scenario.Pause)}
	got := h.shrink(t, steps, shrink.Goal{Better: func(s shrink.Result) {
		o, _ := h.Run(t.Context(), s.Data, false)
		if len(o.Played.Came) != len(s.Scenario.States()) || o.Played.Lasted > 20*time.Second {
			t.Errorf("%d triggers come in a run of %v:\n%s", len(o.Played.Came), o.Played.Lasted, s.Data)
		}
	}})
	if len(got.Steps) != 1 || got.Steps[0].At != 0 {
		t.Errorf("got\n%s", got.Format())
	}
}

func TestResultsOfNodesAreAdmitted(t *testing.T) {
	admits := has(scenario.Kill)
	got := toy{fails: has(scenario.Pause)}.shrink(t, "heal\nkill b\nwhen elected: heal\npause a\n", shrink.Goal{Admits: admits})
	if len(got.Steps) != 2 || !admits(got) {
		t.Errorf("got\n%s", got.Format())
	}
}

// Each step before the last two changes the run, so that the failure is lost with this seed. Other seeds need none.
func TestNodesTryTheLastStepsAlone(t *testing.T) {
	const lucky = 300
	h := toy{fails: func(s *scenario.Scenario) bool {
		hasLuck := len(s.Steps) == lucky+2 || s.Seed%4 == 1
		return hasLuck && has(scenario.Hold)(s) && has(scenario.Pause)(s)
	}}
	runs, runsUntilShort := 0, 0
	got := h.shrink(t, strings.Repeat("after 1s: kill a\n", lucky)+"when elected: hold it to b\npause it\n", shrink.Goal{
		Status: func(s shrink.Status) { runs = s.Runs },
		Progress: func(size int) {
			if size <= 20 && runsUntilShort == 0 {
				runsUntilShort = runs
			}
		},
	})
	if len(got.Steps) != 2 || runsUntilShort > 500 {
		t.Errorf("it is short after %d runs, and ends as\n%s", runsUntilShort, got.Format())
	}
}

func TestAWaitIsCutIfTheRunFailsInIt(t *testing.T) {
	s := parse("ijongo scenario 3 for nodes\nafter 1s: heal\nafter 60s: kill a\nheal\n")
	played := &wire.Played{Acted: []time.Duration{time.Second, 61 * time.Second}, Lasted: 3 * time.Second, NodesTimeout: time.Second}
	if got := withParts(s, partsOf(s, played)).Format(); !strings.HasSuffix(string(got), "after 1s: heal\nafter 5s: wait\n") {
		t.Errorf("got\n%s", got)
	}
}
