package schedule

import (
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A State is what limits the next fault of a run.
type State struct {
	Now      time.Duration    // when the step is due, if it has a time
	Down     uint64           // the machines that do no work, or soon will not; a bit for each index
	Lost     bool             // one of them stays down for WithoutOne
	Versions [MaxMachines]int // that each runs
}

// drawnDuration is how long a drawn fault lasts: as at the slowest tempo.
var drawnDuration = fault.Times(0, longest<<(tempos-1))

// Start returns a scenario with random settings, whose one step waits until faults may begin.
func (c *Spec) Start(r *mutate.RNG) *scenario.Scenario {
	tempo := uint(r.Intn(tempos))
	s := c.newSchedule(r.Next(), tempo, uint(r.Intn(thinkTimes)), r.Intn(earlyOneIn) == 0)
	first := s.begin + time.Millisecond + fault.Times(0, longestGap<<tempo).Time(r)
	return &scenario.Scenario{Machines: c.Machines, Set: c.Chosen(), Seed: s.seed, Think: s.think, Steps: []scenario.Step{{At: first}}}
}

// Draw returns a step with a random fault for the run with a seed. The step only waits if the
// state of the run forbids that fault.
func (c *Spec) Draw(r *mutate.RNG, seed uint64, now State) scenario.Step {
	e := event{
		kind: c.drawKind(r), at: now.Now, lasts: drawnDuration.Time(r),
		machine: r.Intn(len(c.Machines)), choice: r.Intn(1 << MaxMachines),
	}
	if !e.crashesSoon() || r.Intn(atOnceOneIn) > 0 {
		e.amount = e.Amount.Draw(r, e.move.Unit)
	}
	v := converter{Spec: c, seed: seed, begun: true, lose: c.losesOne(seed) && !now.Lost, versions: now.Versions}
	for m := range c.Machines {
		if now.Down>>uint(m)&1 != 0 {
			v.up[m] = never
		}
	}
	return v.step(e)
}

// drawKind returns a kind of event that the cluster allows, by weight. To wait is always allowed.
func (c *Spec) drawKind(r *mutate.RNG) (chosen *kind) {
	sum := 0
	for i := range kinds {
		if k := &kinds[i]; c.Allows(k.move) {
			if sum += k.Weight; r.Intn(sum) < k.Weight {
				chosen = k
			}
		}
	}
	return chosen
}
