package generate

import (
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A way is a move with the shape of its target. "It" is the machine of a trigger, or else a random one.
type way struct {
	verb    scenario.Verb
	move    *fault.Move
	target  scenario.TargetKind // It, Peer, Peers or All
	far     farEnd
	inbound bool // the link from the far end fails, and not the one to it
	soon    bool // a crash comes some milliseconds after its trigger, when what follows that is half done
	weight  float64
	column  string // in the cross of states
}

// A farEnd is the other end of the links that a fault acts on.
type farEnd int

const (
	nowhere farEnd = iota
	toPeers
	toOnePeer
	toClients
	toAll    // its peers and the clients
	toOthers // the near end has a second server, and the far end has the rest
)

// The weights of targets and of far ends. The machine at a state is the likeliest to be in the middle of something.
var (
	targetWeights = map[scenario.TargetKind]float64{scenario.It: 4, scenario.Peer: 2, scenario.Peers: 0.4, scenario.All: 0.4}
	farWeights    = [...]float64{nowhere: 1, toPeers: 1, toOnePeer: 0.25, toClients: 0.25, toAll: 0.25, toOthers: 0.5}

	targetNames = map[scenario.TargetKind]string{scenario.It: "it", scenario.Peer: "a peer", scenario.Peers: "its peers", scenario.All: "all"}
	farNames    = [...]string{toPeers: "the other servers", toOnePeer: "one server", toClients: "the clients", toAll: "all others", toOthers: "the majority"}
)

// waysOf returns the ways of all moves that a search may make in a cluster. The first one waits.
func waysOf(c *schedule.Spec) (all []way) {
	for v := range fault.Moves {
		m := &fault.Moves[v]
		if scenario.Verb(v) != scenario.Wait && !c.Allows(m) || m.Search.Skip != "" {
			continue
		}
		for _, target := range targetsOf(m, len(c.Machines)) {
			for _, w := range linksOf(c, m) {
				w.verb, w.move, w.target = scenario.Verb(v), m, target
				w.weight = m.Search.Weight * targetWeights[target] * farWeights[w.far]
				if w.verb == scenario.Do && !c.HasWorkload() { // clients make the same calls all the time
					w.weight *= backgroundWeight
				}
				w.column = w.String()
				all = append(all, w)
				if abrupt(m) && target == scenario.It {
					w.soon, w.weight = true, soonWeight*w.weight
					w.column = w.String()
					all = append(all, w)
				}
			}
		}
	}
	return all
}

// soonWeight is that of a crash soon after a trigger, where one at the trigger has 1.
const soonWeight = 0.7

// abrupt reports whether a move ends a process at an exact instant.
func abrupt(m *fault.Move) bool { return m.Has(fault.Crashes) && !m.Has(fault.Graceful) }

// degradesLink reports whether a move makes a link slow or lossy.
func degradesLink(m *fault.Move) bool { return m.Search.Clients }

func targetsOf(m *fault.Move, machines int) []scenario.TargetKind {
	all := []scenario.TargetKind{scenario.It}
	if m.Bare || m.Has(fault.OnGoroutine) || machines == 1 {
		return all
	}
	all = append(all, scenario.Peer)
	if m.Class&(fault.Wipe|fault.Corrupt) != 0 && m.Class != fault.Any { // no system survives that on all its replicas
		return all
	}
	if machines > 2 && m.Link == "" && m.Name != fault.Version && m.Name != fault.Operation {
		all = append(all, scenario.Peers)
	}
	if abrupt(m) {
		all = append(all, scenario.All)
	}
	return all
}

// linksOf returns a way for each far end and direction that suits a move.
func linksOf(c *schedule.Spec, m *fault.Move) (all []way) {
	if m.Link == "" {
		return []way{{}}
	}
	machines, clients := len(c.Machines), c.Clients || len(c.Operations) > 0
	add := func(far farEnd, inbound, suits bool) {
		if suits {
			all = append(all, way{far: far, inbound: inbound})
		}
	}
	degrades := degradesLink(m)
	add(toPeers, false, machines > 1)
	add(toPeers, true, machines > 1 && m.Search.Inbound)
	add(toOnePeer, false, machines > 2 && !degrades)
	add(toOthers, false, machines > 4 && m.Has(fault.Symmetric))
	add(toAll, false, machines > 1 && clients && m.Has(fault.Symmetric))
	add(toClients, false, (clients || machines == 1) && (!degrades || c.DegradesClientLinks()))
	add(toClients, true, (clients || machines == 1) && (m.Search.Inbound || degrades && c.DegradesClientLinks()))
	return all
}

// startsAtIt reports whether the target of the way's actions is just the machine "it".
func (w *way) startsAtIt() bool {
	return w.target == scenario.It && !w.move.Bare && !w.inbound && w.far != toOthers
}

// isTimedFault reports whether the way is a fault that needs no trigger.
func (w *way) isTimedFault() bool {
	return w.verb != scenario.Wait && w.verb != scenario.Do && w.verb != scenario.Delay && !w.soon
}

// String returns the name of the way's column.
func (w *way) String() string {
	near, far := targetNames[w.target], farNames[w.far]
	switch {
	case w.move.Bare:
		return w.move.Verb
	case w.verb == scenario.Do:
		return "call " + near
	case w.soon:
		return w.move.Verb + " it soon after"
	case w.far == nowhere:
		return w.move.Verb + " " + near
	case w.inbound:
		near, far = far, near
	}
	return w.move.Verb + " " + near + " " + w.move.Link + " " + far
}
