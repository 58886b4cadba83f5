package repro

import (
	"cmp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An anchor is a visit that a step could wait for.
type anchor struct {
	wire.Record
	log  *visitLog     // the log that has the visit
	acts time.Duration // when the step has taken effect

	// coincidence is the expected number of visits of the state in the time between this visit and the step.
	// The lower it is, the likelier it is that the step had to come at this state.
	coincidence float64
}

// mostAnchors is the most anchors that a step gets before its time. One more anchor may come after the step.
const mostAnchors = 3

// anchors returns the visits that step i of a run could wait for, the most promising first.
//
// A crash often interrupts work that frequent calls have begun and that a rare call would have finished. The
// rare call is a good anchor, but only a run without the crash shows it.
func (k *shrinker) anchors(w witness, l *visitLog, i int) []anchor {
	s, all := w.Steps[i], l.anchors(w.Steps[i], i)
	acts, acted := l.acted[i]
	victim := l.victim(s, acts)
	if !isCrash(s) || isWindow(s) || !acted || victim == "" || edit.Triggered(s) && s.Delay == 0 && len(all) > 0 && all[0].coincidence < significant {
		return all
	}
	next := slices.DeleteFunc(k.visitsWithout(w, i).around(acts, acts+settle), func(a anchor) bool { return a.Machine != victim })
	if len(next) == 0 {
		return all
	}
	next[0].acts = next[0].At
	at := slices.IndexFunc(all, func(a anchor) bool { return a.Machine != victim || a.coincidence > 2*next[0].coincidence })
	if at < 0 {
		at = len(all)
	}
	return slices.Insert(all, at, next[0])
}

// significant is the coincidence below which a visit is unlikely to be near a step by chance.
const significant = 0.01

// visitsWithout returns the visits of a run that is like w up to step i, in which step i does nothing.
func (k *shrinker) visitsWithout(w witness, i int) *visitLog {
	return k.visitsOf(edit.Watching(w.Scenario, i, settle), true)
}

// anchors returns the visits before step i that the step could wait for.
func (l *visitLog) anchors(s scenario.Step, i int) (all []anchor) {
	if s.When.Window() {
		for _, visit := range slices.Backward(l.injected[i]) { // the failure is likelier to follow from one of the last
			if visit >= 0 && len(all) < mostAnchors {
				all = append(all, anchor{Record: l.visits[visit], log: l, acts: l.visits[visit].At + s.Delay})
			}
		}
		return all
	}
	acts, acted := l.acted[i]
	if !acted || s.Verb == scenario.Delay || s.Verb == scenario.Join || s.Verb == scenario.View {
		return nil
	}
	latest, victim := l.around(acts, 0), l.victim(s, acts)
	cost := func(a anchor) float64 {
		switch {
		case a.Machine != victim:
			return 50 * a.coincidence // other machines have many states, and one of them is always near
		case a.Kind == wire.Called && !isCrash(s):
			return 2 * a.coincidence
		}
		return a.coincidence
	}
	slices.SortStableFunc(latest, func(a, b anchor) int { return cmp.Compare(cost(a), cost(b)) })
	for _, a := range latest {
		if len(all) < mostAnchors-1 && !slices.ContainsFunc(all, a.coincides) {
			all = append(all, a)
		}
	}
	// The last visit of the victim is an anchor even if its state is frequent.
	slices.SortStableFunc(latest, func(a, b anchor) int { return cmp.Compare(b.At, a.At) })
	if n := slices.IndexFunc(latest, func(a anchor) bool { return a.Machine == victim }); n >= 0 && !slices.ContainsFunc(all, latest[n].coincides) {
		all = append(all, latest[n])
	}
	return all
}

func (a anchor) coincides(b anchor) bool { return a.Machine == b.Machine && a.At == b.At }

func isCrash(s scenario.Step) bool { return s.Verb == scenario.Kill || s.Verb == scenario.PowerCut }

// around returns the nearest visit of each state on each machine between an instant and a limit, which
// may be before it. The least coincidence comes first. States that are too frequent for a census are left out.
func (l *visitLog) around(acts, limit time.Duration) (nearest []anchor) {
	type key struct {
		place
		becomes bool
	}
	counts := map[key]int{}
	for _, r := range l.visits {
		counts[key{placeOf(r), r.Kind == wire.Changed}]++
	}
	order, from, until := slices.Backward(l.visits), limit, acts-reaction/2
	if limit > acts {
		order, from, until = slices.All(l.visits), until, limit
	}
	for _, r := range order {
		k := key{placeOf(r), r.Kind == wire.Changed}
		capped, hot := l.capped[k.place]
		if r.At <= from || r.At > until || counts[k] == 0 || hot && capped < acts && !k.becomes {
			continue
		}
		distance := (acts - r.At).Abs() + time.Millisecond
		nearest = append(nearest, anchor{r, l, acts, float64(counts[k]) * float64(distance) / float64(acts+settle)})
		counts[k] = 0
	}
	slices.SortStableFunc(nearest, func(a, b anchor) int { return cmp.Compare(a.coincidence, b.coincidence) })
	return nearest
}

// victim returns the one machine on which a step has acted, or "".
func (l *visitLog) victim(s scenario.Step, acts time.Duration) string {
	switch {
	case len(l.machines) == 1:
		return l.machines[0]
	case s.Target.Kind == scenario.Holder:
		for _, r := range slices.Backward(l.visits) {
			if holds := s.Target.State; r.At <= acts && r.Kind == wire.Changed && r.Name == holds.Name && r.Text == holds.Value {
				return r.Machine
			}
		}
	case s.Target.Kind == scenario.It && edit.Triggered(s) && single(s.When.On) != "":
		return single(s.When.On)
	case s.Target.Kind == scenario.It && edit.Triggered(s):
		for _, r := range slices.Backward(l.visits) {
			if r.At <= acts-s.Delay-reaction/2 && r.Name == s.When.Name && (r.Text == s.When.Value || s.When.Value == "" || matchesCall(s.When.Name, s.When.Value, r)) {
				return r.Machine
			}
		}
	}
	return single(s.Target)
}

// untriggered returns a step that acts on the same machine without a trigger, some time after the step before.
func (l *visitLog) untriggered(s scenario.Step, acts, after time.Duration) scenario.Step {
	if victim := l.victim(s, acts); s.Target.Kind == scenario.It && victim != "" {
		s.Target = scenario.Machines(victim)
	}
	s.When, s.Delay, s.At, s.Relative = nil, 0, after, true
	return s
}

// cued returns s changed to wait for an anchor. The trigger counts visits from the time since, on the
// anchor's machine or, if anywhere is set, on all machines.
func (l *visitLog) cued(s scenario.Step, a anchor, since time.Duration, anywhere bool) scenario.Step {
	if s.When.Window() && s.For == scenario.Open && s.Verb != scenario.Delay {
		s.For = max(s.When.Until-a.acts, 0)
	}
	switch victim := l.victim(s, a.acts); {
	case s.When.Window() || victim == a.Machine:
		s.Target = (scenario.Target{Kind: scenario.It})
		if l.isPeers(s.Other, a.Machine) {
			s.Other = scenario.Target{Kind: scenario.Peers}
		}
	case s.Target.Kind == scenario.It && victim != "":
		s.Target = scenario.Machines(victim)
	}
	s.When = a.log.triggerFor(a.Record, since, anywhere || len(l.machines) == 1)
	s.At, s.Relative, s.Delay, s.For = 0, false, round(max(a.acts-a.At-reaction, 0)), round(s.For)
	return s
}

// anchored returns s with step i waiting for an anchor, and where that step is now. It returns nil if
// the visit came before the step was due. The steps after it keep their distance from it.
func (l *visitLog) anchored(s *scenario.Scenario, i int, a anchor, anywhere bool) (*scenario.Scenario, int) {
	out, to, since := s.Clone(), i, l.armed(i)
	if a.At <= since {
		return nil, 0
	}
	// A trigger holds up the steps after it, but a window does not. So the step moves behind the steps that
	// acted before its anchor.
	for ; to+1 < len(out.Steps); to++ {
		next, acted := l.acted[to+1]
		if !acted || next >= a.At {
			break
		}
		out.Steps[to], since = out.Steps[to+1], next
		if step := &out.Steps[to]; step.When == nil && to == i {
			step.At, step.Relative = next-l.armed(i), true
		}
	}
	out.Steps[to] = l.cued(s.Steps[i], a, since, anywhere)
	l.follow(out, to+1, a)
	return out, to
}

// follow makes the steps from i on, up to the next trigger or window, relative to an anchor: in their
// times, and in their machines.
func (l *visitLog) follow(s *scenario.Scenario, i int, a anchor) {
	for last := a.acts; i < len(s.Steps) && s.Steps[i].When == nil; i++ {
		step := &s.Steps[i]
		if at, acted := l.acted[i]; acted || !step.Relative {
			if !acted {
				at = step.At
			}
			step.At, step.Relative, last = round(max(at-last, 0)), true, max(at, last)
		}
		if len(l.machines) == 1 {
			continue
		}
		if single(step.Target) == a.Machine && l.isPeers(step.Other, a.Machine) {
			step.Other = scenario.Target{Kind: scenario.Peers}
		}
		for _, t := range []*scenario.Target{&step.Target, &step.Other} {
			if single(*t) == a.Machine && step.Verb != scenario.Join {
				*t = scenario.Target{Kind: scenario.It}
			}
		}
	}
}
