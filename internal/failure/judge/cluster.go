package judge

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A run of a cluster is costly, and a fixed scenario is replayed every day. So its variants get those of its n
// further runs that the recorded rate can spare. With them it takes at most two thirds more runs.

const (
	fewestToShare  = 10 // with a smaller n, a scenario that passes as written gets no variants
	fewestToFollow = 20 // the n of a scenario whose place is gone, at least
)

const (
	atAnotherPlace  = "at a neighboring place"
	ifFromReadiness = "if its times count from readiness"
)

// seedsAsWritten returns how many of n other seeds show the failure of a cluster, if it is as frequent as before.
func seedsAsWritten(s *scenario.Scenario, n int) int {
	if s.Expect == "" || len(s.Steps) == 0 || n < fewestToShare {
		return n
	}
	enough := lab.Enough(lab.Rate{Hits: s.Fails, Runs: s.Seeds}.Least(), repro.ConfirmRule.Miss)
	return min(max(enough, n/4), n)
}

// tryCluster runs the scenario of a cluster as written, then at what has become of its places, and then at the
// places around those.
func (j Judge) tryCluster(ctx context.Context, s *scenario.Scenario, v *Verdict, n int) error {
	if err := j.trySeeds(ctx, s, v, seedsAsWritten(s, n)); err != nil || v.Result == Fails {
		return err
	}
	mayHaveMoved := s.Expect != "" && len(s.Steps) > 0 && v.Departure == ""
	mayFollow := mayHaveMoved && repro.RecordsFailure(s) // any other scenario may just have a mistake
	f := &follower{Judge: j, scenario: s}
	if mayFollow {
		if err := f.rewrite(ctx, v); err != nil {
			return err
		}
	}
	if isSettled := v.refused || mayHaveMoved && v.Result == Fixed || f.hasReplacements(); !isSettled {
		if err := j.trySeeds(ctx, s, v, n); err != nil || v.Failed() {
			return err
		}
	}
	v.beyondLimits = v.beyondLimits || f.beyondLimits
	switch {
	case v.Result != Fixed && len(f.remarks) > 0:
		return f.tryRewritten(ctx, s, v, max(n, fewestToFollow))
	case n >= fewestToShare && (mayHaveMoved && v.Result == Fixed || mayFollow && !v.refused):
		f.scenario = s
		f.moves = nil
		return f.tryNeighbors(ctx, s, v, max(1+n-v.Tried, n*2/3))
	case mayFollow && v.Result == Fixed && len(v.Doubtful) > 0: // however few the seeds, a later start is no fix
		later := variantsOf(ifFromReadiness, fromReadiness(s, v.Outcome.Played)...)
		return j.tryVariants(ctx, s, withSeeds(later, v, len(later)), v)
	}
	return nil
}

// tryRewritten adds the replacements of s to its verdict, and then their neighbors.
func (f *follower) tryRewritten(ctx context.Context, s *scenario.Scenario, v *Verdict, n int) error {
	if v.refused { // that was no run
		v.Tried = 0
	}
	runs := max(n*5/3-v.Tried-f.runs, n*2/3)
	most := runs * 3 / 4
	replacements := f.replacements(most)
	replacements = withSeeds(replacements, v, min(len(replacements)*seedsAsWritten(s, n), most))
	if err := f.tryVariants(ctx, s, replacements, v); err != nil || v.Failed() {
		return err
	}
	return f.tryNeighbors(ctx, s, v, runs-len(replacements))
}

func (f *follower) tryNeighbors(ctx context.Context, s *scenario.Scenario, v *Verdict, runs int) error {
	today := *v.Outcome.Played
	today.BeyondLimits = v.beyondLimits
	neighbors, err := f.neighbors(ctx, &today)
	if err != nil {
		return err
	}
	return f.tryVariants(ctx, s, withSeeds(neighbors, v, runs), v)
}

// neighbors returns the variants of the scenario, the likeliest to fail first. P is a run of today's code.
func (f *follower) neighbors(ctx context.Context, p *wire.Played) ([]Variant, error) {
	s := f.scenario
	places, err := f.otherPlaces(ctx)
	if err != nil {
		return nil, err
	}
	const nearest = 3 // places that come before all other kinds
	head := min(len(places), nearest)
	all := slices.Concat(
		variantsOf(ifFromReadiness, fromReadiness(s, p)...),
		variantsOf("if its times count from the start", fromStart(s, p)...),
		variantsOf("if its power cut hits all files", withAnyFile(s)),
		places[:head],
		inTurns(f.lookalikes(), places[head:], otherVisits(s), otherTimes(s, p)),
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

// otherPlaces returns the scenario with one step at each of the disk calls or statements around its own.
func (f *follower) otherPlaces(ctx context.Context) ([]Variant, error) {
	const most = 12
	s := f.scenario
	var lists [][]Variant
	for _, i := range lastSteps(s, func(i int) bool { return repro.MayMove(s, i) }) {
		o, err := f.census(ctx, edit.Watching(s, i, time.Second), &wire.Shortcut{Cut: true})
		if err != nil {
			return nil, err
		}
		if o.Played == nil {
			continue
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
	return inTurns(lists...), nil
}

// otherVisits returns the scenario with one step at earlier and later visits of its trigger.
func otherVisits(s *scenario.Scenario) []Variant {
	var lists [][]Variant
	for _, i := range lastSteps(s, func(i int) bool { return edit.Triggered(s.Steps[i]) }) {
		var moved []Variant
		t := *s.Steps[i].When
		for _, t.Nth = range []int{t.Nth + 1, t.Nth - 1, 2 * t.Nth, t.Nth + 2, 3 * t.Nth, t.Nth / 2, 4*t.Nth + 1} {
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
	// A correct system may need all the time that it had between such faults, and the harness sets no limits for them.
	isHarsh := p.BeyondLimits || slices.ContainsFunc(s.Steps, func(s scenario.Step) bool { return s.Verb == scenario.Wipe || s.Verb == scenario.Corrupt })
	for _, factor := range []float64{2, 10, 0.5, 4, 1.5, 0.25, 3, 0.1, 1.25, 0.8} {
		c := edit.WithLongerWaits(s, factor)
		if !isHarsh {
			c = edit.WithLongerFaults(c, factor, p.LongestOutage)
		}
		if !isHarsh || factor > 1 {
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

// withSeeds returns n variants with seeds that a verdict has not had yet. It starts the list again as often as needed.
func withSeeds(variants []Variant, v *Verdict, n int) (all []Variant) {
	for i := range n {
		variant := variants[i%len(variants)]
		variant.Scenario = unrecorded(variant.Scenario, max(v.Tried, 1)-1+i)
		variant.Digest = 0
		all = append(all, variant)
	}
	return all
}
