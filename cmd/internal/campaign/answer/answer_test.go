package answer

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/base/counts"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The bins of the suspicion in these tests, which is "crash ~> !heal ~> start on n if late".
const (
	began = iota
	dropped
	complete
	otherNode
	early
	healed
)

// Some runs that are alike.
type runs struct {
	n    int
	bins []uint32
	end  funnel.Ending
}

// answerTo returns the answer after some runs, each of which a process of its own has counted.
func answerTo(isNever bool, found []Found, all ...runs) Answer {
	return searchOf(isNever, found, all...).Answers()[0]
}

func searchOf(isNever bool, found []Found, all ...runs) *Search {
	item := probe.Item{Kind: "seq", Name: "s", Key: "s", Goal: "s", Bins: []probe.Bin{
		{Name: "1/2 crash"}, {Name: "1/2 dropped", Kind: probe.Info},
		{Name: "2/2 start"}, {Name: "2/2 not on n", Kind: probe.Info}, {Name: "2/2 not late", Kind: probe.Info},
		{Name: "2/2 ended by heal", Kind: probe.Info}, {Name: "2/2 dropped", Kind: probe.Info},
	}}
	if isNever {
		item.Bins[complete].Kind = probe.Never
	}
	d := &wire.Description{Items: []probe.Item{item}, Places: map[string][]probe.ID{"s": {probe.PlaceCrash, probe.PlaceStart}}}
	d.OfNodes = true
	s := Search{
		Description: d, Questions: funnel.Questions("s", d.Items, nil, d.Places), Found: found, Known: []string{"old"}, Code: new(Code),
		Item: func(int) *cover.Item { return (*cover.Item)(&item) },
	}
	for _, r := range all {
		for range r.n {
			c := funnel.NewCounter(s.Questions, d.Items)
			for _, bin := range r.bins {
				c.Hit(bin)
				item.Bins[bin].Hits++
			}
			end := r.end
			end.Origin = cmp.Or(end.Origin, s.Counts.Runs)
			c.End(end)
			counts.Add(&s.Counts, c.Take())
		}
	}
	return &s
}

