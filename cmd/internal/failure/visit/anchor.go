package visit

import (
	"cmp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Anchor is a visit that a step could wait for.
type Anchor struct {
	wire.Record
	log  *Log          // the log that has the visit
	Acts time.Duration // when the step has taken effect

	// Coincidence is the expected number of visits of the state in the time between this visit and the step.
	// The lower it is, the likelier it is that the step had to come at this state.
	Coincidence float64
}

// MostAnchors is the most anchors that a step gets before its time. One more anchor may come after the step.
const MostAnchors = 3

// Significant is the coincidence below which a visit is unlikely to be near a step by chance.
const Significant = 0.01

// Anchors returns the visits before step i that the step could wait for.
func (l *Log) Anchors(s scenario.Step, i int) (all []Anchor) {
	if s.When.Window() {
		for _, visit := range slices.Backward(l.injected[i]) { // the failure is likelier to follow from one of the last
			if visit >= 0 && len(all) < MostAnchors {
				all = append(all, Anchor{Record: l.Visits[visit], log: l, Acts: l.Visits[visit].At + s.Delay})
			}
		}
		return all
	}
	acts, acted := l.Acted[i]
	if !acted || s.Verb == scenario.Delay || s.Verb == scenario.Join || s.Verb == scenario.View {
		return nil
	}
	latest, victim := l.Around(acts, 0), l.Victim(s, acts)
	cost := func(a Anchor) float64 {
		switch {
		case a.Machine != victim:
			return 50 * a.Coincidence // other machines have many states, and one of them is always near
		case a.Kind == wire.Called && !s.IsCrash():
			return 2 * a.Coincidence
		}
		return a.Coincidence
	}
	slices.SortStableFunc(latest, ordered.By(cost))
	for _, a := range latest {
		if len(all) < MostAnchors-1 && !slices.ContainsFunc(all, a.Coincides) {
			all = append(all, a)
		}
	}
	// The last visit of the victim is an anchor even if its state is frequent.
	slices.SortStableFunc(latest, func(a, b Anchor) int { return cmp.Compare(b.At, a.At) })
	if n := slices.IndexFunc(latest, func(a Anchor) bool { return a.Machine == victim }); n >= 0 && !slices.ContainsFunc(all, latest[n].Coincides) {
		all = append(all, latest[n])
	}
	return all
}

// Coincides reports whether two anchors are at the same instant on the same machine.
func (a Anchor) Coincides(b Anchor) bool { return a.Machine == b.Machine && a.At == b.At }

// Around returns the nearest visit of each state on each machine between an instant and a limit, which
// may be before it. The least coincidence comes first. States that are too frequent for a census are left out.
func (l *Log) Around(acts, limit time.Duration) (nearest []Anchor) {
	type key struct {
		place
		becomes bool
	}
	counts := map[key]int{}
	for _, r := range l.Visits {
		counts[key{placeOf(r), r.Kind == wire.Changed}]++
	}
	order, from, until := slices.Backward(l.Visits), limit, acts-Reaction/2
	if limit > acts {
		order, from, until = slices.All(l.Visits), until, limit
	}
	for _, r := range order {
		k := key{placeOf(r), r.Kind == wire.Changed}
		capped, hot := l.capped[k.place]
		if r.At <= from || r.At > until || counts[k] == 0 || hot && capped < acts && !k.becomes {
			continue
		}
		distance := (acts - r.At).Abs() + time.Millisecond
		nearest = append(nearest, Anchor{r, l, acts, float64(counts[k]) * float64(distance) / float64(acts+edit.Settle)})
		counts[k] = 0
	}
	slices.SortStableFunc(nearest, ordered.By(func(a Anchor) float64 { return a.Coincidence }))
	return nearest
}

// Victim returns the one machine on which a step has acted, or "".
func (l *Log) Victim(s scenario.Step, acts time.Duration) string {
	switch {
	case len(l.Machines) == 1:
		return l.Machines[0]
	case s.Target.Kind == scenario.Holder:
		for _, r := range slices.Backward(l.Visits) {
			if holds := s.Target.State; r.At <= acts && r.Kind == wire.Changed && r.Name == holds.Name && r.Text == holds.Value {
				return r.Machine
			}
		}
	case s.Target.Kind == scenario.It && edit.Triggered(s) && s.When.On.Server() != "":
		return s.When.On.Server()
	case s.Target.Kind == scenario.It && edit.Triggered(s):
		for _, r := range slices.Backward(l.Visits) {
			if r.At <= acts-s.Delay-Reaction/2 && r.Name == s.When.Name && (r.Text == s.When.Value || s.When.Value == "" || matchesCall(s.When.Name, s.When.Value, r)) {
				return r.Machine
			}
		}
	}
	return s.Target.Server()
}

// Untriggered returns a step that acts on the same machine without a trigger, some time after the step before.
func (l *Log) Untriggered(s scenario.Step, acts, after time.Duration) scenario.Step {
	if victim := l.Victim(s, acts); s.Target.Kind == scenario.It && victim != "" {
		s.Target = scenario.Machines(victim)
	}
	s.When, s.Delay, s.At, s.Relative = nil, 0, after, true
	return s
}

// Cued returns s changed to wait for an anchor. The trigger counts visits from the time since, on the
// anchor's machine or, if anywhere is set, on all machines.
func (l *Log) Cued(s scenario.Step, a Anchor, since time.Duration, anywhere bool) scenario.Step {
	if s.When.Window() && s.For == scenario.Open && s.Verb != scenario.Delay {
		s.For = max(s.When.Until-a.Acts, 0)
	}
	switch victim := l.Victim(s, a.Acts); {
	case s.When.Window() || victim == a.Machine:
		s.Target = (scenario.Target{Kind: scenario.It})
		if l.IsPeers(s.Other, a.Machine) {
			s.Other = scenario.Target{Kind: scenario.Peers}
		}
	case s.Target.Kind == scenario.It && victim != "":
		s.Target = scenario.Machines(victim)
	}
	s.When = a.log.TriggerFor(a.Record, since, anywhere || len(l.Machines) == 1)
	s.At, s.Relative, s.Delay, s.For = 0, false, edit.Round(max(a.Acts-a.At-Reaction, 0)), edit.Round(s.For)
	return s
}

// Anchored returns s with step i waiting for an anchor. It returns nil if
// the visit came before the step was due. The steps after it keep their distance from it.
func (l *Log) Anchored(s *scenario.Scenario, i int, a Anchor, anywhere bool) *scenario.Scenario {
	out, to, since := s.Clone(), i, l.Armed(i)
	if a.At <= since {
		return nil
	}
	// A trigger holds up the steps after it, but a window does not. So the step moves behind the steps that
	// acted before its anchor.
	for ; to+1 < len(out.Steps); to++ {
		next, acted := l.Acted[to+1]
		if !acted || next >= a.At {
			break
		}
		out.Steps[to], since = out.Steps[to+1], next
		if step := &out.Steps[to]; step.When == nil && to == i {
			step.At, step.Relative = next-l.Armed(i), true
		}
	}
	out.Steps[to] = l.Cued(s.Steps[i], a, since, anywhere)
	l.follow(out, to+1, a)
	return out
}

// follow makes the steps from i on, up to the next trigger or window, relative to an anchor: in their
// times, and in their machines.
func (l *Log) follow(s *scenario.Scenario, i int, a Anchor) {
	for last := a.Acts; i < len(s.Steps) && s.Steps[i].When == nil; i++ {
		step := &s.Steps[i]
		if at, acted := l.Acted[i]; acted || !step.Relative {
			if !acted {
				at = step.At
			}
			step.At, step.Relative, last = edit.Round(max(at-last, 0)), true, max(at, last)
		}
		if len(l.Machines) == 1 {
			continue
		}
		if step.Target.Server() == a.Machine && l.IsPeers(step.Other, a.Machine) {
			step.Other = scenario.Target{Kind: scenario.Peers}
		}
		for _, t := range []*scenario.Target{&step.Target, &step.Other} {
			if t.Server() == a.Machine && step.Verb != scenario.Join {
				*t = scenario.Target{Kind: scenario.It}
			}
		}
	}
}
