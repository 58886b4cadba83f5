package judge

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/place"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A neighbor of a scenario differs from it a little: a step comes at another place, visit, time or machine. After a
// harmless edit of the code, a bug may show only in a neighbor. In this file, p is a run of the current code.

// neighbors returns the neighbors of f.scenario without duplicates, the likeliest to fail first.
func (f *follower) neighbors(ctx context.Context, p *wire.Played) ([]Variant, error) {
	s := f.scenario
	places, working, err := f.otherPlaces(ctx)
	if err != nil {
		return nil, err
	}
	const early = 3 // this many places and lookalikes are tried before longer faults
	lookalikes := f.lookalikes()
	earlyPlaces := min(len(places), early)
	earlyLookalikes := min(len(lookalikes), early)
	all := slices.Concat(
		variantsOf(ifFromReadiness, fromReadiness(s, p)...),
		variantsOf("if its times count from the start", fromStart(s, p)...),
		variantsOf("if its power cut hits all files", withAnyFile(s)),
		variantsOf("if its faults also hit the links of new machines", withNewMachines(s, p)...),
		inTurns(places[:earlyPlaces], lookalikes[:earlyLookalikes], otherPackets(s, p)),
		variantsOf(withLongerFaults, longestFaults(s, p)),
		inTurns(
			lookalikes[earlyLookalikes:],
			working,
			places[earlyPlaces:],
			inTurns(otherVisits(s), laterVisits(s)),
			otherTimes(s, p),
			otherMachines(s, p),
		),
	)
	seen := map[string]bool{string(s.Format()): true}
	all = slices.DeleteFunc(all, func(v Variant) bool {
		text := string(v.Format())
		isRepeated := seen[text]
		seen[text] = true
		return isRepeated
	})
	return append(all, Variant{Scenario: s, How: "with another seed"}), nil
}

// lastSteps returns the indexes of the last two steps that have an action and that varies accepts, in reverse order.
// It skips a step that repeats an earlier trigger, because [edit.Recued] changes both steps together.
func lastSteps(s *scenario.Scenario, varies func(step int) bool) (steps []int) {
	const most = 2
	for _, i := range slices.Backward(edit.Acting(s)) {
		repeats := slices.ContainsFunc(s.Steps[:i], func(earlier scenario.Step) bool {
			return edit.Acts(earlier) && edit.SameTrigger(earlier, s.Steps[i])
		})
		if len(steps) < most && !repeats && varies(i) {
			steps = append(steps, i)
		}
	}
	return steps
}

// otherPlaces returns variants that move one step in the code. In around, the step acts at a nearby disk call or
// statement. In working, it acts while the code at its trigger has work to do; see atWork and delayedAt.
func (f *follower) otherPlaces(ctx context.Context) (around, working []Variant, err error) {
	const (
		most      = 12               // places for each step
		untilWork = 10 * time.Second // how long a census waits for idle code to get work
	)
	if err := f.readOutline(); err != nil {
		return nil, nil, err
	}
	s := f.scenario
	var lists [][]Variant
	for _, i := range lastSteps(s, func(i int) bool { return repro.MayMove(s, i) }) {
		watch := time.Second
		seeksWork := edit.Triggered(s.Steps[i]) && len(lists) == 0 // for one step only, since a long census is costly
		if seeksWork {
			watch = untilWork
		}
		o, err := f.census(ctx, edit.Watching(s, i, watch), &wire.Shortcut{Cut: true})
		if err != nil {
			return nil, nil, err
		}
		if o.Played == nil {
			continue
		}
		if seeksWork {
			survey := place.NewSurvey(s, i, o, f.Description, f.program)
			working = inTurns(delayedAt(s, i, survey.Unlocks()), atWork(s, i, survey.LaterWork()))
		}
		nearby := repro.CueOf(s, i, o.Played).Around(most)
		lists = append(lists, movedTo(s, i, nearby))
	}
	return inTurns(lists...), working, nil
}

// movedTo returns a variant for each trigger, in which step i acts at that trigger.
func movedTo(s *scenario.Scenario, i int, triggers []*scenario.Trigger) (all []Variant) {
	for _, t := range triggers {
		c := edit.Recued(s, i, t)
		if t.Kind == scenario.Syscall { // the call is near the time of the action, which includes the delay
			c.Steps[i].Delay = 0
		}
		all = append(all, Variant{Scenario: c, How: atAnotherPlace})
	}
	return all
}

// atWork returns two variants for each statement. In the first, step i waits for the statement and then for its own
// trigger. In the second, the step acts at the statement.
func atWork(s *scenario.Scenario, i int, statements []*scenario.Trigger) (all []Variant) {
	for _, t := range statements {
		waiting := edit.WithWait(s, i, scenario.Step{When: t})
		all = append(all, Variant{Scenario: waiting, How: atLaterVisit}, Variant{Scenario: edit.Recued(s, i, t), How: atAnotherPlace})
	}
	return all
}

// delayedAt returns a variant for each statement, which replaces the pause or delay of step i by a delay there. The
// step may have caused a race only by letting requests queue up, which depends on the clients' timeouts.
func delayedAt(s *scenario.Scenario, i int, statements []*scenario.Trigger) (all []Variant) {
	if verb := s.Steps[i].Verb; verb != scenario.Pause && verb != scenario.Delay {
		return nil
	}
	delay := scenario.Action{Verb: scenario.Delay, Target: scenario.Target{Kind: scenario.It}, By: time.Second}
	for _, t := range statements {
		c := s.Clone()
		c.Steps[i] = scenario.Step{When: t, Action: delay}
		c.Cause = ""
		all = append(all, Variant{Scenario: c, How: "with a delay after an unlock"})
	}
	return all
}

