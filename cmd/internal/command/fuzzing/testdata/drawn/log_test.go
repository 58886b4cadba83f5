// Package drawn has small protocols that replicate a log from node a to its backups. The setting "protocol" is the seed
// from which one is drawn, "bug" plants a bug in it, and "added" adds a check, a second bug or an excuse.
package drawn

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

type cluster = nodes.Cluster[*node, message]

// A message has the values from a slot on. A backup sends one without values, to ask for them.
type message struct {
	Slot   int
	Values []uint64
}

type protocol struct {
	period     time.Duration
	pulls      bool // backups ask for what they lack; otherwise a sends its log in each period
	bug, added string
}

type node struct {
	protocol
	env     *nodes.Env[message]
	file    *nodes.File[uint64]
	log     []uint64
	reads   []uint64 // that have no answer yet
	isPoked bool
}

func (p protocol) start(env *nodes.Env[message]) *node {
	n := &node{protocol: p, env: env, file: nodes.Open[uint64](env, "log")}
	if p.bug == "stale-lock" {
		lock := nodes.Open[bool](env, "lock")
		if len(lock.Records()) > 0 {
			env.Exit()
		}
		lock.Append(true)
		lock.Sync()
	}
	n.file.Sync()
	n.apply(n.file.Records()...)
	switch {
	case p.bug == "sends-once":
	case p.pulls && env.ID != 0:
		env.Every(p.period, n.ask)
	case !p.pulls && env.ID == 0:
		env.Every(p.period, func() { env.Broadcast(message{Values: n.log}) })
	}
	return n
}

func (n *node) ask() { n.env.Send(0, message{Slot: len(n.log)}) }

func (n *node) apply(values ...uint64) {
	for _, value := range values {
		n.env.Decide(uint64(len(n.log)), value)
		n.log = append(n.log, value)
		n.answerReads()
	}
}

func (n *node) answerReads() {
	for _, id := range n.reads {
		n.env.Answer(id, 0)
	}
	n.reads = nil
}

func (n *node) Receive(from int, m message) {
	switch {
	case n.env.ID == 0 && n.bug == "storm":
		for range 3 {
			n.env.Send(from, message{Values: n.log})
		}
	case n.env.ID == 0 && m.Slot < len(n.log):
		n.env.Send(from, message{m.Slot, n.log[m.Slot:]})
	case n.bug == "ignores-slot":
		n.apply(m.Values...)
	case m.Slot <= len(n.log) && len(n.log) < m.Slot+len(m.Values):
		n.apply(m.Values[len(n.log)-m.Slot:]...)
	}
	if n.env.ID != 0 && n.bug == "storm" && len(m.Values) > 0 {
		n.ask()
	}
}

func (n *node) write(r nodes.Request) {
	n.file.Append(r.ID)
	if n.bug != "no-sync" {
		n.file.Sync()
	}
	n.apply(r.ID)
	n.env.Broadcast(message{Values: n.log})
	n.env.Answer(r.ID, 0)
	if after := afterWrite[n.added]; after != nil {
		after(n)
	}
}

func (n *node) read(r nodes.Request) {
	n.reads = append(n.reads, r.ID)
	if n.bug != "read-waits" {
		n.answerReads()
	}
}

func converge(c *cluster) { c.Converge(func(n *node) string { return fmt.Sprint(n.log, n.isPoked) }) }

func finally(c *cluster) {
	c.Finally("all have the same log", func(up []*node) error {
		if slices.ContainsFunc(up, func(n *node) bool { return !slices.Equal(n.log, up[0].log) }) {
			return errors.New("two logs differ")
		}
		return nil
	})
}

func brokenGauge(up []*node) error {
	if len(up) > 0 && len(up[0].log) > 0 {
		return errors.New("it is -1")
	}
	return nil
}

