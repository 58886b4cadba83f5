package nodes

import (
	"encoding/json"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/seaweedfs/raft"
)

// A network connects the servers of a plain test, and is their raft.Transporter.
type network struct {
	t       *testing.T
	mu      sync.Mutex
	servers map[string]raft.Server
	away    []string

	// filter reports whether a request goes on to its receiver. It is called with mu held.
	filter func(to string, r *raft.AppendEntriesRequest) bool
}

func newNetwork(t *testing.T) *network { return &network{t: t, servers: map[string]raft.Server{}} }

// found returns a network of three servers, of which a leads.
func found(t *testing.T) (n *network, a, b, c raft.Server) {
	n = newNetwork(t)
	a = n.start("a", t.TempDir(), "b", "c")
	b = n.start("b", t.TempDir(), "a", "c")
	c = n.start("c", t.TempDir(), "a", "b")
	n.do(a, &raft.DefaultJoinCommand{Name: "a"})
	time.Sleep(time.Second)
	return n, a, b, c
}

func (n *network) start(name, dir string, peers ...string) raft.Server {
	time.Sleep(time.Millisecond) // the library seeds its timeouts with the time
	must(os.MkdirAll(dir+"/snapshot", 0o700))
	s, err := raft.NewServer(name, dir, n, &list{}, nil, "")
	must(err)
	s.SetElectionTimeout(time.Second)
	s.SetHeartbeatInterval(300 * time.Millisecond)
	must(s.LoadSnapshot())
	must(s.Init())
	for _, peer := range peers {
		must(s.AddPeer(peer, ""))
	}
	must(s.Start())
	n.t.Cleanup(s.Stop)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.servers[name] = s
	return s
}

// isolate cuts off these servers, and connects the others.
func (n *network) isolate(names ...string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.away = names
}

func (n *network) setFilter(filter func(string, *raft.AppendEntriesRequest) bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.filter = filter
}

func (n *network) do(s raft.Server, command raft.Command) {
	n.t.Helper()
	if _, err := s.Do(command); err != nil {
		n.t.Fatalf("%s on %s: %v", command.CommandName(), s.Name(), err)
	}
}

// leader waits until one of the servers leads.
func (n *network) leader(servers ...raft.Server) raft.Server {
	n.t.Helper()
	for range 60 {
		time.Sleep(time.Second)
		for _, s := range servers {
			if s.State() == raft.Leader {
				return s
			}
		}
	}
	n.t.Fatal("no leader is elected")
	return nil
}

// send returns nil if the request is lost, as a transporter does after a timeout.
func send[R, T any, M message[T]](n *network, from raft.Server, to *raft.Peer, request M, serve func(raft.Server, M) *R) *R {
	request = wired(request)
	n.mu.Lock()
	receiver := n.servers[to.Name]
	passes := !slices.Contains(n.away, from.Name()) && !slices.Contains(n.away, to.Name)
	if r, ok := any(request).(*raft.AppendEntriesRequest); ok && passes && n.filter != nil {
		passes = n.filter(to.Name, r)
	}
	n.mu.Unlock()
	if !passes {
		return nil
	}
	return serve(receiver, request)
}

func (n *network) SendVoteRequest(s raft.Server, to *raft.Peer, r *raft.RequestVoteRequest) *raft.RequestVoteResponse {
	return send(n, s, to, r, raft.Server.RequestVote)
}

func (n *network) SendAppendEntriesRequest(s raft.Server, to *raft.Peer, r *raft.AppendEntriesRequest) *raft.AppendEntriesResponse {
	return send(n, s, to, r, raft.Server.AppendEntries)
}

func (n *network) SendSnapshotRequest(s raft.Server, to *raft.Peer, r *raft.SnapshotRequest) *raft.SnapshotResponse {
	return send(n, s, to, r, raft.Server.RequestSnapshot)
}

func (n *network) SendSnapshotRecoveryRequest(s raft.Server, to *raft.Peer, r *raft.SnapshotRecoveryRequest) *raft.SnapshotRecoveryResponse {
	return send(n, s, to, r, raft.Server.SnapshotRecoveryRequest)
}

// A list is the state machine of a plain test.
type list struct {
	delay  time.Duration // before Save
	mu     sync.Mutex
	values []int
}

func listOf(s raft.Server) *list { return s.StateMachine().(*list) }

func (l *list) get() []int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.values)
}

func (l *list) Save() ([]byte, error) {
	time.Sleep(l.delay)
	return json.Marshal(l.get())
}

func (l *list) Recovery(snapshot []byte) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return json.Unmarshal(snapshot, &l.values)
}

// An add is a command that appends to the list.
type add struct{ Value int }

func init()                      { raft.RegisterCommand(&add{}) }
func (*add) CommandName() string { return "add" }

func (a *add) Apply(c raft.Context) (any, error) {
	l := listOf(c.Server())
	l.mu.Lock()
	defer l.mu.Unlock()
	l.values = append(l.values, a.Value)
	return nil, nil
}
