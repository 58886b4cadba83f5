package kit

import (
	"errors"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"time"
)

// An App is the part of a server that is its own.
type App interface {
	// Serve answers a client's request. Each request has a goroutine of its own.
	Serve(Request) (string, error)

	// Apply executes a request that was proposed. Every machine applies the same requests in the same
	// order, and after a restart applies those again that follow its snapshot.
	Apply(Request) (string, error)

	// State returns all that Apply has computed, for encoding as JSON. The encoding does not overlap
	// with Apply or Restore, so it needs no lock.
	State() any

	// Restore replaces the state by that of a snapshot.
	Restore(Snapshot)

	// Has reports whether an object exists, so that its features can be used.
	Has(name string) bool
}

// A Leader is an App that has duties on the machine that leads.
type Leader interface {
	// Lead is called like Apply when the machine has been elected, and has applied all entries of
	// earlier terms. It must not wait for a proposal.
	Lead(term int)
}

// Errors of a proposal. After ErrLeaderChanged and ErrTimeout the request may still be applied.
var (
	ErrNoLeader      = errors.New("there is no leader")
	ErrNotLeader     = errors.New("this machine does not lead")
	ErrLeaderChanged = errors.New("the leader has changed")
	ErrTimeout       = errors.New("the proposal has timed out")
)

const proposeTimeout = time.Second

// A Node is one machine's part of a replicated log.
type Node struct {
	Name     string
	Machines []string // all of them, this one too
	Fixed    bool     // the App should run without its bug

	peers    []string
	addrs    map[string]net.Addr
	conn     net.PacketConn
	app      App
	features features

	// applying is held while the App's state changes or is encoded. It is taken before mu.
	applying sync.Mutex
	applied  int

	mu         sync.Mutex
	log        *raftLog
	role       role
	leader     string // of the current term, if it is known
	commit     int
	committed  sync.Cond // is signaled when commit grows
	timer      *time.Timer
	deadline   time.Time
	votes      map[string]bool        // for a candidate
	followers  map[string]*progress   // of a leader
	replicated map[uint64]bool        // the IDs of requests that this process has appended as a leader
	waiting    map[uint64]chan result // this machine's proposals, by ID
}

// A result is what came of a proposal.
type result struct {
	text string
	err  error
}

// NewNode reads a machine's log from its working directory.
func NewNode(name string, machines []string) *Node {
	n := &Node{
		Name: name, Machines: machines,
		peers: slices.DeleteFunc(slices.Clone(machines), func(m string) bool { return m == name }),
		addrs: map[string]net.Addr{}, replicated: map[uint64]bool{}, waiting: map[uint64]chan result{},
		log: openLog(),
	}
	n.committed.L = &n.mu
	return n
}

// Run serves an App. It does not return.
func (n *Node) Run(app App) {
	n.app = app
	if s := n.log.snapshot; s.Index > 0 {
		n.restore(s, false)
		n.commit = s.Index
	}
	n.listenToPeers()
	n.mu.Lock()
	n.timer = time.AfterFunc(time.Hour, n.tick)
	// A new cluster elects its first machine at once, so that a run does not begin with a timeout.
	if len(n.peers) == 0 || n.Name == n.Machines[0] && n.log.ballot.Term == 0 {
		n.wakeAfter(10 * time.Millisecond)
	} else {
		n.postponeElection()
	}
	n.mu.Unlock()
	go n.receive()
	go n.applyCommitted()
	serveClients(n.serve)
}

func (n *Node) serve(r Request) (string, error) {
	switch r.Method {
	case "snapshot":
		n.applying.Lock()
		defer n.applying.Unlock()
		return "", n.takeSnapshot()
	case "stepdown":
		return "", n.stepDown()
	case "inspect":
		return n.inspect()
	}
	if method := featureMethods[r.Method]; method != nil {
		return n.serveFeature(method, r)
	}
	return n.app.Serve(r)
}

// Leads returns the current term, and reports whether this machine believes that it leads in it.
func (n *Node) Leads() (term int, ok bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.log.ballot.Term, n.role == leader
}

// Propose has the leader append a request to the log, and returns what Apply makes of it on this machine.
func (n *Node) Propose(r Request) (string, error) { return n.propose(r, anyTerm) }

// ProposeIn is like Propose, but returns ErrNotLeader unless this machine leads in that term.
func (n *Node) ProposeIn(term int, r Request) (string, error) { return n.propose(r, term) }

// Sync returns when this machine has applied every request that was committed before the call.
func (n *Node) Sync() error {
	_, err := n.Propose(Request{Method: barrier})
	return err
}

const anyTerm = -1

func (n *Node) propose(r Request, term int) (string, error) {
	r.ID, r.Origin = rand.Uint64(), n.Name
	done := make(chan result, 1)
	if err := n.submit(r, term, done); err != nil {
		return "", err
	}
	timeout := time.AfterFunc(proposeTimeout, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.answer(r.ID, result{err: ErrTimeout})
	})
	defer timeout.Stop()
	outcome := <-done
	return outcome.text, outcome.err
}

func (n *Node) submit(r Request, term int, done chan result) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	switch {
	case term != anyTerm && (n.role != leader || n.log.ballot.Term != term):
		return ErrNotLeader
	case n.leader == "":
		return ErrNoLeader
	case n.role == leader:
		n.replicate(r)
	default:
		n.send(n.leader, message{Kind: forward, Request: &r})
	}
	n.waiting[r.ID] = done
	return nil
}

// answer ends a proposal, if this machine still waits for it. The caller holds n.mu.
func (n *Node) answer(id uint64, r result) {
	if done := n.waiting[id]; done != nil {
		delete(n.waiting, id)
		done <- r
	}
}
