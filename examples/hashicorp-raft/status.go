package kv

import (
	"encoding/json"
	"errors"
	"net/http"
	"sync"

	"github.com/hashicorp/raft"
)

// A Status is what a server says of its part in the cluster.
type Status struct {
	Term        uint64
	Leads       bool // by raft's state
	Notified    bool // by the last word on its LeaderCh
	Verified    bool // by a round of heartbeats
	Members     []raft.Server
	First, Last uint64 // entries of the log
}

// A reporter answers requests for the Status.
type reporter struct {
	raft *raft.Raft
	log  raft.LogStore

	mu       sync.Mutex
	notified bool
}

func (p *reporter) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	r := p.raft
	s := Status{Term: r.CurrentTerm(), Leads: r.State() == raft.Leader, Notified: p.lastWord(), Verified: r.VerifyLeader().Error() == nil, Last: r.LastIndex()}
	first, errFirst := p.log.FirstIndex()
	s.First, s.Members = first, r.GetConfiguration().Configuration().Servers
	text, err := json.Marshal(s)
	answer(w, string(text), errors.Join(errFirst, err))
}

// lastWord returns what LeaderCh has said last. That channel keeps only its latest value.
func (p *reporter) lastWord() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case p.notified = <-p.raft.LeaderCh():
	default:
	}
	return p.notified
}
