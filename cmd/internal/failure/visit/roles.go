package visit

import (
	"maps"
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const (
	mostRoles  = 2 // the most states that are tried as roles
	mostValues = 6 // the most values that such a state may have
)

// IsPeers reports whether a target names all servers but one.
func (l *Log) IsPeers(t scenario.Target, of string) bool {
	others := len(l.Machines) - 1
	return of != "" && others > 0 && len(t.Names) == others && !slices.Contains(t.Names, scenario.Clients) && !slices.Contains(t.Names, of)
}

// ByRole returns a target for whichever machine has the role that the machine of t had at the given time. It
// returns t if that role is not known.
func (l *Log) ByRole(t scenario.Target, role string, at time.Duration) scenario.Target {
	value, ok := l.valuesAt(role, at)[t.Server()]
	if !ok {
		return t
	}
	return scenario.Target{Kind: scenario.Holder, State: scenario.State{Name: role, Value: value}}
}

// valuesAt returns the value of a state that each machine has taken last.
func (l *Log) valuesAt(name string, at time.Duration) map[string]string {
	values := map[string]string{}
	for _, r := range l.Visits {
		if r.At <= at && r.Kind == wire.Changed && r.Name == name && r.Text != "" {
			values[r.Machine] = r.Text
		}
	}
	return values
}

// Roles returns the states that have few values, seldom change, and in which machines differ at some
// time or at the end.
func (l *Log) Roles(at time.Duration) []string {
	changes, values := map[string]int{}, map[string]map[string]bool{}
	for _, r := range l.Visits {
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
	slices.SortStableFunc(names, ordered.By(cost))
	return ordered.Head(names, mostRoles)
}
