package shrinker

import (
	"context"
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"iter"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A ballot is a harness of nodes that fails if its leader is paused. The leader comes for every trigger. The seed
// decides who leads, and so does each step duplicate.
type ballot struct{ repro.Runner }

func (ballot) Run(_ context.Context, input []byte, _ bool) (o wire.Outcome, _ error) {
	o.Played = &wire.Played{Machines: strings.Fields("a b c d e"), Came: map[int]string{}}
	s, err := scenario.Parse(input)
	if err != nil {
		o.Played.Refused = &wire.Mistake{Text: err.Error()}
		return o, nil
	}
	leader := o.Played.Machines[(int(s.Seed)+strings.Count(string(input), "duplicate"))%5]
	o.Played.Acted = make([]time.Duration, len(s.Steps))
	for i, step := range s.Steps {
		if step.When != nil {
			o.Played.Came[i] = leader
		}
		if target := step.Target.String(); step.Verb == scenario.Pause && (target == "it" || target == leader) {
			o.Ending = wire.Failed
		}
	}
	return o, nil
}

func (b ballot) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		requests(func(r wire.Request) bool { return yield(b.Run(ctx, r.Input, false)) })
	}
}

// With the scenario's own seed, a name would do as well as the trigger.
func TestNodesKeepATriggerThatOtherSeedsNeed(t *testing.T) {
	input := "ijongo scenario 3 for nodes\n" + strings.Repeat("after 1s: duplicate a to b\n", 101) +
		"when role becomes Leader on b, 2nd time: heal\nafter 1s: pause b for 2s\nwhen other: kill it\n"
	d := &wire.Description{OfNodes: true}
	l := lab.New(t.Context(), ballot{}, func(o wire.Outcome) bool { return o.Ending != wire.OK })
	got, err := Shrink(t.Context(), repro.Harness{Runner: ballot{}, Description: d}, l, parse(input), shrink.Goal{})
	if err != nil || !strings.Contains(string(got.Data), "\n\nwhen role becomes Leader: pause it\n\nfails 100 of 100\n") {
		t.Errorf("got %v and\n%s", err, got.Data)
	}
}

// A chaos fails with one long scenario, with no part of it, and with the short scenario of its tenth redrawn run.
type chaos struct {
	ballot
	redrawn *int
}

func (c chaos) Run(ctx context.Context, input []byte, _ bool) (wire.Outcome, error) {
	o, err := c.ballot.Run(ctx, input, false)
	if strings.Count(string(input), "kill a") == 200 || strings.Contains(string(input), "kill b") {
		o.Ending = wire.Failed
	}
	return o, err
}

func (c chaos) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	answer := func(r wire.Request) (wire.Outcome, error) {
		if r.Redraw == 0 {
			return c.Run(ctx, r.Input, false)
		}
		if *c.redrawn++; *c.redrawn < 10 {
			return wire.Outcome{}, nil
		}
		return wire.Outcome{Ending: wire.Failed, Input: []byte("ijongo scenario 3 for nodes\nwhen elected: kill b\n")}, nil
	}
	return func(yield func(wire.Outcome, error) bool) {
		requests(func(r wire.Request) bool { return yield(answer(r)) })
	}
}

func TestNodesRedrawARunThatNeedsAllItsSteps(t *testing.T) {
	input := "ijongo scenario 3 for nodes\n" + strings.Repeat("when elected: kill a\n", 200)
	d := &wire.Description{OfNodes: true}
	runner := chaos{redrawn: new(int)}
	l := lab.New(t.Context(), runner, func(o wire.Outcome) bool { return o.Ending != wire.OK })
	got, err := Shrink(t.Context(), repro.Harness{Runner: runner, Description: d}, l, parse(input), shrink.Goal{})
	if err != nil || len(got.Scenario.Steps) != 1 {
		t.Errorf("got %v and\n%s", err, got.Data)
	}
}

func parse(text string) *scenario.Scenario {
	s, err := scenario.Parse([]byte(text))
	if err != nil {
		panic(fmt.Sprintf("%v in\n%s", err, text))
	}
	return s
}
