//go:build go1.26

package generate

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// An argumentDrawer draws the arguments of calls.
type argumentDrawer struct {
	dice
	calls   *callLog
	objects int                      // how many the run can work on
	options map[*op][]*operation.Arg // the optional arguments that the scene uses; nil without a swarm
}

// draw draws the arguments of a call on an object. They are new, or vary the arguments of the latest
// success on that object, as an update would.
func (d *argumentDrawer) draw(o *op, object int) scenario.Choices {
	model := d.calls.latestOn(object, func(c *call) bool { return c.Status == operation.Succeeded && o.sharesArguments(c) })
	if model == nil || !d.oneIn(3) {
		return d.newArguments(o, object)
	}
	args := d.derive(o, model.args, object)
	if d.oneIn(4) {
		return args
	}
	return d.vary(o, args)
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

// pickArg draws one of the arguments that suit, each with the weight 1, or nil with the weight none.
func (d *argumentDrawer) pickArg(o *op, none float64, suits func(*operation.Arg) bool) *operation.Arg {
	drawn := d.pick(len(o.Args)+1, func(i int) float64 {
		if i == len(o.Args) {
			return none
		}
		return oneIf(suits(&o.Args[i]))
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
	chosen := d.pickArg(o, 0, func(a *operation.Arg) bool { return isGiven(a) && a != o.objectArg })
	if chosen == nil || d.oneIn(2) {
		option := d.pickArg(o, 1, func(a *operation.Arg) bool { return a.Optional && !isGiven(a) })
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

// optionsOf returns the optional arguments that the scene gives to an operation. Many of them in one call
// are seldom valid.
func (d *argumentDrawer) optionsOf(o *op) []*operation.Arg {
	if d.options == nil {
		return nil
	}
	options, ok := d.options[o]
	for n := d.oneOf(0, 1, 2, 2, 3, 4, 6); n > 0 && !ok; n-- {
		a := d.pickArg(o, 1, func(a *operation.Arg) bool { return a.Optional && !slices.Contains(options, a) })
		if a != nil {
			options = append(options, a)
		}
	}
	d.options[o] = options
	return options
}

// value draws a value for an argument. One that names an object mostly names the given one.
func (d *argumentDrawer) value(o *op, a *operation.Arg, object int) string {
	if o.namesObject(a) && object < len(a.Values) && (a == o.objectArg || d.oneIn(2)) {
		if name := d.calls.renamed[object]; name != "" && a.Draws(name) {
			return name
		}
		return a.Values[object]
	}
	const rareWeight = 0.05 // of all rare values together, where each other value has 1
	values := a.Values
	if len(a.Rare) > 0 && d.RNG.Float64()*(rareWeight+float64(len(values))) < rareWeight {
		values = a.Rare
	}
	return values[d.RNG.Intn(len(values))]
}