func TestHeadline(t *testing.T) {
	var (
		begins, whole   = []uint32{began}, []uint32{began, complete}
		passes          = funnel.Ending{Class: verdict.Pass}
		known, excused  = funnel.Ending{Class: verdict.Known}, funnel.Ending{Class: verdict.Untold}
		oldBug          = funnel.Ending{Class: verdict.Known, Known: []string{"old"}}
		fails           = funnel.Ending{Class: verdict.Fail, Key: "lost"}
		lost            = []Found{{Key: "lost"}}
		withoutTheGoal  = &wire.Funnels{Each: []wire.Funnel{{Name: "s", Failures: []wire.FailingRuns{{Key: "lost", Stages: 1}}}}}
		lostAfterShrink = []Found{{Key: "lost", Again: withoutTheGoal}}
	)
	for _, c := range []struct {
		got  Answer
		want string
	}{
		{answerTo(false, nil), "not reached: 0 of 0 runs reached it; none passed stage 1 of 2"},
		{answerTo(false, nil, runs{3, begins, passes}), "not reached: 0 of 3 runs reached it; 3 passed stage 1 of 2"},
		{answerTo(false, nil, runs{2, whole, passes}, runs{1, whole, known}, runs{4, nil, passes}), "held: 2 of 7 runs reached it and passed; 1 more met a known failure"},
		{answerTo(false, nil, runs{2, whole, known}, runs{1, whole, excused}), "inconclusive: no run that reached it has passed: 2 met a known failure, 1 were excused, abandoned or not decided"},
		{answerTo(false, nil, runs{2, whole, fails}), "inconclusive: every run that reached it ended in a known failure, or went past one: 2 of 2 runs"},
		{answerTo(false, lost, runs{2, whole, passes}, runs{1, whole, fails}), "breaks: a run that reached it fails with lost; 2 others passed"},
		{answerTo(false, lostAfterShrink, runs{1, whole, fails}), "inconclusive: no run that reached it has passed: 1 failed; a run that had passed 1 of 2 stages fails with lost"},
		{answerTo(false, nil, runs{2, whole, passes}, runs{9, whole, oldBug}, runs{5, begins, passes}), "breaks as known: a run that reached it fails with old; 2 others passed"},
		{answerTo(false, nil, runs{2, whole, passes}, runs{9, whole, oldBug}, runs{5, begins, oldBug}), "held: 2 of 16 runs reached it and passed; 9 more met a known failure"},
		{answerTo(false, nil, runs{2, whole, passes}, runs{9, whole, oldBug}), "breaks as known: a run that reached it fails with old; 2 others passed"},
		{answerTo(false, lost, runs{1, whole, passes}, runs{1, begins, fails}), "inconclusive: 1 of 2 runs reached it and passed, but the search has a failure; a run that had passed 1 of 2 stages fails with lost"},
		{answerTo(false, lost, runs{1, whole, passes}), "inconclusive: 1 of 1 run reached it and passed, but the search has a failure; it is not known how far the run that fails with lost got"},
		{answerTo(false, nil, runs{1, []uint32{began, dropped, complete}, passes}), "held: 1 of 1 run reached it and passed"},
		{answerTo(true, nil, runs{2, begins, passes}), "held: 2 of 2 runs put it to the test and passed; 2 passed stage 1 of 2"},
		{answerTo(true, nil, runs{2, begins, passes}, runs{1, whole, known}), "breaks as known: 2 of 3 runs put it to the test and passed; 1 more met a known failure; 1 passed stage 2 of 2"},
		{answerTo(true, nil, runs{2, []uint32{began, dropped}, passes}), "inconclusive: no run that put it to the test has passed: 2 had too many attempts to follow all; 2 passed stage 1 of 2"},
		{answerTo(true, lost, runs{1, begins, passes}, runs{1, begins, fails}), "inconclusive: 1 of 2 runs put it to the test and passed, but the search has a failure; 2 passed stage 1 of 2; a run that had passed 1 of 2 stages fails with lost"},
	} {
		if got := strings.TrimPrefix(c.got.Headline(), "goal s: "); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

func TestWhyAStageBlocks(t *testing.T) {
	for want, bins := range map[string][]uint32{
		"it came 4 times after stage 1; on n was true 2 times; then late was never true": {began, otherNode, early},
		"it came 2 times after stage 1; on n was never true":                             {began, otherNode},
		"it never came after stage 1; heal ended the attempts 2 times":                   {began, healed},
	} {
		a := answerTo(false, nil, runs{n: 2, bins: bins})
		if got := a.Blocked().Why; got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestSharedTraits(t *testing.T) {
	with := func(traits ...wire.Trait) funnel.Ending { return funnel.Ending{Traits: traits} }
	var (
		on, off = wire.Trait{Kind: wire.TraitSetting, Name: "prevote", Value: "on"}, wire.Trait{Kind: wire.TraitSetting, Name: "prevote", Value: "off"}
		put     = wire.Trait{Kind: wire.TraitOperation, Name: "put"}
		pause   = wire.Trait{Kind: wire.TraitFault, Name: "pause"}
		others  = []runs{{40, nil, with(on, put, pause)}, {20, nil, with(off, put)}, {20, nil, with(on, put)}}
	)
	for n, want := range map[int]string{
		3:   "", // they may share anything by chance
		20:  "all 20 furthest runs have prevote=off (40 % of all runs), no fault pause (60 %)",
		120: "all 120 furthest runs have prevote=off (70 % of all runs)",
	} {
		a := answerTo(false, nil, append(others, runs{n, []uint32{began}, with(off, put)})...)
		if got := a.SharedText(); got != want {
			t.Errorf("%d runs: got %q, want %q", n, got, want)
		}
	}
	variations := runs{20, []uint32{began}, funnel.Ending{Traits: []wire.Trait{off, put}, Origin: 7}}
	if a := answerTo(false, nil, append(others, variations)...); len(a.Shared) > 0 {
		t.Errorf("the variations of one run: %s", a.SharedText())
	}
}

func TestBoundsInWords(t *testing.T) {
	after := wire.Moment{Order: 1}
	run := funnel.Ending{Class: verdict.Pass, Origin: 7, Chronicle: &wire.Chronicle{
		Kinds:  []wire.FaultKind{{Name: "partition", Needed: true, Limit: time.Minute}, {Name: "lose", Needed: true}, {Name: "reset", Needed: true}},
		Faults: []wire.PastFault{{Began: after, Until: 4 * time.Second}, {Kind: 1, Began: after, Idle: true}},
		Checks: []wire.PastCheck{{Name: "equal", Made: 2}},
	}}
	a := answerTo(false, nil, runs{3, []uint32{began, complete}, run})
	const want = `goal s: inconclusive: 3 of 3 runs reached it and passed, all on the same way, but none of them had partition for 1m0s, reset after the first stage
faults after the first stage: partition up to 4s
tried without an effect, or only in excused runs: lose
checks after the last stage: "equal" in 3 runs`
	if got := a.Headline() + "\n" + strings.Join(BoundsOf(a.Goal), "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestOnlyAGoalThatBreaksHasNoBounds(t *testing.T) {
	for _, c := range []struct {
		goal  verdict.Goal
		lines int
	}{{verdict.Goal{}, 2}, {verdict.Goal{BrokenAsKnown: true}, 2}, {verdict.Goal{Broken: true}, 0}} {
		c.goal.Reached, c.goal.Passed, c.goal.Ways = 3, 2, 2
		if got := BoundsOf(c.goal); len(got) != c.lines {
			t.Errorf("%s: got %q, want %d lines", c.goal.Answer(), got, c.lines)
		}
	}
}

func TestFailureNamesTheStageThatItLacks(t *testing.T) {
	a := answerTo(false, []Found{{Key: "lost"}}, runs{1, []uint32{began}, funnel.Ending{Class: verdict.Fail, Key: "lost"}})
	if got, want := a.Lacked(a.Failures[0]), "without stage 2 of 2 of goal s (start)"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
