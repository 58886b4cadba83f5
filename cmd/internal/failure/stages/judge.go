package stages

import (
	"context"
	"iter"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/neighbor/nodes"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// SearchRuns returns the length of the search that follows n runs of a scenario.
func SearchRuns(n int) int { return min(4*n, 2000) }

// Judge returns the verdict on the scenario of a failure whose run has passed all stages. If neither its seeds nor its
// neighbors fail, it searches for the suspicion.
func (p *Progress) Judge(ctx context.Context, neighbors nodes.Search) (*rules.Verdict, error) {
	s := neighbors.Scenario
	v, err := neighbors.Judge(p.player(ctx))
	if err != nil || v.Failed() || v.Refused {
		return v, err
	}
	runs := SearchRuns(neighbors.Runs)
	found, o, err := p.Search(ctx, s, runs, func(o wire.Outcome) bool { return rules.FailsCheck(s, o) })
	if err != nil {
		return nil, err
	}
	if found != nil {
		found.Expect, found.Check, found.NeedsCopy = s.Expect, s.Check, s.NeedsCopy
		v.FailIn(rules.Variant{Scenario: found, How: "in a search for " + p.Name}, o)
		v.Idle = nil // it has other steps
		return v, nil
	}
	isTested, err := p.IsTested()
	if isTested && p.searched == runs && v.Missed != nil && p.excuses(s, v.Missed) {
		v.PassInstead("the trigger \"" + v.Missed.String() + "\" no longer comes")
	}
	switch {
	case v.Result != rules.Fixed:
	case isTested:
		v.Remark = strings.TrimPrefix(v.Remark+"\n", "\n") + p.String() + ": that counts as a fix"
	default:
		v.Result, v.StageIsGone, v.Pos = rules.Inapplicable, true, s.PosOf("stages", "")
		v.Why = p.String() + ` (let the harness reach it again; if a fix has removed it, delete the line "stages")`
	}
	return v, err
}

// player returns a player whose runs count towards the progress.
func (p *Progress) player(ctx context.Context) rules.Player {
	return func(inputs iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error] {
		return func(yield func(wire.Outcome, error) bool) {
			p.harness.Each(ctx, inputs, false)(func(o wire.Outcome, err error) bool {
				p.Note(o)
				return yield(o, err)
			})
		}
	}
}

// excuses reports whether the search stands in for a scenario whose trigger has not come. Any edit makes a scenario that
// is not shrunk miss some trigger. In a shrunk one, the trigger has to be at a stage that no run passes any more.
func (p *Progress) excuses(s *scenario.Scenario, missed *scenario.Trigger) bool {
	isMissed := func(stage probe.StageBins) bool { return placeOf(stage) == missed.Name }
	return !s.IsShrunk() || slices.ContainsFunc(p.stages[p.Passed():], isMissed)
}
