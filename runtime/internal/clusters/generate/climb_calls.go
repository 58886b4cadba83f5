//go:build go1.27

package generate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file chooses the requests with which a climber approaches the next stage.

// callTowardsPlace calls an operation whose requests have reached the next stage or its place, or have come near it.
func (c *climber) callTowardsPlace() {
	c.callSome(c.oneOf(1, 1, 2, 4), func(o *op) (rate float64) {
		for _, t := range o.topics {
			rate += c.nearness(t) * float64(t.requests) / float64(o.requests+2)
		}
		return rate * rate
	})
}

// nearness says how much the visits of a topic have to do with the next stage. Its neighbors count a little, since a
// suspicion often names a request and then a place on its way.
func (c *climber) nearness(t topicVisits) float64 {
	const ofNeighbor = 0.1
	return c.next.Nearness(t.Topic) + ofNeighbor*(c.next.After.Nearness(t.Topic)+oneIf(t.After == c.next))
}

// callByWords calls an operation with arguments that the conditions of the next stage mention. Among hundreds of options,
// "cfg.Retention == InterestPolicy" is the only hint at the right one until some run has drawn it.
func (c *climber) callByWords() {
	c.callSome(c.oneOf(1, 2), func(o *op) float64 {
		n := float64(len(mentionedArgs(o, c.next)))
		return n * n * c.effect(o) * c.chance(o)
	})
}

// callAny calls any operation, and prefers those of which little is known.
func (c *climber) callAny() {
	const halving = 16 // requests
	c.callSome(c.oneOf(1, 2, 3), func(o *op) float64 { return o.claim() * c.effect(o) / (halving + float64(o.requests)) })
}

// writeMany makes many requests that change state, for stages that need a long log or a server that has fallen behind.
func (c *climber) writeMany() {
	c.callSome(c.oneOf(8, 16, 24), func(o *op) float64 {
		writes := float64(o.wrote) / float64(o.requests+2)
		return writes * writes * oneIf(!o.removes() && !o.isGlobal())
	})
}

// callSome draws an operation by weight, and calls it n times or until the next stage has come.
func (c *climber) callSome(n int, weight func(*op) float64) {
	for o := c.pickOp(c.ops, weight); n > 0 && !c.hasPassed(); n-- {
		c.callOn(c.oneOf(c.stageServer(), c.caller.callee()), o)
	}
}

// callOn makes a request after those that it needs. The operation may be nil.
func (c *climber) callOn(server int, o *op) {
	if o == nil || !c.run.going() {
		return
	}
	if (c.run.faults.away(c.at.Now)|c.at.Off)>>uint(server)&1 != 0 && !c.oneIn(4) {
		server = c.caller.callee()
	}
	object := c.caller.objectFor(o)
	c.caller.args.options = map[*op][]*operation.Arg{}
	c.caller.prepare(o, object, 0)
	wait := o.latency()
	if c.oneIn(8) { // the next request overlaps with this one
		wait = c.between(harnessActs, wait)
	}
	c.run.act(c.caller.requestOf(o, c.argumentsFor(o, object), server), harnessActs+wait)
	if c.hasPassed() {
		c.run.requests.focus = object // later stages are probably about the same object
	}
}

// argumentsFor draws the arguments of a request. They are mostly those with which the operation has come nearest to the
// next stage. If that was a miss, they change, above all where the stages mention them.
func (c *climber) argumentsFor(o *op, object int) scenario.Choices {
	const ignoreOneIn = 6 // a word may be about something else
	drawer := &c.caller.args
	args := drawer.draw(o, object)
	if nearest := feature.Draw(c.RNG, o.topics, c.nearness); nearest.Topic != nil && !c.oneIn(3) {
		args = drawer.derive(o, o.withObjects(nearest.latest.args, nearest.latest.object, object), object)
		if nearest.Topic == c.next && !c.oneIn(3) {
			return args
		}
		args = drawer.vary(o, args)
	}
	for _, stage := range []*feature.Topic{c.next.After, c.next} {
		for _, a := range mentionedArgs(o, stage) {
			value := cmp.Or(mentionedValue(a, stage), drawer.value(o, a, object))
			switch isWanted := stage.Words[ownName(a)]; {
			case c.oneIn(ignoreOneIn):
			case isWanted:
				args = append(args.Without(a.Name), scenario.Choice{Name: a.Name, Value: value})
			case a.Optional:
				args = args.Without(a.Name)
			}
		}
	}
	return args
}

// ownName returns the name of an argument without those of the structs around it.
func ownName(a *operation.Arg) string { return a.Name[strings.LastIndexByte(a.Name, '.')+1:] }

// mentionedArgs returns the arguments whose own names a stage mentions, and of several with one name the first. One that
// names an object counts only with a value. The stage may be nil.
func mentionedArgs(o *op, stage *feature.Topic) (args []*operation.Arg) {
	for i := 0; stage != nil && i < len(o.Args); i++ {
		a := &o.Args[i]
		_, isMentioned := stage.Words[ownName(a)]
		hasName := func(earlier *operation.Arg) bool { return ownName(earlier) == ownName(a) }
		if isMentioned && (!o.namesObject(a) || mentionedValue(a, stage) != "") && !slices.ContainsFunc(args, hasName) {
			args = append(args, a)
		}
	}
	return args
}

// mentionedValue returns a value of an argument that a stage asks for, or "".
func mentionedValue(a *operation.Arg, stage *feature.Topic) string {
	for _, value := range slices.Concat(a.Values, a.Rare) {
		if stage.Words[value] {
			return value
		}
	}
	return ""
}
