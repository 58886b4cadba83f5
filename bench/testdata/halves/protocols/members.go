package protocols

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A member evicts a peer whose heartbeats stay away. The bug is that it never lets the peer return.
type member struct {
	env      *nodes.Env[heartbeat]
	patience time.Duration
	pardons  []int // how often each peer may still return
	heard    []time.Time
	evicted  []bool
}

type heartbeat struct{}

func fuzzMembers(f *testing.F, d *draw) {
	patience := 2 * d.timeout
	pardons := 0
	switch {
	case d.has("longer-timeout"):
		patience = d.limit()
	case d.has("one-pardon"):
		pardons = 1
	case stage == withFix:
		pardons = 1 << 30
	}
	nodes.Fuzz(f, func(c *nodes.Cluster[*member, heartbeat]) {
		configure(c, d)
		c.Faults &^= nodes.Crash
		c.Start = func(env *nodes.Env[heartbeat]) *member {
			m := &member{
				env: env, patience: patience, pardons: slices.Repeat([]int{pardons}, env.Nodes),
				heard: slices.Repeat([]time.Time{env.Now()}, env.Nodes), evicted: make([]bool, env.Nodes),
			}
			env.Every(d.period, m.tick)
			return m
		}
		c.Finally("no node is evicted", func(up []*member) error {
			for _, m := range up {
				if peer := slices.Index(m.evicted, true); peer >= 0 {
					return fmt.Errorf("node %d has evicted node %d", m.env.ID, peer)
				}
			}
			return nil
		})
	})
}

func (m *member) tick() {
	m.env.Broadcast(heartbeat{})
	for peer, heard := range m.heard {
		if peer != m.env.ID && m.env.Now().Sub(heard) > m.patience {
			m.evicted[peer] = true
		}
	}
}

func (m *member) Receive(from int, _ heartbeat) {
	m.heard[from] = m.env.Now()
	if m.evicted[from] && m.pardons[from] > 0 {
		m.pardons[from]--
		m.evicted[from] = false
	}
}
