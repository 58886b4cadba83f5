package lastid

import (
	"errors"
	"slices"
	"sync"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

type message struct {
	Sequence    int
	Subject, ID string
}

type stream struct {
	Dedupe   bool // messages keep their IDs
	Limit    int  // of messages, or 0
	Messages []message
	Last     message

	Seen, Rejected int // publishes
	Stopped        bool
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
	st := s.streams[r.Name()]
	switch {
	case r.Method == "create" && st != nil:
		return "", kit.ErrExists
	case r.Method == "create":
		s.streams[r.Name()] = &stream{Dedupe: r.Args["dedupe"] == "on", Limit: r.Int("limit")}
	case st == nil:
		return "", kit.ErrNotFound
	case r.Method == "delete":
		delete(s.streams, r.Name())
	case r.Method == "purge":
		st.Messages = nil
	case r.Method == "publish":
		return "", s.publish(st, r)
	}
	return "", nil
}

func (s *server) publish(st *stream, r kit.Request) error {
	if st.Seen != st.Last.Sequence+st.Rejected {
		st.Stopped = true
		return errors.New("the stream has stopped: its sequence numbers do not match")
	}
	st.Seen++
	if err := st.admit(r); err != nil {
		st.Rejected++
		return err
	}
	if r.Has("expectID") && st.Last.ID != "" && r.Args["expectID"] != st.Last.ID {
		if s.node.Fixed {
			st.Rejected++
		}
		return errors.New("wrong last message ID")
	}
	st.store(r)
	return nil
}

// admit checks a publish against the messages that the stream has.
func (st *stream) admit(r kit.Request) error {
	switch {
	case r.Has("expectSequence") && r.Int("expectSequence") != st.Last.Sequence:
		return errors.New("wrong last sequence")
	case r.Has("expectSubject") && r.Args["expectSubject"] != st.Last.Subject:
		return errors.New("wrong last subject")
	case r.Has("id") && slices.ContainsFunc(st.Messages, func(m message) bool { return m.ID == r.Args["id"] }):
		return errors.New("duplicate message")
	case r.Args["discard"] == "new" && st.Limit > 0 && len(st.Messages) == st.Limit:
		return errors.New("the stream is full")
	}
	return nil
}

func (st *stream) store(r kit.Request) {
	st.Last = message{Sequence: st.Last.Sequence + 1, Subject: r.Args["subject"]}
	if st.Dedupe {
		st.Last.ID = r.Args["id"]
	}
	switch r.Args["rollup"] {
	case "all":
		st.Messages = nil
	case "subject":
		st.Messages = slices.DeleteFunc(st.Messages, func(m message) bool { return m.Subject == st.Last.Subject })
	}
	st.Messages = append(st.Messages, st.Last)
	if st.Limit > 0 && len(st.Messages) > st.Limit {
		st.Messages = st.Messages[1:]
	}
}

func (s *server) State() any { return s.streams }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.streams)
	snapshot.Decode(&s.streams)
}
