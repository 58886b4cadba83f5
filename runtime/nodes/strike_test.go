//go:build go1.27

package nodes

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var (
	beats = probe.Declare(probe.VerbCover, "beats")
	opens = probe.Declare(probe.VerbCover, "opens")
	rung  = probe.Declare(probe.VerbMax, "rung")
)

// A climber is open for a microsecond in each second, between the whole milliseconds at which random steps come.
// The right request in that time takes it one rung up.
type climber struct {
	open bool
	rung int
}

func (*climber) Receive(int, int) {}

func (n *climber) climb(r Request) {
	switch {
	case !n.open:
	case r.Int("foot") == n.rung%3:
		n.rung++
		probe.MaxUint(rung, 0, uint64(n.rung))
	default:
		n.rung = 0
	}
	n.open = false
}

func startClimber(env *Env[int]) *climber {
	n := new(climber)
	shut := func() { n.open = false }
	env.Every(50*time.Millisecond, func() { probe.Cover(beats) })
	env.After(100*time.Microsecond, func() {
		env.Every(time.Second, func() {
			n.open = true
			probe.Cover(opens)
			env.After(time.Microsecond, shut)
		})
	})
	return n
}

// A climb is a search of one climber.
type climb struct {
	*strike.Search
	world *environment.World
	t     testing.TB
	best  int // rung, of all runs
}

func newClimb(t testing.TB, config wire.Config) *climb {
	probe.Enable()
	x := &climb{t: t}
	h, err := environment.NewHarness(describerOf(func(c *Cluster[*climber, int]) {
		c.Nodes = 1
		c.Faults = 0
		c.Start = startClimber
		c.Op("climb", func(n *climber, r Request) {
			n.climb(r)
			x.best = max(x.best, n.rung)
		}, Between("foot", 0, 2))
	}), nil)
	if err != nil {
		t.Fatal(err)
	}
	x.world = environment.New(h)
	x.Search = strike.New(x.world, config)
	return x
}

func (x *climb) run(runs int) *climb {
	for range runs {
		probe.Begin(0)
		if v, err := x.Run(); v != nil || err != nil {
			x.t.Fatal(v, err)
		}
	}
	return x
}

func TestOnlyStrikesHitAMoment(t *testing.T) {
	for mode, hits := range map[wire.SteerMode]bool{wire.SteerOn: true, wire.SteerOff: false} {
		if best := newClimb(t, wire.Config{Steer: mode}).run(200).best; best > 0 != hits {
			t.Errorf("steer=%s reaches rung %d", mode, best)
		}
	}
}

// One search can stay on a low rung for long, so the test adds up several.
func TestChainsGrow(t *testing.T) {
	var with, without int
	for seed := range uint64(4) {
		with += newClimb(t, wire.Config{Seed: seed, Steer: wire.SteerOn}).run(500).best
		without += newClimb(t, wire.Config{Seed: seed, Steer: wire.SteerOn, Without: "chains"}).run(500).best
	}
	if with < 3*without {
		t.Errorf("%d rungs with chains, and %d without", with, without)
	}
}

// There are twenty visits of beats for each of opens.
func TestRareStatesComeFirst(t *testing.T) {
	shareOfOpens := func(without string) float64 {
		all := newClimb(t, wire.Config{Steer: wire.SteerOn, Without: without}).run(200).Steering()
		i := slices.IndexFunc(all.Topics, func(topic wire.Topic) bool { return topic.Name == "opens" })
		return float64(all.Topics[i].Strikes) / float64(all.Strikes)
	}
	if with, without := shareOfOpens("chains"), shareOfOpens("chains,rare"); with < 0.3 || without > 0.1 {
		t.Errorf("opens gets %.2f of the strikes, and %.2f without the preference", with, without)
	}
}