// These are the values of "added" that change the description of the cluster.
var declared = map[string]func(*cluster){
	"progress":      func(c *cluster) { c.Progress("write") },
	"answers":       func(c *cluster) { c.Answers("write") },
	"both":          func(c *cluster) { c.Progress("write"); c.Answers("read") },
	"durable":       (*cluster).Durable,
	"finally":       func(c *cluster) { c.Finally("all is well", func([]*node) error { return nil }) },
	"quiet":         func(c *cluster) { c.Quiet(100, 2*c.Timeout) },
	"slots":         func(c *cluster) { c.InOrder(); c.OnlyProposed() },
	"gauge-always":  func(c *cluster) { c.Always("the gauge is positive", brokenGauge) },
	"gauge-finally": func(c *cluster) { c.Finally("the gauge is positive", brokenGauge) },
	"no-progress":   func(c *cluster) { c.Progress() },
	"poke":          func(c *cluster) { c.Op("poke", func(n *node, _ nodes.Request) { n.isPoked = true }, nodes.AtMost(1)) },
	"hangup": func(c *cluster) {
		c.Op("hangup", func(n *node, _ nodes.Request) { n.env.Excuse("a node had hung up") }, nodes.AtMost(1))
	},
	"no-quorum": func(c *cluster) { c.Quorum = func(n *node, _ []int) bool { return len(n.log) == 0 } },
}

// These are the values of "added" that act after each write.
var afterWrite = map[string]func(*node){
	"gauge":  func(n *node) { n.env.Violated("the gauge is positive", "it is -1") },
	"agree":  func(n *node) { n.env.Agree("the gauge", 0, len(n.log)) },
	"panic":  func(*node) { panic("the gauge is -1") },
	"excuse": func(n *node) { n.env.Excuse("a node had written") },
	"skip":   func(n *node) { n.env.T().SkipNow() },
	"give-up": func(n *node) {
		if !n.env.Mild() {
			n.env.GaveUp(errors.New("too many faults"))
		}
	},
	"burst": func(n *node) {
		for range 4200 {
			n.env.Send(1, message{})
		}
	},
}

var seeds, additions = func() (seeds, additions []string) {
	for i := range 256 {
		seeds = append(seeds, strconv.Itoa(i))
	}
	additions = slices.AppendSeq(slices.Collect(maps.Keys(declared)), maps.Keys(afterWrite))
	slices.Sort(additions)
	return seeds, append([]string{"nothing"}, additions...)
}()

func FuzzLog(f *testing.F) {
	nodes.Fuzz(f, func(c *cluster) {
		seed, _ := strconv.ParseUint(c.Option("protocol", seeds...), 10, 64)
		random := rand.New(rand.NewPCG(seed, 0))
		c.Nodes = 2 + random.IntN(2)
		c.Timeout = time.Duration(50+random.IntN(2000)) * time.Millisecond
		c.Recovery = 24 * c.Timeout
		c.Faults &^= nodes.Drift | nodes.Faults(random.IntN(2))*nodes.Reordering | nodes.Faults(random.IntN(2))*nodes.Pause
		p := protocol{
			period: c.Timeout * time.Duration(1+random.IntN(3)) / 2,
			pulls:  random.IntN(2) == 0,
			bug:    c.Option("bug", "none", "sends-once", "no-sync", "ignores-slot", "stale-lock", "read-waits", "storm"),
			added:  c.Option("added", additions...),
		}
		c.Start = p.start
		c.Op("write", (*node).write, nodes.On(0), nodes.AtMost(4+random.IntN(8)))
		if p.bug == "read-waits" || p.added == "both" {
			c.Op("read", (*node).read, nodes.AtMost(10))
		}

		check := random.IntN(3)
		[]func(*cluster){converge, finally, (*cluster).Durable}[check](c)
		if p.added == "poke" && check != 0 {
			converge(c)
		}
		if p.bug == "read-waits" {
			c.Answers("read")
		}
		if declare := declared[p.added]; declare != nil {
			declare(c)
		}
	})
}
