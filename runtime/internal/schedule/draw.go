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
	Off      uint64           // those of them that have no process
	Lost     bool             // one of them stays down
	Plain    uint64           // the machines that have no rare operations for a window to wait for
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

// Draw returns a step with a random fault for the run with a seed. The fault has an effect in the
// state of that run, or else the step only waits.
func (c *Spec) Draw(r *mutate.RNG, seed uint64, now State) scenario.Step {
	v := converter{Spec: c, seed: seed, begun: true, lose: c.losesOne(seed) && !now.Lost, plain: now.Plain, versions: now.Versions}
	for m := range c.Machines {
		if now.Down>>uint(m)&1 != 0 {
			v.up[m] = never
		}
	}
	for n := 0; n < maxRedraws; n++ {
		e, trial := c.drawEvent(r, now.Now), v
		if s := trial.step(e); e.verb == scenario.Wait || v.acts(&s, e) {
			return s
		}
	}
	return scenario.Step{At: now.Now}
}

func (c *Spec) drawEvent(r *mutate.RNG, at time.Duration) event {
	e := event{
		kind: c.drawKind(r, fault.Brief), at: at, lasts: drawnDuration.Time(r),
		machine: r.Intn(len(c.Machines)), choice: r.Intn(1 << MaxMachines),
	}
	if !e.crashesSoon() || r.Intn(atOnceOneIn) > 0 {
		e.amount = e.Amount.Draw(r, e.move.Unit)
	}
	return e
}

// drawKind returns a kind of fault with some span that the cluster allows, by weight, or nil.
// To wait is brief, and always allowed.
func (c *Spec) drawKind(r *mutate.RNG, span fault.Span) (chosen *kind) {
	sum := 0
	for i := range kinds {
		if k := &kinds[i]; k.Span == span && c.allowsKind(k) && k.verb != scenario.Do {
			if sum += k.Weight; r.Intn(sum) < k.Weight {
				chosen = k
			}
		}
	}
	return chosen
}
