package batch

import (
	"errors"
	"strconv"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

type stream struct {
	Batches string // off, fast or atomic
	Last    int    // the latest sequence number
	Stored  int    // the number of messages

	staged map[uint64][]string // the atomic batches that this machine is receiving, by request
}

type server struct {
	node    *kit.Node
	mu      sync.Mutex
	streams map[string]*stream
}

// Main runs one machine.
func Main(node *kit.Node) { node.Run(&server{node: node, streams: map[string]*stream{}}) }

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.streams[name] != nil
}

func (s *server) Serve(r kit.Request) (string, error) {
	switch r.Method {
	case "publish":
		return s.append(r.Name(), 1, []string{"m"})
	case "batch":
		return s.batch(r)
	}
	return s.node.Propose(r)
}

func (s *server) batch(r kit.Request) (string, error) {
	s.mu.Lock()
	st := s.streams[r.Name()]
	if st == nil || st.Batches == "off" {
		s.mu.Unlock()
		return "", errors.New("no stream of that name takes batches")
	}
	size := r.Int("size")
	messages := strings.Fields(strings.Repeat("m ", size))
	if st.Batches == "fast" {
		s.mu.Unlock()
		return s.append(r.Name(), size, messages)
	}
	if st.staged == nil {
		st.staged = map[uint64][]string{}
	}
	st.staged[r.ID] = messages
	s.mu.Unlock()

	// The server's limits are checked without the lock, since a batch can be large.
	tooLarge := len(strings.Join(messages, "")) > maxBatchBytes

	s.mu.Lock()
	messages = st.staged[r.ID]
	delete(st.staged, r.ID)
	s.mu.Unlock()
	if s.node.Fixed && messages == nil {
		return "", errors.New("the batch was abandoned")
	}
	if tooLarge {
		return "", errors.New("the batch is too large")
	}
	return s.append(r.Name(), size, messages)
}

const maxBatchBytes = 3

// append proposes messages that take count sequence numbers.
func (s *server) append(name string, count int, messages []string) (string, error) {
	args := kit.Args{"name": name, "count": strconv.Itoa(count), "messages": strings.Join(messages, " ")}
	return s.node.Propose(kit.Request{Method: "append", Args: args})
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.streams[r.Name()]
	switch {
	case r.Method == "create" && st != nil:
		return "", kit.ErrExists
	case r.Method == "create":
		s.streams[r.Name()] = &stream{Batches: r.Args["batches"]}
	case st == nil:
		return "", kit.ErrNotFound
	case r.Method == "delete":
		delete(s.streams, r.Name())
	case r.Method == "update":
		st.update(r)
	case r.Method == "append":
		st.Last += r.Int("count")
		st.Stored += len(strings.Fields(r.Args["messages"]))
	}
	return "", nil
}

func (st *stream) update(r kit.Request) {
	st.Batches = r.Args["batches"]
	if st.Batches != "atomic" {
		st.staged = nil
	}
}

func (s *server) State() any { return s.streams }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.streams)
	snapshot.Decode(&s.streams)
}
