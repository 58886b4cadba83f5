package renew

import (
	"errors"
	"fmt"
	"strconv"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

var errExpired = errors.New("the lease has expired")

type lease struct {
	Name string
	ID   int // the index of the entry that granted it
	TTL  time.Duration
	Keys int

	// Only the leader keeps time.
	deadline time.Time
	expired  bool // it has proposed to end the lease
}

type state struct {
	Leases  map[string]*lease
	Expired map[string]int // the ID of the latest lease of each name that has expired
}

type server struct {
	node *kit.Node
	mu   sync.Mutex
	state
	term int // the latest in which this machine has led
}

// Main runs one machine.
func Main(node *kit.Node) {
	node.Run(&server{node: node, state: state{map[string]*lease{}, map[string]int{}}})
}

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.Leases[name] != nil
}

func (s *server) Serve(r kit.Request) (string, error) {
	if r.Method == "renew" {
		return s.renew(r.Name())
	}
	return s.node.Propose(r)
}

// renew gives a lease its whole TTL again, and returns its ID and that TTL.
func (s *server) renew(name string) (string, error) {
	term, _ := s.node.Leads()
	if _, err := s.node.ProposeIn(term, kit.Request{Method: "confirm"}); err != nil {
		return "", err
	}
	s.mu.Lock()
	l := s.Leases[name]
	live := l != nil && !l.expired
	s.mu.Unlock()
	if !live {
		return "", kit.ErrNotFound
	}
	answer := fmt.Sprintf("%d %d", l.ID, l.TTL)

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.node.Fixed && l.expired {
		return "", errExpired
	}
	s.extend(l)
	return answer, nil
}

// Lead extends every lease, since this machine does not know when the last leader did.
func (s *server) Lead(term int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.term = term
	for _, l := range s.Leases {
		l.expired = false
		s.extend(l)
	}
}

func (s *server) extend(l *lease) {
	l.deadline = time.Now().Add(l.TTL)
	term := s.term
	time.AfterFunc(l.TTL, func() {
		if s.expires(l, term) {
			// If this fails the machine no longer leads, and the lease is its successor's concern.
			s.node.ProposeIn(term, kit.Request{Method: "expire", Args: kit.Args{"name": l.Name, "id": strconv.Itoa(l.ID)}})
		}
	})
}

// expires reports whether a lease's time is up, and then refuses further renewals.
func (s *server) expires(l *lease, term int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if term != s.term || time.Now().Before(l.deadline) {
		return false
	}
	l.expired = true
	return true
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	l := s.Leases[r.Name()]
	switch {
	case r.Method == "confirm":
	case r.Method == "grant":
		return "", s.grant(r)
	case r.Method == "lastExpired":
		return strconv.Itoa(s.Expired[r.Name()]), nil
	case l == nil:
		return "", kit.ErrNotFound
	case r.Method == "attach":
		l.Keys++
	case r.Method == "revoke":
		delete(s.Leases, l.Name)
	case r.Method == "expire" && r.Int("id") == l.ID:
		delete(s.Leases, l.Name)
		s.Expired[l.Name] = l.ID
	}
	return "", nil
}

func (s *server) grant(r kit.Request) error {
	ttl, err := time.ParseDuration(r.Args["ttl"])
	if err != nil {
		return err
	}
	if s.Leases[r.Name()] != nil {
		return kit.ErrExists
	}
	l := &lease{Name: r.Name(), ID: r.Index, TTL: ttl}
	s.Leases[l.Name] = l
	if s.term > 0 {
		s.extend(l)
	}
	return nil
}

func (s *server) State() any { return s.state }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.state = state{}
	snapshot.Decode(&s.state)
}
