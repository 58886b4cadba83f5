//go:build go1.27

package generate

import "github.com/ijongo/ijongo/runtime/internal/clusters/operation"

// learn takes the requests of a run that is over. The requests of its prefix have been counted by an earlier run.
func (r *run) learn() {
	for i, c := range r.requests.all {
		if c.Status == operation.Running || c.step < r.prefix && !r.plan.Unplayed {
			continue
		}
		if c.Status == operation.Succeeded {
			result := r.at.Result(c.step)
			c.effects.add(result)
			r.effects.add(result)
			r.noteExample(c)
			r.noteRecipe(c, r.requests.all[:i])
		} else if c.prepared && !c.late {
			c.recipe.misses++
		}
		c.requests++
		c.noteTopics()
		if r.uses(removersRule) {
			c.noteSurvival(r.requests.all[:i])
		}
		r.count(c, r.requests.all[:i])
	}
}

// noteExample keeps a request that has succeeded, if it is the first, or the first with a value.
func (g *Generator) noteExample(c *request) {
	const maxExamples = 16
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
		c.examples[1+g.RNG.Intn(maxExamples-1)] = e // the first is mostly the plainest
	}
}

// noteSurvival takes what a request shows of the success before it on its object. The object is still there if
// a request that needs it succeeds, or one that makes it fails. Other requests, and those during faults, show nothing.
func (c *request) noteSurvival(before []*request) {
	var previous *request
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
