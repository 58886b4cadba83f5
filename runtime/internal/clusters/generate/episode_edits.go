//go:build go1.27

package generate

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// An episodeEdit changes an episode at one of its phases. It returns the phase that it has changed, added or
// removed, or nil if it does not apply there.
type episodeEdit func(c *composer, e *episode, i int) *phase

// episodeEdits are those that a run draws from, with their weights. The last is only for a goal that the user has chosen.
var episodeEdits = []struct {
	weight float64
	apply  episodeEdit
}{
	{3, moreTimes}, {2, fewerTimes}, {2, longerPause}, {2, shorterPause}, {2, otherMachine},
	{2, otherAction}, {5, addPhase}, {3, removePhase}, {1, swapPhases}, {2, otherRest},
	{3, otherNetwork},
}

func moreTimes(c *composer, e *episode, i int) *phase {
	p := &e.phases[i]
	if p.holds || p.Verb == scenario.Wait || 2*p.times > mostTimes {
		return nil
	}
	p.times += c.oneOf(1, p.times, p.times)
	return p
}

func fewerTimes(c *composer, e *episode, i int) *phase {
	p := &e.phases[i]
	if p.times == 1 {
		return nil
	}
	p.times = c.oneOf(p.times-1, p.times/2, p.times/2)
	return p
}

func longerPause(c *composer, e *episode, i int) *phase {
	if e.lengthFrom(0) > longestOrdinary {
		return nil
	}
	e.phases[i].pause += c.drawPause()
	return &e.phases[i]
}

func shorterPause(c *composer, e *episode, i int) *phase {
	p := &e.phases[i]
	if p.pause > p.gap {
		p.pause = c.between(p.pause/4, p.pause)
	} else {
		p.gap = c.between(harnessActs+p.gap/4, p.gap)
	}
	return p
}

func otherMachine(c *composer, e *episode, i int) *phase {
	if len(c.Machines) == 1 {
		return nil
	}
	p, by := &e.phases[i], 1+c.RNG.Intn(len(c.Machines)-1)
	p.Target = c.shifted(p.Target, by)
	p.Other = c.shifted(p.Other, by)
	p.roams = !p.roams && c.oneIn(2)
	return p
}

// otherAction gives a request another argument, and a fault another length or kind.
func otherAction(c *composer, e *episode, i int) *phase {
	switch p := &e.phases[i]; {
	case p.Verb == scenario.Do:
		p.Action = c.caller.variedRequest(p.Action)
	case p.For > 0 && c.oneIn(2):
		p.For = c.between(10*time.Millisecond, 2*e.lengthFrom(i))
		p.holds = !p.holds && c.oneIn(2)
	case len(p.Target.Names) > 0 && c.indexOf(p.Target.Names[0]) >= 0:
		p.Action = c.faults.timedFault(c.indexOf(p.Target.Names[0]), func(w *way) float64 { return oneIf(w.target == scenario.It) / w.weight })
	default:
		return nil
	}
	return &e.phases[i]
}

func addPhase(c *composer, e *episode, i int) *phase {
	if len(e.phases) >= mostPhases {
		return nil
	}
	i += c.RNG.Intn(2)
	e.phases = slices.Insert(e.phases, i, c.newPhase())
	return &e.phases[i]
}

func removePhase(_ *composer, e *episode, i int) *phase {
	if len(e.phases) == 1 {
		return nil
	}
	removed := e.phases[i]
	e.phases = slices.Delete(e.phases, i, i+1)
	return &removed
}

func swapPhases(_ *composer, e *episode, i int) *phase {
	if i == 0 {
		return nil
	}
	e.phases[i-1], e.phases[i] = e.phases[i], e.phases[i-1]
	return &e.phases[i-1]
}

func otherRest(c *composer, e *episode, _ int) *phase {
	e.rest = c.drawPause()
	return &phase{Action: nothing}
}

// otherNetwork gives an episode a new bad network, if the harness allows one. It often spreads the other phases over the
// time that a random run would give that network, since delayed packets would otherwise arrive only after them.
func otherNetwork(c *composer, e *episode, _ int) *phase {
	var network []phase
	faults, lasts := new(badNetwork).draw(c.runState)
	for _, a := range faults {
		a.For = lasts
		if a, permitted := c.faults.permit(a); permitted {
			network = append(network, phase{Action: a, times: 1, gap: time.Millisecond, holds: true, network: true})
		}
	}
	if network == nil {
		return nil
	}
	e.phases = slices.DeleteFunc(e.phases, func(p phase) bool { return p.network })
	if spare := lasts - e.lengthFrom(0); spare > 0 && !c.oneIn(3) {
		for i := range e.phases {
			e.phases[i].pause += (spare / time.Duration(len(e.phases))).Round(time.Millisecond)
		}
	}
	e.phases = append(network, e.phases...)
	return &e.phases[0]
}

// An editKind is a row of episodeEdits and the subject of its phase, as in "more times of write".
type editKind struct {
	row     int
	subject string
}

// edited returns a copy of an episode with a random edit.
func (c *composer) edited(e *episode) (*episode, editKind) {
	rows := len(episodeEdits) - int(oneIf(!c.Goal))
	for e = e.clone(); ; { // some edits apply to any phase
		row := c.pick(rows, func(i int) float64 { return episodeEdits[i].weight })
		if p := episodeEdits[row].apply(c, e, c.RNG.Intn(len(e.phases))); p != nil {
			return e, editKind{row, p.subject()}
		}
	}
}
