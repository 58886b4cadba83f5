package repro

import (
	"cmp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// reaction is how long after its trigger a step without a delay acts: the machine tells the
// harness, and the harness the machines.
const reaction = 220 * time.Microsecond

// A visitLog is the states that one run has visited, and when its steps acted.
type visitLog struct {
	machines []string
	visits   []wire.Record // in order of time
	capped   map[place]time.Duration
	acted    map[int]time.Duration
	injected map[int][]int // the visits at which each window has injected its fault
}

// A place is a state on a machine.
type place struct {
	rare                 bool // a system call without its callers
	machine, name, value string
}

func placeOf(r wire.Record) place {
	return place{r.Kind == wire.Called && r.Text == "", r.Machine, r.Name, r.Text}
}

func newVisitLog(p *wire.Played) *visitLog {
	l := &visitLog{machines: p.Machines, capped: map[place]time.Duration{}, acted: map[int]time.Duration{}, injected: map[int][]int{}}
	latest := map[string]int{} // 1 + each machine's visit, or 0 if it was not recorded
	for _, r := range p.Records {
		switch r.Kind {
		case wire.Acted:
			l.acted[r.Step] = r.At
		case wire.Capped:
			if _, known := l.capped[placeOf(r)]; !known {
				l.capped[placeOf(r)] = r.At
			}
		case wire.Struck:
			visit := latest[r.Machine] - 1
			if visit >= 0 && r.At-l.visits[visit].At > 50*time.Microsecond {
				visit = -1
			}
			l.injected[r.Step] = append(l.injected[r.Step], visit)
		case wire.Visited, wire.Changed, wire.Called:
			l.visits = append(l.visits, r)
			latest[r.Machine] = len(l.visits)
		}
	}
	return l
}

// didSomething reports whether a step has injected a fault in the run, or a later step counts from it.
func (l *visitLog) didSomething(i int, s scenario.Step) bool {
	_, acted := l.acted[i]
	switch {
	case s.When.Window():
		return len(l.injected[i]) > 0
	case s.When != nil || s.Relative || s.Verb == scenario.Join:
		return true
	}
	return acted && s.Verb != scenario.Wait
}

// mostCandidates bounds the visits that are tried for one step.
const mostCandidates = 3

// candidates returns scenarios in which step i waits for a state, the most promising first.
func (l *visitLog) candidates(s *scenario.Scenario, i int) (all []*scenario.Scenario) {
	for n, visit := range l.anchors(s, i) {
		if n == 0 && l.onlyHits(s.Steps[i], l.visits[visit].Machine) && len(l.machines) > 1 {
			all = append(all, l.anchored(s, i, visit, true))
		}
		all = append(all, l.anchored(s, i, visit, false))
	}
	return all
}

// anchors returns the visits that step i could wait for.
func (l *visitLog) anchors(s *scenario.Scenario, i int) []int {
	if s.Steps[i].When.Window() {
		injected := slices.DeleteFunc(slices.Clone(l.injected[i]), func(visit int) bool { return visit < 0 })
		slices.Reverse(injected) // the failure is likelier to follow from one of the last
		return injected[:min(len(injected), mostCandidates)]
	}
	at, acted := l.acted[i]
	if !acted {
		return nil
	}
	// The latest visit of each state counts. One that is recent and rare is the likelier cause.
	latest, counts := map[place]int{}, map[place]int{}
	for v, r := range l.visits {
		if capped, hot := l.capped[placeOf(r)]; r.At <= l.armed(i) || r.At > at-reaction || hot && capped < at && r.Kind != wire.Changed {
			continue
		}
		p := placeOf(r)
		if r.Kind == wire.Changed {
			p.name += "\x00becomes"
		}
		latest[p] = v
		counts[p]++
	}
	cost := map[int]float64{}
	var visits []int
	for p, v := range latest {
		visits, cost[v] = append(visits, v), float64(at-l.visits[v].At+10*time.Millisecond)*float64(counts[p])
		call := l.visits[v].Kind == wire.Called
		if call || !l.onlyHits(s.Steps[i], p.machine) {
			cost[v] *= 4
		}
		if call && p.name == "write" { // most have an fsync
			cost[v] *= 2
		}
	}
	slices.SortFunc(visits, func(a, b int) int { return cmp.Or(cmp.Compare(cost[a], cost[b]), b-a) })
	return visits[:min(len(visits), mostCandidates)]
}

// armed returns when step i begins to wait.
func (l *visitLog) armed(i int) time.Duration {
	if i == 0 {
		return 0
	}
	return l.acted[i-1]
}

// onlyHits reports whether a machine is the one target of a step.
func (l *visitLog) onlyHits(s scenario.Step, machine string) bool {
	return s.When.Window() || slices.Equal(s.Target.Names, []string{machine})
}

// anchored returns s with step i waiting for a visit, on its machine or anywhere. The steps
// after it keep their distance from it instead of their instants.
func (l *visitLog) anchored(s *scenario.Scenario, i, visit int, anywhere bool) *scenario.Scenario {
	out, r := s.Clone(), l.visits[visit]
	step, acts := out.Steps[i], l.acted[i]
	if step.When.Window() {
		if acts = r.At + step.Delay; step.For == scenario.Open && step.Verb != scenario.Delay {
			step.For = max(step.When.Until-acts, 0)
		}
	}
	// A window does not hold up the steps after it, and a trigger does: it moves behind those that came first.
	to, since := i, l.armed(i)
	for ; to+1 < len(out.Steps); to++ {
		next, acted := l.acted[to+1]
		if !acted || next >= r.At {
			break
		}
		out.Steps[to], since = out.Steps[to+1], next
	}
	if l.onlyHits(step, r.Machine) {
		step.Target = scenario.Target{Kind: scenario.It}
		if others := len(l.machines) - 1; len(step.Other.Names) == others && !slices.Contains(step.Other.Names, scenario.Clients) && !slices.Contains(step.Other.Names, r.Machine) && others > 0 {
			step.Other = scenario.Target{Kind: scenario.Peers}
		}
	}
	step.When = l.triggerFor(visit, since, anywhere || len(l.machines) == 1)
	step.At, step.Relative, step.Delay, step.For = 0, false, round(max(acts-r.At-reaction, 0)), round(step.For)
	out.Steps[to] = step
	l.follow(out, to+1, acts)
	return out
}

// triggerFor returns the trigger that comes at a visit, if it is armed since some time.
func (l *visitLog) triggerFor(visit int, since time.Duration, anywhere bool) *scenario.Trigger {
	r := l.visits[visit]
	t := &scenario.Trigger{State: scenario.State{Name: r.Name, Value: r.Text}, Becomes: r.Kind == wire.Changed && r.Text != ""}
	if r.Kind == wire.Called {
		t.Kind = scenario.Syscall
	}
	if !anywhere {
		t.On = scenario.Machines(r.Machine)
	}
	for _, o := range l.visits[:visit+1] {
		same := o.Name == r.Name && o.Text == r.Text && (o.Kind == wire.Called) == (r.Kind == wire.Called)
		same = same || r.Kind == wire.Called && r.Text != "" && matchesCall(r.Name, r.Text, o)
		if same && o.At > since && (anywhere || o.Machine == r.Machine) && (!t.Becomes || o.Kind == wire.Changed) {
			t.Nth++
		}
	}
	t.Nth = max(t.Nth, 1)
	return t
}

// follow makes the timed steps from i on relative, up to the next trigger or window. The step
// before them acts at some time.
func (l *visitLog) follow(s *scenario.Scenario, i int, last time.Duration) {
	for ; i < len(s.Steps) && s.Steps[i].When == nil; i++ {
		at, acted := l.acted[i]
		if step := &s.Steps[i]; acted || !step.Relative {
			if !acted {
				at = step.At
			}
			step.At, step.Relative, last = round(max(at-last, 0)), true, max(at, last)
		}
	}
}

// round keeps three digits of a duration.
func round(d time.Duration) time.Duration {
	unit := time.Microsecond
	for d >= 1000*unit {
		unit *= 10
	}
	if d < 0 { // not a duration
		return d
	}
	return d.Round(unit)
}
