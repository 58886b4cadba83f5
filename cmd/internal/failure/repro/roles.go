package repro

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// With another seed, another machine may be the leader. So a step that names its machine by a role, such as
// "whoever role = Leader", fails with three times as many seeds as a step that says "b".

const (
	mostRoles  = 2 // the most states that are tried as roles
	mostValues = 6 // the most values that such a state may have
)

// byRoles proposes one scenario for each role. In it, every step names its machines by the value that they
// had for that role.
func (k *shrinker) byRoles(w witness, _ int) (all []*scenario.Scenario) {
	named := func(s scenario.Step) bool {
		return single(s.Target) != "" || edit.Triggered(s) && single(s.When.On) != ""
	}
	if len(w.Machines) == 1 || !slices.ContainsFunc(w.Steps, named) {
		return nil
	}
	l := k.visits()
	for _, role := range l.roles(w.before(1)) {
		c := w.Clone()
		for i := range w.reached() {
			s, at := &c.Steps[i], w.acted[i]-reaction
			if s.When.Window() || s.Verb == scenario.Start || s.Verb == scenario.Join {
				continue
			}
			if l.isPeers(s.Other, single(s.Target)) {
				s.Other = scenario.Target{Kind: scenario.Peers}
			}
			s.Target, s.Other = l.byRole(s.Target, role, at), l.byRole(s.Other, role, at)
			if s.When != nil && s.When.Name != role {
				s.When.On = l.byRole(s.When.On, role, at-s.Delay)
			}
		}
		all = append(all, c)
	}
	return all
}

// single returns the one server that a target names, or "".
func single(t scenario.Target) string {
	if len(t.Names) != 1 || t.Names[0] == scenario.Clients {
		return ""
	}
	return t.Names[0]
}

// isPeers reports whether a target names all servers but one.
func (l *visitLog) isPeers(t scenario.Target, of string) bool {
	others := len(l.machines) - 1
	return of != "" && others > 0 && len(t.Names) == others && !slices.Contains(t.Names, scenario.Clients) && !slices.Contains(t.Names, of)
}

// byRole returns a target for whichever machine has the role that the machine of t had at the given time. It
// returns t if that role is not known.
func (l *visitLog) byRole(t scenario.Target, role string, at time.Duration) scenario.Target {
	value, ok := l.valuesAt(role, at)[single(t)]
	if !ok {
		return t
	}
	return scenario.Target{Kind: scenario.Holder, State: scenario.State{Name: role, Value: value}}
}

// valuesAt returns the value of a state that each machine has taken last.
func (l *visitLog) valuesAt(name string, at time.Duration) map[string]string {
	values := map[string]string{}
	for _, r := range l.visits {
		if r.At <= at && r.Kind == wire.Changed && r.Name == name && r.Text != "" {
			values[r.Machine] = r.Text
		}
	}
	return values
}

// roles returns the states that have few values, seldom change, and in which machines differ at some
// time or at the end.
func (l *visitLog) roles(at time.Duration) []string {
	changes, values := map[string]int{}, map[string]map[string]bool{}
	for _, r := range l.visits {
		if r.Kind == wire.Changed && r.Text != "" {
			changes[r.Name]++
			if values[r.Name] == nil {
				values[r.Name] = map[string]bool{}
			}
			values[r.Name][r.Text] = true
		}
	}
	differ := func(name string, at time.Duration) bool {
		return len(slices.Compact(slices.Sorted(maps.Values(l.valuesAt(name, at))))) > 1
	}
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(changes)), func(name string) bool {
		numeric := slices.ContainsFunc(slices.Collect(maps.Keys(values[name])), func(v string) bool { return '0' <= v[0] && v[0] <= '9' })
		return numeric || len(values[name]) > mostValues || !differ(name, at) && !differ(name, scenario.MaxDuration)
	})
	cost := func(name string) float64 { // a role has names, and every machine has one
		c := float64(changes[name]) / math.Pow(float64(len(l.valuesAt(name, scenario.MaxDuration))), 3)
		if values[name]["true"] || values[name]["false"] {
			c *= 4
		}
		return c
	}
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(cost(a), cost(b)) })
	return names[:min(len(names), mostRoles)]
}
