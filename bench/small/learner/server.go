package learner

import (
	"errors"
	"fmt"
	"sync"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

const maxLearners = 1

type member struct {
	Role   string // voter, learner, witness or observer
	Zone   int
	InSync bool
}

// A change is a request that has succeeded. The database has them all.
type change struct {
	Index        int
	Method, Name string
}

type server struct {
	node     *kit.Node
	database *kit.Journal[change]
	done     map[int]bool   // the entries that the database has
	removed  map[string]int // the last entry that has removed each member

	mu      sync.Mutex
	members map[string]*member
}

// Main runs one machine.
func Main(node *kit.Node) {
	database, changes := kit.OpenJournal[change]("database")
	s := &server{node: node, database: database, done: map[int]bool{}, removed: map[string]int{}, members: map[string]*member{}}
	for _, c := range changes {
		s.note(c)
	}
	node.Run(s)
}

func (s *server) note(c change) {
	s.done[c.Index] = true
	if c.Method == "remove" {
		s.removed[c.Name] = c.Index
	}
}

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.members[name] != nil
}

func (s *server) Serve(r kit.Request) (string, error) { return s.node.Propose(r) }

func (s *server) Apply(r kit.Request) (string, error) {
	if s.done[r.Index] {
		s.replay(r)
		return "", nil
	}
	if err := s.execute(r); err != nil {
		return "", err
	}
	c := change{r.Index, r.Method, r.Name()}
	s.database.Append(c)
	s.note(c)
	return "", nil
}

// replay repeats in memory a change that the database has from before a restart.
func (s *server) replay(r kit.Request) {
	if !s.node.Fixed && r.Method == "promote" && s.removed[r.Name()] > r.Index {
		return
	}
	if err := s.execute(r); err != nil {
		panic(fmt.Sprintf("the log does not replay: %v", err))
	}
}

func (s *server) execute(r kit.Request) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	m := s.members[r.Name()]
	switch {
	case r.Method == "add":
		return s.add(r)
	case m == nil:
		return kit.ErrNotFound
	case r.Method == "remove":
		delete(s.members, r.Name())
	case r.Method == "relocate":
		m.Zone = r.Int("zone")
	case m.Role != "learner":
		return errors.New("the member is no learner")
	case r.Method == "catchup":
		m.InSync = true
	case !m.InSync:
		return errors.New("the learner has not caught up")
	case r.Method == "promote":
		m.Role = "voter"
	}
	return nil
}

func (s *server) add(r kit.Request) error {
	if s.members[r.Name()] != nil {
		return kit.ErrExists
	}
	if r.Args["role"] == "learner" && s.learners() >= maxLearners {
		return errors.New("too many learners")
	}
	s.members[r.Name()] = &member{Role: r.Args["role"]}
	return nil
}

func (s *server) learners() (n int) {
	for _, m := range s.members {
		if m.Role == "learner" {
			n++
		}
	}
	return n
}

func (s *server) State() any { return s.members }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.members)
	snapshot.Decode(&s.members)
}
