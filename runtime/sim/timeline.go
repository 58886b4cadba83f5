//go:build go1.27

package sim

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
)

// traceEvent begins event i in the timeline.
func (p *Player) traceEvent(i int, e Event) {
	name := p.format.Kinds[e.Kind].Name
	ijon.Logf("%4d %s %02x %02x %02x", i, name, e.A, e.B, e.C)
	if narrate.On() {
		narrate.Event(name, p.picked(e))
	}
}

// traceQuiet begins the quiet phase in the timeline, after n events.
func traceQuiet(n int) {
	ijon.Logf("%4d quiet phase", n)
	if narrate.On() {
		narrate.Event("", narrate.NoNode)
	}
}

// picked returns the node that the argument e.A selects, or NoNode if the event's kind does not declare A as a node.
func (p *Player) picked(e Event) int {
	fields := p.format.Kinds[e.Kind].Fields
	if p.format.Nodes != nil && len(fields) > 0 && fields[0] == ijon.FieldNode {
		if n := p.format.Nodes(p.config); n > 0 {
			return int(e.A) % n
		}
	}
	return narrate.NoNode
}

// traceFirst tells the timeline what happens to the first message of a link.
func (w *Network) traceFirst(a narrate.Action, link int) {
	from, to := w.Link(link)
	q := &w.queues[link]
	narrate.Message(a, w.n, from, to, q.All()[0])
}
