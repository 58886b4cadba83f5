package experiments

import (
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mostArguments is how many arguments of a request are tried.
const mostArguments = 6

// argument finds the arguments that a request must have, and the code that it runs only with them. The control is
// the same request with the first value of one argument.
func (q *inquiry) argument(step int) *experiment.Cause {
	if len(q.Confirmed()) > 0 || q.setsTheScene(step) {
		return nil
	}
	var needed scenario.Choices
	var instead []string
	var passing []experiment.Variant
	for _, arg := range q.ownArguments(step) {
		v := q.Unchanged().Edited(step, func(s *scenario.Step) { s.Args = s.Args.Without(arg.Name) })
		if o := q.Lab.One(v.InLab()); o.Ending == wire.OK && o.Played != nil && q.callsAlike(o.Played) {
			needed, passing = append(needed, scenario.Choice{Name: arg.Name, Value: arg.Value}), append(passing, v)
			instead = append(instead, valueIn(o.Played.Args[step], arg.Name))
		}
	}
	if len(needed) == 0 {
		return nil
	}
	c := &experiment.Cause{
		Kind: experiment.Argument, Step: step, Sentence: fmt.Sprintf("%s is called with %v", q.Scenario.Steps[step].Name, needed),
		Change: strings.Join(instead, " or "),
	}
	if q.Confirm(c, q.Unchanged(), passing...).Confirmed {
		inCall := func(s trait.Shared) bool { return s.Request == 1+step }
		atStart := trait.Shared.Restarted // a stored setting may act only then
		q.addEffect(c, "only then", inCall, atStart)
	}
	c.Confirmed = len(c.Places) > 0 // without code of its own, the value may only have to differ from another
	return c
}

// valueIn says which value an argument has among some, if any.
func valueIn(args []wire.Choice, name string) string {
	if i := slices.IndexFunc(args, func(arg wire.Choice) bool { return arg.Name == name }); i >= 0 {
		return fmt.Sprint("with ", scenario.Choices{{Name: name, Value: args[i].Value}})
	}
	return "without " + name
}

// setsTheScene reports whether a request is the first needed step, and a needed fault follows. Its arguments then say
// what the fault hits, such as a stream with three replicas, and not what is wrong.
func (q *inquiry) setsTheScene(step int) bool {
	return step == q.Needed[0] && slices.ContainsFunc(q.Needed, func(i int) bool { return edit.IsFault(q.Scenario.Steps[i]) })
}

// ownArguments returns the arguments of a request that do not have their first value. It leaves out those that
// another needed request has too, which mostly name the object that both work on.
func (q *inquiry) ownArguments(step int) []wire.Choice {
	args := slices.DeleteFunc(slices.Clone(q.base.Args[step]), func(arg wire.Choice) bool {
		return arg.Implied || slices.ContainsFunc(q.Needed, func(i int) bool { return i != step && slices.Contains(q.base.Args[i], arg) })
	})
	return ordered.Head(args, mostArguments)
}

// callsAlike reports whether the requests that succeed in the failing run also succeed in another one. If a request is
// refused without an argument, that argument only makes it valid.
func (q *inquiry) callsAlike(other *wire.Played) bool {
	return other.Refused == nil && !slices.ContainsFunc(other.Failed, func(i int) bool {
		return slices.Contains(q.Needed, i) && !slices.Contains(q.base.Failed, i)
	})
}
