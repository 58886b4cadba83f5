//go:build go1.27

package generate_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A player makes the runs of a generator in a model, which checks each of them.
type player struct {
	*generate.Generator
	t *testing.T
}

func newPlayer(t *testing.T, model *testcluster.Cluster) player {
	c := generate.Config{Cluster: model, Table: feature.New(model.Features()), RNG: mutate.NewRNG(testseed.Of(1), 0, 0)}
	return player{generate.New(c), t}
}

func (p player) play(plan *generate.Plan) generate.Outcome {
	p.t.Helper()
	p.Table.Begin(nil)
	o, err := p.Play(plan)
	if err != nil {
		p.t.Fatal(err)
	}
	p.Table.End(o.Ending)
	return o
}

// draw returns some runs of a new cluster.
func (p player) draw(runs int, profile generate.Profile) (all []generate.Outcome) {
	p.t.Helper()
	for ; runs > 0; runs-- {
		all = append(all, p.play(&generate.Plan{Profile: profile}))
	}
	return all
}

func stepsOf(runs []generate.Outcome) (all []scenario.Step) {
	for _, o := range runs {
		all = append(all, o.Scenario.Steps...)
	}
	return all
}

func scenes(all ...generate.Scene) []generate.Scene { return all }

var (
	randomFaults = generate.Profile{Scenes: scenes(generate.Faults), Length: 4}
	atStates     = generate.Profile{Scenes: scenes(generate.Faults), Length: 8, Watch: generate.States, Injections: 16}
	manyRequests = generate.Profile{Scenes: scenes(generate.Requests, generate.Away), Length: 2, Requests: true}
	atGaps       = generate.Profile{Scenes: scenes(generate.Requests), Length: 2, Requests: true, Watch: generate.Gaps, Injections: 8}
)

// Whatever a search may do is drawn at states and at random times, or its row says why not.
func TestEveryActionIsDrawn(t *testing.T) {
	model := testcluster.Store()
	model.Spec.Faults, model.Spec.Clients = fault.All, true
	for m := range model.Spec.Machines {
		model.Spec.Versions[m] = []string{"v1", "v2"}
	}
	p := newPlayer(t, model)
	triggered, timed := map[scenario.Verb]bool{}, map[scenario.Verb]bool{}
	for _, s := range stepsOf(p.draw(200, atStates)) {
		triggered[s.Verb], timed[s.Verb] = triggered[s.Verb] || s.When != nil, timed[s.Verb] || s.When == nil
	}
	for v, m := range fault.Actions {
		if want := m.Class != 0 && m.Search.Skip == ""; triggered[scenario.Verb(v)] != want {
			t.Errorf("%s is drawn at a state: %v", m.Verb, !want)
		}
		if want := m.Class != 0 && !m.Has(fault.OnGoroutine); timed[scenario.Verb(v)] != want {
			t.Errorf("%s is drawn at a time: %v", m.Verb, !want)
		}
	}
}

func hasAll(set map[string]bool, list []string) bool {
	for _, s := range list {
		if !set[s] {
			return false
		}
	}
	return true
}

func TestTargets(t *testing.T) {
	for name, test := range map[string]struct {
		servers   int
		clients   bool
		own       map[string]fault.Class
		has, lack []string
	}{
		"one server": {
			servers: 1,
			has:     []string{"slow a/harness", "slow harness/a", "drop a/harness", "partition a/harness", "reset a/harness"},
			lack:    []string{"slow a/a", "reset harness/a"},
		},
		"three":      {servers: 3, clients: true, has: []string{"slow a/b c", "slow a/harness", "drop harness/b", "kill a b c/", "partition a/b"}},
		"no clients": {servers: 3, lack: []string{"slow a/harness", "drop harness/a", "partition a/harness"}},
		"c has no faults": {
			servers: 3, own: map[string]fault.Class{"c": 0},
			has:  []string{"kill a/", "kill a b/", "partition a/b", "block b/a"},
			lack: []string{"kill c/", "kill a b c/", "partition a/b c"},
		},
	} {
		model := testcluster.Servers(test.servers, fault.Kill|fault.Partition|fault.Slow)
		model.Spec.Clients, model.Spec.Own = test.clients, test.own
		p, got := newPlayer(t, model), map[string]bool{}
		for round := 0; round < 50 && !hasAll(got, test.has); round++ {
			for _, s := range stepsOf(p.draw(20, randomFaults)) {
				got[fmt.Sprintf("%v %v/%v", s.Verb, s.Target, s.Other)] = true
			}
		}
		for want, faults := range map[bool][]string{true: test.has, false: test.lack} {
			for _, f := range faults {
				if got[f] != want {
					t.Errorf("%s: %s is drawn: %v", name, f, !want)
				}
			}
		}
	}
}

