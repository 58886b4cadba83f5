//go:build go1.27

package isolation

import (
	"math"
	"slices"
)

// A class is a kind of cycle. The most severe comes first, and each includes those before it.
type class int

const (
	g0 class = iota
	g1c
	gForced // G-single whose rw edge is forced; as a ww edge, that would make it G0 or G1c
	gSingle
	gNonadjacent
	g2Item
)

var classes = [...]struct {
	name    string
	rule    rule
	meaning string
}{
	g0:           {"G0", rule{ww | rt, false}, "the writes of these transactions took effect in contradictory orders"},
	g1c:          {"G1c", rule{ww | wr | rt, false}, "information flows in a circle: each of these transactions comes after the one before it, and one has read another's write"},
	gForced:      {name: "G-single", rule: rule{ww | wr | rt | forced, false}},
	gSingle:      {"G-single", rule{ww | wr | rt | forced | rw, true}, "a transaction did not see a write of another that must come before it"},
	gNonadjacent: {"G-nonadjacent", rule{ww | wr | rt | forced | rw, true}, "several transactions missed writes, and no order of commits gives each of them a snapshot"},
	g2Item:       {"G2-item", rule{ww | wr | rt | forced | rw, false}, "several transactions missed writes, as in write skew, and no serial order explains that"},
}

// A step is an edge between two transactions.
type step struct {
	from, to int
	kind     relation
	key      *key
}

// A budget bounds the edges that the search for the shortest cycle of one class may follow.
type budget struct{ fixed, perEdge int }

var defaultBudget = budget{fixed: 1 << 22, perEdge: 8}

// findCycle returns a shortest cycle of the most severe class from first to last, in the graph of
// the given edges. That graph must have no cycle of a class before first.
func (c *checker) findCycle(kinds relation, first, last class) *Anomaly {
	g := c.graph(kinds)
	cache := map[rule]*components{}
	componentsBy := func(r rule) *components {
		if cache[r] == nil {
			cache[r] = g.components(r)
		}
		return cache[r]
	}
	if !componentsBy(classes[last].rule).cyclic {
		return nil
	}
	for cl := first; ; cl++ {
		r := classes[cl].rule
		if !componentsBy(r).cyclic {
			continue
		}
		order := componentsBy(rule{kinds: r.kinds &^ rw}).finished
		s := newSearch(g, cl, componentsBy(r).of, order)
		if path := s.shortest(c.budget.fixed + c.budget.perEdge*len(g.edges)); path != nil {
			return c.cycle(relabel(simplify(c.steps(path))), kinds&rt != 0)
		}
	}
}

// A search looks for a shortest cycle of one class.
//
// It ranks the nodes by a depth-first search without rw edges, and looks for each cycle only from
// the node of the highest rank. Most edges lead to a higher rank, so each breadth-first search stays
// within the span of an edge that leads back. If every cycle has an rw edge, the ranks are a
// topological order of the other edges, and a cycle leaves its highest node by an rw edge.
type search struct {
	*graph
	first, rest rule    // for the first edge of a cycle, and for the others
	component   []int32 // of each state
	order       []node  // by falling rank
	rank        []int32
	visits      []visit // of each state
	level, next []state // to be visited at this length, and at the next

	work   int    // edges followed
	best   []edge // the shortest cycle so far
	length int    // the number of its transactions
}

// A visit is how the breadth-first search from a node has reached a state.
type visit struct {
	origin int32 // the rank of that node
	parent state
	edge   int32
}

func newSearch(g *graph, cl class, component []int32, order []node) *search {
	r := classes[cl].rule
	s := &search{graph: g, first: r, rest: r, component: component, order: order, length: math.MaxInt32,
		rank: make([]int32, len(order)), visits: make([]visit, len(component))}
	if cl == gSingle {
		s.rest.kinds &^= rw
	}
	for i, v := range order {
		s.rank[v] = int32(len(order) - i)
	}
	return s
}

