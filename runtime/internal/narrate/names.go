package narrate

import "strconv"

// A harness has up to three names for a node: its index in the network, its number in ijon.Node, and
// its name in the log. For example, etcd/raft counts from 1 and the network from 0. An event that
// uses two of the names shows how they correspond.

// A naming translates one numbering of the nodes to the names in the timeline.
type naming struct {
	names       map[int]string
	offset      int  // a node's name minus its number, if names are numeric
	numeric     bool // a name is an integer, so offset is valid
	conflicting bool // two observations disagree, so the naming is not used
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
		if m.numeric && m.offset != n-node {
			m.conflicting = true
		}
		m.offset = n - node
		m.numeric = true
	}
}

func (m *naming) known() bool { return len(m.names) > 0 && !m.conflicting }

// hasOffset reports whether adding m.offset to a node's number gives its name.
func (m *naming) hasOffset() bool { return m.known() && m.numeric }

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
	case m.hasOffset() && node+m.offset >= 0:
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

// narrator returns a narrator that has learnt the names of the nodes from all events of the run.
func (t *Timeline) narrator() *narrator {
	n := new(narrator)
	indexToNumber := t.numbering()
	named := map[string]bool{} // the names in the harness's lines
	for _, e := range t.events {
		s := e.harnessLog()
		n.learn(s, e)
		for name := range s.nodes {
			named[name] = true
		}
		for _, a := range s.arrows {
			named[a.from] = true
			named[a.to] = true
		}
	}
	if n.indexes.offset < 0 { // no node has a negative name, so a line was matched with the wrong node
		n.indexes.conflicting = true
		n.numbers.conflicting = true
	}
	n.guessMissing(&indexToNumber, named, t.size)
	return n
}

// guessMissing fills in each naming that no event has shown. It derives one naming from the other if it can, and
// otherwise guesses from the logged names whether the harness counts its size nodes from 0 or from 1.
func (n *narrator) guessMissing(indexToNumber *naming, named map[string]bool, size int) {
	if len(named) == 0 {
		n.numbers.assume(0)
	}
	firstName := indexToNumber.offset + n.numbers.offset // of the node with index 0
	switch {
	case indexToNumber.known() && n.numbers.hasOffset() && firstName >= 0:
		n.indexes.assume(firstName)
	case len(named) == 0 || named["0"]:
		n.indexes.assume(0)
	case named[strconv.Itoa(size)]: // only a count from 1 gets that far
		n.indexes.assume(1)
	}
	if indexToNumber.known() && n.indexes.hasOffset() {
		n.numbers.assume(n.indexes.offset - indexToNumber.offset)
	}
}

// numbering returns the translation from the indexes of the network to the numbers of ijon.Node. It is not
// known if the calls contradict each other, as when a harness names the sender or a default node.
func (t *Timeline) numbering() (m naming) {
	numbers := map[int]bool{}
	for _, e := range t.events {
		if len(e.nodes) != 1 {
			continue
		}
		numbers[e.nodes[0]] = true
		if to := e.receiver(); to != NoNode {
			m.learn(to, strconv.Itoa(e.nodes[0]))
		}
	}
	if t.size > 0 && numbers[t.size] && !m.numeric { // of three nodes, one has the number 3
		m.assume(1)
	}
	for number := range numbers {
		index := number - m.offset
		inNetwork := 0 <= index && index < t.size
		if m.offset < 0 || m.offset > 0 && !inNetwork {
			m.conflicting = true
		}
	}
	return m
}

// receiver returns the index of the node to which the event delivers its only message, or NoNode.
func (e *event) receiver() int {
	if taken := e.taken(); len(taken) == 1 && !droppingKind.MatchString(e.kind) {
		return taken[0].to
	}
	return NoNode
}

// learn matches the names that the harness has logged in an event with the event's messages and calls of ijon.Node.
func (n *narrator) learn(s harnessLog, e *event) {
	n.logsArrows = n.logsArrows || len(s.arrows) > 0
	if taken := e.taken(); len(s.arrows) == len(taken) {
		for i, a := range s.arrows {
			n.indexes.learn(taken[i].from, a.from)
			n.indexes.learn(taken[i].to, a.to)
		}
	}
	if len(s.nodes) != 1 {
		return
	}
	for name := range s.nodes {
		if to := e.receiver(); to != NoNode && len(s.arrows) == 0 {
			n.indexes.learn(to, name)
		}
		if len(e.nodes) == 1 {
			n.numbers.learn(e.nodes[0], name)
		}
	}
}
