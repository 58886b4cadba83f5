package narrate

import "strconv"

// A harness has up to three names for a node: its index in the network, its number in ijon.Node, and
// its name in the log. For example, etcd/raft counts from 1 and the network from 0. An event that
// uses two of the names shows how they correspond.

// A naming translates one numbering of the nodes to the names in the timeline.
type naming struct {
	names       map[int]string
	offset      int  // from a number to its name
	numeric     bool // offset is known
	conflicting bool
}

func (m *naming) learn(node int, name string) {
	if known, ok := m.names[node]; ok && known != name {
		m.conflicting = true
	}
	if m.names == nil {
		m.names = map[int]string{}
	}
	m.names[node] = name
	if n, err := strconv.Atoi(name); err == nil {
		m.conflicting = m.conflicting || m.numeric && m.offset != n-node
		m.offset = n - node
		m.numeric = true
	}
}

func (m *naming) known() bool { return len(m.names) > 0 && !m.conflicting }

// assume counts the nodes from first, unless the run has shown their names.
func (m *naming) assume(first int) {
	if !m.known() {
		*m = naming{}
		m.learn(0, strconv.Itoa(first))
	}
}

// name returns the name of a node. An unknown name has the form #2, which no diagram draws in a
// node's column.
func (m *naming) name(node int) string {
	switch {
	case m.known() && m.names[node] != "":
		return m.names[node]
	case m.known() && m.numeric:
		return strconv.Itoa(node + m.offset)
	}
	return "#" + strconv.Itoa(node)
}

// A narrator words facts in the terms of one harness.
type narrator struct {
	indexes    naming // of the network
	numbers    naming // of ijon.Node
	logsArrows bool   // the harness logs messages itself
}

func (t *Timeline) narrator() *narrator {
	n := new(narrator)
	var entered naming // from indexes to numbers
	named := map[string]bool{}
	for _, e := range t.events {
		s := e.said()
		taken := e.taken()
		n.learn(s, taken, e.nodes)
		if len(taken) == 1 && len(e.nodes) == 1 {
			entered.learn(taken[0].to, strconv.Itoa(e.nodes[0]))
		}
		for name := range s.nodes {
			named[name] = true
		}
		for _, a := range s.arrows {
			named[a.from] = true
			named[a.to] = true
		}
	}
	if len(named) == 0 {
		n.numbers.assume(0)
	}
	switch {
	case entered.known() && n.numbers.known() && n.numbers.numeric:
		n.indexes.assume(entered.offset + n.numbers.offset)
	case len(named) == 0 || named["0"]:
		n.indexes.assume(0)
	case named[strconv.Itoa(t.size)]:
		n.indexes.assume(1)
	}
	if entered.known() && n.indexes.known() && n.indexes.numeric {
		n.numbers.assume(n.indexes.offset - entered.offset)
	}
	return n
}

// learn compares what the harness has said of an event with the event's messages and nodes.
func (n *narrator) learn(s said, taken []entry, nodes []int) {
	n.logsArrows = n.logsArrows || len(s.arrows) > 0
	if len(s.arrows) == len(taken) {
		for i, a := range s.arrows {
			n.indexes.learn(taken[i].from, a.from)
			n.indexes.learn(taken[i].to, a.to)
		}
	}
	if len(s.nodes) != 1 {
		return
	}
	for name := range s.nodes {
		if len(taken) == 1 && len(s.arrows) == 0 {
			n.indexes.learn(taken[0].to, name)
		}
		if len(nodes) == 1 {
			n.numbers.learn(nodes[0], name)
		}
	}
}
