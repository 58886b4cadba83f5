//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file checks what a node does while nothing arrives from its peers.

// A SilenceCheck is a condition that must not stay false for longer than Within, while a node hears nothing.
type SilenceCheck struct {
	Name     string
	Within   time.Duration
	EachPeer bool // it applies to any silent peer; otherwise all have to be silent
	Holds    func(node any, peer int) bool
}

// A silence measures for one check how long a process has heard nothing from some peers.
type silence struct {
	check *SilenceCheck
	peers course.Set

	lasted   time.Duration
	falseFor time.Duration // the end of that time in which the condition has been false
	wasFalse bool          // or else the node has had nothing to do
}

func (s *silence) restart() { *s = silence{check: s.check, peers: s.peers} }

// newSilences returns the silences of a process that starts.
func (m *machine) newSilences() (list []silence) {
	spec := m.w.spec
	peers := course.AllOf(spec.Identities()) &^ course.Only(m.id)
	if m.isFaulty || peers == 0 {
		return nil
	}
	for i := range spec.Silences {
		c := &spec.Silences[i]
		if !c.EachPeer {
			list = append(list, silence{check: c, peers: peers})
			continue
		}
		for peer := range peers.Each {
			list = append(list, silence{check: c, peers: course.Only(peer)})
		}
	}
	return list
}

// hearFrom notes that the node gets something from another.
func (m *machine) hearFrom(from int) {
	if m.w.spec.Faulty.Has(from) { // it may speak in any name
		m.endSilences(m.w.all())
	} else {
		m.endSilences(course.Only(from))
	}
}

// endSilences restarts the silences that are about any of the peers.
func (m *machine) endSilences(peers course.Set) {
	if m.process == nil {
		return
	}
	for i := range m.process.silences {
		if s := &m.process.silences[i]; s.peers&peers != 0 {
			s.restart()
		}
	}
}

// isImpaired reports whether the node itself has a fault, or is in the middle of work.
func (m *machine) isImpaired() bool {
	hasTrouble := slices.ContainsFunc(m.w.troubles, func(t trouble) bool { return t.Nodes.Has(m.id) })
	return !m.serves() || len(m.holds) > 0 || hasTrouble
}

// passSilences is called when time has passed for all nodes and the network, and before any node acts on that.
func (w *World) passSilences(d time.Duration) {
	if d == 0 || len(w.spec.Silences) == 0 {
		return
	}
	for id := range w.machines {
		m := &w.machines[id]
		if m.isImpaired() {
			m.endSilences(w.all())
			continue
		}
		for i := range m.process.silences {
			m.passSilence(&m.process.silences[i], d)
		}
	}
}

func (m *machine) passSilence(s *silence, d time.Duration) {
	w := m.w
	s.lasted += d
	if s.lasted <= w.Latency() || w.over { // a gap between two messages is not worth a call
		return
	}
	if !m.satisfies(s) {
		s.falseFor += d
		s.wasFalse = true
		w.Tally.noteOccasion(s.check.Name, "", Watched)
	}
	limit := s.check.Within + w.Latency() // a node sets its timers a little after a message has come
	if s.wasFalse && s.lasted > limit {
		w.Tally.noteOccasion(s.check.Name, "", Applied)
	}
	if s.falseFor > limit {
		w.fail(s.check.Name, "", "%s has heard nothing from %v for more than %v, and the condition has been false all that time",
			course.Name(m.id), s.peers, s.check.Within)
		s.restart() // in case the failure is known
	}
}

// reviewSilences is called after a task, since a condition may be true only until the next one, with no time between.
func (m *machine) reviewSilences() {
	if m.process == nil {
		return
	}
	for i := range m.process.silences {
		if s := &m.process.silences[i]; s.falseFor > 0 && !m.isImpaired() {
			m.satisfies(s)
		}
	}
}

// satisfies evaluates the condition of a silence. If that is true, the node gets its whole time again.
func (m *machine) satisfies(s *silence) bool {
	m.inspect()
	holds := s.check.Holds(m.node, s.peers.First())
	if holds {
		s.falseFor = 0
	}
	return holds
}