// A check has a tenth of the weight of an annotation. Few runs pay for its visits, and yet it gets its strikes.
func TestFewRunsWatchChecks(t *testing.T) {
	holds := probe.Declare(probe.VerbAlways, "holds")
	probe.Enable()
	h, err := environment.NewHarness(describerOf(func(c *Cluster[*climber, int]) {
		c.Nodes = 1
		c.Op("climb", func(*climber, Request) {})
		c.Start = func(env *Env[int]) *climber {
			env.Every(50*time.Millisecond, func() { probe.Always(holds, true) })
			return startClimber(env)
		}
	}), nil)
	if err != nil {
		t.Fatal(err)
	}
	x := &climb{t: t, Search: strike.New(environment.New(h), wire.Config{Steer: wire.SteerOn, Without: "chains"})}
	const runs = 400
	watching := 0
	for range runs {
		if x.run(1).WatchesChecks() {
			watching++
		}
	}
	if watching == 0 || watching > runs/5 {
		t.Errorf("%d of %d runs watch checks", watching, runs)
	}
	all := x.Steering()
	i := slices.IndexFunc(all.Topics, func(topic wire.Topic) bool { return topic.Name == "holds" })
	if share := float64(all.Topics[i].Strikes) / float64(all.Strikes); share < 0.01 || share > 0.15 {
		t.Errorf("the check gets %.3f of the strikes", share)
	}
}

func TestManyRunsHaveNoStrike(t *testing.T) {
	x := newClimb(t, wire.Config{Steer: wire.SteerOn, Without: "chains"})
	plain := 0
	for range 400 {
		if !slices.ContainsFunc(x.run(1).Course.Steps, func(s course.Step) bool { return s.Verb == nemesis.When }) {
			plain++
		}
	}
	if plain < 200 || plain > 330 { // without ways, random runs get 57% to 81% of the tasks
		t.Errorf("%d of 400 runs have no strike", plain)
	}
}

func TestSearchGoesOnFromItsCorpus(t *testing.T) {
	const known = 30
	first := newClimb(t, wire.Config{Steer: wire.SteerOn})
	for i := 0; i < 2000 && first.best < known; i++ {
		first.run(1)
	}
	second := newClimb(t, wire.Config{Seed: 1, Steer: wire.SteerOn})
	probe.Begin(0)
	if v, err := second.Adopt(&first.Course); v != nil || err != nil || second.best < known {
		t.Fatalf("the entry reaches rung %d: %v, %v", second.best, v, err)
	}
	if second.run(200); second.best <= first.best {
		t.Errorf("the search stays at rung %d", second.best)
	}
}

func TestRedrawnRunsAreShortAndAlike(t *testing.T) {
	x := newClimb(t, wire.Config{})
	x.Search = strike.NewLike(x.world, &course.Course{Steps: []course.Step{{Verb: nemesis.When, Trigger: course.Trigger{Name: "opens"}}, {Verb: nemesis.Do}}}, 20)
	for range 100 {
		for i, s := range x.run(1).Course.Steps {
			if i > 30 || s.Verb == nemesis.Advance || s.Verb == nemesis.When && s.Trigger.Name != "opens" {
				t.Fatalf("step %d is %+v", i, s)
			}
		}
	}
	if x.best == 0 {
		t.Error("no run has called the operation at the trigger")
	}
}

// A run allocates its settings and its mixture, however many steps, visits and strikes it has.
func TestStrikesDoNotAllocate(t *testing.T) {
	allocations := func(steps int) float64 {
		x := newClimb(t, wire.Config{Steer: wire.SteerOn, Without: "chains", Length: steps}).run(50)
		return testing.AllocsPerRun(50, func() { x.run(1) })
	}
	if short, long := allocations(100), allocations(1000); long > short+2 {
		t.Errorf("%v allocations for 100 steps, and %v for 1000", short, long)
	}
}

func BenchmarkThousandDrawnSteps(b *testing.B) {
	x := newClimb(b, wire.Config{Steer: wire.SteerOn, Without: "chains", Length: 1000})
	for b.Loop() {
		x.run(1)
	}
}

// BenchmarkUnvisitedAnnotations makes the same runs before and after the program has got more annotations.
func BenchmarkUnvisitedAnnotations(b *testing.B) {
	for _, unvisited := range []int{0, 900} {
		for i := range unvisited {
			probe.Declare(probe.VerbState, fmt.Sprint("unvisited", i))
		}
		b.Run(fmt.Sprint(unvisited), BenchmarkThousandDrawnSteps)
	}
}
