//go:build go1.27

package nodes

import (
	"encoding/binary"
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// Op declares something that a client or an operator asks of a node. The search chooses the moment, the node and
// the arguments. In a scenario, a call reads "do transfer target=b on a":
//
//	c.Op("transfer", (*node).transfer, nodes.AnyNode("target"))
//
// [On] and [AtMost] can stand among the arguments. The search learns where nodes reject an operation, and calls it less
// often there; see [Env.Reject].
func (c *Cluster[N, M]) Op(name string, do func(N, Request), args ...Arg) {
	if !c.mayDeclare("Op") {
		return
	}
	if !isName(name) || c.spec.OpNamed(name) >= 0 || do == nil {
		c.refuse("operation %q (give each operation a function, and a name of its own without =)", name)
	}
	op := course.Op{Name: name}
	for _, a := range args {
		if a.limit != nil {
			a.limit.apply(&op, c.refuse)
			continue
		}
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
	for index, op := range c.spec.Ops {
		if c.allReturn {
			c.spec.Checks.Returning = append(c.spec.Checks.Returning, index)
		}
		if op.On&^course.AllOf(min(max(c.Nodes, 0), course.MaxNodes)) != 0 {
			c.refuse("%s is limited to %v, but there are %d nodes (write numbers from 0 to %d in nodes.On)", op.Name, op.On, c.Nodes, c.Nodes-1)
		}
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
type Arg struct {
	arg   course.Arg
	limit *limit // if set, it is no argument
}

// A limit is the result of On or AtMost.
type limit struct {
	on      course.Set
	most    int
	mistake string
}

func (l *limit) apply(op *course.Op, refuse func(format string, args ...any)) {
	if l.mistake != "" {
		refuse("operation %q: %s", op.Name, l.mistake)
	}
	op.On |= l.on
	op.Most = max(op.Most, l.most)
}

// On limits an operation to some nodes, such as the clients. The recovery asks these nodes, even if they are no members.
func On(ids ...int) Arg {
	l := new(limit)
	for _, id := range ids {
		if id >= 0 && id < course.MaxNodes {
			l.on |= course.Only(id)
		} else {
			l.mistake = "nodes.On has " + strconv.Itoa(id) + ", which is no node (write numbers from 0 on)"
		}
	}
	if len(ids) == 0 {
		l.mistake = "nodes.On has no node (write the numbers of the nodes to call)"
	}
	return Arg{limit: l}
}

// AtMost limits how often a run calls an operation, on all nodes together. The calls of the recovery do not count.
func AtMost(calls int) Arg {
	if calls < 1 {
		return Arg{limit: &limit{mistake: "nodes.AtMost allows no call (write at least 1, or leave the operation out)"}}
	}
	return Arg{limit: &limit{most: calls}}
}

// OneOf returns an argument that has one of the values.
func OneOf(name string, values ...string) Arg {
	return Arg{arg: course.Arg{Name: name, Names: values, Count: len(values)}}
}

// Between returns an argument that is a number from least to most.
func Between(name string, least, most int) Arg {
	return Arg{arg: course.Arg{Name: name, Least: least, Count: most - least + 1}}
}

// AnyNode returns an argument that is a node. [Request.Int] returns its number.
func AnyNode(name string) Arg { return Arg{arg: course.Arg{Name: name, IsNode: true, Count: 1}} }

// A Request is one call of an operation.
type Request struct {
	// ID is unique in the run, and never 0. Use it as the value to write, and pass it to [Env.Answer].
	ID uint64

	request environment.Request
}

// Bytes returns n bytes to write, which differ from those of other requests and from place to place.
func (r Request) Bytes(n int) []byte {
	data := make([]byte, 0, n+8)
	for word := r.ID << 32; len(data) < n; word++ {
		data = binary.LittleEndian.AppendUint64(data, hashing.Mix(word))
	}
	return data[:n]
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
