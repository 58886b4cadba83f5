package shrinker

import (
	"bytes"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file makes a long scenario of nodes short. Which kind of cut works differs from one failure to the next, and
// changes as the scenario shrinks, so the next run always goes to the kind that has removed most for its cost.
// The cuts are in cuts.go and redraw.go.

const (
	shortSteps    = 12   // a scenario of this length is left to the edits of single steps
	mostFruitless = 4000 // thin gives up after this many cuts in a row, and sooner in a shorter scenario

	runTasks   = 100     // what a run costs beside its tasks
	fatalTasks = 100_000 // what a run costs if it ends its process
)

// A cut is one way to shorten a scenario, with its recent results. Gains are in steps, and costs in typical runs.
type cut struct {
	doing string
	try   func()

	// hope returns the gain to expect of the first try, or 0 if the cut does not suit the best scenario.
	hope func() float64

	gain, cost float64
}

// yield estimates the gain for each cost. It falls with each try in vain, so every cut has its turn.
func (c *cut) yield() float64 {
	hope := c.hope()
	if hope == 0 {
		return 0
	}
	return (hope + c.gain) / (1 + c.cost)
}

// note adds the result of a try. One great gain says little about the next try, so it counts only up to a limit.
func (c *cut) note(gain, cost float64) {
	const mostGain = 16
	c.gain *= 0.9
	if gain > 0 {
		c.gain = c.gain/2 + min(gain, mostGain)
		c.cost /= 2
	}
	c.cost += cost
}

// A thinner is the state of thin.
type thinner struct {
	*shrinker
	varier

	pieces  []part          // of the best scenario, in which a trigger is apart from its action
	tried   map[string]bool // the texts of the candidates so far
	tasks   int             // of all runs so far
	typical int             // the tasks of a recent candidate
	isNew   bool            // the best scenario is another run, and not what is left of the previous one

	redrawing
}

// thin shortens a long scenario. Each candidate runs once, and waits for its triggers only a little longer than they
// have taken before, because triggers that never come would take most of the time.
func (k *shrinker) thin() {
	if k.Best.Played == nil {
		return
	}
	t := &thinner{shrinker: k, varier: k.newVarier(), tried: map[string]bool{}, isNew: true}
	t.typical = runTasks + k.Best.Played.Tasks
	defer func() { k.Fails = k.FailsTwice }()
	k.Fails = func(input []byte) *wire.Outcome { return t.failsOnce(wire.Request{Input: input}) }
	var cuts []*cut
	for fruitless := 0; k.Err == nil && t.steps() > shortSteps && fruitless < min(t.steps()*t.steps(), mostFruitless); {
		if t.isNew {
			t.isNew = false
			t.cutEnd()
			cuts = t.cuts()
			continue
		}
		c := slices.MaxFunc(cuts, ordered.By((*cut).yield))
		k.Lab.Doing = c.doing
		before, tasks := t.weight(), t.tasks
		c.try()
		after := t.weight()
		cost := 1.0 // also without a run, or a cut that has nothing new to try would never lose its turn
		if t.tasks > tasks {
			cost = float64(t.tasks-tasks) / float64(t.typical)
		}
		fruitless++
		if after < before {
			fruitless = 0
			for _, other := range cuts { // what they have done to a longer scenario says less now
				other.gain *= after / before
				other.cost *= after / before
			}
		}
		c.note(before-after, cost)
	}
}

func (t *thinner) steps() int { return len(t.Best.Steps) }

// weight measures the best scenario in steps. Fewer pieces and a shorter run count too, since they lead to fewer steps.
func (t *thinner) weight() float64 {
	return float64(t.steps()) + float64(len(t.pieces))/4 + 2*math.Log1p(t.Best.Played.Lasted.Seconds())
}

// tryPieces tries some pieces with the header of s, unless it has done so before. It reports whether they are now the
// best scenario.
func (t *thinner) tryPieces(s *scenario.Scenario, pieces []part) bool {
	c := forgotten(withParts(s, pieces))
	request := wire.Request{Input: c.Format(), Patience: t.patience(c, pieces)}
	if t.tried[string(request.Input)] || bytes.Equal(request.Input, t.Best.Data) {
		return false
	}
	t.tried[string(request.Input)] = true

	isAccepted := t.Accept(request, func(request wire.Request) *shrink.Witness {
		tasks := t.tasks
		o := t.failsOnce(request)
		if c.Seed == t.Best.Seed {
			const memory = 16 // runs
			t.typical += (t.tasks - tasks - t.typical) / memory
		}
		if o == nil || o.Played == nil {
			return nil
		}
		return t.tidied(t.witnessOf(c, o))
	})
	if isAccepted {
		t.pieces = split(t.parts())
	}
	return isAccepted
}

// patience gives each trigger of c, which is made of pieces, one timeout more than it has taken. If it does not come
// then, [shrinker.tidied] turns it into a wait of that time.
func (t *thinner) patience(c *scenario.Scenario, pieces []part) map[int]time.Duration {
	all := map[int]time.Duration{}
	for i, step := range c.Steps {
		if step.When != nil {
			pieces = pieces[slices.IndexFunc(pieces, part.hasTrigger):]
			all[i] = (pieces[0].took + t.Best.Played.NodesTimeout).Truncate(time.Millisecond)
			pieces = pieces[1:]
		}
	}
	return all
}

// failsOnce returns the run of a request if it has the failure, and otherwise nil. It counts the cost of the run.
func (t *thinner) failsOnce(request wire.Request) *wire.Outcome {
	o, fails := t.NoteRun(repro.AskOne(t.Ctx, t, request))
	t.tasks += runTasks
	if repro.Fatal(o.Ending) {
		t.tasks += fatalTasks
	} else if o.Played != nil {
		t.tasks += o.Played.Tasks
	}
	if !fails {
		return nil
	}
	return &o
}
