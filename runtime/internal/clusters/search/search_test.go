//go:build go1.27

package search

import (
	"math"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Each step of the lock is one of some 60 ways, so the product of 16 steps is out of reach.
func TestAChainCostsTheSumOfItsSteps(t *testing.T) {
	const short, long, most = 4, 16, 6000
	runs := map[int]int{}
	for _, steps := range []int{short, long} {
		for seed := uint64(1); seed <= 3; seed++ {
			c := start(t, testcluster.Lock(steps), seed)
			if !c.runUntil(most, c.model.Opened) {
				t.Fatalf("seed %d: a lock of %d steps is at step %d after %d runs", seed, steps, c.model.Record, most)
			}
			runs[steps] += len(c.played)
		}
	}
	if runs[long] > 5*long/short*runs[short] {
		t.Errorf("%d steps take %d runs, and %d steps take %d", short, runs[short], long, runs[long])
	}
}

func TestWithoutSnapshotsPrefixesAreReplayed(t *testing.T) {
	for _, snapshots := range []bool{true, false} {
		c := start(t, testcluster.Lock(3), 1)
		c.model.Snapshots = snapshots
		opened := c.run(50).runUntil(3000, c.model.Opened)
		if r := c.report().Steering; !opened || (r.Branches > 0) != snapshots || r.Branches+r.Replays == 0 {
			t.Errorf("with snapshots %v: opened is %v, after %d branches and %d replays", snapshots, opened, r.Branches, r.Replays)
		}
	}
}

// One state has a hundred times the visits of the other.
func TestAFrequentStateGetsFewMoreInjections(t *testing.T) {
	c := start(t, testcluster.Lock(100), 1).run(400)
	often, seldom := c.topic("often").Strikes, c.topic("seldom").Strikes
	if seldom < 10 || often > 8*seldom {
		t.Errorf("%d injections at a state of every tick, and %d at one of every hundredth", often, seldom)
	}
}

func TestWrittenStatesKeepMuchOfTheEffort(t *testing.T) {
	model := testcluster.Lock(0)
	model.Crowd = 61
	c := start(t, model, 1).run(400)
	written, crowd := c.topic("often").Strikes+c.topic("seldom").Strikes, uint64(0)
	struck := 0
	for _, topic := range c.report().Steering.Topics {
		if strings.HasPrefix(topic.Name, "crowd") {
			crowd, struck = crowd+topic.Strikes, struck+topic.Struck
		}
	}
	if 4*written < crowd || struck < model.Crowd/2 {
		t.Errorf("two written states have %d injections, and %d of %d others have %d", written, struck, model.Crowd, crowd)
	}
}

func TestRandomSearchKeepsNothing(t *testing.T) {
	stored := start(t, testcluster.Lock(12), 1).run(100).corpus
	c := start(t, testcluster.Lock(12), 1, inMode(wire.SteerOff)).adopt(stored...).run(80)
	if c.model.Opened() || len(c.corpus) > 0 || c.stats.Branches+c.stats.Replays > 0 {
		t.Errorf("opened is %v, with %d stored scenarios and %+v", c.model.Opened(), len(c.corpus), c.stats)
	}
	atStates := c.count(func(s *scenario.Step) bool { return s.When != nil && s.When.Kind == scenario.Annotation })
	if atStates > 0 || c.report().Steering != nil {
		t.Errorf("%d steps at states, and the report is %+v", atStates, c.report().Steering)
	}
}

func TestAnAimedSearchHasOnlyItsOwnStates(t *testing.T) {
	model := testcluster.Lock(6)
	model.Busy = true
	c := start(t, model, 1, withGoal("step"))
	if !c.runUntil(3000, model.Opened) {
		t.Errorf("the lock is at step %d", model.Record)
	}
	if n := c.count(func(s *scenario.Step) bool { return s.When != nil && s.When.Name != "step" }); n > 0 {
		t.Errorf("%d steps wait for another state", n)
	}
}

// Export needs three other requests before it, and only it visits the goal.
func TestAGoalShiftsTheOperations(t *testing.T) {
	var exports, tags int
	for seed := uint64(1); seed <= 3; seed++ {
		c := start(t, testcluster.Store(), seed, withGoal("exported")).run(150)
		exports += c.count(func(s *scenario.Step) bool { return s.Name == "Export" })
		tags += c.count(func(s *scenario.Step) bool { return s.Name == "Tag" })
	}
	if 2*exports < 3*tags {
		t.Errorf("%d calls of the operation that reaches the goal, and %d of one that does not", exports, tags)
	}
}

// The shares come from the table, so this holds for any weights. A max that never stops rising must not take
// the time of the other arms.
func TestArmsGetTheirShares_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for workload, operations := range map[generate.Workload]bool{generate.NoRequests: false, generate.AllRequests: true} {
		model := testcluster.Lock(100)
		model.Busy = true
		if operations {
			model.Spec.Operations = testcluster.Operations()
		}
		c, sum := start(t, model, 1).run(500), 0.0
		for _, m := range c.arms {
			sum += m.weights[workload]
		}
		for _, m := range c.arms {
			// An arm that starts from a feature loses its turn while none suits it, and the sweep ends.
			got, want := c.arm(m.name).Share, m.weights[workload]/sum
			_, sweeps := m.source.(openCases)
			_, fresh := m.source.(freshRuns)
			if got > 2*want+0.03 || !sweeps && (fresh && got < want/2-0.01 || want > 0.05 && got == 0) {
				t.Errorf("with the workload %d, %s has %.3f of the cost, want about %.3f", workload, m.name, got, want)
			}
		}
	}
}

