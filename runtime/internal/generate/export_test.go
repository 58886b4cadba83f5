//go:build go1.26

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// ChangesState reports whether the generator takes an operation to change state.
func (g *Generator) ChangesState(name string) bool { return g.changes(g.named[name]) }

// Recipe returns the operations in the recipe of an operation.
func (g *Generator) Recipe(name string) (recipe []string) {
	for _, c := range g.named[name].recipe.calls {
		recipe = append(recipe, c.name)
	}
	return recipe
}

// Operations returns the calls from which the generator has learnt.
func (g *Generator) Operations() (all []wire.Operation) {
	for _, m := range g.methods {
		all = append(all, wire.Operation{Name: m.name, Calls: uint64(m.calls), Succeeded: uint64(m.succeeded)})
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
