//go:build go1.27

package narrate

import (
	"slices"
	"strconv"
)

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

// learn records that the node with the given index or number has the given name.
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

// namingWithOffset returns the naming in which the name of a node is its index or number plus offset.
func namingWithOffset(offset int) naming {
	var m naming
	m.learn(0, strconv.Itoa(offset))
	return m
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

// guessMissing guesses each naming that the events have left unknown. It derives one naming from the other by these
// equations:
//
//	number = index + firstNumber
//	name   = index + byIndex.offset
//	name   = number + byNumber.offset
//
// Together they give byIndex.offset = byNumber.offset + firstNumber.
func (n *narrator) guessMissing(t *Timeline, loggedNames map[string]bool) {
	if !n.byNumber.known() && len(loggedNames) == 0 {
		n.byNumber = namingWithOffset(0) // the harness logs no names, so the numbers serve as names
	}
	if !n.byIndex.known() {
		if firstName, ok := n.guessFirstName(t, loggedNames); ok {
			n.byIndex = namingWithOffset(firstName)
		}
	}
	if !n.byNumber.known() && n.byIndex.hasOffset() {
		if firstNumber, ok := t.firstNumber(); ok {
			n.byNumber = namingWithOffset(n.byIndex.offset - firstNumber)
		}
	}
}

// guessFirstName returns the numeric name of the node with index 0, and reports whether there is evidence for it.
func (n *narrator) guessFirstName(t *Timeline, loggedNames map[string]bool) (int, bool) {
	// The best evidence is the node's number, if numbers can be translated to names.
	if firstNumber, ok := t.firstNumber(); ok && n.byNumber.hasOffset() {
		if name := firstNumber + n.byNumber.offset; name >= 0 {
			return name, true
		}
	}
	if len(loggedNames) == 0 || loggedNames["0"] {
		return 0, true
	}
	if loggedNames[strconv.Itoa(t.size)] { // names that count from 0 would end at t.size-1
		return 1, true
	}
	return 0, false
}

// firstNumber returns the number of the node with index 0, and reports whether the run has shown it. It assumes that an
// event which delivers a message calls ijon.Node for the receiver, and so shows both its number and its index.
func (t *Timeline) firstNumber() (int, bool) {
	var differences []int // number minus index, for each delivery
	for _, e := range t.events {
		if len(e.nodes) != 1 {
			continue
		}
		if index := e.receiver(); index != NoNode {
			differences = append(differences, e.nodes[0]-index)
		}
	}
	numbers := t.usedNumbers()
	if len(differences) == 0 {
		// Numbers that count from 0 would end at t.size-1, so the number t.size suggests that they count from 1.
		return 1, numbers[t.size] && t.canCountFrom(1, numbers)
	}
	first := differences[0]
	if slices.Min(differences) != slices.Max(differences) {
		return 0, false // the assumption is wrong, as when the harness passes the sender to ijon.Node
	}
	return first, t.canCountFrom(first, numbers)
}

// usedNumbers returns the set of the arguments of ijon.Node, from the events that name exactly one node.
func (t *Timeline) usedNumbers() map[int]bool {
	numbers := map[int]bool{}
	for _, e := range t.events {
		if len(e.nodes) == 1 {
			numbers[e.nodes[0]] = true
		}
	}
	return numbers
}

// canCountFrom reports whether the numbers of the nodes may count from first. A negative first is rejected. Zero is
// always accepted, since the network counts from 0. A positive first must give each number an index within the network.
func (t *Timeline) canCountFrom(first int, numbers map[int]bool) bool {
	if first == 0 {
		return true
	}
	if first < 0 {
		return false
	}
	for number := range numbers {
		if index := number - first; index < 0 || index >= t.size {
			return false
		}
	}
	return true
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
