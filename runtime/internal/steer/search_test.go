package steer

import (
	"bytes"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

var verbs = []scenario.Verb{scenario.Kill, scenario.PowerCut, scenario.Pause, scenario.Partition, scenario.FailDisk, scenario.Stop, scenario.Delay}

func newLock(steps int, forks bool) *model {
	m := new(model)
	for i := 0; i < steps; i++ {
		m.secret = append(m.secret, verbs[ijon.HashUint(1, uint64(i))%uint64(len(verbs))])
	}
	if forks {
		m.snapshots = map[string]*world{}
	}
	return m
}

func three() *schedule.Spec {
	return &schedule.Spec{Machines: []string{"a", "b", "c"}, Faults: fault.Kill | fault.Power | fault.Pause | fault.Cut | fault.Disk | fault.Stop}
}

func searchOf(m *model, seed uint64, blind bool) *Search {
	seed = testseed.Of(seed)
	return New(m, Config{Topics: modelTopics, Spec: three(), RNG: mutate.NewRNG(seed, 0, 0), Order: seed, Parts: 1, Blind: blind})
}

// drive makes runs until the lock opens, and returns how many, and the prefixes for the corpus.
func drive(t *testing.T, s *Search, m *model, most int) (runs int, finds []Find) {
	t.Helper()
	for ; runs < most && !m.opened; runs++ {
		if !s.Due() {
			s.Ran(50000)
			continue
		}
		played, found, err := s.Run()
		if err != nil {
			t.Fatal(err)
		}
		text := played.Format()
		if again, err := scenario.Parse(text); err != nil || !bytes.Equal(again.Format(), text) {
			t.Fatalf("%v in the scenario of a run:\n%s", err, text)
		}
		finds = append(finds, found...)
	}
	return runs, finds
}

func TestAChainCostsTheSumOfItsSteps(t *testing.T) {
	runs := map[int]int{}
	for _, steps := range []int{6, 24} {
		for seed := uint64(1); seed <= 5; seed++ {
			m := newLock(steps, true)
			n, _ := drive(t, searchOf(m, seed, false), m, 5000)
			if runs[steps] += n; !m.opened {
				t.Errorf("seed %d: a lock of %d steps is shut after %d runs", seed, steps, n)
			}
		}
	}
	if runs[24] > 6*runs[6] {
		t.Errorf("four times the steps take %d runs instead of %d", runs[24], runs[6])
	}
}

func TestBlindTriggersDoNotOpenTheLock(t *testing.T) {
	m := newLock(12, true)
	s := searchOf(m, 1, true)
	if _, finds := drive(t, s, m, 1000); m.opened || len(finds)+len(m.snapshots) > 0 || s.Describe(new(wire.Stats)).Struck < 3 {
		t.Errorf("opened: %v, %d prefixes, %d snapshots, %+v", m.opened, len(finds), len(m.snapshots), s.Describe(new(wire.Stats)))
	}
}

// The work of one search varies twofold with its seed, which is more than snapshots save. So several are added up.
func TestWithoutSnapshotsPrefixesAreReplayed(t *testing.T) {
	work := map[bool]float64{}
	for _, forks := range []bool{true, false} {
		for seed := uint64(1); seed <= 4; seed++ {
			m := newLock(12, forks)
			s := searchOf(m, seed, false)
			if drive(t, s, m, 5000); !m.opened || (s.stats.Branches > 0) != forks {
				t.Fatalf("seed %d, snapshots %v: opened: %v, with %d branches", seed, forks, m.opened, s.stats.Branches)
			}
			work[forks] += m.work
		}
	}
	if work[true] >= work[false] {
		t.Errorf("%v ticks with snapshots, %v without", work[true], work[false])
	}
}

// One state has a hundred times the visits of the other. Over 20 seeds it had 1.6 to 2.1 times the injections.
func TestAFrequentStateGetsNoMoreInjections(t *testing.T) {
	m := newLock(100, true)
	s := searchOf(m, 1, false)
	drive(t, s, m, 600)
	if often, seldom := s.named["often"].injections, s.named["seldom"].injections; seldom < 50 || often > 3*seldom {
		t.Errorf("%d injections at a state of every tick, %d at one of every hundredth", often, seldom)
	}
}

// A max that never stops rising must not take the time of the runs that play the recovery.
func TestScatterKeepsItsShare(t *testing.T) {
	m := newLock(100, true)
	s := searchOf(m, 1, false)
	drive(t, s, m, 600)
	cost := s.shares.cost
	if got := cost[armScatter] / (cost[armScatter] + cost[armSweep] + cost[armChain]); got < 0.35 || got > 0.45 {
		t.Errorf("scatter has %.2f of the steered cost: %v", got, cost)
	}
}

func TestAGoalDoesNotScatter(t *testing.T) {
	m := newLock(100, true)
	c := searchOf(m, 1, false).Config
	c.Goal = true
	s := New(m, c)
	if drive(t, s, m, 200); s.shares.runs[armScatter] > 0 || s.shares.runs[armChain] == 0 {
		t.Errorf("runs of %v: %v", armNames, s.shares.runs)
	}
}

func TestAnotherSearchGoesOnFromTheCorpus(t *testing.T) {
	first := newLock(12, true)
	alone, finds := drive(t, searchOf(first, 1, false), first, 5000)
	m := newLock(13, true)
	s := searchOf(m, 2, false)
	for _, f := range finds {
		if !s.Adopt(f.Scenario) {
			t.Fatalf("not a prefix:\n%s", f.Scenario.Format())
		}
	}
	if runs, _ := drive(t, s, m, 5000); !m.opened || runs > alone/2 || s.stats.Adopted == 0 {
		t.Errorf("opened: %v after %d runs with %d adopted prefixes; alone it took %d", m.opened, runs, s.stats.Adopted, alone)
	}
	if s.Adopt(&scenario.Scenario{Steps: []scenario.Step{{Action: scenario.Action{Verb: scenario.Heal}}}}) {
		t.Error("a scenario that ends at no state is a prefix")
	}
}

func TestPartsDivideTheSweep(t *testing.T) {
	rows := rowsFor(three())
	const parts, each = 4, 2000
	var whole tries
	divided := make([]tries, parts)
	count := make([]int, len(rows))
	for n := 0; n < each; n++ {
		for p := range divided {
			count[whole.next(rows, 7, 0, 1)]++
			count[divided[p].next(rows, 7, p, parts)]--
		}
	}
	for i, n := range count {
		if n != 0 || whole.count[i] == 0 {
			t.Errorf("row %d: tried %d times by one search, and %d less by its parts", i, whole.count[i], n)
		}
	}
}

func TestInjectionsKeepToMostDown(t *testing.T) {
	c, at := three(), &Stop{It: 0, State: schedule.State{Down: 1 << 1}}
	c.MostDown = 1
	rows := rowsFor(three())
	for i := range rows {
		try := rows[i].draw(mutate.NewRNG(testseed.Of(1), 0, 0), time.Second)
		if want := !try.move.Has(fault.Stops) || try.target == scenario.Named && try.next == 1; try.fits(c, at) != want {
			t.Errorf("with b down, %v fits: %v", try.action(c, at), !want)
		}
	}
}

// TestSweepHasEveryMove: whatever a search may do is swept, or its row says why not.
func TestSweepHasEveryMove(t *testing.T) {
	c, at, rng := three(), new(Stop), mutate.NewRNG(testseed.Of(1), 0, 0)
	c.Faults, c.Versions[0] = fault.All, []string{"v1", "v2"}
	c.Operations = []*operation.Operation{{Name: "compact", Weight: 1}}
	swept, rows := map[scenario.Verb]bool{}, rowsFor(c)
	for i := range rows {
		if try := rows[i].draw(rng, time.Second); try.fits(c, at) {
			try.call.Name = "compact"
			text := "ijongo scenario 1\nwhen elected: " + try.action(c, at).String()
			if _, err := scenario.Parse([]byte(text)); err != nil {
				t.Errorf("%v in\n%s", err, text)
			}
			swept[try.verb] = true
		}
	}
	for v, m := range fault.Moves {
		if want := m.Class != 0 && m.Sweep.Skip == ""; swept[scenario.Verb(v)] != want {
			t.Errorf("%s is swept: %v", m.Verb, !want)
		}
	}
}

func TestSweepSkipsNoVersion(t *testing.T) {
	c := three()
	c.Faults, c.Versions[0] = fault.Upgrade, []string{"v1", "v2", "v3"}
	upgrade := try{row: &row{verb: scenario.Upgrade, move: &fault.Moves[scenario.Upgrade], target: scenario.It}, back: true}
	for _, test := range []struct {
		it, running int
		down        uint64
		want        string
	}{{0, 0, 0, "v2"}, {0, 1, 0, "v3"}, {0, 2, 0, ""}, {0, 0, 1, ""}, {1, 0, 0, ""}} {
		at := &Stop{It: test.it}
		at.Down, at.Versions[test.it] = test.down, test.running
		if got := upgrade.version(c, at); got != test.want || upgrade.fits(c, at) != (got != "") {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func monitorWith(name string) (*Monitor, *abi.Visit, *ijon.Visit) {
	a, l := newArchive(modelTopics), new(Monitor)
	a.locate(name, "", score{})
	l.Want(&a.wants)
	return l, &abi.Visit{Name: Key(name)}, &ijon.Visit{Name: name}
}

func TestTheMonitorDoesNotAllocate(t *testing.T) {
	l, known, seen := monitorWith("often")
	novel, trigger := &abi.Visit{Name: Key("seldom")}, new(abi.Trigger)
	ranked, record := &abi.Visit{Name: Key("step"), Value: Key("1")}, &ijon.Visit{Name: "step", Value: "1"}
	ijon.Run{}.Observe(ijon.Observer{Values: true})
	defer ijon.Run{}.Observe(ijon.Observer{})
	if n := testing.AllocsPerRun(10, func() {
		record.Rank++
		record.By++
		l.See(ranked, record, Moment{})
		l.See(known, seen, Moment{})
		l.See(novel, seen, Moment{})
		l.Claim(trigger, novel, seen, Moment{})
	}); n != 0 || l.numObserved != 2 {
		t.Errorf("%v allocations, %d observations", n, l.numObserved)
	}
}

func BenchmarkSee(b *testing.B) {
	l, v, seen := monitorWith("often")
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		v.Name = Key(seen.Name)
		l.See(v, seen, Moment{})
	}
}
