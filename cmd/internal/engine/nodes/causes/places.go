package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file finds where the faults of a failure of nodes have to act: in which function a goroutine waits, which file
// loses writes, which messages are met, and before which calls a node crashes.

// mostPreempted is how many functions a race between goroutines is expected to have.
const mostPreempted = 2

// findPlaces adds the places to the moves of c.
func (c *finding) findPlaces(l *lab.Lab) {
	l.Doing = "finding where the faults have to act"
	for i := range c.Moves {
		m := &c.Moves[i]
		steps := stepsOf(c.Scenario, *m)
		switch {
		case m.Verb == scenario.Delay && (c.namesItsPlace() || onlyTakesTime(l, c.Scenario, steps)):
			m.Operation = ""
		case m.Verb == scenario.Kill && c.needs(l, withKills):
			c.findLoss(l, m, steps)
		case c.hasBranches() || c.namesItsPlace(): // they say more, and many messages and calls may lead there
		case m.Verb == scenario.Kill:
			if w, ok := closedWindow(l, c.Scenario, steps); ok {
				m.Meets = w.sites()
			}
		case m.Verb == scenario.Partition || m.Verb == scenario.Duplicate:
			m.Meets = kindsMet(l, c.Scenario, steps)
		}
	}
	if c.Scenario.Preempt > 0 && !c.namesItsPlace() && c.needs(l, withoutPreemptions) {
		functions := preemptedIn(l, c.Scenario)
		if len(functions) > mostPreempted && c.hasBranches() { // they only keep the luck of one seed
			return
		}
		for _, function := range functions {
			if m := (cause.Move{Verb: scenario.Delay, Operation: inFunction + function}); !c.hasMoveLike(m) {
				c.Moves = append(c.Moves, m)
			}
		}
	}
}

// findLoss completes the move of some crashes that have to be power cuts.
func (c *finding) findLoss(l *lab.Lab, m *cause.Move, steps []int) {
	c.lostFile = lostFile(l, c.Scenario)
	if w, ok := closedWindow(l, c.Scenario, steps); ok {
		first := w.Calls[w.First]
		atFirst := wire.Experiment{Step: steps[0], Machine: first.Machine, Point: first.Number}
		if l.FailsIn(lab.With(withKills(c.Scenario), atFirst)) {
			// No sync is missing. The power cut only takes the node back to a call at which any crash does harm.
			if !c.hasBranches() {
				m.Meets = w.sites()
			}
			return
		}
	}
	m.Verb = scenario.PowerCut
	c.loss = cause.LossOf(l, c.Scenario, disks{})
	if c.lostFile != "" {
		m.Operation = "losing writes of " + c.lostFile
	}
}

// needs reports whether some failing runs of nodes all pass once they are weakened.
func (c *finding) needs(l *lab.Lab, weakened func(*scenario.Scenario) *scenario.Scenario) bool {
	const tried = 8
	stillFails := func(r *run) bool { return l.Fails(weakened(r.scenario)) }
	return !slices.ContainsFunc(ordered.Head(c.failing, tried), stillFails) && l.Err() == nil
}

func withKills(s *scenario.Scenario) *scenario.Scenario { return edit.Killed(s, cause.PowerCuts(s)...) }

func withoutPreemptions(s *scenario.Scenario) *scenario.Scenario {
	s = s.Clone()
	s.Preempt = 0
	return s
}

// onlyTakesTime reports whether a scenario also fails if some delays pause their whole node. No other goroutine
// overtakes the delayed one then, so its place does not matter.
func onlyTakesTime(l *lab.Lab, s *scenario.Scenario, delays []int) bool {
	paused := edit.Steps(s, func(step *scenario.Step) {
		step.Action = scenario.Action{Verb: scenario.Pause, Target: step.Target, For: step.By}
	}, delays...)
	return l.Fails(paused)
}

