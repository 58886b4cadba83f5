package experiment

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"slices"
	"sort"

	"github.com/ijongo/ijongo/internal/failure/cause"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Subject is a failure to diagnose.
type Subject struct {
	Scenario *scenario.Scenario      // it fails with its own seed
	Same     func(wire.Outcome) bool // reports whether a run has the failure

	CausesOnly bool // no runs are made for suspects

	Progress func(doing string, runs int) // is called after each run; may be nil
}

// examinations are the experiments for each kind of fault, in the order in which they are made. An error or a
// lost write is cheap to find, and says most.
var examinations = []struct {
	doing   string
	verbs   []scenario.Verb
	examine func(l *lab, step int) *Cause
}{
	{"letting calls succeed", []scenario.Verb{scenario.FailDisk, scenario.FillDisk, scenario.FillBlocks}, (*lab).diskError},
	{"letting writes survive", []scenario.Verb{scenario.PowerCut}, (*lab).lostWrite},
	{"moving the delay", []scenario.Verb{scenario.Delay}, (*lab).delay},
	{"letting messages seem sent", []scenario.Verb{scenario.Reset, scenario.Kill, scenario.PowerCut, scenario.Stop}, (*lab).brokenPipe},
	{"moving the crash", []scenario.Verb{scenario.Kill, scenario.PowerCut, scenario.Stop}, (*lab).crash},
}

const (
	mostCauses   = 2
	mostExamined = 3 // the last needed steps of each kind
)

// Diagnose makes the experiments. If ctx ends, the result has what is known by then, and there is no error.
func Diagnose(ctx context.Context, r Runner, s Subject) (*Diagnosis, error) {
	l := &lab{Subject: s, ctx: ctx, runner: r, known: map[string]result{}, doing: "recording the run"}
	if l.base = l.trail(l.unchanged()); l.base.fails {
		l.LastWords = l.base.lastWords()
		l.findNeeded()
		l.findCauses()
		if !s.CausesOnly {
			l.findSuspects()
		}
	}
	if errors.Is(l.err, context.Canceled) || errors.Is(l.err, context.DeadlineExceeded) {
		l.Unfinished, l.err = true, nil
	}
	return &l.Diagnosis, l.err
}

// dropLast takes the actions from the last steps, as far as the run still fails. They would give a run from which
// the cause has been taken another chance to fail.
func (l *lab) dropLast() {
	steps := cause.Acting(l.Scenario)
	played := sort.SearchInts(steps, len(l.base.Acted))
	kept, _ := edge(played, -1, func(n int) bool { return l.run(l.without(steps[n:]...))[0].fails })
	if kept == len(steps) {
		return
	}
	v := l.without(steps[kept:]...)
	if t := l.trail(v); t.fails {
		l.Scenario, l.base, l.Needless = v.scenario, t, steps[kept:]
	}
}

// findNeeded leaves out each step that acts. Of a long scenario only the last one is known to be needed.
func (l *lab) findNeeded() {
	l.doing = "leaving out steps"
	l.dropLast()
	steps := slices.DeleteFunc(cause.Acting(l.Scenario), func(i int) bool { return i >= len(l.base.Acted) || slices.Contains(l.Needless, i) })
	if len(steps) > cause.MostSteps {
		if l.err == nil {
			l.Needed = steps[len(steps)-1:]
		}
		return
	}
	var variants []variant
	for _, i := range steps {
		variants = append(variants, l.without(i))
	}
	for n, r := range l.run(variants...) {
		switch {
		case l.err != nil:
		case r.fails:
			l.Needless = append(l.Needless, steps[n])
		default:
			l.Needed = append(l.Needed, steps[n])
		}
	}
	slices.Sort(l.Needless)
}

// findCauses examines the needed faults, the last ones first.
func (l *lab) findCauses() {
	for _, e := range examinations {
		l.doing = e.doing
		steps := slices.DeleteFunc(slices.Clone(l.Needed), func(i int) bool {
			return !slices.Contains(e.verbs, l.Scenario.Steps[i].Verb) || l.isRepeated(i)
		})
		for _, i := range slices.Backward(steps[max(0, len(steps)-mostExamined):]) {
			if len(l.Confirmed()) == mostCauses || slices.ContainsFunc(l.Confirmed(), func(c Cause) bool { return c.Step == i }) {
				continue
			}
			// What is not confirmed of an earlier step is mostly luck.
			if c := e.examine(l, i); c != nil && l.err == nil && (c.Confirmed || i == steps[len(steps)-1]) && !l.has(c) {
				l.Causes = append(l.Causes, *c)
			}
		}
	}
	if confirmed := l.Confirmed(); len(confirmed) > 0 {
		l.Causes = confirmed
	}
	l.Causes = l.Causes[:min(len(l.Causes), mostCauses)]
	slices.SortStableFunc(l.Causes, func(a, b Cause) int { return cmp.Compare(a.Step, b.Step) })
}

// has reports whether a cause is known already. Faults that overlap may do their harm at the same place.
func (l *lab) has(c *Cause) bool {
	return slices.ContainsFunc(l.Causes, func(known Cause) bool {
		return known.Confirmed == c.Confirmed && len(c.Places) > 0 && reflect.DeepEqual(known.Places, c.Places)
	})
}

// isRepeated reports whether a power cut or a step at a state is needed again later. The earlier one has then missed its chance,
// and only sets the scene.
func (l *lab) isRepeated(step int) bool {
	s := l.Scenario.Steps[step]
	return (s.When != nil || s.Verb == scenario.PowerCut) && slices.ContainsFunc(l.Needed, func(i int) bool { return i > step && l.Scenario.Steps[i].String() == s.String() })
}
