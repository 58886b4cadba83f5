//go:build go1.27

package sharing

import (
	"reflect"
	"slices"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A group has variables of which a node has all or none for itself. Its slices of values are in their order.
type group struct {
	variables []*Variable
	cells     []cell // of the variables

	// These fields belong to the current run.
	isListed bool // in current.groups
	isShared bool
	base     []cell           // the values of the process
	values   [maxNodes][]cell // nil for a node that has none; those of the current node are in the variables
}

// A cell is an addressable value.
type cell struct {
	reflect.Value
	memory []byte
}

func cellOf(v reflect.Value) cell {
	return cell{v, unsafe.Slice((*byte)(v.Addr().UnsafePointer()), v.Type().Size())}
}

// set is like Set. It is called whenever another node runs, so it avoids reflection for the usual variables: pointers,
// and values that seldom change.
func (c *cell) set(from *cell) {
	if c.Kind() == reflect.Pointer {
		*c.pointer() = *from.pointer()
	} else if string(c.memory) != string(from.memory) {
		c.Set(from.Value)
	}
}

func (c *cell) pointer() *unsafe.Pointer {
	return (*unsafe.Pointer)(unsafe.Pointer(unsafe.SliceData(c.memory)))
}

// acquire gives the current node its own values if it can, and reports whether the node has them.
func (g *group) acquire() bool {
	if g.values[current.node] != nil {
		return true
	}
	if g.isShared || isInBackground() {
		return false
	}
	defer probe.Hide()() // a process initializes its variables before it starts any goroutine
	values := g.firstValues()
	if !g.isListed {
		g.isListed = true
		current.groups = append(current.groups, g)
	}
	if values == nil {
		g.isShared = true
		return false
	}
	if g.base == nil {
		for _, v := range g.variables {
			g.base = append(g.base, cellOf(snapshot(v.value)))
		}
	}
	g.values[current.node] = values
	g.load(values)
	for _, v := range g.variables {
		v.checked.Ran() // so that the report of a doubtful failure names the variable
		if v.usesInit() {
			v.Init()
		}
	}
	return true
}

// firstValues returns the values with which a node starts, or nil if nodes share the variables.
func (g *group) firstValues() (values []cell) {
	// A goroutine that a node starts ends with that node, so sharing it cannot work.
	if g.isAccepted() && !slices.ContainsFunc(g.variables, func(v *Variable) bool { return v.Goes }) {
		return nil
	}
	for _, v := range g.variables {
		value, ok := v.first()
		if !ok {
			return nil
		}
		values = append(values, cellOf(value))
	}
	return values
}

// isAccepted reports whether the harness lets nodes share one of the variables. A nil group has none.
func (g *group) isAccepted() bool {
	return g != nil && slices.ContainsFunc(g.variables, func(v *Variable) bool { return accepts(v.Name) })
}

func (g *group) load(values []cell) {
	for i := range g.cells {
		g.cells[i].set(&values[i])
	}
}

// exchange replaces the values of one node by those of another.
func (g *group) exchange(from, to int) {
	saved, next := g.values[from], g.values[to]
	if saved != nil && next == nil {
		next = g.base
	}
	for i := range next {
		variable := &g.cells[i]
		if saved != nil {
			saved[i].set(variable)
		}
		variable.set(&next[i])
	}
}

// forget drops the values of the current node.
func (g *group) forget(node int) {
	if g.values[node] != nil {
		g.values[node] = nil
		for _, v := range g.variables {
			v.holders &^= 1 << node
		}
		g.load(g.base)
	}
}

func (g *group) reset() {
	g.forget(current.node)
	for _, v := range g.variables {
		v.isChanged = false
		v.holders = 0
	}
	*g = group{variables: g.variables, cells: g.cells}
}
