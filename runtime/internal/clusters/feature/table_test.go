//go:build go1.27

package feature

import (
	"strconv"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func newTable() *Table {
	return New(Config{Code: true, Topics: []Topic{
		{Name: "role", Weight: 1, Written: true},
		{Name: "key", Weight: 1, Written: true, Most: 3},
		{Name: "step", Weight: 1, Written: true, Ranked: true},
	}})
}

// A trial is a run whose steps only wait, and which has some visits before its last step.
type trial struct {
	steps   int
	cost    float64
	failed  bool
	clients bool
}

var shared monitor.Monitor // is too large to make for each run

// play notes the run in a table, and returns the features whose entries are to be stored.
func (r trial) play(t *Table, visits ...probe.NamedVisit) []*Feature {
	t.Begin(nil)
	shared.Reset()
	shared.Want(&monitor.Wants{Known: &t.Known})
	for i := range visits {
		v := &visits[i]
		shared.See(&abi.Visit{Name: monitor.Key(v.Name), Value: monitor.Key(v.Value)}, v, monitor.Moment{Step: r.steps, Clients: r.clients})
	}
	t.NoteStates(&shared, Point{Step: r.steps, Cost: r.cost}, nil)
	played := &Run{Scenario: &scenario.Scenario{Steps: make([]scenario.Step, r.steps+1)}}
	store, _ := t.End(Ending{Run: played, Usable: r.steps + 1, Failed: r.failed})
	return store
}

func role(value string) probe.NamedVisit { return probe.NamedVisit{Name: "role", Value: value} }

func step(rank, by uint64) probe.NamedVisit {
	return probe.NamedVisit{Name: "step", Value: strconv.FormatUint(rank, 10), Rank: rank, By: by}
}

func written(t *Table) (all string) {
	for _, f := range t.All(Written) {
		all += f.Trigger.String() + "; "
	}
	return all
}

func TestAFeatureKeepsItsCheapestScenario(t *testing.T) {
	table := newTable()
	for _, test := range []struct {
		trial
		length int
		stored bool
	}{
		{trial{steps: MaxSteps, cost: 1}, -1, false},
		{trial{steps: 9, cost: 90000}, 9, true},
		{trial{steps: 10, cost: 100000}, 9, false},
		{trial{steps: 8, cost: 80000}, 8, false},
		{trial{steps: 1, cost: 10000, failed: true}, 8, false},
		{trial{steps: 2, cost: 20000}, 2, true},
	} {
		stored, length := test.play(table, role("Leader")), -1
		if f := table.All(Written)[0]; f.Entry != nil {
			length = len(f.Prefix().Steps) - 1
		}
		if length != test.length || (len(stored) > 0) != test.stored {
			t.Errorf("after %+v the entry has %d steps, and %d are stored", test.trial, length, len(stored))
		}
	}
}

func TestARareStateGetsMoreRuns(t *testing.T) {
	table, r, picks := newTable(), mutate.NewRNG(testseed.Of(1), 0, 0), map[string]int{}
	trial{}.play(table, role("Rare"))
	for range 40 {
		trial{}.play(table, role("Common"))
	}
	for range 500 {
		f := table.Pick(r, func(*Feature) bool { return true })
		picks[f.Trigger.Value]++
		table.Charge(f, f.Entry, Try{Effort: 1})
	}
	if picks["Common"] == 0 || picks["Rare"] < 3*picks["Common"] {
		t.Errorf("the picks are %v", picks)
	}
	if f := table.Pick(r, func(*Feature) bool { return false }); f != nil {
		t.Errorf("%v is picked, although it does not suit", f.Trigger)
	}
}

func TestAStateOfTheClientsIsOneOfItsOwn(t *testing.T) {
	table := newTable()
	trial{}.play(table, role("Leader"))
	trial{clients: true}.play(table, role("Leader"))
	if got := written(table); got != "role = Leader; role = Leader on harness; " {
		t.Errorf("the states are %s", got)
	}
}

func TestFullTablesIgnoreNewStates(t *testing.T) {
	table := newTable()
	for run := range monitor.MaxStates / 8 {
		visits := []probe.NamedVisit{{Name: "key", Value: strconv.Itoa(run)}}
		for i := range 10 {
			visits = append(visits, role(strconv.Itoa(10*run+i)))
		}
		trial{}.play(table, visits...)
	}
	var report wire.Steering
	if table.Describe(&report); report.Topics[1].States != 3 || report.States != monitor.MaxStates-1 { // one number stands for any record
		t.Errorf("there are %d states, of the topics %+v", report.States, report.Topics)
	}

	// A step that wants any new state may be claimed by such a state.
	shared.Claim(new(abi.Trigger), &abi.Visit{Name: monitor.Key("key")}, &probe.NamedVisit{Name: "key", Value: "late"}, monitor.Moment{})
	if f, trigger := table.Claimant(&shared, "", Point{}); f.Kind != Plain || trigger.String() != "key = late" {
		t.Errorf("the claimant is %+v, at %v", f, trigger)
	}
}

func TestOnlyTheBestRecordsAreKept(t *testing.T) {
	table := newTable()
	for _, rank := range []uint64{1, 2, 4, 3, 5, 7, 1} {
		trial{}.play(table, step(rank, 0))
	}
	if all := table.All(Written); len(all) != maxLevels || all[len(all)-1].Trigger.Value != "7" {
		t.Errorf("the records are %s", written(table))
	}
}

func TestUntilRetiresOneInstance(t *testing.T) {
	const first, second = 7, 8
	table, last := newTable(), step(5, second)
	trial{}.play(table, step(1, first))
	trial{}.play(table, step(2, second))
	last.Retired = true
	table.NoteBest(last)
	trial{}.play(table, step(6, second))
	trial{}.play(table, step(3, first))
	var report wire.Steering
	table.Describe(&report)
	if got := report.Topics[2]; written(table) != "step = 1; step = 3; " || got.Best != "5" || !got.Retired {
		t.Errorf("the records are %s, and the topic is %+v", written(table), got)
	}
}

func TestKindsOfSites(t *testing.T) {
	sites := []struct {
		probe.Site
		gap  bool // a run shows that it is one
		want Kind
	}{
		{want: Unwritten}, // it stands in for an annotation
		{Func: "aimed", want: Written},
		{Kind: probe.SiteLog, want: Unwritten},
		{Kind: probe.SiteGap, want: Gap},
		{Kind: probe.SiteLock, gap: true, want: Gap},
		{want: Code},
	}
	c := Config{Guesses: 1, Aimed: map[string]bool{"aimed": true}, Symptoms: true, Code: true}
	for _, s := range sites {
		c.Sites = append(c.Sites, s.Site)
	}
	for i, s := range sites {
		table, visits := New(c), SiteVisits{Counts: make([]uint8, len(sites))}
		visits.Counts[i], visits.Details = 1, func(site int) (int, bool, bool) { return 3, true, sites[site].gap }
		credits := 0
		for range 2 {
			table.Begin(nil)
			table.NoteSites(visits, Point{}, func(int, *Feature) { credits++ })
		}
		if len(table.All(s.want)) != 1 || credits != 1 {
			t.Errorf("site %d is not of the kind %d, or has been credited %d times", i, s.want, credits)
		}
	}
}

func TestTheStateOfTheStepBeforeIsNotWanted(t *testing.T) {
	table := newTable()
	trial{}.play(table, role("Leader"), role("Follower"))
	leader, follower := table.All(Written)[0], table.All(Written)[1]
	wants := monitor.Wants{States: []int{leader.id}}
	table.WatchTrigger(follower.Trigger, &wants)
	before := wants
	if table.Unwatch(leader.Trigger, &wants); len(wants.States) != 1 || wants.States[0] != follower.id {
		t.Errorf("the wants are %+v", wants)
	}
	if before.States[0] != leader.id {
		t.Error("a copy of the wants has changed too")
	}
}
