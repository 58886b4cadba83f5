//go:build go1.26

package step

import (
	"cmp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// A reader makes a plan of a scenario. It keeps the first mistake.
type reader struct {
	*Vocabulary
	setup   *Setup
	names   []string // of the nodes
	plan    *Plan
	step    int           // that is being read
	now     time.Duration // the sum of all waits
	endings []ending      // the next one first
	mistake *scenario.Error
}

// An ending is a step that ends a fault at some time.
type ending struct {
	at   time.Duration
	step Step
}

// Read returns the plan of a scenario, and the nodes that stay away. The setup has the scenario's settings.
func (v *Vocabulary) Read(s *scenario.Scenario, setup *Setup) (p *Plan, away Set, mistake *scenario.Error) {
	r := &reader{Vocabulary: v, setup: setup, names: Names(setup.Nodes), plan: &Plan{Steps: s.Steps}}
	away = r.nodes(s.Without)
	if away.Len() > setup.Tolerated {
		r.fail(s.Without.Pos, "the harness tolerates the absence of %d of its nodes, and the line names %d (name fewer, or raise c.Tolerated)",
			setup.Tolerated, away.Len())
	}
	for i := 0; i < len(s.Steps) && r.mistake == nil; i++ {
		r.step = i
		r.cue(&s.Steps[i])
		r.act(&s.Steps[i].Action)
	}
	if n := len(r.endings); n > 0 {
		r.waitUntil(r.endings[n-1].at)
	}
	return r.plan, away, r.mistake
}

func (r *reader) fail(at scenario.Pos, format string, args ...any) {
	if r.mistake == nil {
		r.mistake = at.Errorf(format, args...)
	}
}

// failStep is fail at the beginning of the current step.
func (r *reader) failStep(format string, args ...any) {
	r.fail(r.plan.Steps[r.step].Pos, format, args...)
}

func (r *reader) cue(s *scenario.Step) {
	due := r.duration(s.At)
	if s.Relative {
		due += r.now
	}
	if due < r.now {
		r.failStep("at %v is before the previous step, which acts at %v (write a later time, or after in place of at)", due, r.now)
	}
	r.waitUntil(due)
}

// waitUntil lets time pass, and ends the faults whose time is up.
func (r *reader) waitUntil(due time.Duration) {
	for len(r.endings) > 0 && r.endings[0].at <= due {
		end := r.endings[0]
		r.endings = r.endings[1:]
		r.wait(end.at - r.now)
		r.add(end.step, Part{Action: end.step.action(r.setup), Ends: true})
	}
	r.wait(due - r.now)
}

func (r *reader) wait(d time.Duration) {
	if d > 0 {
		r.add(Step{Verb: Wait, Time: d}, Part{Waits: d})
		r.now += d
	}
}

// add completes a part with the events of a step.
func (r *reader) add(s Step, part Part) {
	if r.mistake != nil {
		return
	}
	p := r.plan
	longest := duration(255, r.setup.Timeout)
	s.Time = min(s.Time, (MaxEvents+1)*longest) // more would only take memory before it is refused
	part.Step = r.step
	part.From = len(p.Events)
	p.Events = r.Encode(p.Events, s, r.setup)
	part.To = len(p.Events)
	p.Parts = append(p.Parts, part)
	if len(p.Events) > MaxEvents {
		r.failStep("the run is too long: it has more than %d actions, where each %v of a wait counts as one (write fewer steps or shorter times)",
			MaxEvents, longest)
	}
}

func (r *reader) act(a *scenario.Action) {
	if a.Verb == scenario.Wait {
		return
	}
	s := r.stepOf(a)
	r.add(s, Part{Action: *a})
	if a.For == scenario.Open || s.Crash.Restart {
		return
	}
	for _, end := range s.ends() {
		r.endings = append(r.endings, ending{r.now + r.duration(a.For), end})
	}
	slices.SortStableFunc(r.endings, func(a, b ending) int { return cmp.Compare(a.at, b.at) })
}

// ends returns the steps that end a fault.
func (s Step) ends() []Step {
	release := Step{Verb: Release, Nodes: s.Nodes, To: s.To}
	switch s.Verb {
	case Kill:
		return []Step{{Verb: Start, Nodes: s.Nodes}}
	case Pause:
		return []Step{{Verb: Resume, Nodes: s.Nodes}}
	case Partition:
		return []Step{release, {Verb: Release, Nodes: s.To, To: s.Nodes}}
	}
	return []Step{release}
}

// duration checks that events can add up to a time.
func (r *reader) duration(d time.Duration) time.Duration {
	if d%time.Millisecond != 0 {
		r.failStep("nodes count time in whole milliseconds (write %v in place of %v)", d.Truncate(time.Millisecond)+time.Millisecond, d)
	}
	return d
}