func TestWithout(t *testing.T) {
	var all []string
	for _, m := range newArms() {
		all = append(all, m.name)
		c := start(t, shaped(shapes["no limits"]), 1, func(c *Config) { c.Without = []string{m.name} }).run(30)
		for _, r := range c.played {
			if r.Arm == m.name {
				t.Fatalf("%s has made a run", m.name)
			}
		}
	}
	if c := start(t, testcluster.Store(), 1, func(c *Config) { c.Without = all }).run(3); c.played[2].Arm != "random" {
		t.Errorf("without all arms %s makes the runs", c.played[2].Arm)
	}
	start(t, testcluster.Store(), 1, func(c *Config) { c.Without = generate.RuleNames }).run(30)
	if _, err := New(testcluster.Store(), Config{Without: []string{"splce"}}); err == nil || !strings.Contains(err.Error(), `no arm "splce"`) {
		t.Errorf("the error for an unknown name is %v", err)
	}
}

// The model is busy all the time, so a second of an outage costs as much as any other.
func TestOutagesKeepToTheirShare(t *testing.T) {
	model := testcluster.Lock(100)
	model.Spec.LongestOutage = time.Minute
	c, weight, sum := start(t, model, 1).run(600), 0.0, 0.0
	for _, m := range c.arms {
		sum += m.weights[generate.NoRequests]
		if m.makesOutages() {
			weight = m.weights[generate.NoRequests]
		}
	}
	if got := c.arm("outage").Share; math.Abs(got-weight/sum) > 0.6*weight/sum {
		t.Errorf("outages have %.3f of the cost, want about %.3f", got, weight/sum)
	}
	long := c.count(func(s *scenario.Step) bool { return s.Outage && s.For > 0 })
	down := c.count(func(s *scenario.Step) bool { return s.Outage && s.For == scenario.Open })
	if long == 0 || down == 0 {
		t.Errorf("%d long outages have begun, and %d machines have stayed down", long, down)
	}
	for _, s := range c.corpus {
		for _, step := range s.Steps {
			if step.Outage {
				t.Fatalf("a stored scenario has an outage:\n%s", s.Format())
			}
		}
	}
}

func TestWithoutPausesDelaysAreShort(t *testing.T) {
	model := testcluster.Servers(3, fault.Partition)
	model.Busy = true
	c := start(t, model, 1).run(150)
	delays := c.count(func(s *scenario.Step) bool { return s.Verb == scenario.Delay })
	if long := c.count(func(s *scenario.Step) bool { return s.Verb == scenario.Delay && s.By > time.Millisecond }); delays < 10 || long > 0 {
		t.Errorf("%d of %d delays are long", long, delays)
	}
}

func TestEachValueOfASettingGetsRuns(t *testing.T) {
	model := testcluster.Store()
	model.Codecs = true
	settings := start(t, model, 1).run(150).report().Steering.Settings
	if len(settings) != 2 || settings[0].Runs > 8*settings[1].Runs || settings[1].Runs > 8*settings[0].Runs {
		t.Errorf("the settings are %+v", settings)
	}
}
