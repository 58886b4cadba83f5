//go:build go1.26

package runner

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
)

// BeginSearch prepares the target for [Runner.Draw].
func (t *Runner) BeginSearch(config wire.Config, shared *wire.Shared) {
	t.search = strike.New(t.world, config)
	t.goal = config.Goal
	t.mirror.shared = shared
	t.world.OnDraw = t.mirror.update
}

// Draw is like [Runner.Run] for a run that the search chooses.
func (t *Runner) Draw(o *run.Outcome) error {
	t.mirror.reset()
	v, err := t.search.Run()
	if err == nil {
		t.conclude(v, o)
	}
	return err
}

// Redraw draws a run that resembles a failing scenario, but has about the given number of steps; see [strike.NewLike].
// Calls with the same arguments continue one search.
func (t *Runner) Redraw(input []byte, steps int, o *run.Outcome) error {
	hasSameArguments := bytes.Equal(input, t.lastRedraw.Input) && steps == t.lastRedraw.Redraw
	if !hasSameArguments {
		x, err := t.translate(input)
		if err != nil {
			return err
		}
		if x.refused != nil {
			return x.refused
		}
		t.search = strike.NewLike(t.world, x.course, steps)
		t.lastRedraw = wire.Request{Input: x.input, Redraw: steps}
	}
	return t.Draw(o)
}

// Adopt is like [Runner.Run] for an entry of the corpus that [Runner.LeavesOut] has accepted. If the entry is a
// scenario, the search also learns how it reaches its states.
func (t *Runner) Adopt(input []byte, o *run.Outcome) error {
	if !t.IsText(input) {
		return t.Run(input, o)
	}
	x, err := t.translate(input)
	if err != nil {
		return err
	}
	t.world.OnDraw = nil // the campaign has this input already
	defer func() { t.world.OnDraw = t.mirror.update }()
	v, err := t.search.Adopt(x.course)
	if err == nil {
		t.conclude(v, o)
	}
	return err
}

// Drawn returns the scenario of the latest run, which must come from [Runner.Draw] or [Runner.Redraw].
func (t *Runner) Drawn() []byte { return t.textOf(&t.search.Course) }

// Hash identifies what the nodes have done in the latest run, and when.
func (t *Runner) Hash() uint64 { return t.world.Tally.Hash }

// LeavesOut says why a search must not run an entry of its corpus, or returns "".
func (t *Runner) LeavesOut(input []byte) (why string, err error) {
	if !t.IsText(input) { // bytes suit any harness
		return "", nil
	}
	x, err := t.translate(input)
	if err != nil {
		return "", err
	}
	if x.refused != nil {
		return "no longer applies: " + x.refused.Msg, nil
	}
	for _, s := range x.spec.Settings {
		fixed, isFixed := t.world.FixedValue(s)
		if isFixed && fixed != s.Chosen {
			return fmt.Sprintf("has %s=%s, and this search has %[1]s=%[3]s", s.Name, s.Values[s.Chosen], s.Values[fixed]), nil
		}
	}
	return "", nil
}

// Steering returns how often the search has injected faults, called strikes, at each annotation, called a topic. It
// leaves out a topic without strikes unless the user expects them there. Topics with the same name, such as a point and
// its transitions, are added up.
func (t *Runner) Steering() *wire.Steering {
	s := t.search.Steering()
	all := s.Topics
	s.Topics = nil
	s.States = 0
	for _, topic := range all {
		isListed := topic.Strikes > 0 || slices.ContainsFunc(t.world.States.Named(topic.Name), t.expectsStrikes)
		if !isListed {
			continue
		}
		s.States += topic.States
		i := slices.IndexFunc(s.Topics, func(other wire.Topic) bool { return other.Name == topic.Name })
		if i < 0 {
			s.Topics = append(s.Topics, topic)
			continue
		}
		sum := &s.Topics[i]
		sum.States += topic.States
		sum.Struck += topic.Struck
		sum.Strikes += topic.Strikes
		sum.Led += topic.Led
		sum.Cost += topic.Cost
	}
	return s
}

// expectsStrikes reports whether the user has written a topic in order to steer this search.
func (t *Runner) expectsStrikes(topic *states.Topic) bool {
	if topic.Observe || topic.Kind == states.Check {
		return false
	}
	return t.goal == "" || t.goal == topic.Goal
}