// shortest returns the earliest of the shortest cycles that it finds within limit steps. It returns
// nil only for G-single, whose components are those of G-nonadjacent.
func (s *search) shortest(limit int) []edge {
	top := none
	for _, v := range slices.Backward(s.order) {
		if s.component[v<<1] != alone {
			if s.work < limit && s.length > 2 {
				s.around(v)
			}
			top = v
		}
	}
	if s.best == nil && s.work >= limit {
		// No node of its component is above top, so nothing on a cycle through it is left out.
		s.visits = make([]visit, len(s.visits))
		s.around(top)
	}
	return s.best
}

// around looks for a cycle that is shorter than the best and whose highest node is v.
func (s *search) around(v node) {
	s.level, s.next = append(s.level[:0], v<<1), s.next[:0]
	length := 0
	if v < s.txns {
		length = 1
	}
	for ; len(s.level) > 0 && length < s.length; length++ {
		for i := 0; i < len(s.level); i++ {
			if s.expand(v, s.level[i]) {
				s.best, s.length = s.pathTo(v<<1), length
				return
			}
		}
		s.level, s.next = s.next, s.level[:0]
	}
}

// expand follows the edges from a state, and reports whether one of them returns to v.
func (s *search) expand(v node, from state) bool {
	r, home, rank := s.rest, v<<1, s.rank[v]
	if from == home {
		r = s.first
	}
	for i := s.start[from>>1]; i < s.start[from>>1+1]; i++ {
		s.work++
		to := r.follow(from, s.edges[i])
		if to == none || s.rank[to>>1] > rank || s.component[to] != s.component[home] || s.visits[to].origin == rank {
			continue
		}
		s.visits[to] = visit{rank, from, i}
		switch {
		case to == home:
			return true
		case to>>1 < s.txns:
			s.next = append(s.next, to)
		default:
			s.level = append(s.level, to)
		}
	}
	return false
}

// pathTo returns the edges of the cycle that has just returned to home, the last one first.
func (s *search) pathTo(home state) []edge {
	var path []edge
	for at := home; at != home || path == nil; at = s.visits[at].parent {
		path = append(path, s.edges[s.visits[at].edge])
	}
	return path
}

// steps turns the result of pathTo into a cycle of transactions.
func (c *checker) steps(path []edge) []step {
	var steps []step
	for i, e := range slices.Backward(path) {
		if e.kind != link {
			steps = append(steps, step{from: int(path[(i+1)%len(path)].to), kind: e.kind, key: c.keys[e.key]})
		}
	}
	for i := range steps {
		steps[i].to = steps[(i+1)%len(steps)].from
	}
	return steps
}

// simplify returns the first loop of a cycle that passes a transaction twice, as one of
// G-nonadjacent may if the budget has run out. It does so to get rid of a preceding rw edge, so the
// loop ends with another kind, and has no adjacent rw edges either.
func simplify(steps []step) []step {
	left := map[int]int{}
	for i, s := range steps {
		if j, ok := left[s.from]; ok {
			return steps[j:i]
		}
		left[s.from] = i
	}
	return steps
}

// relabel calls the forced edges of a cycle ww, but the first of them rw if it has no other. That
// keeps the names G0 and G1c for what is so whatever the level.
func relabel(steps []step) []step {
	kind := rw
	for _, s := range steps {
		if s.kind == rw {
			kind = ww
		}
	}
	for i, s := range steps {
		if s.kind == forced {
			steps[i].kind, kind = kind, ww
		}
	}
	return steps
}

// classify returns the most severe class that includes a cycle.
func classify(steps []step) class {
	var kinds relation
	antidependencies := 0
	for i, s := range steps {
		kinds |= s.kind
		if s.kind == rw {
			if steps[(i+1)%len(steps)].kind == rw {
				return g2Item
			}
			antidependencies++
		}
	}
	switch {
	case antidependencies > 1:
		return gNonadjacent
	case antidependencies == 1:
		return gSingle
	case kinds&wr != 0:
		return g1c
	}
	return g0
}
