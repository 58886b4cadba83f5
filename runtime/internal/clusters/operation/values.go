//go:build go1.27

package operation

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A step may leave out an argument that has its first value. A stored scenario must not, since the
// harness may get another first value. This file converts between the two forms of a request.

// A Span is the arguments of an operation from one index to before another.
type Span struct{ From, To int }

// HasAny reports whether a request gives one of the arguments. given has an element for each index.
func (s Span) HasAny(given []bool) bool {
	return slices.Contains(given[s.From:s.To], true)
}

// An Implication says when a request uses the first value of an optional argument that it does not give.
// For example, a request that gives the key of a map's entry also has a value for that entry.
type Implication struct {
	Arg    int
	If     Span // the request gives one of these; if it is empty, any request will do
	Unless Span // and it gives none of these
}

// Complete returns all arguments that a request uses, in the order of their declaration. Those that the
// call leaves out have their first value.
func (o *Operation) Complete(args scenario.Choices) (all scenario.Choices) {
	for i, used := range o.used(o.given(args)) {
		if used {
			all = append(all, o.choice(i, args))
		}
	}
	return all
}

// Brief returns the arguments of a request without those that go without saying. Two requests that mean the
// same have the same brief form.
func (o *Operation) Brief(args scenario.Choices) (brief scenario.Choices) {
	used := o.used(o.given(args))
	given := slices.Clone(used)
	for i := len(given) - 1; i >= 0; i-- {
		if given[i] && o.choice(i, args).Value == o.Args[i].Values[0] {
			given[i] = false
			given[i] = !slices.Equal(o.used(given), used)
		}
	}
	for i := range given {
		if given[i] {
			brief = append(brief, o.choice(i, args))
		}
	}
	return brief
}

// given returns for each argument whether a request gives it.
func (o *Operation) given(args scenario.Choices) []bool {
	given := make([]bool, len(o.Args))
	for i := range o.Args {
		_, given[i] = args.Lookup(o.Args[i].Name)
	}
	return given
}

// used returns for each argument whether it has a value in a request that gives some.
func (o *Operation) used(given []bool) []bool {
	used := make([]bool, len(given))
	for i := range used {
		used[i] = given[i] || !o.Args[i].Optional
	}
	for _, rule := range o.Implications {
		if (rule.If == Span{} || rule.If.HasAny(given)) && !rule.Unless.HasAny(given) {
			used[rule.Arg] = true
		}
	}
	return used
}

// choice returns argument i as a request gives it, or else with its first value.
func (o *Operation) choice(i int, args scenario.Choices) scenario.Choice {
	a := &o.Args[i]
	for _, given := range args {
		if given.Name == a.Name {
			return given
		}
	}
	return scenario.Choice{Name: a.Name, Value: a.Values[0]}
}
