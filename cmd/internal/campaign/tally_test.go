package campaign

import (
	"reflect"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Workers share their finds, so their counts are not added up; their runs are.
func TestTally(t *testing.T) {
	tl := newTally([]probe.Annotation{{Verb: "max", Name: "term"}, {Verb: "min", Name: "lag"}}, 2)
	tl.now[0] = wire.Stats{Execs: 10, Edges: 5, Checked: 4, Equal: 4, Best: []wire.Best{{ID: 0, Value: "9"}, {ID: 1, Value: "3"}}, Skipped: []wire.Skip{{ID: 1, Visits: 4}}}
	tl.now[1] = wire.Stats{Execs: 20, Edges: 7, Checked: 4, Equal: 2, Best: []wire.Best{{ID: 0, Value: "10"}, {ID: 1, Value: "5"}, {ID: 9, Value: "1"}}, Skipped: []wire.Skip{{ID: 1, Visits: 2}, {ID: 9, Visits: 1}}}
	tl.ended(0, 12)
	tl.now[0].Skipped = []wire.Skip{{ID: 1, Visits: 1}} // of the next process
	p := tl.progress()
	if p.Runs != 32 || p.Edges != 7 || p.Steady() != 0.75 {
		t.Errorf("progress %+v", p)
	}
	if len(p.Best) != 2 || p.Best[0].Value != "10" || p.Best[1].Value != "3" {
		t.Errorf("best %+v, want term 10 and lag 3", p.Best)
	}
	if len(p.Skipped) != 1 || p.Skipped[0].String() != "min lag (7)" {
		t.Errorf("skipped %v, want min lag (7)", p.Skipped)
	}
}

func TestAddSteering(t *testing.T) {
	a := &wire.Steering{States: 3, Struck: 2, Strikes: 10, Adopted: 1, Topics: []wire.Topic{
		{Name: "term", States: 2, Struck: 2, Strikes: 10, Best: "9", Rank: 9, Steps: 7}, {Name: "elected", States: 1},
	}}
	b := &wire.Steering{States: 4, Struck: 1, Strikes: 5, Note: "cgo", Topics: []wire.Topic{
		{Name: "term", States: 4, Struck: 1, Strikes: 5, Best: "5", Rank: 5, Steps: 3},
	}}
	want := &wire.Steering{States: 4, Struck: 2, Strikes: 15, Adopted: 1, Note: "cgo", Topics: []wire.Topic{
		{Name: "term", States: 4, Struck: 2, Strikes: 15, Best: "9", Rank: 9, Steps: 7}, {Name: "elected", States: 1},
	}}
	tl := newTally(nil, 3)
	tl.now[0].Steering, tl.now[2].Steering = a, b
	if got := tl.progress().Steering; !reflect.DeepEqual(got, want) || b.Topics[0].Strikes != 5 {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// The records of steering survive their process, so the best values have to.
func TestARecordSurvivesItsProcess(t *testing.T) {
	tl := newTally([]probe.Annotation{{Verb: "max", Name: "term"}, {Verb: "stackmin", Name: "room"}}, 1)
	for _, value := range []string{"7", "9", "8"} {
		tl.ended(0, 0)
		tl.receive(0, wire.Stats{Best: []wire.Best{{ID: 1, Value: value}, {ID: 0, Value: value}}})
	}
	if got, want := tl.progress().Best, []progress.Best{{Verb: "max", Name: "term", Value: "9"}, {Verb: "stackmin", Name: "room", Value: "7"}}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// TestYieldsOfProcessesAddUp has two processes that saw the same annotation.
func TestYieldsOfProcessesAddUp(t *testing.T) {
	one := &wire.Why{Cost: 10, Finds: 1, Yields: []wire.Yield{{Verb: "max", Name: "term", Admitted: 2, Known: 1, Led: 1, Cost: 4}}}
	two := &wire.Why{Cost: 30, Finds: 2, Yields: []wire.Yield{{Verb: "max", Name: "index"}, {Verb: "max", Name: "term", Admitted: 1, Known: 3, Cost: 6}}}
	tl := newTally(nil, 1)
	tl.receive(0, wire.Stats{Why: one})
	tl.ended(0, 0)
	tl.receive(0, wire.Stats{Why: two})
	tl.receive(0, wire.Stats{})
	_, all := tl.sums()
	y := advice.Of(all.Why, advice.Search{Description: new(wire.Description)}).Yields[0]
	if y.Admitted != 3 || y.Known != 3 || y.Led != 1 || y.Share != 0.25 {
		t.Errorf("%+v", y)
	}
}