// laterVisits postpones a scenario with triggers, so that its steps meet a cluster that has worked for a while.
func laterVisits(s *scenario.Scenario) (all []Variant) {
	if slices.ContainsFunc(s.Steps, edit.Triggered) {
		for _, wait := range []time.Duration{12 * time.Second, 5 * time.Second, 25 * time.Second} {
			all = append(all, Variant{Scenario: edit.Postponed(s, wait), How: atLaterVisit})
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
	doubled := func(less int) *scenario.Scenario { return edit.Renumbered(s, func(n int) int { return 2*n - less }) }
	return inTurns(
		variantsOf("with other late packets", shifted(1), edit.WithJitter(s), shifted(-1), doubled(0), edit.WithSlowLinks(s), shifted(2), doubled(1)),
		variantsOf("with longer delays of packets", edit.WithLaterPackets(s, 2), edit.WithLaterPackets(s, 8)),
	)
}

// otherMachines returns variants that swap the victim of the last fault with each other server. The clients may no
// longer use the victim, or another server may have its role.
func otherMachines(s *scenario.Scenario, p *wire.Played) (all []Variant) {
	if isHarsh(s, p) || len(p.Manual) > 0 { // only its author knows which machines can bear such steps
		return nil
	}
	victim, ok := lastVictim(s)
	if !ok {
		return nil
	}
	for _, other := range p.Machines {
		if other != victim {
			all = append(all, Variant{Scenario: edit.Swapped(s, victim, other), How: "on another machine"})
		}
	}
	return all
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
	added := slices.DeleteFunc(slices.Clone(p.Machines), func(name string) bool { return slices.Contains(s.Machines, name) })
	if len(s.Machines) == 0 || len(added) == 0 || isHarsh(s, p) {
		return nil
	}
	widen := func(step *scenario.Step, end *scenario.Target) {
		for _, name := range added {
			isOnLink := slices.Contains(step.Target.Names, name) || slices.Contains(step.Other.Names, name)
			if end.Kind == scenario.Named && !isOnLink {
				end.Names = append(slices.Clip(end.Names), name)
			}
		}
	}
	links := slices.DeleteFunc(edit.Acting(s), func(i int) bool { return s.Steps[i].Other.Kind == scenario.None })
	return []*scenario.Scenario{
		edit.Steps(s, func(step *scenario.Step) { widen(step, &step.Other) }, links...),
		edit.Steps(s, func(step *scenario.Step) { widen(step, &step.Target) }, links...),
	}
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
	for _, i := range lastSteps(s, func(i int) bool { return edit.Triggered(s.Steps[i]) }) {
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
	return inTurns(lists...)
}

// otherTimes returns the scenario with its times stretched and shrunk, as a changed timeout may require. The
// factors are far apart, because only a few of them get a run.
func otherTimes(s *scenario.Scenario, p *wire.Played) (all []Variant) {
	for _, factor := range []float64{2, 10, 0.5, 4, 1.5, 0.25, 3, 0.1, 1.25, 0.8} {
		c := edit.WithLongerWaits(s, factor)
		if !isHarsh(s, p) {
			c = edit.WithLongerFaults(c, factor, p.LongestOutage)
		}
		if !isHarsh(s, p) || factor > 1 { // shorter waits would leave less time to recover
			all = append(all, Variant{Scenario: c, How: "with other waits"})
		}
	}
	return all
}

// fromReadiness handles a scenario that does not record when its servers were ready. It returns one scenario whose
// times count from readiness, and one in which each timed step also waits until its machine is ready.
func fromReadiness(s *scenario.Scenario, p *wire.Played) []*scenario.Scenario {
	if s.Ready != 0 || p.Ready == 0 {
		return nil
	}
	shifted := s.Clone()
	shifted.Ready = time.Nanosecond // as if the servers had been ready at once
	waiting := edit.Steps(shifted, func(s *scenario.Step) {
		if s.When == nil {
			s.Achieved |= scenario.WasReady
		}
	}, edit.Acting(s)...)
	hasTimedSteps := !bytes.Equal(shifted.Format(), waiting.Format())
	if !hasTimedSteps && edit.Triggered(s.Steps[0]) { // no step depends on the time of the start
		return nil
	}
	return []*scenario.Scenario{shifted, waiting}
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
	return edit.Steps(s, func(s *scenario.Step) { s.LosingOf = "" }, edit.Acting(s)...)
}

func variantsOf(how string, scenarios ...*scenario.Scenario) (all []Variant) {
	for _, s := range scenarios {
		all = append(all, Variant{Scenario: s, How: how})
	}
	return all
}

// inTurns returns the first variant of each list, then the second of each, and so on.
func inTurns(lists ...[]Variant) (all []Variant) {
	for i := 0; slices.ContainsFunc(lists, func(list []Variant) bool { return i < len(list) }); i++ {
		for _, list := range lists {
			if i < len(list) {
				all = append(all, list[i])
			}
		}
	}
	return all
}
