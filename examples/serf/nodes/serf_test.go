// Package nodes tests github.com/hashicorp/serf/serf, which gossips membership, tags, events and queries.
package nodes

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/serf/serf"
	"github.com/ijongo/ijongo/runtime/nodes"
)

// A world has the settings of a run, and what its checks remember.
type world struct {
	snapshots, rejoinAfterLeave, coalesce, reap, keys, coordinates bool // options of Serf

	prune   bool // a removal prunes
	overlap bool // Shutdown can come during Leave
	settles bool // even a crash must not bring back an event after some seconds

	sent    []sentEvent
	settled map[int]map[string]bool // for each node, the events that are that old
}

// A sentEvent is a user event that Serf has accepted.
type sentEvent struct {
	name    string
	from    *member
	present []*member // the instances that were running
}

func FuzzMembers(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = c.ChooseInt("nodes", 3, 2)
		c.Goroutines = true
		c.Recovery = 2 * time.Minute
		if !c.ChooseBool("crashes") {
			c.Faults &^= nodes.Crash
		}
		w := &world{
			snapshots:        c.ChooseBool("snapshots"),
			rejoinAfterLeave: c.ChooseBool("rejoinAfterLeave"),
			coalesce:         c.ChooseBool("coalesce"),
			reap:             c.ChooseBool("reap"),
			keys:             c.ChooseBool("keys"),
			coordinates:      c.ChooseBool("coordinates"),
			prune:            c.ChooseBool("prune"),
			overlap:          c.ChooseBool("overlap"),
			settles:          c.ChooseBool("settles"),
			settled:          map[int]map[string]bool{},
		}
		all := make([]*node, c.Nodes)
		c.Start = func(env *nodes.Env[any]) *node {
			all[env.ID] = start(env, w)
			return all[env.ID]
		}
		op := func(name string, do func(*member, nodes.Request), args ...nodes.Arg) {
			c.Op(name, func(n *node, r nodes.Request) { do(n.member, r) }, append(args, nodes.AtMost(8))...)
		}

		if c.ChooseBool("tags") {
			op("tag", (*member).tag)
		}
		if c.ChooseBool("events") {
			op("event", func(m *member, r nodes.Request) { m.event(r, all) })
		}
		if c.ChooseBool("queries") {
			op("query", (*member).query, nodes.OneOf("filter", "none", "node"), nodes.Between("relays", 0, 1))
		}
		if w.keys {
			op("install", (*member).installKey)
			op("rotate", (*member).rotateKey)
		}
		if c.ChooseBool("restarts") {
			c.Op("restart", (*node).restart, nodes.AtMost(4))
		}
		if c.ChooseBool("leaves") {
			c.Op("rejoin", (*node).rejoin, nodes.AtMost(4))
		}
		if c.ChooseBool("removals") {
			op("remove", (*member).remove, nodes.AnyNode("node"))
		}

		c.Returns()
		c.Finally("running members are listed", never(serf.StatusNone))
		c.Finally("running members have not left or failed", never(serf.StatusLeft, serf.StatusFailed))
		if c.ChooseBool("leaving") {
			c.Finally("running members are not leaving", never(serf.StatusLeaving))
		}
		c.Finally("members have their latest tags", latestTags)
		c.Finally("member events add up to Members", eventsAddUp)
		c.Finally("user events reach every member", w.delivered)
		c.Quiet(60, 15*time.Second) // an idle member sends a ping and an answer in a second
		c.Stops((*node).stop)
	})
}

// never returns a check that no node lists a running member with one of the statuses.
func never(wrong ...serf.MemberStatus) func([]*node) error {
	return func(up []*node) error {
		for _, n := range up {
			for _, peer := range up {
				if status := lookup(n.serf, peer.env.Name()).Status; slices.Contains(wrong, status) {
					return fmt.Errorf("%s lists %s as %v", n.env.Name(), peer.env.Name(), status)
				}
			}
		}
		return nil
	}
}

func latestTags(up []*node) error {
	for _, n := range up {
		for _, peer := range up {
			m := lookup(n.serf, peer.env.Name())
			if m.Status == serf.StatusAlive && !slices.Contains(peer.versions, m.Tags["v"]) {
				return fmt.Errorf("%s has tag %q of %s, not one of %q", n.env.Name(), m.Tags["v"], m.Name, peer.versions)
			}
			if own := lookup(peer.serf, m.Name); m.Status == serf.StatusAlive && own.Status == m.Status && own.Tags["v"] != m.Tags["v"] {
				return fmt.Errorf("%s has tag %q of %s, which itself has %q", n.env.Name(), m.Tags["v"], m.Name, own.Tags["v"])
			}
		}
	}
	return nil
}

func eventsAddUp(up []*node) error {
	for _, n := range up {
		for _, m := range n.serf.Members() {
			if tag, ok := n.view[m.Name]; m.Status == serf.StatusAlive && (!ok || tag != m.Tags["v"]) {
				return fmt.Errorf("%s lists %s as alive with tag %q, but its events give %q", n.env.Name(), m.Name, m.Tags["v"], n.view)
			}
		}
	}
	return nil
}

// delivered demands an event only where both its sender and its receiver have run ever since.
func (w *world) delivered(up []*node) error {
	for _, e := range w.sent {
		if !slices.ContainsFunc(up, func(n *node) bool { return n.member == e.from }) {
			continue
		}
		for _, n := range up {
			if slices.Contains(e.present, n.member) && !n.events[e.name] {
				return fmt.Errorf("%s lacks event %s of %s", n.env.Name(), e.name, e.from.env.Name())
			}
		}
	}
	return nil
}
