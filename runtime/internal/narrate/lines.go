package narrate

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Indent puts a line below the name of its event.
const Indent = "       "

// Lines returns the completed timeline. A nil Timeline has no lines.
func (t *Timeline) Lines() (lines []string) {
	if t == nil {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	add := func(row string) { // its further lines are marked, so that none passes for a row
		row = strings.ReplaceAll(strings.TrimSuffix(row, "\n"), "\n", "\n"+wire.Continued)
		lines = append(lines, strings.Split(row, "\n")...)
	}
	n := t.narrator()
	for i, e := range t.events {
		s := e.said()
		if node := n.actor(e, s); node != "" {
			add(Indent + "node " + node + " " + e.kind)
		}
		for _, x := range e.entries {
			if x.action == logged {
				add(x.text)
			} else if i > 0 && n.isNews(x, s) {
				add(Indent + n.word(x, e.kind))
			}
		}
	}
	return lines
}

// actor returns the name of the one node on which an event happens. It returns "" if there is no
// such node, or if other lines say what the event does.
func (n *narrator) actor(e *event, s said) string {
	if e.kind == "" || s.acts || len(s.arrows) > 0 {
		return ""
	}
	for _, x := range e.entries {
		if x.action != logged && x.action != Refuse {
			return ""
		}
	}
	switch {
	case len(e.nodes) == 1:
		return n.numbers.name(e.nodes[0])
	case len(e.nodes) == 0 && e.picked != NoNode:
		return n.indexes.name(e.picked)
	}
	return ""
}

// isNews reports whether a fact adds to what the harness has said of its event.
func (n *narrator) isNews(x entry, s said) bool {
	switch x.action {
	case Take:
		return len(s.arrows) == 0
	case Refuse:
		return !n.logsArrows
	}
	return !s.notes && len(s.arrows) == 0
}

// losing matches the kinds of event that take a message in order to drop it. The network cannot
// tell that from a delivery.
var losing = regexp.MustCompile(`(^|[^a-z])(los[est]|drop|discard|omit|crash|kill)|Los[est]|Drop|Discard|Omit|Crash|Kill`)

// word returns the line of a fact in an event of the given kind.
func (n *narrator) word(x entry, kind string) string {
	switch x.action {
	case Cut:
		return fmt.Sprintf("cut from %v to %v", n.set(x.from), n.set(x.to))
	case cutBothWays:
		return fmt.Sprintf("cut between %v and %v", n.set(x.from), n.set(x.to))
	case Heal:
		return "all links heal"
	case Clear:
		return "all messages in flight are lost"
	}
	message := n.indexes.name(x.from) + "->" + n.indexes.name(x.to) + " " + x.text
	switch {
	case x.action == Duplicate:
		return "duplicated " + message
	case x.action == Reorder:
		return "postponed " + message
	case x.action == Refuse || losing.MatchString(kind):
		return "lost " + message
	case n.logsArrows: // the receiver may be down, or the harness has drawn the message when it was sent
		return "dequeued " + message
	}
	return message
}

// set returns the names of the nodes in a bit mask.
func (n *narrator) set(mask int) (names []string) {
	for i := 0; mask>>i != 0; i++ {
		if mask>>i&1 != 0 {
			names = append(names, n.indexes.name(i))
		}
	}
	return names
}
