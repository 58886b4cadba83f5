//go:build go1.27

package generate

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A recipe is the shortest known list of requests that lets an operation succeed, such as CreateBucket and Put for Get.
type recipe struct {
	known    bool
	requests []example
	object   int // on which the operation has succeeded after these requests

	confirmed int // successes of the operation since the recipe last became shorter
	misses    int // calls in a row that have failed although they followed it
}

// An example is a request that has succeeded.
type example struct {
	name   string
	args   scenario.Choices
	object int
}

const (
	maxRecipe   = 12 // calls
	shortRecipe = 4  // a recipe of up to this many requests probably needs them all
	maxMisses   = 4  // after this many misses, any success makes a new recipe
)

// omitChance returns the chance that a request of the recipe is left out. It falls while the recipe gets no shorter.
func (p *recipe) omitChance() float64 { return max(0.1, 0.5-float64(p.confirmed)/32) }

// newArgsChance returns the chance that a request of the recipe gets new arguments. It rises with the operation's rate
// of success, since an operation that works with any arguments should not always meet the same object.
func (m *method) newArgsChance() float64 { return 0.1 + 0.7*m.chance()*m.chance() }

// noteRecipe learns from a successful request. The earlier successes on its object, and on a second object that an
// argument names, become the operation's recipe, unless a shorter recipe is known.
func (g *Generator) noteRecipe(c *request, before []*request) {
	if c.object == maxObjects { // the request's object is not tracked
		return
	}
	objects := []int{c.object} // and at most one more, such as the destination of a rename
	for _, given := range c.args {
		if a := c.Arg(given.Name); a != nil && a != c.objectArg && c.namesObject(a) {
			if object := slices.Index(a.Values, given.Value); object >= 0 && object != c.object && len(objects) == 1 {
				objects = append(objects, object)
			}
		}
	}
	var requests []example
	for _, object := range objects {
		requests = append(g.successesOn(before, object), requests...)
	}
	p := &c.recipe
	switch {
	case !p.known || len(requests) < len(p.requests) || p.misses >= maxMisses:
		*p = recipe{known: true, requests: requests, object: c.object}
	case len(requests) == len(p.requests): // of two equally short lists, keep the newer list
		p.requests, p.object = requests, c.object
		fallthrough
	default:
		p.confirmed, p.misses = p.confirmed+1, 0
		p.keepOnly(requests)
	}
}

// keepOnly removes each request whose operation is missing from other, a second list of requests that has led to
// success. If the lists have no operation in common, they are alternatives, and the recipe stays as it is.
func (p *recipe) keepOnly(other []example) {
	kept := slices.DeleteFunc(slices.Clone(p.requests), func(c example) bool {
		return !slices.ContainsFunc(other, func(o example) bool { return o.name == c.name })
	})
	if len(kept) < len(p.requests) && len(kept) > 0 {
		p.requests, p.confirmed = kept, 0
	}
}

// successesOn returns the successful requests that have changed or made an object. Beyond the latest maxRecipe calls,
// it keeps only calls that make a resource, and one request of each operation, which keepOnly would otherwise drop.
func (g *Generator) successesOn(requests []*request, object int) (all []example) {
	kept := map[*method]bool{}
	history(requests, object, func(c *request) bool {
		fits := len(all) < maxRecipe || !kept[c.method] || len(c.Makes) > 0 && len(all) < 2*maxRecipe
		if c.Status == operation.Succeeded && (g.changes(c.method) || len(c.Makes) > 0) && fits {
			all, kept[c.method] = append(all, example{c.Name, c.args, c.object}), true
		}
		return true
	})
	slices.Reverse(all)
	return all
}