func TestFaultsAtAStateOfTheClientsNameTheirServer(t *testing.T) {
	model := testcluster.Servers(3, testcluster.UsualFaults)
	model.Spec.Clients = true
	faults := 0
	for _, s := range stepsOf(newPlayer(t, model).draw(60, atStates)) {
		if s.When == nil || s.When.Name != "retries" || s.Verb == scenario.Wait || s.Verb == scenario.Delay {
			continue
		}
		faults++
		if !feature.IsOnClients(s.When) || s.Target.Kind != scenario.Named {
			t.Errorf("the step is %v", s)
		}
	}
	if faults == 0 {
		t.Error("the state has had no fault")
	}
}

func TestInMostRunsNothingFailsBeforeTheServersWork(t *testing.T) {
	const runs = 200
	model, early := testcluster.Servers(3, fault.Kill), 0
	model.Spec.Startup = 3 * time.Second
	for _, o := range newPlayer(t, model).draw(runs, generate.Profile{}) {
		if o.Scenario.Steps[0].At < model.Spec.Startup {
			early++
		}
	}
	if early == 0 || early > runs/3 {
		t.Errorf("in %d of %d runs the first step comes early", early, runs)
	}
}

func TestSomePartitionsResetTheirConnections(t *testing.T) {
	steps, partitions, resets := stepsOf(newPlayer(t, testcluster.Servers(3, fault.Partition)).draw(60, randomFaults)), 0, 0
	for i, s := range steps[:len(steps)-1] {
		if s.Verb != scenario.Partition {
			continue
		}
		partitions++
		if next := steps[i+1]; next.Verb == scenario.Reset && next.At < s.For && next.Target.String() == s.Target.String() {
			resets++
		}
	}
	if resets < partitions/20 || resets > partitions*3/4 || resets == 0 {
		t.Errorf("%d of %d partitions have a reset", resets, partitions)
	}
}

func TestOutagesPassTheDefaultLimitOnlyForTimers_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	const timer = 10 * time.Minute
	class, _ := abi.TimerClass(int64(timer))
	for _, c := range []struct {
		timers   uint64
		outlasts bool
		want     bool
	}{{1 << uint(class), true, true}, {1 << uint(class), false, false}, {0, true, false}} {
		model := testcluster.Servers(3, testcluster.UsualFaults)
		model.Spec.LongestOutage, model.Spec.OutlastsTimers, model.Timers = 5*time.Minute, c.outlasts, c.timers
		beyond := false
		for _, s := range stepsOf(newPlayer(t, model).draw(300, generate.Profile{Scenes: scenes(generate.Outage)})) {
			if beyond = beyond || s.For > model.Spec.LongestOutage; s.For > model.Spec.LongestOutage && s.For < timer {
				t.Errorf("%+v: an outage of %v passes the limit, and not the timer", c, s.For)
			}
		}
		if beyond != c.want {
			t.Errorf("%+v: an outage passes the limit: %v", c, beyond)
		}
	}
}

func TestOutagesOutlastTimers(t *testing.T) {
	const timer = 22 * time.Second
	class, _ := abi.TimerClass(int64(timer))
	model := testcluster.Servers(3, testcluster.UsualFaults)
	model.Spec.LongestOutage, model.Timers = 40*time.Second, 1<<uint(class)
	outlasting, longest := 0, time.Duration(0)
	for _, s := range stepsOf(newPlayer(t, model).draw(30, generate.Profile{Scenes: scenes(generate.Outage)})) {
		if s.Outage && timer < s.For && s.For < timer*3/2 {
			outlasting++
		}
		if s.For > longest {
			longest = s.For
		}
	}
	if outlasting < 2 || longest < model.Spec.LongestOutage*3/4 {
		t.Errorf("%d outages just outlast the timer, and the longest has %v", outlasting, longest)
	}
}

// The end of such a delay is at most 6 ms after the timer, which other delays seldom hit.
func TestADelayLastsUntilATimerFires(t *testing.T) {
	delays, until := 0, 0
	for _, o := range newPlayer(t, testcluster.Store()).draw(150, atGaps) {
		var due []time.Duration
		for i, at := range o.Times {
			switch s := &o.Scenario.Steps[i]; {
			case s.Name == "Lease":
				due = append(due, at+testcluster.LeaseTime)
			case s.Verb == scenario.Delay && len(due) > 0:
				delays++
				for _, timer := range due {
					if late := at + s.By - timer; 0 < late && late < 6*time.Millisecond && s.By > 500*time.Millisecond {
						until++
						break
					}
				}
			}
		}
	}
	if until < 3 || until < delays/50 {
		t.Errorf("%d of %d delays after a lease last until its timer", until, delays)
	}
}

// bin returns one of a cross, and reports whether there is such a bin.
func bin(all []wire.Cross, cross, row, column string) (wire.CrossBin, bool) {
	for _, c := range all {
		for _, r := range c.Rows {
			for _, b := range r.Bins {
				if c.Name == cross && r.Name == row && b.Column == column {
					return b, true
				}
			}
		}
	}
	return wire.CrossBin{}, false
}