// preemptedIn returns the functions in which the goroutines of a failing scenario have to be preempted.
func preemptedIn(l *lab.Lab, s *scenario.Scenario) (needed []string) {
	var spared []string
	for {
		p, _ := l.Trail(lab.With(s, wire.Experiment{Unpreempted: spared})) // another order may lead to other functions
		i := slices.IndexFunc(p.Trail, func(point wire.Point) bool {
			return point.Kind == wire.PointPreempted && !slices.Contains(needed, point.Name)
		})
		if i < 0 {
			return needed
		}
		more := append(slices.Clip(spared), p.Trail[i].Name)
		if l.FailsIn(lab.With(s, wire.Experiment{Unpreempted: more})) {
			spared = more
		} else {
			needed = append(needed, p.Trail[i].Name)
		}
	}
}

// lostFile returns the first file whose lost writes alone make a scenario fail, or "".
func lostFile(l *lab.Lab, s *scenario.Scenario) string {
	p, _ := l.Trail(lab.With(s, wire.Experiment{}))
	for _, file := range filesWritten(p) {
		if l.Fails(losingOnly(s, file)) {
			return file
		}
	}
	return ""
}

func filesWritten(p *wire.Played) []string {
	return NamesOf(ordered.Filter(p.Trail, func(point wire.Point) bool { return point.Kind == "write" && point.Name != "" }))
}

// losingOnly returns a scenario whose power cuts spare all files but one.
func losingOnly(s *scenario.Scenario, file string) *scenario.Scenario {
	return LosingOnly(s, "writes", file, cause.PowerCuts(s)...)
}

// LosingOnly returns a scenario of nodes in which some power cuts lose only the "writes" or the "tail" of one file. One
// that loses a tail still does, and one that spares the file becomes a kill.
func LosingOnly(s *scenario.Scenario, losing, file string, cuts ...int) *scenario.Scenario {
	for _, i := range cuts {
		if of := s.Steps[i].LosingOf; of != "" && !cause.SameFile(of, file) {
			s = edit.Killed(s, i)
			continue
		}
		s = edit.Steps(s, func(step *scenario.Step) {
			if step.Losing != "tail" {
				step.Losing = losing
			}
			step.LosingOf = file
		}, i)
	}
	return s
}

// needsTrail reports whether only the points of a run show whether it makes the moves of c.
func (c *finding) needsTrail() bool {
	return c.lostFile != "" || slices.ContainsFunc(c.Moves, func(m cause.Move) bool { return m.Meets != nil })
}

// stepsFor returns the steps of a run that make a move at its place, or may do so.
func (r *run) stepsFor(m cause.Move) []int {
	p := r.outcome.Played
	return slices.DeleteFunc(stepsOf(r.scenario, m), func(i int) bool {
		var met []string
		switch step := r.scenario.Steps[i]; {
		case m.Meets == nil:
			return false
		case step.Verb.TakesMessages():
			met = NamesOf(messagesMet(p, i))
		case step.Before.Nth > 0:
			for _, mark := range cause.MarksOf(p, i) {
				if calls := CallsOf(p.Trail[mark].Machine, p.Trail[:mark]); len(calls) > 0 {
					met = append(met, siteOf(p, calls[len(calls)-1]))
				}
			}
		default: // the trail does not say what a partition, a pause or a crash between two tasks meets
			return false
		}
		return !slices.ContainsFunc(met, func(name string) bool { return slices.Contains(m.Meets, name) })
	})
}

// disks keeps the writes of nodes from being lost.
type disks struct{}

// Sparing syncs all disks after a write. What an earlier power cut has lost by then stays lost.
func (disks) Sparing(_ *scenario.Scenario, p *wire.Played, mark int) ([]cause.Write, func(int) wire.Experiment) {
	return cause.WritesBefore(p, mark), func(i int) wire.Experiment { return wire.Experiment{SyncAfter: i + 1} }
}

// OtherTrails runs random inputs, because a shrunk scenario of nodes has few of the operations and their arguments.
func (disks) OtherTrails(l *lab.Lab, s *scenario.Scenario) (all []*wire.Played) {
	const runs = 32
	for _, read := range l.ReadRandom(runs) {
		in, err := repro.Reported(read)
		if err != nil {
			l.Stop(err)
			return nil
		}
		random := in.Scenario
		if random == nil { // the harness does not work with the settings of this input
			continue
		}
		random.Set = s.Set
		o := l.One(lab.With(random, wire.Experiment{Trail: true}))
		if o.Played == nil { // each further run might cost a process or a timeout too
			break
		}
		all = append(all, o.Played)
	}
	return all
}
