//go:build go1.27

package generate_test

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var oneByOne = generate.Profile{Scenes: scenes(generate.OneByOne), Requests: true}

// planOf returns the plan of a run that makes some requests, which semicolons separate.
func planOf(t *testing.T, requests string, views generate.Viewing) *generate.Plan {
	t.Helper()
	steps := "after 10ms: do " + strings.ReplaceAll(requests, "; ", " on a\nafter 10ms: do ") + " on a\nafter 10ms: wait\n"
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n" + steps))
	if err != nil {
		t.Fatal(err)
	}
	return &generate.Plan{Scenes: scenes(generate.Repeating(s.Steps...)), Views: views, Faultless: true}
}

func TestAChangeCountsIfItIsKeptAndChecked(t *testing.T) {
	const create = "Create bucket=red mode=fast; "
	for _, c := range []struct {
		change, requests string
		views            generate.Viewing
		want             bool
	}{
		{"Tune mode=safe", "Tune bucket=red mode=safe", generate.AllViews, true},
		{"Tune mode=safe", "Tune bucket=red mode=safe", generate.NoViews, false},
		{"Tune mode=fast", "Tune bucket=red mode=fast", generate.AllViews, false}, // that changes nothing
		{"Tune without mode", "Tune bucket=red", generate.AllViews, true},
		{"Tune mode=safe", "Tune bucket=red mode=safe; Tune bucket=red", generate.AllViews, false},
		{"Tune mode=safe", `Tune bucket=red mode=safe; Tune bucket=red mode=safe note=""`, generate.AllViews, false}, // that may store it
		{"Tune mode=safe after fast", "Tune bucket=red mode=safe; Put bucket=red size=1", generate.AllViews, true},
		{"Tune mode=safe after fast", "Tune bucket=red; Tune bucket=red mode=safe", generate.AllViews, false},
		{"Put size=1", "Put bucket=red size=1; Put bucket=red size=0", generate.AllViews, false},
		{"Put size=1", "Put bucket=red size=1; Create bucket=blue; Put bucket=blue size=0; Repair bucket=red", generate.AllViews, true},
		{"Put size=1", "Put bucket=red size=0; Put bucket=blue size=1", generate.AllViews, false}, // that fails
	} {
		model := testcluster.Store()
		model.Spec.Views = true
		p := newPlayer(t, model)
		for range 4 { // until the operations are known to write
			p.play(planOf(t, create+c.requests, c.views))
		}
		if b, ok := bin(p.Crosses(), "changes", c.change, "a restart"); !ok || (b.Hits > 0) != c.want {
			t.Errorf("%+v: the bin is %+v, reported: %v", c, b, ok)
		}
	}
}

func TestViewsGoByNeed(t *testing.T) {
	const runs = 40
	model := testcluster.Store()
	model.Spec.Views = true
	p, viewed := newPlayer(t, model), 0
	for range runs {
		if p.play(planOf(t, "Create bucket=red", generate.SomeViews)).Checked {
			viewed++
		}
	}
	if viewed < 2 || viewed > runs/2 {
		t.Errorf("%d of %d equal runs have views", viewed, runs)
	}
	for _, request := range []string{"Create bucket=red mode=safe", "Create bucket=red mode=fast", "Create bucket=red mode=bad", "Get bucket=red"} {
		if o := p.play(planOf(t, request, generate.SomeViews)); !o.Checked {
			t.Errorf("a new change or result has no views:\n%s", o.Scenario.Format())
		}
	}
}

func TestRareEvidenceOfWritesIsNotTrusted(t *testing.T) {
	for _, untraced := range []bool{false, true} {
		model := testcluster.Store()
		model.Untraced = untraced
		p := newPlayer(t, model)
		p.draw(60, manyRequests)
		var s wire.Steering
		p.Describe(&s)
		if changes, _, _ := p.Learnt("Put"); !changes || s.Wrote == 0 || s.WritesUnseen != untraced {
			t.Errorf("with %d writes, Put changes state: %v; the report doubts them: %v", s.Wrote, changes, s.WritesUnseen)
		}
	}
}

func TestMostRunsHaveLittleLoad(t *testing.T) {
	const runs = 200
	busy := 0
	for _, o := range newPlayer(t, testcluster.Servers(3, fault.Kill)).draw(runs, randomFaults) {
		if o.Scenario.Think < 50*time.Millisecond {
			busy++
		}
	}
	if busy < runs/20 || busy > runs/3 {
		t.Errorf("%d of %d runs have much load", busy, runs)
	}
}

func TestEachChangeIsTriedInEachColumn(t *testing.T) {
	p := newPlayer(t, testcluster.Store())
	p.draw(300, oneByOne)
	for _, change := range []string{"Create mode=safe", "Tune mode=bad", "Tune without note", "Tune mode=fast after safe", "Put size=100", "Seal"} {
		for _, across := range []string{"no restart", "a restart", "an absence"} {
			if b, _ := bin(p.Crosses(), "changes", change, across); b.Hits == 0 {
				t.Errorf("%s has the bin %+v", change, b)
			}
		}
	}
	if b, _ := bin(p.Crosses(), "changes", "Create mode=bad", "a restart"); !b.GivenUp {
		t.Errorf("a value that is refused has the bin %+v", b)
	}
	if _, ok := bin(p.Crosses(), "changes", "Get", "a restart"); ok {
		t.Error("an operation that only reads has a case")
	}
}
