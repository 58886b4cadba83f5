package experiments

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"slices"
	"sort"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// A inquiry has the experiments on a failure of a cluster.
type inquiry struct {
	*experiment.Inquiry
	base trail // the points of the failing run
}

// Diagnose makes the experiments on a scenario that fails with its own seed; see [Conduct].
func Diagnose(l *lab.Lab, s *scenario.Scenario, depth experiment.Depth) (*experiment.Diagnosis, error) {
	return experiment.Conduct(l, s, salts{}, func(q *experiment.Inquiry) { (&inquiry{Inquiry: q}).diagnose(depth) })
}

// examinations are the experiments for each kind of step, in the order in which they are made. An error or a
// lost write is cheap to find, and says most.
var examinations = []experiment.Examination[*inquiry]{
	{Doing: "letting calls succeed", Verbs: []scenario.Verb{scenario.FailDisk, scenario.FillDisk, scenario.FillBlocks}, Examine: (*inquiry).diskError},
	{Doing: "letting writes survive", Verbs: []scenario.Verb{scenario.PowerCut}, Examine: (*inquiry).lostWrite},
	{Doing: "moving the delay", Verbs: []scenario.Verb{scenario.Delay}, Examine: (*inquiry).delay},
	{Doing: "letting messages seem sent", Verbs: []scenario.Verb{scenario.Reset, scenario.Kill, scenario.PowerCut, scenario.Stop}, Examine: (*inquiry).brokenPipe},
	{Doing: "moving the crash", Verbs: []scenario.Verb{scenario.Kill, scenario.PowerCut, scenario.Stop}, Examine: (*inquiry).crash},
	{Doing: "letting messages pass", Verbs: []scenario.Verb{scenario.Partition, scenario.Block, scenario.Drop, scenario.Pause}, Examine: (*inquiry).lostMessage},
	{Doing: "letting messages be on time", Verbs: []scenario.Verb{scenario.Slow, scenario.Jitter}, Examine: (*inquiry).lateMessages},
	{Doing: "letting fsyncs be quick", Verbs: []scenario.Verb{scenario.SlowDisk}, Examine: (*inquiry).slowSyncs},
	{Doing: "leaving out arguments", Verbs: []scenario.Verb{scenario.Do}, Examine: (*inquiry).argument},
}

func (q *inquiry) diagnose(depth experiment.Depth) {
	q.Try("recording the run", func() { q.base = q.trail(q.Unchanged()) })
	if !q.base.fails && !q.Lab.Spent() {
		return
	}
	q.LastWords = q.base.lastWords()
	q.Try("leaving out steps", q.findNeeded)
	if q.Lab.Spent() { // the experiments depend on which steps are needed
		q.Untried = append(q.Untried, "examining the needed steps")
	} else {
		q.FindCauses(q, examinations)
	}
	if depth == experiment.WithSuspects {
		q.Try("comparing failing and passing runs", q.findSuspects)
	}
}

// dropLast takes the actions from the last steps, as far as the run still fails. They would give a run from which
// the cause has been taken another chance to fail.
func (q *inquiry) dropLast() {
	steps := edit.Acting(q.Scenario)
	played := sort.SearchInts(steps, len(q.base.Acted))
	kept, _ := lab.Edge(played, -1, func(n int) bool { return q.FailsOnce(q.Without(steps[n:]...)) })
	if kept < len(steps) && q.adopt(edit.Without(q.Scenario, steps[kept:]...)) {
		q.Needless = steps[kept:]
	}
}

// findNeeded leaves out each step that acts. Of a long scenario only the last one is known to be needed.
func (q *inquiry) findNeeded() {
	q.dropLast()
	steps := slices.DeleteFunc(edit.Acting(q.Scenario), func(i int) bool { return i >= len(q.base.Acted) || slices.Contains(q.Needless, i) })
	if len(steps) > cause.MostSteps {
		if q.Lab.Err() == nil {
			q.Needed = steps[len(steps)-1:]
			q.Gaps.AddUntested(q.Scenario, q.Needed[0])
		}
		return
	}
	var variants []lab.Variant
	for _, i := range steps {
		variants = append(variants, q.Without(i).InLab())
	}
	for n, o := range q.Lab.Run(variants...) {
		if q.Lab.Same(o) {
			q.Needless = append(q.Needless, steps[n])
		} else {
			q.Needed = append(q.Needed, steps[n])
		}
	}
	slices.Sort(q.Needless)
}
