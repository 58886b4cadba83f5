// Package shardtest runs real shards around simulated searches, with a store in memory
// and a simulated clock.
package shardtest

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket/buckettest"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Fleet is the shards of one store.
type Fleet struct {
	Store buckettest.Memory
	Now   time.Time
	Nodes []*Node
	Edit  func(*shard.Config) // changes the shards that start; may be nil

	count, starts int
	order         *rand.Rand
}

// A Node is a shard and its local corpus.
type Node struct {
	*shard.Shard
	Has    map[string]bool // names of entries
	Events []shard.Event

	found [][]byte
}

// Target is what the shards search.
var Target = shard.Target{Package: "example.com/m", Target: "FuzzX"}

// New returns a fleet of n shards, none of which has started.
func New(n int) *Fleet {
	return &Fleet{Now: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), count: n, order: rand.New(rand.NewPCG(1, 1))}
}

// Start starts shard i on an empty machine.
func (f *Fleet) Start(ctx context.Context, i int) (n *Node, err error) {
	n = &Node{Has: make(map[string]bool)}
	f.starts++
	c := shard.Config{
		Bucket: &f.Store, Index: i, Count: f.count, Target: Target, Job: "night1", Limited: true,
		Workers: 1, Period: shard.DefaultPeriod, Limit: shard.DefaultLimit, Corpus: n,
		Writer: fmt.Sprintf("%026d", f.starts), // as long as a random one
		Notify: func(e shard.Event) { n.Events = append(n.Events, e) },
		Now:    func() time.Time { return f.Now },
	}
	if f.Edit != nil {
		f.Edit(&c)
	}
	if n.Shard, err = shard.Join(ctx, c); err != nil {
		return nil, err
	}
	f.Nodes = append(f.Nodes, n)
	return n, nil
}

// Round lets one period pass, in which each node has a round, in random order.
func (f *Fleet) Round(ctx context.Context) (err error) {
	begin := f.Now.Truncate(shard.DefaultPeriod).Add(shard.DefaultPeriod)
	for k, i := range f.order.Perm(len(f.Nodes)) {
		f.Now = begin.Add(shard.DefaultPeriod * time.Duration(k) / time.Duration(len(f.Nodes)))
		err = errors.Join(err, f.Nodes[i].Round(ctx))
	}
	return err
}

// Holders returns how many nodes have the named entry.
func (f *Fleet) Holders(name string) (count int) {
	for _, n := range f.Nodes {
		if n.Has[name] {
			count++
		}
	}
	return count
}

// Find adds an entry as the search would, and returns its name.
func (n *Node) Find(entry []byte) string {
	name := corpus.Name(entry)
	n.found, n.Has[name] = append(n.found, entry), true
	return name
}

// Next implements [shard.Corpus].
func (n *Node) Next() (entry []byte, ok bool, err error) {
	if len(n.found) == 0 {
		return nil, false, nil
	}
	entry, n.found = n.found[0], n.found[1:]
	return entry, true, nil
}

// Import implements [shard.Corpus].
func (n *Node) Import(entry []byte) (bool, error) {
	name := corpus.Name(entry)
	had := n.Has[name]
	n.Has[name] = true
	return !had, nil
}

// Seen returns the node's events of one type.
func (n *Node) Seen(t shard.EventType) []shard.Event {
	return ordered.Filter(n.Events, func(e shard.Event) bool { return e.Type == t })
}
