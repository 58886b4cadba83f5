//go:build go1.27

package schedule

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A kind is an event of the table, with its row.
type kind struct {
	fault.Event
	verb   scenario.Verb
	action *fault.Action
}

// kinds is indexed by position.
var kinds = func() (all []kind) {
	for v := range fault.Actions {
		for _, e := range fault.Actions[v].Events {
			for len(all) <= e.Position {
				all = append(all, kind{})
			}
			all[e.Position] = kind{e, scenario.Verb(v), &fault.Actions[v]}
		}
	}
	return all
}()

const (
	// randomRuns tells the command that the inputs are those of a cluster. Any positive number would do.
	randomRuns = 500

	// aimedBoost multiplies the weights of the events that wait for aimed code.
	aimedBoost = 4
)

// Layout returns how an engine is to see the inputs of the cluster.
func Layout(c *scope.Spec) probe.Layout {
	l := probe.Layout{
		Header: headerBytes, Record: recordBytes, Most: maxEvents, Random: randomRuns, Scenarios: true,
		Nodes: func([]byte) int { return len(c.Machines) },
	}
	if !c.Aimed {
		// Runs have both few and many faults, because no length is best for all bugs.
		l.Lengths = []int{25, 100}
	}
	for i := range kinds {
		k := kinds[i].describe()
		if !generates(c, &kinds[i]) {
			k.Weight = -1
		} else if c.Aimed && kinds[i].Shape == fault.Soon {
			k.Weight *= aimedBoost
		}
		l.Kinds = append(l.Kinds, k)
	}
	return l
}

func (k *kind) describe() probe.Kind {
	d := probe.Kind{Name: k.action.Verb, Weight: k.Weight, Fields: []probe.Field{probe.FieldNode}}
	switch {
	case k.verb == scenario.Wait:
		d.Idle, d.Fields = true, nil
	case k.Shape == fault.Soon:
		d.Name += " soon"
	case k.Shape == fault.ToOne:
		d.Fields = append(d.Fields, probe.FieldNode)
	case k.Shape == fault.Halves:
		d.Name, d.Fields = d.Name+" halves", nil
	case k.Shape == fault.ToClients:
		d.Name += " clients"
	}
	d.Name += [...]string{fault.Brief: "", fault.Long: " long", fault.Rest: " rest"}[k.Span]
	return d
}

// generates reports whether the engine is to put a kind of event in its inputs. It makes no outages.
func generates(c *scope.Spec, k *kind) bool {
	return c.Allows(k.action) && k.Span == fault.Brief && (k.verb != scenario.Do || c.HasWorkload())
}
