//go:build go1.27

package check

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A Silence is a condition that must not stay false for longer than Within, while a node hears nothing.
type Silence struct {
	Name     string
	Within   time.Duration
	EachPeer bool // it applies to any silent peer; otherwise all have to be silent
	Holds    func(node any, peer int) bool
}

// silences checks what nodes do while nothing arrives from their peers.
type silences struct {
	*context
	ofNodes [][]silence // of the current process of each node
}

// A silence measures for one condition how long a process has heard nothing from some peers.
type silence struct {
	*Silence
	peers course.Set

	lasted   time.Duration
	falseFor time.Duration // the end of that time in which the condition has been false
	wasFalse bool          // or else the node has had nothing to do
}

func (s *silence) restart() { *s = silence{Silence: s.Silence, peers: s.peers} }

func newSilences(c *context) any {
	for _, s := range c.Silences {
		c.evidence.noteOccasion(s.Name, "", Unmet)
	}
	return &silences{c, make([][]silence, c.Nodes)}
}

func (c *silences) observe(e Event) {
	switch e.Kind {
	case Started:
		c.ofNodes[e.Node] = c.silencesOf(e.Node)
	case Crashed:
		c.ofNodes[e.Node] = nil
	case Heard:
		c.end(e.Node, e.Peers)
	case TimePassed:
		for node := range c.ofNodes {
			c.pass(node, e.Lasted)
		}
	case Worked: // a condition may be true only until the next task, with no time between
		for i := range c.ofNodes[e.Node] {
			if s := &c.ofNodes[e.Node][i]; s.falseFor > 0 && !c.IsImpaired(e.Node) {
				c.satisfies(e.Node, s)
			}
		}
	}
}

func (c *silences) silencesOf(node int) (list []silence) {
	peers := course.AllOf(c.Identities()) &^ course.Only(node)
	if c.Faulty.Has(node) || peers == 0 {
		return nil
	}
	for i := range c.Silences {
		s := &c.Silences[i]
		if !s.EachPeer {
			list = append(list, silence{Silence: s, peers: peers})
			continue
		}
		for peer := range peers.Each {
			list = append(list, silence{Silence: s, peers: course.Only(peer)})
		}
	}
	return list
}

// end restarts the silences of a node that are about any of the peers. A faulty peer may speak in any name.
func (c *silences) end(node int, peers course.Set) {
	for i := range c.ofNodes[node] {
		if s := &c.ofNodes[node][i]; s.peers&peers != 0 || c.Faulty&peers != 0 {
			s.restart()
		}
	}
}

func (c *silences) pass(node int, d time.Duration) {
	if c.IsImpaired(node) {
		c.end(node, course.AllOf(c.Nodes))
		return
	}
	list := c.ofNodes[node]
	for i := range list {
		s := &list[i]
		s.lasted += d
		if s.lasted > c.Latency && !c.IsOver() { // a gap between two messages is not worth a call
			c.judge(node, s, d)
		}
	}
}

func (c *silences) judge(node int, s *silence, d time.Duration) {
	if !c.satisfies(node, s) {
		s.falseFor += d
		s.wasFalse = true
		c.evidence.noteOccasion(s.Name, "", Watched)
	}
	limit := s.Within + c.Latency // a node sets its timers a little after a message has come
	if s.wasFalse && s.lasted > limit {
		c.evidence.noteOccasion(s.Name, "", Applied)
	}
	if s.falseFor > limit {
		c.fail(Failure{Check: s.Name}, "%s has heard nothing from %v for more than %v, and the condition has been false all that time",
			course.Name(node), s.peers, s.Within)
		s.restart() // in case the failure is known
	}
}

// satisfies evaluates the condition of a silence. If that is true, the node gets its whole time again.
func (c *silences) satisfies(node int, s *silence) bool {
	isTrue := s.Holds(c.Node(node), s.peers.First())
	if isTrue {
		s.falseFor = 0
	}
	return isTrue
}
