//go:build go1.27

package narrate

import (
	"fmt"
	"regexp"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// indent puts a line below the name of its event.
const indent = "       "

// Lines returns the completed timeline. A nil Timeline has no lines.
func (t *Timeline) Lines() (lines []string) {
	if t == nil {
		return nil
	}
	add := func(row string) { lines = append(lines, wire.Lines(row)...) }
	if records := t.Records(); records != nil {
		for _, r := range records {
			add(r.String())
		}
		return lines
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	n := t.narrator()
	for i, e := range t.events {
		log := e.harnessLog()
		if node := n.actor(e, log); node != "" {
			add(indent + "node " + node + " " + e.kind)
		}
		for _, x := range e.entries {
			if x.action == logged {
				add(x.text)
			} else if i > 0 && n.needsLine(x, log) { // facts before the first event are left out
				add(indent + n.factLine(x, e.kind))
			}
		}
	}
	return lines
}

// actor returns the name of the one node on which an event happens. It returns "" if there is no
// such node, or if other lines say what the event does.
func (n *narrator) actor(e *event, log harnessLog) string {
	if e.kind == "" || log.hasAction || len(log.arrows) > 0 {
		return ""
	}
	for _, x := range e.entries {
		// A refused message is only a consequence. Any other fact says what the event does.
		describesEvent := x.action != logged && x.action != Refuse
		if describesEvent {
			return ""
		}
	}
	switch {
	case len(e.nodes) == 1:
		return n.byNumber.name(e.nodes[0])
	case len(e.nodes) == 0 && e.picked != NoNode:
		return n.byIndex.name(e.picked)
	}
	return ""
}

// needsLine reports whether the fact x needs a line, given what the harness has logged in the same event.
// It does not if the harness has probably described the fact itself.
func (n *narrator) needsLine(x entry, log harnessLog) bool {
	switch x.action {
	case Take:
		return len(log.arrows) == 0
	case Refuse:
		return !n.logsArrows
	}
	// The fact is a fault, which a harness describes in a line about a message or about no node.
	return !log.hasNote && len(log.arrows) == 0
}

// droppingKind matches the kinds of event that take a message in order to drop it. The network cannot
// tell that from a delivery.
var droppingKind = regexp.MustCompile(`(^|[^a-z])(los[est]|drop|discard|omit|crash|kill)|Los[est]|Drop|Discard|Omit|Crash|Kill`)

// factLine returns the line of a fact in an event of the given kind.
func (n *narrator) factLine(x entry, kind string) string {
	switch x.action {
	case Partition:
		return fmt.Sprintf("cut from %v to %v", n.namesIn(x.from), n.namesIn(x.to))
	case partitionBothWays:
		return fmt.Sprintf("cut between %v and %v", n.namesIn(x.from), n.namesIn(x.to))
	case Heal:
		return "all links heal"
	case Clear:
		return "all messages in flight are lost"
	}
	message := n.byIndex.name(x.from) + "->" + n.byIndex.name(x.to) + " " + x.text
	switch {
	case x.action == Duplicate:
		return "duplicated " + message
	case x.action == Reorder:
		return "postponed " + message
	case x.action == Refuse || droppingKind.MatchString(kind):
		return "lost " + message
	case n.logsArrows:
		// The harness logs messages, but not this one, so it need not be a delivery. The receiver may be down, or
		// the harness may have logged the message when it was sent.
		return "dequeued " + message
	}
	return message
}

// namesIn returns the names of the nodes in a bit mask.
func (n *narrator) namesIn(mask int) (names []string) {
	for i := 0; mask>>i != 0; i++ {
		if mask>>i&1 != 0 {
			names = append(names, n.byIndex.name(i))
		}
	}
	return names
}
