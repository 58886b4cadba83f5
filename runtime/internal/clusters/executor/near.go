//go:build go1.27

package executor

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/near"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/search"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An editor makes the runs that are edits of the user's scenarios. It is a search.Editor.
//
// Of the scenario of -near it tries each single edit in order, and then pairs. Each search has only a few runs for
// the committed scenarios, so those take turns and get random edits. Otherwise every search would repeat the first.
type editor struct {
	*drawnCluster
	wire.NearConfig
	part  feature.Part
	suits func(*scenario.Scenario) bool // the search could have made it
	rng   *mutate.RNG

	scenarios []namedScenario
	edited    namedScenario
	around    *near.Neighborhood // of that one, or nil before its first run
	stuck     int                // the step of that one which never comes or has no effect, or -1
	next      int                // how many of its edits have had their turn
	dealt     int                // how many of those were for the workers of this shard

	outcome  run.Outcome // of the latest run
	surveyed float64     // the cost of the runs of the survey before it
	report   wire.Near
}

type namedScenario struct {
	*scenario.Scenario
	name string
}

// editsPerTurn is how many runs a committed scenario gets in a row.
const editsPerTurn = 32

// load reads the scenarios. Of the committed ones it keeps those that suit the search.
func (e *editor) load() error {
	if e.Dir == "" {
		return nil
	}
	files, err := os.ReadDir(e.Dir)
	if err != nil {
		return err
	}
	for _, file := range files {
		if file.Name() == wire.NearLog {
			continue
		}
		text, err := os.ReadFile(filepath.Join(e.Dir, file.Name()))
		if err != nil {
			return err
		}
		s, err := scenario.Parse(text)
		if err != nil {
			return fmt.Errorf("%s:%w", file.Name(), err)
		}
		if s.IsForNodes() { // no edit of it would compile
			continue
		}
		search.ForgetRun(s)
		if e.Only || e.suits(s) && e.isOrdinary(s) {
			e.scenarios = append(e.scenarios, namedScenario{s, file.Name()})
		}
	}
	return nil
}

// isOrdinary reports whether the harness's checks hold for the edits of a scenario. They need not if it has a
// long fault, or calls an operation that is for scenarios only.
func (e *editor) isOrdinary(s *scenario.Scenario) bool {
	for i := range s.Steps {
		if s.Steps[i].For > harmlessOutage {
			return false
		}
	}
	c, mistake := compiled.Variant(e.Variants, s.Set)
	return mistake == nil && manualRequests(c, s) == nil
}

// manualRequests returns the steps that call an operation which is for scenarios only.
func manualRequests(c *spec.Spec, s *scenario.Scenario) (steps []int) {
	searched := c.Scope().Operations
	for i := range s.Steps {
		if step := &s.Steps[i]; step.Verb == scenario.Do && operation.Named(searched, step.Name) == nil {
			steps = append(steps, i)
		}
	}
	return steps
}

func (e *editor) Due() bool { return len(e.scenarios) > 0 }

// Edit makes the next run, and returns its cost.
func (e *editor) Edit() (cost float64, err error) {
	e.surveyed = 0
	if e.around == nil || !e.Only && e.next >= editsPerTurn && len(e.scenarios) > 1 {
		err = e.take(e.rng.Intn(len(e.scenarios)))
	} else {
		err = e.tryNext()
	}
	if err != nil {
		return 0, err
	}
	return e.surveyed + costOf(e.head, false) + generate.FixedCost, nil
}

// take plays a scenario as it is, and lists its edits.
func (e *editor) take(index int) error {
	e.edited, e.next = e.scenarios[index], 0
	if e.Only { // or the first edit would be blamed for what only the views show
		e.edited.Scenario = near.Checked(e.edited.Scenario)
	}
	survey, err := e.survey(e.edited.Scenario)
	if err != nil {
		return err
	}
	if err := e.try(e.edited.Scenario, nil); err != nil {
		return err
	}
	o := &e.outcome
	if !e.Only && (o.Failure != nil || len(e.passed) > 0 || o.Played.BeyondLimits) { // the campaign judges it at its end
		e.scenarios, e.around, o.Failure = slices.Delete(e.scenarios, index, index+1), nil, nil
		return nil
	}
	e.stuck = firstIdle(o.Played)
	if o.Played.Missed != nil {
		e.stuck = o.Played.Missed.Step
	}
	survey.Acted, survey.Failed = o.Played.Acted, o.Played.Failed
	e.around = near.Of(e.edited.Scenario, e.Spec.Scope(), survey)
	for i, edit := range e.around.Edits {
		if e.Only && e.isOfShard(i) {
			e.report.Kind(string(edit.Kind)).Edits++
		}
	}
	return nil
}

