//go:build go1.27

package clusters

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/neighbor"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A neighbor of a scenario differs from it a little: a step comes at another place in the code, at another visit of
// that place, at another time or on another machine. After a harmless edit of the code, a bug may show only in a
// neighbor. In this file, s is the scenario and p is a run of the current code.

// neighbors returns the neighbors of f.scenario without duplicates. There may be too few runs for all of them, so the
// likeliest to fail come first, and the kinds of neighbor take turns so that no kind uses up the runs.
func (f *follower) neighbors(p *wire.Played) ([]Variant, error) {
	s := f.scenario
	// These variants move a step next to its old place, or to a moment when the code at its trigger has work to do.
	nearby, whileBusy, err := f.otherPlaces()
	if err != nil {
		return nil, err
	}
	bestNearby, restNearby := splitBest(nearby)
	bestLookalikes, restLookalikes := splitBest(f.lookalikes()) // places that resemble a trigger that no longer comes

	// After the adapted steps come the best guesses of where an edit has moved the bug, and then longer and stronger
	// faults, in case a fix is incomplete.
	adapted := adaptedToHarness(s, p)
	likely := ordered.InTurns(bestNearby, bestLookalikes, otherPackets(s, p))
	longer := variantsOf(labelLongerFault, longestFaults(s, p))

	// All other guesses share the remaining runs.
	visits := ordered.InTurns(otherVisits(s), laterVisits(s))
	unlikely := ordered.InTurns(restLookalikes, whileBusy, restNearby, visits, otherTimes(s, p), otherMachines(s, p))

	all := withoutDuplicates(s, slices.Concat(adapted, likely, longer, stronger(s, p), unlikely))
	return append(all, Variant{Scenario: s, How: "with another seed"}), nil
}

// adaptedToHarness returns the same steps, adapted to changes in the start-up time, the files and the machines.
func adaptedToHarness(s *scenario.Scenario, p *wire.Played) []Variant {
	return slices.Concat(
		variantsOf(labelFromReadiness, fromReadiness(s, p)...),
		variantsOf("if its times count from the start", fromStart(s, p)...),
		variantsOf("if its power cut hits all files", withAnyFile(s)),
		variantsOf("if its faults also hit the links of new machines", withNewMachines(s, p)...),
	)
}

// splitBest splits a list that is sorted by likelihood into its first three variants and the rest.
func splitBest(all []Variant) (best, rest []Variant) {
	n := min(len(all), 3)
	return all[:n], all[n:]
}

// withoutDuplicates deletes each variant that has the same text as s or as an earlier variant.
func withoutDuplicates(s *scenario.Scenario, all []Variant) []Variant {
	seen := neighbor.Set{}
	seen.Add(s)
	return slices.DeleteFunc(all, func(v Variant) bool { return !seen.Add(v.Scenario) })
}

// stepsToVary returns the indexes of the last two eligible steps, the later step first. It skips a step without an
// action. It also skips a step that repeats an earlier trigger, because [edit.Recued] changes both steps together.
func stepsToVary(s *scenario.Scenario, isEligible func(step int) bool) (steps []int) {
	const most = 2
	for _, i := range slices.Backward(edit.Acting(s)) {
		repeatsTrigger := slices.ContainsFunc(s.Steps[:i], func(earlier scenario.Step) bool {
			return edit.Acts(earlier) && edit.SameTrigger(earlier, s.Steps[i])
		})
		if len(steps) < most && !repeatsTrigger && isEligible(i) {
			steps = append(steps, i)
		}
	}
	return steps
}

// laterVisits postpones a scenario with triggers, so that the cluster has worked for a while when the steps act.
func laterVisits(s *scenario.Scenario) (all []Variant) {
	if slices.ContainsFunc(s.Steps, edit.Triggered) {
		for _, wait := range []time.Duration{12 * time.Second, 5 * time.Second, 25 * time.Second} {
			all = append(all, Variant{Scenario: edit.Postponed(s, wait), How: labelLaterVisit})
		}
	}
	return all
}

