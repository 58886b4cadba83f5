//go:build go1.27

package generate

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file draws the steps of a run that works towards the stages of a suspicion. A large server makes few runs in a
// second, so a run tries many approaches to the next stage, and goes on to the one after that as soon as it can.

// A climber takes the steps of the scene [Climb].
type climber struct {
	*series
	next *feature.Topic // the stage after the furthest one that the run has passed, or nil after the last
}

// A yield is what an approach to a stage has cost, in usual overheads of a run, and how often the stage came of it.
type yield struct{ cost, passes float64 }

func (y yield) rate() float64 {
	const priorCost, priorPasses = 1, 0.25
	return (y.passes + priorPasses) / (y.cost + priorCost)
}

// Climb is the scene of approaches to the next stage of the plan's suspicion. It ends after the last stage, or when the
// approaches to one stage have cost the plan's Length.
func Climb(r *run) {
	c := climber{series: newSeries(r)}
	if r.plan.Prefix == nil {
		c.caller.focusOnNewObject()
		c.awaitService()
	}
	c.resets = true // otherwise TCP delivers what was sent during a partition, and no server falls behind
	c.next = c.Table.NextStage(c.plan.Suspicion)
	c.delayGoroutine()
	for c.next != nil && c.passNext() {
		c.next = c.Table.NextStage(c.plan.Suspicion)
		if r.faults.outage && c.oneIn(2) { // the checks without that machine may pass the other stages
			return
		}
	}
	if c.next == nil && !c.oneIn(3) { // the harm may show only in a later request, or after a restart
		FewRequests(r)
	}
	r.waitUntil(r.faults.disturbed)
}

// delayGoroutine delays the goroutine that has passed a stage at the end of the prefix, so that the next stage can come
// before it goes on. It does so in half of the runs, and in most if the next stage has to come before something else.
func (c *climber) delayGoroutine() {
	if c.last().When == nil || !c.run.going() || !c.run.faults.mayPause() {
		return
	}
	isUrgent := c.next != nil && (isRace(c.next) || c.next.IsRequest() && isRace(c.next.After))
	if c.oneIn(2) && (!isUrgent || c.oneIn(3)) {
		return
	}
	a := delayBy(c.between(30*time.Millisecond, longestOrdinary))
	if c.run.faults.mayDelay(a.By) {
		c.run.act(a, harnessActs)
	}
}

// isRace reports whether a stage has to come before some place, or during a call. The stage may be nil.
func isRace(t *feature.Topic) bool {
	forbidsPlace := func(end probe.Stage) bool { return end.Place >= 0 }
	return t != nil && (slices.ContainsFunc(t.Stage.Unless, forbidsPlace) || strings.Contains(t.Stage.Text, "inside("))
}

// passNext tries approaches until the run passes the next stage, and reports whether it has. It prefers those that have
// led there most often for their cost.
func (c *climber) passNext() bool {
	if c.yields[c.next] == nil {
		c.yields[c.next] = make([]yield, len(approaches))
	}
	yields, limit := c.yields[c.next], c.at.Cost+c.plan.Length*c.budget.overhead()
	idle := make([]bool, len(approaches)) // each has taken no step since the last one that has
	for c.run.going() && !c.run.tooLong() && c.at.Cost < limit && len(c.s.Steps) < feature.MaxSteps-mostTimes {
		i := c.pick(len(approaches), func(i int) float64 { return oneIf(!idle[i]) * approaches[i].weight * yields[i].rate() })
		if i < 0 {
			break
		}
		steps := len(c.s.Steps)
		c.began = c.at.Cost
		approaches[i].take(c)
		if idle[i] = len(c.s.Steps) == steps; !idle[i] {
			clear(idle)
		}
		yields[i].cost += (c.at.Cost - c.began) / c.budget.overhead()
		if c.hasPassed() {
			yields[i].passes++
			return true
		}
	}
	return false
}

// hasPassed reports whether the next stage has come.
func (c *climber) hasPassed() bool { return c.Table.NextStage(c.plan.Suspicion) != c.next }

// stageServer draws a server. In a run for a suspicion that is mostly the one that the next stage names, or else often that
// of the latest stage. The run knows only the first passage of each stage, and another attempt may be the one that counts.
func (r *runState) stageServer() int {
	drawn, suspicion := r.RNG.Intn(len(r.Machines)), r.plan.Suspicion
	if suspicion == "" {
		return drawn
	}
	if next := r.Table.NextStage(suspicion); next != nil && next.Node != "" {
		if named, known := r.Table.ServerOf(suspicion, next.Node); known && !r.oneIn(6) {
			return named
		}
	}
	if latest, known := r.Table.ServerOf(suspicion, ""); known && r.oneIn(2) {
		return latest
	}
	return drawn
}

// settingsToClimb chooses the settings of a new cluster for a suspicion. They are mostly those with which some run has
// reached one of its places, since a way to the first stages may have settings that rule out a later one.
func (g *Generator) settingsToClimb(suspicion string) func(scope.Setting) string {
	const redrawOneIn = 5
	place := g.Table.PickPlace(g.RNG, suspicion)
	if place == nil || g.RNG.Intn(3) == 0 {
		return g.drawSetting
	}
	return func(s scope.Setting) string {
		if value, ok := place.Entry.Set.Lookup(s.Name); ok && slices.Contains(s.Values, value) && g.RNG.Intn(redrawOneIn) > 0 {
			return value
		}
		return g.drawSetting(s)
	}
}
