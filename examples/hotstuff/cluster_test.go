package hotstuff

// This file has the replicas of the plain tests, which do not use ijongo.

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/relab/hotstuff"
	"github.com/relab/hotstuff/blockchain"
	"github.com/relab/hotstuff/consensus"
	"github.com/relab/hotstuff/consensus/fasthotstuff"
	"github.com/relab/hotstuff/eventloop"
	"github.com/relab/hotstuff/leaderrotation"
	"github.com/relab/hotstuff/modules"
	"github.com/relab/hotstuff/synchronizer"
)

// A cluster has four replicas of Fast-HotStuff with real signatures, in a bubble of synctest. Replica v%4+1 leads
// view v. Links keep their order, lose nothing, and deliver only when the test says so.
type cluster struct {
	replicas [replicas + 1]*replica // by ID
	links    [replicas + 1][replicas + 1]link
}

type link struct {
	waiting []any
	held    bool
}

type replica struct {
	modules.Configuration // nil, for the methods that nothing calls

	cluster *cluster
	id      hotstuff.ID
	loop    *eventloop.EventLoop
	chain   modules.BlockChain
	idle    bool            // it has no command to propose
	madeUp  *hotstuff.Block // which a liar serves to others, but keeps out of its own chain

	executed []*hotstuff.Block
	newViews []hotstuff.SyncInfo // that it has sent
	panicked any
}

const firstLeader = 2

// startCluster returns a cluster whose first leader is idle, so that view 1 has no proposal.
func startCluster(t *testing.T, cache bool) *cluster {
	c := new(cluster)
	for id := range keys {
		r := &replica{cluster: c, id: id, loop: eventloop.New(1000), chain: blockchain.New(), idle: id == firstLeader}
		c.replicas[id] = r
		views := synchronizer.New(synchronizer.NewFixedViewDuration(viewDuration))
		builder := modules.NewBuilder(id, keys[id])
		builder.Add(r.loop, r.chain, newCrypto(id, settings{eddsa: true, cache: cache}), views)
		builder.Add(consensus.New(fasthotstuff.New()), consensus.NewVotingMachine(), leaderrotation.NewRoundRobin())
		builder.Add(r, logger{})
		builder.Build()
		go func() {
			defer func() { r.panicked = recover() }()
			views.Start(t.Context())
			r.loop.Run(t.Context())
		}()
	}
	synctest.Wait()
	return c
}

// timeOut lets the timer of each replica fire.
func timeOut() {
	time.Sleep(viewDuration)
	synctest.Wait()
}

// deliver lets each link that is not held deliver one message, thirty times. That is enough for many views.
func (c *cluster) deliver() {
	for range 30 {
		for from := range c.links {
			for to := range c.links {
				l := &c.links[from][to]
				if l.held || len(l.waiting) == 0 {
					continue
				}
				m := l.waiting[0]
				l.waiting = l.waiting[1:]
				c.replicas[to].loop.AddEvent(m)
				synctest.Wait()
			}
		}
	}
}

func (r *replica) send(to hotstuff.ID, m any) {
	l := &r.cluster.links[r.id][to]
	l.waiting = append(l.waiting, m)
}

func (r *replica) broadcast(m any) {
	for id := range keys {
		if id != r.id {
			r.send(id, m)
		}
	}
}

func (r *replica) Len() int                      { return replicas }
func (r *replica) QuorumSize() int               { return hotstuff.QuorumSize(replicas) }
func (r *replica) Propose(m hotstuff.ProposeMsg) { r.broadcast(m) }
func (r *replica) Timeout(m hotstuff.TimeoutMsg) { r.broadcast(m) }
func (r *replica) Replica(id hotstuff.ID) (modules.Replica, bool) {
	return remote{peer{id: id}, r}, true
}

// Fetch asks the replicas whose links to and from r are not held.
func (r *replica) Fetch(_ context.Context, hash hotstuff.Hash) (*hotstuff.Block, bool) {
	c := r.cluster
	for id := range keys {
		reachable := !c.links[r.id][id].held && !c.links[id][r.id].held
		if b, ok := c.replicas[id].serve(hash); ok && reachable {
			return b, true
		}
	}
	return nil, false
}

func (r *replica) serve(hash hotstuff.Hash) (*hotstuff.Block, bool) {
	if r.madeUp != nil && r.madeUp.Hash() == hash {
		return r.madeUp, true
	}
	return r.chain.LocalGet(hash)
}

func (r *replica) Get(context.Context) (hotstuff.Command, bool) {
	return hotstuff.Command(fmt.Sprint("by ", r.id)), !r.idle
}

func (r *replica) Exec(b *hotstuff.Block)     { r.executed = append(r.executed, b) }
func (*replica) Accept(hotstuff.Command) bool { return true }
func (*replica) Proposed(hotstuff.Command)    {}
func (*replica) Fork(*hotstuff.Block)         {}

// A remote is a peer whose messages go over the links of a cluster.
type remote struct {
	peer
	sender *replica
}

func (p remote) Vote(cert hotstuff.PartialCert) {
	p.sender.send(p.id, hotstuff.VoteMsg{ID: p.sender.id, PartialCert: cert})
}

func (p remote) NewView(info hotstuff.SyncInfo) {
	p.sender.newViews = append(p.sender.newViews, info)
	p.sender.send(p.id, hotstuff.NewViewMsg{ID: p.sender.id, SyncInfo: info})
}
