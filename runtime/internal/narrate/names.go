package narrate

import "strconv"

// A harness identifies a node in up to three ways:
//
//   - by its index in the network, which counts from 0;
//   - by its number, the argument of ijon.Node;
//   - by its name in the lines that the harness logs.
//
// In etcd/raft, the node with index 0 has the number 1 and the name "1". A timeline shows only names, so this file
// translates indexes and numbers to names. It learns how from the events that identify one node in two ways.

// A naming translates the indexes of the nodes, or their numbers, to their names.
type naming struct {
	names       map[int]string
	numeric     bool // at least one name is an integer
	offset      int  // what to add to an index or a number to get a numeric name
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

// hasOffset reports whether adding m.offset to an index or a number gives its name.
func (m *naming) hasOffset() bool { return m.known() && m.numeric }

// defaultTo gives an unknown naming the numeric names first, first+1 and so on. A known naming stays as it is.
func (m *naming) defaultTo(first int) {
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

// A narrator describes what the network has done, with the harness's names for the nodes.
type narrator struct {
	byIndex    naming
	byNumber   naming
	logsArrows bool // the harness logs messages itself, as in "a->b Vote"
}

// narrator returns a narrator that has learnt the names of the nodes from all events of the run.
func (t *Timeline) narrator() *narrator {
	n := new(narrator)
	loggedNames := map[string]bool{}
	for _, e := range t.events {
		log := e.harnessLog()
		n.learn(log, e)
		for name := range log.nodes {
			loggedNames[name] = true
		}
		for _, a := range log.arrows {
			loggedNames[a.from] = true
			loggedNames[a.to] = true
		}
	}
	if n.byIndex.offset < 0 { // no node has a negative name, so a line was matched with the wrong node
		n.byIndex.conflicting = true
		n.byNumber.conflicting = true
	}
	n.guessMissing(t, loggedNames)
	return n
}

// guessMissing fills in the namings that no event has shown. It tries the best evidence first, because a naming keeps
// its first default.
func (n *narrator) guessMissing(t *Timeline, loggedNames map[string]bool) {
	logsNoNames := len(loggedNames) == 0
	if logsNoNames {
		n.byNumber.defaultTo(0) // the numbers serve as names
	}

	// Go from index 0 to its number, and from that number to its name.
	firstNumber, hasFirstNumber := t.firstNumber()
	if hasFirstNumber && n.byNumber.hasOffset() {
		if firstName := firstNumber + n.byNumber.offset; firstName >= 0 {
			n.byIndex.defaultTo(firstName)
		}
	}

	// Among three nodes, the name "0" shows that names count from 0, and the name "3" that they count from 1.
	if logsNoNames || loggedNames["0"] {
		n.byIndex.defaultTo(0)
	} else if loggedNames[strconv.Itoa(t.size)] {
		n.byIndex.defaultTo(1)
	}

	// Go from a number to its index, and from that index to its name.
	if hasFirstNumber && n.byIndex.hasOffset() {
		n.byNumber.defaultTo(n.byIndex.offset - firstNumber)
	}
}

// firstNumber returns the number of the node with index 0, and reports whether the run has shown it. It assumes that an
// event which delivers a message calls ijon.Node for the receiver.
func (t *Timeline) firstNumber() (first int, ok bool) {
	numbers := map[int]bool{}
	for _, e := range t.events {
		if len(e.nodes) != 1 {
			continue
		}
		number := e.nodes[0]
		numbers[number] = true
		index := e.receiver()
		if index == NoNode {
			continue
		}
		if ok && first != number-index {
			return 0, false // the assumption is wrong, as when the harness passes the sender
		}
		first = number - index
		ok = true
	}
	if ok {
		return first, t.canCountFrom(first, numbers)
	}
	// No delivery has shown it. But if one of three nodes has the number 3, the numbers cannot count from 0.
	return 1, numbers[t.size] && t.canCountFrom(1, numbers)
}

// canCountFrom reports whether the numbers of the nodes may count from first. The network itself counts from 0, so that
// needs no further evidence. Any other count must give each number an index within the network.
func (t *Timeline) canCountFrom(first int, numbers map[int]bool) bool {
	if first == 0 {
		return true
	}
	for number := range numbers {
		if index := number - first; index < 0 || index >= t.size {
			return false
		}
	}
	return first > 0
}

// receiver returns the index of the node to which the event delivers its only message, or NoNode.
func (e *event) receiver() int {
	if messages := e.dequeuedMessages(); len(messages) == 1 && !droppingKind.MatchString(e.kind) {
		return messages[0].to
	}
	return NoNode
}

// learn matches the names that the harness has logged in an event with the event's messages and calls of ijon.Node.
func (n *narrator) learn(log harnessLog, e *event) {
	n.logsArrows = n.logsArrows || len(log.arrows) > 0

	// If each message has a line such as "a->b Vote", the lines name the ends of the messages.
	if messages := e.dequeuedMessages(); len(log.arrows) == len(messages) {
		for i, a := range log.arrows {
			n.byIndex.learn(messages[i].from, a.from)
			n.byIndex.learn(messages[i].to, a.to)
		}
	}

	// If the other lines are about a single node, the event has happened on that node.
	name, ok := log.onlyNode()
	if !ok {
		return
	}
	if to := e.receiver(); to != NoNode && len(log.arrows) == 0 {
		n.byIndex.learn(to, name)
	}
	if len(e.nodes) == 1 {
		n.byNumber.learn(e.nodes[0], name)
	}
}