// otherPackets returns the scenario with other packets late, and with longer delays. One more message in the protocol
// changes the numbers of packets, and a longer timeout needs a longer delay, but neither fixes a bug.
func otherPackets(s *scenario.Scenario, p *wire.Played) []Variant {
	if isHarsh(s, p) {
		return nil
	}
	shifted := func(by int) *scenario.Scenario { return edit.Renumbered(s, func(n int) int { return n + by }) }
	// If the protocol now sends two packets for each former packet, packet n has become 2n or 2n-1.
	secondOfPair := func(n int) int { return 2 * n }
	firstOfPair := func(n int) int { return 2*n - 1 }
	others := variantsOf("with other late packets",
		shifted(1),
		edit.WithJitter(s),
		shifted(-1),
		edit.Renumbered(s, secondOfPair),
		edit.WithSlowLinks(s),
		shifted(2),
		edit.Renumbered(s, firstOfPair),
	)
	longer := variantsOf("with longer delays of packets", edit.WithLaterPackets(s, 2), edit.WithLaterPackets(s, 8))
	return ordered.InTurns(others, longer)
}

// otherMachines returns variants that swap the victim of the last fault with each other server. The clients may no
// longer use the victim, or another server may have its role.
func otherMachines(s *scenario.Scenario, p *wire.Played) (all []Variant) {
	// A harsh fault, or an operation that the search never calls, may be safe only on the machine that s names.
	callsManualOperation := len(p.Manual) > 0
	if isHarsh(s, p) || callsManualOperation {
		return nil
	}
	victim, ok := lastVictim(s)
	if !ok {
		return nil
	}
	for _, other := range p.Machines {
		if other != victim {
			all = append(all, Variant{Scenario: swapped(s, victim, other), How: "on another machine"})
		}
	}
	return all
}

// swapped returns s with two machines exchanged in its triggers and faults. Requests keep their machines, because an
// operation may be meant for only some of them.
func swapped(s *scenario.Scenario, a, b string) *scenario.Scenario {
	c := s.Clone()
	for i := range c.Steps {
		step := &c.Steps[i]
		if edit.IsFault(*step) {
			edit.SwapTargets(a, b, step.Targets()...)
		} else if step.When != nil {
			edit.SwapTargets(a, b, &step.When.On)
		}
	}
	return c
}

// lastVictim finds the last fault that names a server, and returns the first server that it names.
func lastVictim(s *scenario.Scenario) (victim string, ok bool) {
	for _, step := range slices.Backward(s.Steps) {
		if !edit.IsFault(step) {
			continue
		}
		names := slices.Concat(step.Target.Names, step.Other.Names)
		if step.When != nil {
			names = append(names, step.When.On.Names...)
		}
		for _, name := range names {
			if name != scenario.Clients {
				return name, true
			}
		}
	}
	return "", false
}

// withNewMachines handles machines that were added to the harness after s was saved, and that could route around a
// partition. It returns two scenarios, which add these machines to one or the other end of each faulty link.
func withNewMachines(s *scenario.Scenario, p *wire.Played) []*scenario.Scenario {
	added := ordered.Filter(p.Machines, func(name string) bool { return !slices.Contains(s.Machines, name) })
	if len(s.Machines) == 0 || len(added) == 0 || isHarsh(s, p) {
		return nil
	}
	linkSteps := edit.Where(s, func(step scenario.Step) bool { return step.Other.Kind != scenario.None })
	widenOther := func(step *scenario.Step) { step.Other = widenedEnd(step.Other, step.Target, added) }
	widenTarget := func(step *scenario.Step) { step.Target = widenedEnd(step.Target, step.Other, added) }
	return []*scenario.Scenario{edit.Steps(s, widenOther, linkSteps...), edit.Steps(s, widenTarget, linkSteps...)}
}

// widenedEnd returns one end of a link, extended by the machines that neither end names yet. It changes only an end
// that is a list of names.
func widenedEnd(end, opposite scenario.Target, machines []string) scenario.Target {
	for _, name := range machines {
		isOnLink := slices.Contains(end.Names, name) || slices.Contains(opposite.Names, name)
		if end.Kind == scenario.Named && !isOnLink {
			end.Names = append(slices.Clip(end.Names), name)
		}
	}
	return end
}

// isHarsh reports whether s destroys data, or has worse faults than the harness lets a search choose. The neighbors of
// such a scenario must not be harsher still, or a correct system might fail them.
func isHarsh(s *scenario.Scenario, p *wire.Played) bool {
	destroysData := func(step scenario.Step) bool { return step.Verb == scenario.Wipe || step.Verb == scenario.Corrupt }
	return p.BeyondLimits || slices.ContainsFunc(s.Steps, destroysData)
}

