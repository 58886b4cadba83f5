//go:build go1.27

package generate

import (
	"cmp"
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// An argumentDrawer draws the arguments of requests.
type argumentDrawer struct {
	*runState
	requests *requestLog
	options  map[*op][]*operation.Arg // the optional arguments that the scene uses; nil without a swarm
}

// draw draws the arguments of a request on an object. They are new, or vary those of a request that has
// succeeded: of the latest on that object, as an update would, or of an earlier run.
func (d *argumentDrawer) draw(o *op, object int) scenario.Choices {
	var args scenario.Choices
	model := d.requests.latestOn(object, func(c *request) bool { return c.Status == operation.Succeeded && o.sharesArguments(c) })
	switch {
	case model != nil && d.oneIn(3):
		args = d.derive(o, model.args, object)
	case len(o.examples) > 0 && d.uses(examplesRule) && d.RNG.Float64() < max(0.2, min(0.7, 1-d.chance(o))):
		e := o.examples[d.RNG.Intn(len(o.examples))]
		args = d.derive(o, o.withObjects(e.args, e.object, object), object)
		if len(o.Makes) > 0 && d.oneIn(2) {
			args = d.redrawRequired(o, args, object)
		}
	default:
		return d.newArguments(o, object)
	}
	if !d.oneIn(4) {
		args = d.vary(o, args)
	}
	return args
}

// redrawRequired gives new values to the required arguments. Examples have the values that succeed most easily,
// and most objects would otherwise be of the simplest kind.
func (d *argumentDrawer) redrawRequired(o *op, args scenario.Choices, object int) scenario.Choices {
	for i := range args {
		if a := o.Arg(args[i].Name); !a.Optional {
			args[i].Value = d.value(o, a, object)
		}
	}
	return args
}

// sharesArguments reports whether a request has an argument of the operation, other than the name of an object.
func (o *op) sharesArguments(c *request) bool {
	for _, given := range c.args {
		if a := o.Arg(given.Name); a != nil && !o.namesObject(a) {
			return true
		}
	}
	return false
}

// newArguments draws all required arguments, and some of the optional ones that the scene uses.
func (d *argumentDrawer) newArguments(o *op, object int) scenario.Choices {
	args := d.derive(o, nil, object)
	for _, a := range d.optionsOf(o) {
		if d.oneIn(2) {
			args = append(args, scenario.Choice{Name: a.Name, Value: d.value(o, a, object)})
		}
	}
	return args
}

// derive returns arguments that have the values of some others, as far as the operation takes those.
func (d *argumentDrawer) derive(o *op, from scenario.Choices, object int) (args scenario.Choices) {
	for i := range o.Args {
		a := &o.Args[i]
		value, ok := from.Lookup(a.Name)
		if !ok || !a.Draws(value) || a == o.objectArg {
			if a.Optional {
				continue
			}
			value = d.value(o, a, object)
		}
		args = append(args, scenario.Choice{Name: a.Name, Value: value})
	}
	return args
}

// pickArg draws an argument of an operation by some weights, or nil by another weight.
func (d *argumentDrawer) pickArg(o *op, none float64, weight func(a *operation.Arg) float64) *operation.Arg {
	drawn := d.pick(len(o.Args)+1, func(i int) float64 {
		if i == len(o.Args) {
			return none
		}
		return weight(&o.Args[i])
	})
	if drawn < 0 || drawn == len(o.Args) {
		return nil
	}
	return &o.Args[drawn]
}

// vary changes, adds or removes one argument. It keeps the object.
func (d *argumentDrawer) vary(o *op, args scenario.Choices) scenario.Choices {
	isGiven := func(a *operation.Arg) bool {
		_, given := args.Lookup(a.Name)
		return given
	}
	chosen := d.pickArg(o, 0, func(a *operation.Arg) float64 { return oneIf(isGiven(a) && a != o.objectArg) })
	if chosen == nil || d.oneIn(2) {
		option := d.drawOption(o, func(a *operation.Arg) bool { return !isGiven(a) })
		chosen = cmp.Or(option, chosen)
	}
	if chosen == nil {
		return args
	}
	old, given := args.Lookup(chosen.Name)
	args = args.Without(chosen.Name)
	if given && chosen.Optional && d.oneIn(3) {
		return args
	}
	value := old
	for n := 0; n < maxRedraws && value == old; n++ {
		value = d.value(o, chosen, d.RNG.Intn(d.objects))
	}
	return append(args, scenario.Choice{Name: chosen.Name, Value: value})
}

// optionsOf returns the optional arguments that the scene gives to an operation. Many of them in one request
// are seldom valid.
func (d *argumentDrawer) optionsOf(o *op) []*operation.Arg {
	if d.options == nil {
		return nil
	}
	options, ok := d.options[o]
	for n := d.oneOf(0, 1, 2, 2, 3, 4, 6); n > 0 && !ok; n-- {
		a := d.drawOption(o, func(a *operation.Arg) bool { return !slices.Contains(options, a) })
		if a != nil {
			options = append(options, a)
		}
	}
	d.options[o] = options
	return options
}

// drawOption draws one of the optional arguments that suit, by the weights of its values. It may return nil,
// above all if those are few and mostly fail.
func (d *argumentDrawer) drawOption(o *op, suits func(*operation.Arg) bool) *operation.Arg {
	return d.pickArg(o, 1, func(a *operation.Arg) (weight float64) {
		if !a.Optional || !suits(a) {
			return 0
		}
		for v := range a.Values {
			weight += d.valueWeight(o, a, v) / float64(len(a.Values))
		}
		return weight
	})
}

// value draws a value for an argument. One that names an object mostly names the given one.
func (d *argumentDrawer) value(o *op, a *operation.Arg, object int) string {
	if o.namesObject(a) && object < len(a.Values) && (a == o.objectArg || d.oneIn(2)) {
		if name := d.requests.renamed[object]; name != "" && a.Draws(name) {
			return name
		}
		return a.Values[object]
	}
	drawn := d.pick(len(a.Values)+len(a.Rare), func(v int) float64 {
		if v < len(a.Values) {
			return d.valueWeight(o, a, v)
		}
		return d.rareWeight(o, a, v) / float64(len(a.Rare))
	})
	if drawn < len(a.Values) {
		return a.Values[drawn]
	}
	return a.Rare[drawn-len(a.Values)]
}

// usualWeight is that of the first value of a setting or a required argument, which is the usual one.
const usualWeight = 2

// valueWeight returns the claim of a value to be drawn, by its index. It is
// highest while the value is a hole, and then follows the share of its requests that succeed.
func (d *argumentDrawer) valueWeight(o *op, a *operation.Arg, value int) float64 {
	const leastWeight = 0.15
	if !d.uses(valuesRule) {
		return 1
	}
	bin := o.values[a][value]
	if need := bin.Need(); need > 0 {
		return holeWeight * need
	}
	weight := max(leastWeight, min(1, float64(bin.Hits+1)/float64(bin.Tries+2)/d.chance(o)))
	if value == 0 && !a.Optional { // three replicas succeed less often than one, because faults matter to them
		return usualWeight * math.Sqrt(weight)
	}
	return weight
}

// rareWeight is valueWeight for all of an argument's rare values together.
func (d *argumentDrawer) rareWeight(o *op, a *operation.Arg, value int) float64 {
	const closedWeight = 0.05
	if !d.uses(valuesRule) {
		return closedWeight
	}
	return closedWeight + o.values[a][value].Need()/2
}
