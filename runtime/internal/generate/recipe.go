//go:build go1.26

package generate

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A recipe is the shortest known calls after which an operation has succeeded.
type recipe struct {
	known  bool
	calls  []example
	object int // of the call that has succeeded

	held   int // successes after it, since it has last become shorter
	misses int // calls in a row that have failed although they followed it
}

// An example is a call that has succeeded.
type example struct {
	name   string
	args   scenario.Choices
	object int
}

const (
	maxRecipe   = 12 // calls
	shortRecipe = 4  // calls, or fewer, are probably all needed
	maxMisses   = 4  // after which any success makes a new recipe
)

// doubt returns the chance that a call of the recipe is left out. It falls while the recipe gets no shorter.
func (p *recipe) doubt() float64 { return max(0.1, 0.5-float64(p.held)/32) }

// freedom returns the chance that a call of the operation's recipe gets new arguments. Most operations work
// with any, and would otherwise always meet the same object.
func (m *method) freedom() float64 { return 0.1 + 0.7*m.chance()*m.chance() }

// noteRecipe takes a call that has succeeded. The successes on its objects before it are its recipe, unless
// a shorter one is known.
func (g *Generator) noteRecipe(c *call, before []*call) {
	if c.object == maxObjects {
		return
	}
	objects := []int{c.object}
	for _, given := range c.args {
		if a := c.Arg(given.Name); a != nil && a != c.objectArg && c.namesObject(a) {
			if object := slices.Index(a.Values, given.Value); object >= 0 && object != c.object && len(objects) == 1 {
				objects = append(objects, object)
			}
		}
	}
	var calls []example
	for _, object := range objects {
		calls = append(g.successesOn(before, object), calls...)
	}
	p := &c.recipe
	switch {
	case !p.known || len(calls) < len(p.calls) || p.misses >= maxMisses:
		*p = recipe{known: true, calls: calls, object: c.object}
	case len(calls) == len(p.calls):
		p.calls, p.object = calls, c.object
		fallthrough
	default:
		p.held, p.misses = p.held+1, 0
		p.keepOnly(calls)
	}
}

// keepOnly removes the calls of the operations that another success has done without. If the two have
// nothing in common, either will do.
func (p *recipe) keepOnly(other []example) {
	kept := slices.DeleteFunc(slices.Clone(p.calls), func(c example) bool {
		return !slices.ContainsFunc(other, func(o example) bool { return o.name == c.name })
	})
	if len(kept) < len(p.calls) && len(kept) > 0 {
		p.calls, p.held = kept, 0
	}
}

// successesOn returns the calls that have changed or made an object. Of many it keeps the latest, those that
// have made a resource, and one of each operation. An operation that is missing would count as needless.
func (g *Generator) successesOn(calls []*call, object int) (all []example) {
	kept := map[*method]bool{}
	history(calls, object, func(c *call) bool {
		fits := len(all) < maxRecipe || !kept[c.method] || len(c.Makes) > 0 && len(all) < 2*maxRecipe
		if c.Status == operation.Succeeded && (g.changes(c.method) || len(c.Makes) > 0) && fits {
			all, kept[c.method] = append(all, example{c.Name, c.args, c.object}), true
		}
		return true
	})
	slices.Reverse(all)
	return all
}
