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

// neighbors returns the variants of the scenario, the likeliest to fail first. P is a run of today's code.
func (f *follower) neighbors(ctx context.Context, p *wire.Played) ([]Variant, error) {
	s := f.scenario
	places, working, err := f.otherPlaces(ctx)
	if err != nil {
		return nil, err
	}
	const nearest = 3 // places that come before all other kinds
	head := min(len(places), nearest)
	lookalikes := f.lookalikes()
	likeliest := min(len(lookalikes), nearest)
	all := slices.Concat(
		variantsOf(ifFromReadiness, fromReadiness(s, p)...),
		variantsOf("if its times count from the start", fromStart(s, p)...),
		variantsOf("if its power cut hits all files", withAnyFile(s)),
		variantsOf("if its faults also hit the links of new machines", withNewMachines(s, p)...),
		inTurns(places[:head], lookalikes[:likeliest], otherPackets(s, p)),
		variantsOf(withLongerFaults, longestFaults(s, p)),
		inTurns(lookalikes[likeliest:], working, places[head:], inTurns(otherVisits(s), laterVisits(s)), otherTimes(s, p), otherMachines(s, p)),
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

// lastSteps returns the steps whose cues are varied: the last few that act and that varies selects, the last one
// first. A step that repeats a trigger is varied together with the first that has it.
func lastSteps(s *scenario.Scenario, varies func(step int) bool) (steps []int) {
	const most = 2
	for _, i := range slices.Backward(edit.Acting(s)) {
		repeats := slices.ContainsFunc(s.Steps[:i], func(earlier scenario.Step) bool { return edit.Acts(earlier) && edit.SameTrigger(earlier, s.Steps[i]) })
		if len(steps) < most && !repeats && varies(i) {
			steps = append(steps, i)
		}
	}
	return steps
}

// otherPlaces returns the scenario with one step at each of the disk calls or statements around its own. It also
// returns variants in which the step meets other work: see atWork and delayedAt.
func (f *follower) otherPlaces(ctx context.Context) (around, working []Variant, err error) {
	const (
		most      = 12
		untilWork = 10 * time.Second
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
		var moved []Variant
		for _, t := range repro.CueOf(s, i, o.Played).Around(most) {
			c := edit.Recued(s, i, t)
			if t.Kind == scenario.Syscall { // these are around the action, and not around its trigger
				c.Steps[i].Delay = 0
			}
			moved = append(moved, Variant{Scenario: c, How: atAnotherPlace})
		}
		lists = append(lists, moved)
	}
	return inTurns(lists...), working, nil
}

// atWork returns the scenario with step i at the first visit after each of some statements, and at that statement.
func atWork(s *scenario.Scenario, i int, statements []*scenario.Trigger) (all []Variant) {
	for _, t := range statements {
		waiting := edit.WithWait(s, i, scenario.Step{When: t})
		all = append(all, Variant{Scenario: waiting, How: atLaterVisit}, Variant{Scenario: edit.Recued(s, i, t), How: atAnotherPlace})
	}
	return all
}

// delayedAt returns the scenario with a delay at each of some statements in place of step i, if that step is a pause
// or a delay. It may have caused a race only by letting requests queue up, which depends on the clients' timeouts.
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

// laterVisits returns a scenario with triggers as it would be in a cluster that has worked for a while. A wait skips
// the first visits however many there are.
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
	doubled := func(less int) *scenario.Scenario { return edit.Renumbered(s, func(n int) int { return 2*n - less }) }
	return inTurns(
		variantsOf("with other late packets", shifted(1), edit.WithJitter(s), shifted(-1), doubled(0), edit.WithSlowLinks(s), shifted(2), doubled(1)),
		variantsOf("with longer delays of packets", edit.WithLaterPackets(s, 2), edit.WithLaterPackets(s, 8)),
	)
}

// otherMachines returns the scenario with each other server in place of the last one that a fault names. The clients
// may no longer use that one, or another may have its role.
func otherMachines(s *scenario.Scenario, p *wire.Played) (all []Variant) {
	if isHarsh(s, p) || len(p.Manual) > 0 { // only its author knows which machines can bear such steps
		return nil
	}
	var own string
	for _, step := range s.Steps {
		names := slices.Concat(step.Target.Names, step.Other.Names)
		if step.When != nil {
			names = append(names, step.When.On.Names...)
		}
		isServer := func(name string) bool { return name != scenario.Clients }
		if at := slices.IndexFunc(names, isServer); at >= 0 && edit.IsFault(step) {
			own = names[at]
		}
	}
	for _, other := range p.Machines {
		if own != "" && other != own {
			all = append(all, Variant{Scenario: edit.Swapped(s, own, other), How: "on another machine"})
		}
	}
	return all
}

// withNewMachines returns the scenario with the machines that the harness has gained at the far end of each faulty
// link, and then at its near end. Otherwise they would be a way around a partition.
func withNewMachines(s *scenario.Scenario, p *wire.Played) []*scenario.Scenario {
	added := slices.DeleteFunc(slices.Clone(p.Machines), func(name string) bool { return slices.Contains(s.Machines, name) })
	if len(s.Machines) == 0 || len(added) == 0 || isHarsh(s, p) {
		return nil
	}
	widen := func(step *scenario.Step, end *scenario.Target) {
		for _, name := range added {
			if end.Kind == scenario.Named && !slices.Contains(step.Target.Names, name) && !slices.Contains(step.Other.Names, name) {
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

// isHarsh reports whether a scenario has faults for which the harness sets no limits. A correct system may need all
// the time that it had between them.
func isHarsh(s *scenario.Scenario, p *wire.Played) bool {
	return p.BeyondLimits || slices.ContainsFunc(s.Steps, func(s scenario.Step) bool { return s.Verb == scenario.Wipe || s.Verb == scenario.Corrupt })
}

// otherVisits returns the scenario with one step at earlier and later visits of its trigger.
func otherVisits(s *scenario.Scenario) []Variant {
	var lists [][]Variant
	for _, i := range lastSteps(s, func(i int) bool { return edit.Triggered(s.Steps[i]) }) {
		var moved []Variant
		t := *s.Steps[i].When
		for _, t.Nth = range []int{t.Nth + 1, t.Nth - 1, 10*t.Nth + 30, 2 * t.Nth, t.Nth + 2, 3 * t.Nth, t.Nth / 2, 4*t.Nth + 1} {
			if t.Nth > 0 {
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
		if !isHarsh(s, p) || factor > 1 {
			all = append(all, Variant{Scenario: c, How: "with other waits"})
		}
	}
	return all
}

// fromReadiness returns the scenario with its steps held back until the servers are ready, if it does not record
// when they were.
func fromReadiness(s *scenario.Scenario, p *wire.Played) []*scenario.Scenario {
	if s.Ready != 0 || p.Ready == 0 {
		return nil
	}
	shifted := s.Clone()
	shifted.Ready = time.Nanosecond
	waiting := edit.Steps(shifted, func(s *scenario.Step) {
		if s.When == nil {
			s.Achieved |= scenario.WasReady
		}
	}, edit.Acting(s)...)
	if hasTimedSteps := !bytes.Equal(shifted.Format(), waiting.Format()); !hasTimedSteps && edit.Triggered(s.Steps[0]) {
		return nil
	}
	return []*scenario.Scenario{shifted, waiting}
}

// fromStart returns the scenario without its records, if those have moved its steps. The failure may depend on a timer
// that begins with the process.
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