func (e *editor) isOfShard(edit int) bool {
	return e.part.Shards == 0 || edit%e.part.Shards == e.part.Shard
}

// tryNext plays the next edits whose result the harness accepts.
func (e *editor) tryNext() error {
	for { // another seed is always accepted
		edits := e.nextEdits()
		s := e.around.Apply(edits)
		j, mistake := compiled.Prepare(e.Variants, s.Format())
		applies := mistake == nil && !j.Cluster.Scope().Exceeds(s.Steps, nil) && manualRequests(j.Cluster, s) == nil && (e.Only || e.suits(s))
		if e.Done > 0 { // an earlier process of the worker has had it
			if applies {
				e.Done--
			}
			continue
		}
		if e.Only && len(edits) == 1 {
			e.report.Kind(string(edits[0].Kind)).Tried++
		}
		if !applies {
			if err := e.log("does not apply", edits); err != nil {
				return err
			}
			continue
		}
		if !e.Only || len(edits) > 1 {
			e.report.Drawn++
		}
		return e.try(s, edits)
	}
}

func (e *editor) nextEdits() near.Edits {
	if !e.Only {
		e.next++
		return e.around.Draw(e.rng, 1+e.rng.Intn(2))
	}
	for e.next < len(e.around.Edits) {
		i := e.next
		e.next++
		if !e.isOfShard(i) {
			continue
		}
		e.dealt++
		if (e.dealt-1)%e.part.Workers == e.part.Worker {
			return e.around.Edits[i : i+1]
		}
	}
	e.Done = 0
	return e.around.Draw(e.rng, 2)
}

// try plays a scenario that some edits have made. Its text names them, so a failure does even if it ends the process.
func (e *editor) try(s *scenario.Scenario, edits near.Edits) (err error) {
	text := wire.WithEdit(s.Format(), fmt.Sprintf("%v, in %s", edits, e.edited.name))
	e.request.Alive(text)
	o := &e.outcome
	if *o, err = e.playInput(text); err != nil {
		return err
	} else if o.LeftOut != "" {
		return fmt.Errorf("%s %s", e.edited.name, o.LeftOut)
	}
	o.Input = text
	result := "passed"
	switch idle := firstIdle(o.Played); {
	case o.Played.BeyondLimits:
		result = "exceeds the harness's faults"
		if o.Failure != nil && edits != nil {
			withdraw(o, wire.Dismissed, "after an edit of a scenario had exceeded Cluster.MostDown or FaultsOn")
		}
	case o.Failure != nil:
		result = "failed"
	case o.Played.Missed != nil:
		result = fmt.Sprintf("passed, but step %d never came", o.Played.Missed.Step+1)
	case idle >= 0 && !s.Watch: // nobody has meant each step of a drawn run to have one
		result = fmt.Sprintf("passed, but step %d had no effect", idle+1)
	case edits != nil && !edits.Evade(e.stuck):
		e.report.Whole++
	}
	return e.log(result, edits)
}

// firstIdle returns the first step of a run that has had no effect, or -1. A needless heal or start does not count.
func firstIdle(p *wire.Played) int {
	for _, idle := range p.Idle {
		if !idle.Repair {
			return idle.Step
		}
	}
	return -1
}

// log adds a line to the list of the edits that the workers have tried.
func (e *editor) log(result string, edits near.Edits) error {
	if !e.Only || edits == nil && e.part.Worker > 0 {
		return nil
	}
	f, err := os.OpenFile(filepath.Join(e.Dir, wire.NearLog), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(f, "%s: %v\n", result, edits)
	return also(err, f.Close())
}
