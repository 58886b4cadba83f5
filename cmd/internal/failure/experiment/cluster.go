package experiment

import (
	"slices"
	"sort"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// clusterExaminations are the experiments for each kind of step, in the order in which they are made. An error or a
// lost write is cheap to find, and says most.
var clusterExaminations = []examination{
	{"letting calls succeed", []scenario.Verb{scenario.FailDisk, scenario.FillDisk, scenario.FillBlocks}, (*inquiry).diskError},
	{"letting writes survive", []scenario.Verb{scenario.PowerCut}, (*inquiry).lostWrite},
	{"moving the delay", []scenario.Verb{scenario.Delay}, (*inquiry).delay},
	{"letting messages seem sent", []scenario.Verb{scenario.Reset, scenario.Kill, scenario.PowerCut, scenario.Stop}, (*inquiry).brokenPipe},
	{"moving the crash", []scenario.Verb{scenario.Kill, scenario.PowerCut, scenario.Stop}, (*inquiry).crash},
	{"letting messages pass", []scenario.Verb{scenario.Partition, scenario.Block, scenario.Drop, scenario.Pause}, (*inquiry).lostMessage},
	{"letting messages be on time", []scenario.Verb{scenario.Slow, scenario.Jitter}, (*inquiry).lateMessages},
	{"letting fsyncs be quick", []scenario.Verb{scenario.SlowDisk}, (*inquiry).slowSyncs},
	{"leaving out arguments", []scenario.Verb{scenario.Do}, (*inquiry).argument},
}

func (q *inquiry) diagnoseCluster(depth Depth) {
	q.try("recording the run", func() { q.base = q.trail(q.unchanged()) })
	if !q.base.fails && !q.lab.Spent() {
		return
	}
	q.LastWords = q.base.lastWords()
	q.try("leaving out steps", q.findNeeded)
	if q.lab.Spent() { // the experiments depend on which steps are needed
		q.Untried = append(q.Untried, "examining the needed steps")
	} else {
		q.findCauses(clusterExaminations)
	}
	if depth == WithSuspects {
		q.try("comparing failing and passing runs", q.findSuspects)
	}
}

// dropLast takes the actions from the last steps, as far as the run still fails. They would give a run from which
// the cause has been taken another chance to fail.
func (q *inquiry) dropLast() {
	steps := edit.Acting(q.Scenario)
	played := sort.SearchInts(steps, len(q.base.Acted))
	kept, _ := lab.Edge(played, -1, func(n int) bool { return q.failsOnce(q.without(steps[n:]...)) })
	if kept < len(steps) && q.adopt(edit.Without(q.Scenario, steps[kept:]...)) {
		q.Needless = steps[kept:]
	}
}

// findNeeded leaves out each step that acts. Of a long scenario only the last one is known to be needed.
func (q *inquiry) findNeeded() {
	q.dropLast()
	steps := slices.DeleteFunc(edit.Acting(q.Scenario), func(i int) bool { return i >= len(q.base.Acted) || slices.Contains(q.Needless, i) })
	if len(steps) > cause.MostSteps {
		if q.lab.Err() == nil {
			q.Needed = steps[len(steps)-1:]
			q.gaps.addUntested(q.Scenario, q.Needed[0])
		}
		return
	}
	var variants []lab.Variant
	for _, i := range steps {
		variants = append(variants, q.without(i).inLab())
	}
	for n, o := range q.lab.Run(variants...) {
		if q.lab.Same(o) {
			q.Needless = append(q.Needless, steps[n])
		} else {
			q.Needed = append(q.Needed, steps[n])
		}
	}
	slices.Sort(q.Needless)
}
