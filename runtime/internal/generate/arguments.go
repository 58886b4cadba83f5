//go:build go1.26

package generate

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// argumentsFor draws the arguments of a call on an object. They are new, or vary those of a call that has
// succeeded: of the latest on that object, as an update would, or of an earlier run.
func (r *run) argumentsFor(o *op, object int) scenario.Choices {
	var args scenario.Choices
	model := r.calls.latestOn(object, func(c *call) bool { return c.Status == operation.Succeeded && o.sharesArguments(c) })
	switch {
	case model != nil && r.oneIn(3):
		args = r.derive(o, model.args, object)
	case len(o.examples) > 0 && r.uses(examplesRule) && r.RNG.Float64() < math.Max(0.2, math.Min(0.7, 1-r.chance(o))):
		e := o.examples[r.RNG.Intn(len(o.examples))]
		args = r.derive(o, o.withObjects(e.args, e.object, object), object)
		if len(o.Makes) > 0 && r.oneIn(2) {
			args = r.redrawRequired(o, args, object)
		}
	default:
		return r.newArguments(o, object)
	}
	if !r.oneIn(4) {
		args = r.vary(o, args)
	}
	return args
}

// redrawRequired gives new values to the required arguments. Examples have the values that succeed most easily,
// and most objects would otherwise be of the simplest kind.
func (r *run) redrawRequired(o *op, args scenario.Choices, object int) scenario.Choices {
	for i := range args {
		if a := o.Arg(args[i].Name); !a.Optional {
			args[i].Value = r.value(o, a, object)
		}
	}
	return args
}

// sharesArguments reports whether a call has an argument of the operation, other than the name of an object.
func (o *op) sharesArguments(c *call) bool {
	for _, given := range c.args {
		if a := o.Arg(given.Name); a != nil && !o.namesObject(a) {
			return true
		}
	}
	return false
}

// newArguments draws all required arguments, and some of the optional ones that the scene uses.
func (r *run) newArguments(o *op, object int) (args scenario.Choices) {
	for i := range o.Args {
		if a := &o.Args[i]; !a.Optional {
			args = append(args, scenario.Choice{Name: a.Name, Value: r.value(o, a, object)})
		}
	}
	for _, a := range r.optionsOf(o) {
		if r.oneIn(2) {
			args = append(args, scenario.Choice{Name: a.Name, Value: r.value(o, a, object)})
		}
	}
	return args
}

// derive returns arguments that have the values of some others, as far as the operation takes those.
func (r *run) derive(o *op, from scenario.Choices, object int) (args scenario.Choices) {
	for i := range o.Args {
		a := &o.Args[i]
		value, ok := from.Lookup(a.Name)
		if !ok || !a.Draws(value) || a == o.objectArg {
			if a.Optional {
				continue
			}
			value = r.value(o, a, object)
		}
		args = append(args, scenario.Choice{Name: a.Name, Value: value})
	}
	return args
}

// pickArg draws an argument of an operation by some weights, or nil by another weight.
func (r *run) pickArg(o *op, none float64, weight func(i int, a *operation.Arg) float64) *operation.Arg {
	drawn := r.pick(len(o.Args)+1, func(i int) float64 {
		if i == len(o.Args) {
			return none
		}
		return weight(i, &o.Args[i])
	})
	if drawn < 0 || drawn == len(o.Args) {
		return nil
	}
	return &o.Args[drawn]
}

// vary changes, adds or removes one argument. It keeps the object.
func (r *run) vary(o *op, args scenario.Choices) scenario.Choices {
	chosen := r.pickArg(o, 0, func(_ int, a *operation.Arg) float64 {
		_, given := args.Lookup(a.Name)
		return oneIf(given && a != o.objectArg)
	})
	if chosen == nil || r.oneIn(2) {
		if option := r.drawOption(o, func(a *operation.Arg) bool { _, given := args.Lookup(a.Name); return !given }); option != nil {
			chosen = option
		}
	}
	if chosen == nil {
		return args
	}
	old, given := args.Lookup(chosen.Name)
	args = args.Without(chosen.Name)
	if given && chosen.Optional && r.oneIn(3) {
		return args
	}
	value := old
	for n := 0; n < maxRedraws && value == old; n++ {
		value = r.value(o, chosen, r.RNG.Intn(r.objects))
	}
	return append(args, scenario.Choice{Name: chosen.Name, Value: value})
}

// optionsOf returns the optional arguments that the scene gives to an operation. Many of them in one call
// are seldom valid.
func (r *run) optionsOf(o *op) []*operation.Arg {
	if r.swarm == nil {
		return nil
	}
	options, ok := r.swarm.options[o]
	for n := r.oneOf(0, 1, 2, 2, 3, 4, 6); n > 0 && !ok; n-- {
		a := r.drawOption(o, func(a *operation.Arg) bool { return !slices.Contains(options, a) })
		if a != nil {
			options = append(options, a)
		}
	}
	r.swarm.options[o] = options
	return options
}

// drawOption draws one of the optional arguments that suit, by the weights of its values. It may return nil,
// above all if those are few and mostly fail.
func (r *run) drawOption(o *op, suits func(*operation.Arg) bool) *operation.Arg {
	return r.pickArg(o, 1, func(i int, a *operation.Arg) (weight float64) {
		if !a.Optional || !suits(a) {
			return 0
		}
		for v := range a.Values {
			weight += r.valueWeight(o, i, v) / float64(len(a.Values))
		}
		return weight
	})
}

// value draws a value for an argument. One that names an object mostly names the given one.
func (r *run) value(o *op, a *operation.Arg, object int) string {
	if o.namesObject(a) && object < len(a.Values) && (a == o.objectArg || r.oneIn(2)) {
		if name := r.calls.renamed[object]; name != "" && a.Draws(name) {
			return name
		}
		return a.Values[object]
	}
	arg := o.indexOf(a)
	drawn := r.pick(len(a.Values)+len(a.Rare), func(v int) float64 {
		if v < len(a.Values) {
			return r.valueWeight(o, arg, v)
		}
		return r.rareWeight(o, arg, v) / float64(len(a.Rare))
	})
	if drawn < len(a.Values) {
		return a.Values[drawn]
	}
	return a.Rare[drawn-len(a.Values)]
}

// usualWeight is that of the first value of a setting or a required argument, which is the usual one.
const usualWeight = 2

// valueWeight returns the claim of a value to be drawn, by the indexes of its argument and of itself. It is
// highest while the value is a hole, and then follows the share of its calls that succeed.
func (r *run) valueWeight(o *op, arg, value int) float64 {
	const leastWeight = 0.15
	if !r.uses(valuesRule) {
		return 1
	}
	bin := o.values[arg][value]
	if need := bin.Need(); need > 0 {
		return holeWeight * need
	}
	weight := math.Max(leastWeight, math.Min(1, float64(bin.Hits+1)/float64(bin.Tries+2)/r.chance(o)))
	if value == 0 && !o.Args[arg].Optional { // three replicas succeed less often than one, because faults matter to them
		return usualWeight * math.Sqrt(weight)
	}
	return weight
}

// rareWeight is valueWeight for all of an argument's rare values together.
func (r *run) rareWeight(o *op, arg, value int) float64 {
	const closedWeight = 0.05
	if !r.uses(valuesRule) {
		return closedWeight
	}
	return closedWeight + o.values[arg][value].Need()/2
}