func TestHolesCloseOrAreGivenUp_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	putGap := scenario.State{Kind: scenario.Func, Name: testcluster.SiteFunc, Value: testcluster.Statement(testcluster.PutGap)}.String()
	open := map[[3]string]bool{ // true if the hole resists
		{"arguments", "Create", "mode=safe"}:            false,
		{"arguments", "Put", "size=4096"}:               false,
		{"arguments", "Put", "codec=gzip"}:              false,
		{"arguments", "Export", "set codecs=on"}:        false,
		{"arguments", "Create", "mode=bad"}:             true,
		{"situations", "Export", "no fault"}:            false,
		{"situations", "Export", "a replica away"}:      false,
		{"situations", "Put", "a replica catching up"}:  false,
		{"situations", "Put", "a new leader"}:           false,
		{"situations", "Discard", "a restart after it"}: false,
		{"situations", "Repair", "no fault"}:            true,
		{"pairs", "Lease", "Export"}:                    false,
		{"pairs", "Discard", "Create"}:                  false,
		{"pairs", "Discard", "Put"}:                     true,
		{"gaps", putGap, "Discard"}:                     false,
		{"gaps", putGap, "Compact"}:                     false,
		{"states", "seldom", "kill it"}:                 false,
		{"states", "exported", "powercut it"}:           false,
	}
	model := testcluster.Store()
	model.Codecs = true
	p := newPlayer(t, model)
	for round := 0; round < 200 && len(open) > 0; round++ {
		p.draw(20, manyRequests)
		p.draw(5, atGaps)
		p.draw(5, generate.Profile{Scenes: manyRequests.Scenes, Length: 2, Requests: true, Watch: generate.States, Injections: 8})
		crosses := p.Crosses()
		for name, resists := range open {
			if b, _ := bin(crosses, name[0], name[1], name[2]); resists && b.GivenUp || !resists && b.Hits > 0 {
				delete(open, name)
			}
		}
	}
	for name := range open {
		b, ok := bin(p.Crosses(), name[0], name[1], name[2])
		t.Errorf("%q is still a hole: %+v, reported: %v", name, b, ok)
	}
}

func TestOperationsThatNeedOtherCallsSucceed(t *testing.T) {
	p := newPlayer(t, testcluster.Store())
	p.draw(200, manyRequests)
	for _, o := range p.Operations() {
		if fails := o.Name == "Repair"; fails != (o.Succeeded == 0) || !fails && 5*o.Succeeded < o.Calls {
			t.Errorf("the operation has %+v", o)
		}
	}
}

func TestReadersAndRemoversAreRecognized(t *testing.T) {
	p := newPlayer(t, testcluster.Store())
	p.draw(300, manyRequests)
	for _, o := range p.Operations() {
		changes, removes, _ := p.Learnt(o.Name)
		if changes != (o.Name != "Get") || removes != (o.Name == "Discard") {
			t.Errorf("%s changes state: %v, and removes its object: %v", o.Name, changes, removes)
		}
	}
}

func TestRecipesGetShort(t *testing.T) {
	p := newPlayer(t, testcluster.Store())
	var recipe []string
	for round := 0; round < 50 && len(recipe) != 3; round++ {
		p.draw(20, manyRequests)
		_, _, recipe = p.Learnt("Export")
	}
	if got := fmt.Sprint(recipe); got != "[Create Put Seal]" && got != "[Create Seal Put]" {
		t.Errorf("the recipe of Export is %s", got)
	}
	if _, _, recipe = p.Learnt("Put"); fmt.Sprint(recipe) != "[Create]" {
		t.Errorf("the recipe of Put is %v", recipe)
	}
}

// In one process a store may outlast a crash, and its mutex would stay locked.
func TestInOneProcessNoCrashEndsAGoroutineInACriticalSection(t *testing.T) {
	for _, oneProcess := range []bool{false, true} {
		model := testcluster.Store()
		model.Busy = true
		p := newPlayer(t, model)
		p.OneProcess = oneProcess
		crashes, inside := 0, 0
		for _, o := range p.draw(100, generate.Profile{Scenes: scenes(generate.Faults), Length: 4, Watch: generate.Sites, Injections: 32}) {
			var until time.Duration
			for i, at := range o.Run.Times {
				s := &o.Scenario.Steps[i]
				atSite := p.Table.IsPlainSite(s.When)
				if s.Verb == scenario.Delay && atSite && at+s.By > until {
					until = at + s.By
				}
				if fault.Actions[s.Verb].Has(fault.Crashes) {
					crashes++
					if atSite || at < until {
						inside++
					}
				}
			}
		}
		if crashes == 0 || (inside == 0) != oneProcess {
			t.Errorf("OneProcess %v: %d of %d crashes may be inside a critical section", oneProcess, inside, crashes)
		}
	}
}
