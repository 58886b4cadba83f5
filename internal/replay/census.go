package replay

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

// A census is the states that one run has visited, and when its steps acted.
type census struct {
	machines []string
	visits   []wire.Record // in order of time
	capped   map[place]time.Duration
	acted    map[int]time.Duration
	struck   map[int][]int // the visits at which each window has struck
}

// A place is a state on a machine.
type place struct {
	call                 bool
	machine, name, value string
}

func placeOf(r wire.Record) place { return place{r.Kind == wire.Called, r.Machine, r.Name, r.Text} }

func newCensus(p *wire.Played) *census {
	c := &census{machines: p.Machines, capped: map[place]time.Duration{}, acted: map[int]time.Duration{}, struck: map[int][]int{}}
	latest := map[string]int{} // 1 + each machine's visit, or 0 if it was not recorded
	for _, r := range p.Records {
		switch r.Kind {
		case wire.Acted:
			c.acted[r.Step] = r.At
		case wire.Capped:
			if _, known := c.capped[placeOf(r)]; !known {
				c.capped[placeOf(r)] = r.At
			}
		case wire.Struck:
			visit := latest[r.Machine] - 1
			if visit >= 0 && r.At-c.visits[visit].At > 50*time.Microsecond {
				visit = -1
			}
			c.struck[r.Step] = append(c.struck[r.Step], visit)
		default:
			c.visits = append(c.visits, r)
			latest[r.Machine] = len(c.visits)
		}
	}
	return c
}

// didSomething reports whether a step has injected a fault in the run, or a later step counts from it.
func (c *census) didSomething(i int, s scenario.Step) bool {
	_, acted := c.acted[i]
	switch {
	case s.When.Window():
		return len(c.struck[i]) > 0
	case s.When != nil || s.Relative || s.Verb == scenario.Join:
		return true
	}
	return acted && s.Verb != scenario.Wait
}

// mostCandidates bounds the visits that are tried for one step.
const mostCandidates = 3

// candidates returns scenarios in which step i waits for a state, the most promising first.
func (c *census) candidates(s *scenario.Scenario, i int) (all []*scenario.Scenario) {
	for n, visit := range c.anchors(s, i) {
		if n == 0 && c.onlyHits(s.Steps[i], c.visits[visit].Machine) && len(c.machines) > 1 {
			all = append(all, c.anchored(s, i, visit, true))
		}
		all = append(all, c.anchored(s, i, visit, false))
	}
	return all
}

// anchors returns the visits that step i could wait for.
func (c *census) anchors(s *scenario.Scenario, i int) []int {
	if s.Steps[i].When.Window() {
		struck := slices.DeleteFunc(slices.Clone(c.struck[i]), func(visit int) bool { return visit < 0 })
		slices.Reverse(struck) // the failure is likelier to follow from a late one
		return struck[:min(len(struck), mostCandidates)]
	}
	at, acted := c.acted[i]
	if !acted {
		return nil
	}
	// The latest visit of each state counts. One that is recent and rare is the likelier cause.
	latest, counts := map[place]int{}, map[place]int{}
	for v, r := range c.visits {
		if capped, hot := c.capped[placeOf(r)]; r.At <= c.armed(i) || r.At > at-reaction || hot && capped < at && r.Kind != wire.Changed {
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
		visits, cost[v] = append(visits, v), float64(at-c.visits[v].At+10*time.Millisecond)*float64(counts[p])
		if p.call || !c.onlyHits(s.Steps[i], p.machine) {
			cost[v] *= 4
		}
	}
	slices.SortFunc(visits, func(a, b int) int { return cmp.Or(cmp.Compare(cost[a], cost[b]), b-a) })
	return visits[:min(len(visits), mostCandidates)]
}

// armed returns when step i begins to wait.
func (c *census) armed(i int) time.Duration {
	if i == 0 {
		return 0
	}
	return c.acted[i-1]
}

// onlyHits reports whether a machine is the one target of a step.
func (c *census) onlyHits(s scenario.Step, machine string) bool {
	return s.When.Window() || slices.Equal(s.Target.Names, []string{machine})
}

// anchored returns s with step i waiting for a visit, on its machine or anywhere. The steps
// after it keep their distance from it instead of their instants.
func (c *census) anchored(s *scenario.Scenario, i, visit int, anywhere bool) *scenario.Scenario {
	out, r := s.Clone(), c.visits[visit]
	step, acts := out.Steps[i], c.acted[i]
	if step.When.Window() {
		if acts = r.At + step.Delay; step.For == scenario.Open && step.Verb != scenario.Delay {
			step.For = max(step.When.Until-acts, 0)
		}
	}
	// A window does not hold up the steps after it, and a trigger does: it moves behind those that came first.
	to, since := i, c.armed(i)
	for ; to+1 < len(out.Steps); to++ {
		next, acted := c.acted[to+1]
		if !acted || next >= r.At {
			break
		}
		out.Steps[to], since = out.Steps[to+1], next
	}
	if c.onlyHits(step, r.Machine) {
		step.Target = scenario.Target{Kind: scenario.It}
		if others := len(c.machines) - 1; len(step.Other.Names) == others && !slices.Contains(step.Other.Names, scenario.Clients) && !slices.Contains(step.Other.Names, r.Machine) && others > 0 {
			step.Other = scenario.Target{Kind: scenario.Peers}
		}
	}
	step.When = c.triggerFor(visit, since, anywhere || len(c.machines) == 1)
	step.At, step.Relative, step.Delay, step.For = 0, false, round(max(acts-r.At-reaction, 0)), round(step.For)
	out.Steps[to] = step
	c.follow(out, to+1, acts)
	return out
}

// triggerFor returns the trigger that comes at a visit, if it is armed since some time.
func (c *census) triggerFor(visit int, since time.Duration, anywhere bool) *scenario.Trigger {
	r := c.visits[visit]
	t := &scenario.Trigger{State: scenario.State{Name: r.Name, Value: r.Text}, Becomes: r.Kind == wire.Changed && r.Text != ""}
	if r.Kind == wire.Called {
		t.Kind = scenario.Syscall
	}
	if !anywhere {
		t.On = scenario.Machines(r.Machine)
	}
	for _, o := range c.visits[:visit+1] {
		same := o.Name == r.Name && o.Text == r.Text && (o.Kind == wire.Called) == (r.Kind == wire.Called)
		if same && o.At > since && (anywhere || o.Machine == r.Machine) && (!t.Becomes || o.Kind == wire.Changed) {
			t.Nth++
		}
	}
	t.Nth = max(t.Nth, 1)
	return t
}

// follow makes the timed steps from i on relative, up to the next trigger or window. The step
// before them acts at some time.
func (c *census) follow(s *scenario.Scenario, i int, last time.Duration) {
	for ; i < len(s.Steps) && s.Steps[i].When == nil; i++ {
		at, acted := c.acted[i]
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
