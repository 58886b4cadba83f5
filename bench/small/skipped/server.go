package skipped

import (
	"errors"
	"slices"
	"sync"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

type stream struct {
	Created     int   // the index of the entry that created it
	First, Last int   // sequence numbers; all before First are purged
	Messages    []int // the sequence numbers that it still has
}

// A span is the sequence numbers from first to last.
type span struct{ first, last int }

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
	st := s.streams[r.Name()]
	switch {
	case r.Method == "create" && st != nil:
		return "", kit.ErrExists
	case r.Method == "create":
		s.streams[r.Name()] = &stream{Created: r.Index, First: 1}
	case st == nil:
		return "", kit.ErrNotFound
	case r.Method == "delete":
		delete(s.streams, r.Name())
	case r.Method == "publish":
		st.Last++
		st.Messages = append(st.Messages, st.Last)
	case r.Method == "purge":
		st.remove(span{st.First, st.Last})
		st.First = st.Last + 1
	case r.Method == "erase":
		return "", st.erase(r.Args["which"])
	}
	return "", nil
}

// erase deletes the oldest or the newest message.
func (st *stream) erase(which string) error {
	if len(st.Messages) == 0 {
		return errors.New("the stream is empty")
	}
	sequence := st.Messages[0]
	if which == "newest" {
		sequence = st.Messages[len(st.Messages)-1]
	}
	st.remove(span{sequence, sequence})
	return nil
}

func (st *stream) remove(gone span) {
	st.Messages = slices.DeleteFunc(st.Messages, func(sequence int) bool { return gone.first <= sequence && sequence <= gone.last })
	if len(st.Messages) == 0 {
		st.Messages = nil // so that all empty streams have one encoding
	}
}

// deleted returns the ranges between First and Last that have no message.
func (st *stream) deleted() (ranges []span) {
	next := st.First
	for _, sequence := range append(slices.Clone(st.Messages), st.Last+1) {
		if sequence > next {
			ranges = append(ranges, span{next, sequence - 1})
		}
		next = sequence + 1
	}
	return ranges
}

func (s *server) State() any { return s.streams }

func (s *server) Restore(snapshot kit.Snapshot) {
	var streams map[string]*stream
	snapshot.Decode(&streams)
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, theirs := range streams {
		if own := s.streams[name]; own != nil && own.Created == theirs.Created {
			s.catchUp(own, theirs)
			streams[name] = own
		}
	}
	s.streams = streams
}

// catchUp brings a stream up to the leader's version, and copies only the messages that it lacks.
func (s *server) catchUp(own, theirs *stream) {
	own.remove(span{own.First, theirs.First - 1})
	for _, gone := range theirs.deleted() {
		if s.node.Fixed {
			gone.last = min(gone.last, own.Last)
		}
		if gone.last <= own.Last {
			own.remove(gone)
		}
	}
	for _, sequence := range theirs.Messages {
		if sequence > own.Last {
			own.Messages = append(own.Messages, sequence)
		}
	}
	own.First, own.Last = theirs.First, theirs.Last
}
