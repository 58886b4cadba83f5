//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Learnt returns what the generator knows of an operation: whether it changes state, whether it removes its
// object, and the operations of its recipe. The cluster has no settings.
func (g *Generator) Learnt(name string) (changes, removes bool, recipe []string) {
	o := g.variants[""].named[name]
	for _, c := range o.recipe.requests {
		recipe = append(recipe, c.name)
	}
	return g.changes(o.method), o.removes(), recipe
}

// Operations returns the requests from which the generator has learnt.
func (g *Generator) Operations() (all []wire.Operation) {
	for _, m := range g.methods {
		all = append(all, wire.Operation{Name: m.name, Calls: uint64(m.requests), Succeeded: uint64(m.succeeded)})
	}
	return all
}

// Repeating returns a scene that takes the actions of some steps, as an episode would.
func Repeating(steps ...scenario.Step) Scene {
	return func(r *run) {
		for _, step := range steps {
			r.act(r.faults.repeated(step.Action), 10*time.Millisecond)
		}
	}
}
