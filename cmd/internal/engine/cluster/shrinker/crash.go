package shrinker

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// A crash needs luck in two ways: in the disk call after which it comes, and in what it loses. This file writes both
// into its step.

// mostLostFiles is how many files of one power cut are tried as its only loss.
const mostLostFiles = 3

// certainCrashes returns crashes that leave nothing to the seed, in place of a power cut that has harmed some files.
// The plainest come first.
func certainCrashes(cut scenario.Action, files []string) []scenario.Action {
	all := []scenario.Action{{Verb: scenario.Kill, Target: cut.Target, For: cut.For}}
	for _, cut.Losing = range []string{"writes", "names", "all", "tail", "head"} {
		all = append(all, cut)
	}
	for _, cut.LosingOf = range ordered.Head(files, mostLostFiles) {
		for _, cut.Losing = range []string{"writes", "names"} {
			all = append(all, cut)
		}
	}
	return all
}

func losesByLuck(s scenario.Step) bool {
	return s.Verb == scenario.PowerCut && s.Losing == "" && !s.IsWindow()
}

// nameLoss makes some power cuts of the best scenario say what they lose, and reports whether it could. The run stays
// the same until the first of them, so one branch of a snapshot decides about each loss.
func (k *shrinker) nameLoss(l *visit.Log, cuts ...int) bool {
	var files []string
	for _, i := range slices.Backward(cuts) {
		if i < k.Best.reached() && files == nil {
			files = l.LostFiles(k.Best.Steps[i], k.Best.acted[i])
		}
	}
	if files == nil {
		return false
	}
	k.Lab.Doing = "naming what a power cut loses"
	for actions := range slices.Chunk(certainCrashes(k.Best.Steps[cuts[0]].Action, files), k.lanes()) {
		wave := lab.Series(len(actions), func(n int) lab.Variant {
			return k.branch(edit.Steps(k.Best.Scenario, func(s *scenario.Step) { s.Action = actions[n] }, cuts...))
		})
		if k.Accept(wave, k.firstFailing) {
			return true
		}
	}
	return false
}

// nameLosses does that for each power cut, and measures the result. It undoes all if fewer seeds fail then.
func (k *shrinker) nameLosses() {
	before := k.Best
	for i, s := range slices.Backward(before.Steps) {
		if cuts := repeatsOf(before.Scenario, i); losesByLuck(s) && cuts[0] == i {
			k.nameLoss(k.visits(), cuts...)
		}
	}
	named := !same(before.Scenario, k.Best.Scenario)
	k.measure()
	if !named || k.chance >= likely {
		return
	}
	t := k.tallyOf(tidy(before.draft().Scenario))
	k.firm(t)
	if k.Lab.Err() == nil && t.first != nil && t.estimate() > k.chance+1.0/firmSeeds {
		k.take(t)
	}
}

// atLastCalls proposes to move the crash at step i to each of the last disk calls before it. At the earlier ones it is
// a kill, which leaves on the disk what a power cut does if it loses the later ones.
func (k *shrinker) atLastCalls(w witness, i int) (all []*scenario.Scenario) {
	s := w.Steps[i]
	if !s.IsCrash() || s.IsWindow() || i >= w.reached() || k.visits().Astray {
		return nil
	}
	l := k.visits()
	for n, call := range l.LastCalls(l.Victim(s, w.acted[i]), w.acted[i]) {
		moved := l.Cued(s, call, call.At, true)
		moved.Delay = 0
		if n > 0 {
			weaken(&moved)
		}
		all = append(all, w.changed(i, func(s *scenario.Step) { *s = moved }))
	}
	return all
}
