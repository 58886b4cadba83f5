//go:build go1.27

package isolation

import "slices"

// A state is a node, times two, plus one if the path to it ends with an rw edge that matters.
type state = int32

// A rule says which paths a search may take.
type rule struct {
	kinds       relation
	nonadjacent bool // no rw edge follows another
}

// follow returns the state to which e leads from s, or none if the rule forbids it.
func (r rule) follow(s state, e edge) state {
	switch {
	case e.kind == link:
		return e.to<<1 | s&1
	case e.kind&r.kinds == 0:
		return none
	case e.kind != rw || !r.nonadjacent:
		return e.to << 1
	case s&1 == 0:
		return e.to<<1 | 1
	}
	return none
}

// components are the strongly connected components of the states of a graph.
type components struct {
	of       []int32 // for each state: negative, and the same within a component; 0 if not reached
	finished []node  // in the order in which the depth-first search has left their even states
	cyclic   bool    // some component has more than one state
}

// alone is the component of every state that is on no cycle.
const alone = -1

// components runs Tarjan's algorithm, without recursion. It starts from the transactions that were
// called last, so that finished is close to the reverse of real time.
func (g *graph) components(r rule) *components {
	t := tarjan{graph: g, rule: r}
	t.of, t.finished = make([]int32, 2*g.nodes()), make([]node, 0, g.nodes())
	for _, root := range slices.Backward(g.roots) {
		t.visit(node(root) << 1)
	}
	for v := g.txns; v < g.nodes(); v++ {
		t.visit(v << 1)
	}
	return &t.components
}

// While a state is on the stack of a tarjan, of holds its position there, counted from 1.
type tarjan struct {
	*graph
	rule
	components
	stack []state
	path  []frame
}

type frame struct {
	state state
	edge  int32 // the next to follow
	low   int32 // the lowest position on the stack that it reaches
}

func (t *tarjan) visit(root state) {
	if t.of[root] == 0 {
		t.enter(root)
	}
	for len(t.path) > 0 {
		f := &t.path[len(t.path)-1]
		if f.edge == t.start[f.state>>1+1] {
			t.leave()
			continue
		}
		s := t.follow(f.state, t.edges[f.edge])
		f.edge++
		switch {
		case s == none:
		case t.of[s] == 0:
			t.enter(s)
		case t.of[s] > 0 && t.of[s] < f.low:
			f.low = t.of[s]
		}
	}
}

func (t *tarjan) enter(s state) {
	t.stack = append(t.stack, s)
	t.of[s] = int32(len(t.stack))
	t.path = append(t.path, frame{s, t.start[s>>1], t.of[s]})
}

func (t *tarjan) leave() {
	f := t.path[len(t.path)-1]
	t.path = t.path[:len(t.path)-1]
	if f.state&1 == 0 {
		t.finished = append(t.finished, f.state>>1)
	}
	if f.low < t.of[f.state] {
		parent := &t.path[len(t.path)-1]
		parent.low = min(parent.low, f.low)
		return
	}
	members := t.stack[f.low-1:]
	t.stack = t.stack[:f.low-1]
	id := int32(alone)
	if len(members) > 1 {
		id, t.cyclic = alone-1-f.state, true
	}
	for _, s := range members {
		t.of[s] = id
	}
}
