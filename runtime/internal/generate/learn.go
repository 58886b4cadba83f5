//go:build go1.26

package generate

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/operation"
)

// A recipe is the shortest known calls after which an operation has succeeded.
type recipe struct {
	known  bool
	calls  []example
	object int // of the call that has succeeded

	held   int // successes after it, since it has last become shorter
	misses int // calls in a row that have failed although they followed it
}

const (
	maxRecipe   = 12 // calls
	shortRecipe = 4  // calls, or fewer, are probably all needed
	maxMisses   = 4  // after which any success makes a new recipe
	maxExamples = 16
)

// objectFor returns the object of one of the recipe's calls, when the recipe is for some object.
func (p *recipe) objectFor(c *example, object int) int {
	switch c.object {
	case p.object:
		return object
	case object:
		return p.object
	}
	return c.object
}

// doubt returns the chance that a call of the recipe is left out. It falls while the recipe gets no shorter.
func (p *recipe) doubt() float64 { return math.Max(0.1, 0.5-float64(p.held)/32) }

// freedom returns the chance that a call of the operation's recipe gets new arguments. Most operations work
// with any, and would otherwise always meet the same object.
func (m *method) freedom() float64 { return 0.1 + 0.7*m.chance()*m.chance() }

// learn takes the calls of a run that is over. Those of its prefix have been counted by an earlier run.
func (r *run) learn() {
	for i, c := range r.calls.all {
		if c.Status == operation.Running || c.step < r.prefix && !r.plan.Unplayed {
			continue
		}
		before := r.calls.all[:i]
		if c.Status == operation.Succeeded {
			r.noteExample(c)
			r.noteRecipe(c, before)
			r.noteEffects(c)
		} else if c.prepared && !c.late {
			c.recipe.misses++
		}
		c.calls++
		c.noteTopics()
		if r.uses(removersRule) {
			r.noteSurvival(c, before)
		}
		r.count(c, before)
	}
}

// noteEffects counts a call that has succeeded, and what servers have done for it.
func (r *run) noteEffects(c *call) {
	result := r.at.Result(c.step)
	c.succeeded++
	r.succeeded++
	if result.Wrote {
		c.wrote++
		r.wrote++
	}
	if result.Sent {
		c.sent++
		r.sent++
	}
}

// noteExample keeps a call that has succeeded, if it is the first, or the first with a value.
func (r *run) noteExample(c *call) {
	news := len(c.examples) == 0
	for _, given := range c.args {
		news = news || c.arguments.Find(argumentColumn(given.Name, given.Value)).Open()
	}
	e := example{c.Name, c.args, c.object}
	switch {
	case !news || c.object == maxObjects:
	case len(c.examples) < maxExamples:
		c.examples = append(c.examples, e)
	default:
		c.examples[1+r.RNG.Intn(maxExamples-1)] = e // the first is mostly the plainest
	}
}

// noteRecipe takes a call that has succeeded. The successes on its objects before it are its recipe, unless
// a shorter one is known.
func (r *run) noteRecipe(c *call, before []*call) {
	if c.object == maxObjects {
		return
	}
	objects := []int{c.object}
	for _, given := range c.args {
		if a := c.Arg(given.Name); a != nil && a != c.objectArg && c.namesObject(a) {
			for object, name := range a.Values {
				if name == given.Value && object != c.object && len(objects) == 1 {
					objects = append(objects, object)
				}
			}
		}
	}
	var calls []example
	for _, object := range objects {
		calls = append(r.successesOn(before, object), calls...)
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
	var kept []example
	for _, c := range p.calls {
		if slices.ContainsFunc(other, func(o example) bool { return o.name == c.name }) {
			kept = append(kept, c)
		}
	}
	if len(kept) < len(p.calls) && len(kept) > 0 {
		p.calls, p.held = kept, 0
	}
}

// successesOn returns the calls that have changed or made an object. Of many it keeps the latest, those that
// have made a resource, and one of each operation. An operation that is missing would count as needless.
func (r *run) successesOn(calls []*call, object int) (all []example) {
	kept := map[*method]bool{}
	history(calls, object, func(c *call) bool {
		fits := len(all) < maxRecipe || !kept[c.method] || len(c.Makes) > 0 && len(all) < 2*maxRecipe
		if c.Status == operation.Succeeded && (r.changes(c.method) || len(c.Makes) > 0) && fits {
			all, kept[c.method] = append(all, example{c.Name, c.args, c.object}), true
		}
		return true
	})
	slices.Reverse(all)
	return all
}

func (c *call) noteTopics() {
	for _, visited := range c.topics {
		i := 0
		for i < len(c.method.topics) && c.method.topics[i].Topic != visited {
			i++
		}
		if i == len(c.method.topics) {
			c.method.topics = append(c.method.topics, topicVisits{Topic: visited})
		}
		c.method.topics[i].calls++
	}
}

// noteSurvival takes what a call shows of the success before it on its object. The object is still there if
// a call that needs it succeeds, or one that makes it fails. Other calls, and those during faults, show nothing.
func (r *run) noteSurvival(c *call, before []*call) {
	var previous *call
	for i := len(before) - 1; i >= 0 && previous == nil; i-- {
		if before[i].object == c.object && before[i].Status != operation.Failed {
			previous = before[i]
		}
	}
	if previous == nil || previous.Status != operation.Succeeded || len(previous.Makes) > 0 || c.late || !c.meets(previous.op) {
		return
	}
	succeeded := c.Status == operation.Succeeded
	switch {
	case c.isRoot() && previous.removes():
		previous.followed++
		previous.survived += int(oneIf(!succeeded))
	case !c.isRoot() && c.objectArg != nil && (succeeded || c.method.chance() > 0.5):
		previous.followed++
		previous.survived += int(oneIf(succeeded))
	}
}
