package answer

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestAShrunkExampleDecidesWhatTheCountsCannot(t *testing.T) {
	example, whole := new(wire.Outcome), []uint32{began, complete}
	known := funnel.Ending{Class: verdict.Known, Known: []string{"old"}, Keep: func() *wire.Outcome { return example }}
	s := searchOf(false, nil, runs{2, whole, funnel.Ending{Class: verdict.Pass}}, runs{9, whole, known}, runs{5, []uint32{began}, known})
	doubtful := s.DoubtfulKnown()
	if len(doubtful) != 1 || doubtful[0].KnownRuns != (KnownRuns{"s", "old"}) || doubtful[0].Run == nil {
		t.Fatalf("got the examples %+v", doubtful)
	}
	for needs, want := range map[bool]verdict.Answer{true: verdict.BreaksAsKnown, false: verdict.Held} {
		s.Needs = map[KnownRuns]bool{doubtful[0].KnownRuns: needs}
		if got := s.Answers()[0].Answer; got != want {
			t.Errorf("the shrunk run has all stages: %v; got %s, want %s", needs, got, want)
		}
	}
}

func TestWhatTheCountsShowOfAKnownFailure(t *testing.T) {
	for _, c := range []struct {
		name                            string
		with, without, complete, others uint64
		surely, may                     bool
	}{
		{"only with the stages", 166, 0, 182, 18, true, true},
		{"seldom without them", 90, 2, 100, 100, true, true},
		{"less often without them", 75, 30, 100, 100, false, true},
		{"as often without them", 50, 50, 100, 100, false, false},
		{"nearly every run has the stages", 1, 0, 36, 2, false, true},
		{"every run has the stages", 50, 0, 100, 0, false, true},
	} {
		k := evidence{wire.FailingRuns{Runs: c.with, Without: c.without}, c.complete, c.others}
		if surely, may := k.surelyNeedStages(), k.mayNeedStages(); surely != c.surely || may != c.may {
			t.Errorf("%s: got %v and %v, want %v and %v", c.name, surely, may, c.surely, c.may)
		}
	}
}