// otherVisits returns the scenario with one step at earlier and later visits of its trigger.
func otherVisits(s *scenario.Scenario) []Variant {
	var lists [][]Variant
	for _, i := range stepsToVary(s, func(i int) bool { return edit.Triggered(s.Steps[i]) }) {
		var moved []Variant
		t := *s.Steps[i].When
		n := t.Nth
		// Near and far visits are mixed, because only the first few may get a run.
		for _, nth := range []int{n + 1, n - 1, 10*n + 30, 2 * n, n + 2, 3 * n, n / 2, 4*n + 1} {
			if nth > 0 {
				t.Nth = nth
				moved = append(moved, Variant{Scenario: edit.Recued(s, i, &t), How: "at another visit"})
			}
		}
		lists = append(lists, moved)
	}
	return ordered.InTurns(lists...)
}

// otherTimes returns the scenario with its times stretched and shrunk, as a changed timeout may require. The
// factors are far apart, because only a few of them get a run.
func otherTimes(s *scenario.Scenario, p *wire.Played) (all []Variant) {
	for _, factor := range []float64{2, 10, 0.5, 4, 1.5, 0.25, 3, 0.1, 1.25, 0.8} {
		c := edit.WithLongerWaits(s, factor)
		if !isHarsh(s, p) {
			c = edit.WithLongerFaults(c, factor, p.LongestOutage)
		} else if factor <= 1 {
			continue // shorter waits would leave less time to recover from the harsh faults
		}
		all = append(all, Variant{Scenario: c, How: "with other waits"})
	}
	return all
}

// fromReadiness handles a scenario that does not record when its servers were ready. It returns one scenario whose
// times count from readiness, and one in which each timed step also waits until its machine is ready.
func fromReadiness(s *scenario.Scenario, p *wire.Played) []*scenario.Scenario {
	if s.Ready != 0 || p.Ready == 0 {
		return nil // s records the time already, or the servers never became ready in p
	}
	// A replay delays the steps by the actual time of readiness minus the recorded time. If the record says that the
	// servers were ready at once, the delay is their whole start-up. A Ready of 0 means "not recorded", so use 1ns.
	const readyAtOnce = time.Nanosecond
	shifted := s.Clone()
	shifted.Ready = readyAtOnce

	waiting, addsWait := withWaitsForReadiness(shifted)
	// A trigger in the first step holds up all later steps, so their times count from the trigger, not from the start.
	beginsWithTrigger := edit.Triggered(s.Steps[0])
	if beginsWithTrigger && !addsWait {
		return nil
	}
	return []*scenario.Scenario{shifted, waiting}
}

// withWaitsForReadiness returns a copy of s in which each action without a trigger has the clause "was ready".
// A replay delays such a step until its machine is ready. addsWait reports whether any step has gained the clause.
func withWaitsForReadiness(s *scenario.Scenario) (c *scenario.Scenario, addsWait bool) {
	c = s.Clone()
	for _, i := range edit.Acting(s) {
		step := &c.Steps[i]
		if step.When != nil {
			continue
		}
		// Every such step gets the flag, but it counts as a gain only if the step's text can show the clause.
		showsClause := step.Recordable()&scenario.WasReady != 0
		hadClause := step.Achieved&scenario.WasReady != 0
		if showsClause && !hadClause {
			addsWait = true
		}
		step.Achieved |= scenario.WasReady
	}
	return c, addsWait
}

// fromStart returns s with its times exactly as written, if the run p has moved the steps to match the recorded
// readiness and effects. The failure may depend on a timer that starts with the process.
func fromStart(s *scenario.Scenario, p *wire.Played) []*scenario.Scenario {
	if p.Moved == "" {
		return nil
	}
	c := s.Clone()
	c.Forget()
	return []*scenario.Scenario{c}
}

// withAnyFile returns the scenario with power cuts that name no file.
func withAnyFile(s *scenario.Scenario) *scenario.Scenario {
	return edit.Steps(s, func(step *scenario.Step) { step.LosingOf = "" }, edit.Acting(s)...)
}

func variantsOf(how string, scenarios ...*scenario.Scenario) (all []Variant) {
	for _, s := range scenarios {
		all = append(all, Variant{Scenario: s, How: how})
	}
	return all
}
