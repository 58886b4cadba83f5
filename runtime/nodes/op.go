//go:build go1.26

package nodes

import (
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// Op declares something that a client or an operator asks of a node. The search chooses the moment, the node and
// the arguments. In a scenario, a call reads "do transfer target=b on a":
//
//	c.Op("transfer", (*node).transfer, nodes.AnyNode("target"))
func (c *Cluster[N, M]) Op(name string, do func(N, Request), args ...Arg) {
	if !c.mayDeclare("Op") {
		return
	}
	if !isName(name) || c.spec.OpNamed(name) >= 0 || do == nil {
		c.refuse("operation %q (give each operation a function, and a name of its own without =)", name)
	}
	op := course.Op{Name: name}
	for _, a := range args {
		isTaken := slices.ContainsFunc(op.Args, func(other course.Arg) bool { return other.Name == a.arg.Name })
		if !isName(a.arg.Name) || isTaken || a.arg.Count < 1 {
			c.refuse("argument %q of %s (give each argument at least one value, and a name of its own without =)", a.arg.Name, name)
		}
		op.Args = append(op.Args, a.arg)
	}
	c.spec.Ops = append(c.spec.Ops, op)
	c.spec.Do = append(c.spec.Do, func(n any, r environment.Request) { do(n.(N), Request{ID: r.ID, request: r}) })
}

// finishOps completes the arguments, once the number of nodes is known.
func (c *Cluster[N, M]) finishOps() {
	for _, op := range c.spec.Ops {
		for i := range op.Args {
			if op.Args[i].IsNode {
				op.Args[i].Count = c.Nodes
			}
		}
		if op.Combinations() > course.MaxCombinations {
			c.refuse("the arguments of %s have more than %d combinations (list the values that matter with OneOf)", op.Name, course.MaxCombinations)
		}
	}
}

// An Arg declares an argument of an operation. A scenario that leaves it out gets its first value.
type Arg struct{ arg course.Arg }

// OneOf returns an argument that has one of the values.
func OneOf(name string, values ...string) Arg {
	return Arg{course.Arg{Name: name, Names: values, Count: len(values)}}
}

// Between returns an argument that is a number from least to most.
func Between(name string, least, most int) Arg {
	return Arg{course.Arg{Name: name, Least: least, Count: most - least + 1}}
}

// AnyNode returns an argument that is a node. [Request.Int] returns its number.
func AnyNode(name string) Arg { return Arg{course.Arg{Name: name, IsNode: true, Count: 1}} }

// A Request is one call of an operation.
type Request struct {
	// ID is unique in the run, and never 0. Use it as the value to write, and pass it to [Env.Answer].
	ID uint64

	request environment.Request
}

// Text returns the value of an argument.
func (r Request) Text(name string) string {
	arg, value, ok := r.request.Arg(name)
	if !ok {
		return ""
	}
	return arg.Text(value)
}

// Int returns the value of an argument that is a number or a node.
func (r Request) Int(name string) int {
	arg, value, _ := r.request.Arg(name)
	if arg.Names == nil {
		return arg.Least + value
	}
	n, err := strconv.Atoi(arg.Names[value])
	if err != nil {
		r.request.Refuse("the argument %s is %q, which is no number (read it with Text)", name, arg.Names[value])
	}
	return n
}
