//go:build go1.27

package runner

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// BeginSearch prepares the runner for [Runner.Draw]. A drawn run writes its steps to the shared memory, where they
// survive a crash of the process.
func (r *Runner) BeginSearch(config wire.Config, shared *wire.Shared) {
	r.search = strike.New(r.world, config)
	r.trials.rng = mutate.NewRNG(^config.Seed, config.Worker, config.Restarts)
	r.goal = config.Goal
	r.mirror.shared = shared
	r.world.Options.OnDraw = r.mirror.update
}

// Draw is like [Runner.Run] for a run that the search chooses.
func (r *Runner) Draw(o *run.Outcome) error {
	defer r.notePassed(o)
	r.mirror.reset()
	play := r.search.Run
	if r.trials.latest, r.trials.next = r.trials.next, nil; r.trials.latest != nil {
		play = r.trials.latest.Play
	}
	v, err := play()
	if err == nil {
		r.conclude(v, o)
		o.KeepAsBase = r.keepAsBase
	}
	return err
}

// Redraw draws a run that resembles a failing scenario, but has about the given number of steps; see [strike.NewLike].
// Calls with the same arguments continue one search.
func (r *Runner) Redraw(input []byte, steps int, o *run.Outcome) error {
	hasSameArguments := bytes.Equal(input, r.lastRedraw.Input) && steps == r.lastRedraw.Redraw
	if !hasSameArguments {
		x, err := r.translate(input)
		if err != nil {
			return err
		}
		if x.refused != nil {
			return x.refused
		}
		r.search = strike.NewLike(r.world, x.course, steps)
		r.lastRedraw = wire.Request{Input: x.input, Redraw: steps}
	}
	return r.Draw(o)
}

// Seek makes a run of a search for a goal, whose first run is a scenario. Calls with the same arguments continue one
// search.
func (r *Runner) Seek(input []byte, goal string, o *run.Outcome) error {
	if bytes.Equal(input, r.lastRedraw.Input) && goal == r.lastRedraw.Seek {
		return r.Draw(o)
	}
	x, err := r.translateValid(input)
	if err != nil {
		return err
	}
	r.search = strike.New(r.world, wire.Config{Seed: x.course.Seed, Steer: wire.SteerOn, Goal: goal})
	r.lastRedraw = wire.Request{Input: x.input, Seek: goal}
	return r.Adopt(input, o)
}

// Adopt is like [Runner.Run] for an entry of the corpus that [Runner.LeavesOut] has accepted. If the entry is a
// scenario, the search also learns how it reaches its states.
func (r *Runner) Adopt(input []byte, o *run.Outcome) error {
	if !r.IsText(input) {
		return r.Run(input, o)
	}
	x, err := r.translate(input)
	if err != nil {
		return err
	}
	onDraw := r.world.Options.OnDraw
	r.world.Options.OnDraw = nil // the campaign has this input already
	defer func() { r.world.Options.OnDraw = onDraw }()
	defer r.notePassed(o)
	r.trials.latest = nil
	v, err := r.search.Adopt(x.course)
	if err == nil {
		r.conclude(v, o)
		o.KeepAsBase = r.keepAsBase
	}
	return err
}

// Drawn returns the scenario of the latest run, which the search must have made.
func (r *Runner) Drawn() []byte { return r.textOf(r.drawnCourse()) }

// Hash identifies what the nodes have done in the latest run, and when.
func (r *Runner) Hash() uint64 { return r.world.Tally.Hash }

// LeavesOut says why a search must not run an entry of its corpus, or returns "".
func (r *Runner) LeavesOut(input []byte) (why string, err error) {
	if !r.IsText(input) { // bytes suit any harness
		return "", nil
	}
	x, err := r.translate(input)
	if err != nil {
		return "", err
	}
	if x.refused != nil {
		return "no longer applies: " + x.refused.Msg, nil
	}
	for _, s := range x.spec.Settings {
		fixed, isFixed := r.world.Harness.FixedValue(s)
		if isFixed && fixed != s.Chosen {
			return fmt.Sprintf("has %s=%s, and this search has %[1]s=%[3]s", s.Name, s.Values[s.Chosen], s.Values[fixed]), nil
		}
	}
	return "", nil
}

// Steering returns how often the search has injected faults, called strikes, at each annotation, called a topic. It
// leaves out a topic without strikes unless the user expects them there. Topics with the same name, such as a point and
// its transitions, are added up.
func (r *Runner) Steering() *wire.Steering {
	s := r.search.Steering()
	all, index := s.Topics, map[string]int{}
	s.Topics = nil
	s.States = 0
	for _, topic := range all {
		isListed := topic.Strikes > 0 || slices.ContainsFunc(r.world.Learned.States.Named(topic.Name), r.expectsStrikes)
		if !isListed {
			continue
		}
		s.States += topic.States
		i, isKnown := index[topic.Name]
		if !isKnown {
			index[topic.Name] = len(s.Topics)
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
func (r *Runner) expectsStrikes(topic *states.Topic) bool {
	if topic.Observe || topic.Kind == states.Check {
		return false
	}
	return r.goal == "" || r.goal == topic.Goal
}
