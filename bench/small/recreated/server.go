package recreated

import (
	"errors"
	"sync"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

type stream struct {
	Created  int // the index of the entry that created it
	Sealed   bool
	Messages []int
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

func (s *server) Serve(r kit.Request) (string, error) { return s.node.Propose(r) }

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.Method == "create" {
		return "", s.create(r)
	}
	st := s.streams[r.Name()]
	switch {
	case st == nil:
		return "", kit.ErrNotFound
	case r.Method == "delete":
		delete(s.streams, r.Name())
	case st.Sealed:
		return "", errors.New("the stream is sealed")
	case r.Method == "seal":
		st.Sealed = true
	case r.Method == "publish":
		st.Messages = append(st.Messages, r.Index)
	}
	return "", nil
}

func (s *server) create(r kit.Request) error {
	if s.streams[r.Name()] != nil {
		return kit.ErrExists
	}
	s.streams[r.Name()] = &stream{Created: r.Index}
	return nil
}

func (s *server) State() any { return s.streams }

func (s *server) Restore(snapshot kit.Snapshot) {
	var streams map[string]*stream
	snapshot.Decode(&streams)
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, theirs := range streams {
		if own := s.streams[name]; own != nil {
			s.catchUp(own, theirs)
		}
	}
	s.streams = streams
}

// catchUp puts the messages that this machine has stored already into the leader's version of a
// stream. A stream only grows, so they are its first ones.
func (s *server) catchUp(own, theirs *stream) {
	if s.node.Fixed && own.Created != theirs.Created {
		return
	}
	missing := theirs.Messages[min(len(own.Messages), len(theirs.Messages)):]
	theirs.Messages = append(own.Messages, missing...)
}
