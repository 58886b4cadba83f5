package placement

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

const (
	capacity = 3                      // of a store, in shards
	workTime = 300 * time.Millisecond // of each phase but steady
)

var (
	errNoRoom   = errors.New("the store is full or cordoned")
	errThere    = errors.New("the shard is on that store, or on its way there")
	errBusy     = errors.New("the shard is busy")
	errNoMove   = errors.New("there is no move to cancel")
	errOutdated = errors.New("the job is over")
)

// A phase is what the leader is doing with a shard.
type phase int

const (
	steady     phase = iota
	copying          // to the target
	verifying        // what an earlier leader has copied; this cannot be interrupted
	discarding       // the copy on the target
)

type shard struct {
	Phase  phase
	Job    int    // the index of the entry that began the phase
	Home   string // the store that serves the shard
	Target string // of the move, unless the shard is steady
	Next   string // the target of a move that waits for this one
}

type state struct {
	Shards   map[string]*shard
	Used     map[string]int // of each store, the room that is taken or reserved
	Cordoned map[string]bool
}

type server struct {
	node *kit.Node

	mu sync.Mutex
	state
	term int // in which this process was last elected
}

// Main runs the server on a machine.
func Main(node *kit.Node) {
	node.Run(&server{node: node, state: state{map[string]*shard{}, map[string]int{}, map[string]bool{}}})
}

func (s *server) Serve(r kit.Request) (string, error) {
	if r.Method != "moving" {
		return s.node.Propose(r)
	}
	if err := s.node.Sync(); err != nil {
		return "", err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	moving := 0
	for _, sh := range s.Shards {
		if sh.Phase != steady {
			moving++
		}
	}
	return strconv.Itoa(moving), nil
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	store := r.Args["store"]
	switch r.Method {
	case "create":
		return "", s.create(r.Name(), store)
	case "cordon":
		s.Cordoned[store] = !r.Has("lift")
		return "", nil
	}
	sh := s.Shards[r.Name()]
	switch {
	case sh == nil:
		return "", kit.ErrNotFound
	case r.Has("job") && r.Int("job") != sh.Job:
		return "", errOutdated
	}
	switch r.Method {
	case "move":
		return "", s.move(sh, store, r)
	case "cancel":
		return "", s.cancel(sh, r)
	case "drop":
		return "", s.drop(sh, r.Name())
	case "verify":
		s.enter(sh, verifying, r)
	case "finish":
		s.finish(sh, r)
	default:
		return "", fmt.Errorf("there is no method %s", r.Method)
	}
	return "", nil
}

func (s *server) create(name, store string) error {
	if s.Shards[name] != nil {
		return kit.ErrExists
	}
	if err := s.reserve(store); err != nil {
		return err
	}
	s.Shards[name] = &shard{Home: store}
	return nil
}

func (s *server) drop(sh *shard, name string) error {
	if sh.Phase != steady {
		return errBusy
	}
	s.release(sh.Home)
	delete(s.Shards, name)
	return nil
}

// move begins a move, or redirects the one that is under way.
func (s *server) move(sh *shard, store string, r kit.Request) error {
	switch {
	case store == sh.Home || store == sh.Target:
		return errThere
	case sh.Phase == discarding || sh.Next != "":
		return errBusy
	}
	if err := s.reserve(store); err != nil {
		return err
	}
	switch sh.Phase {
	case verifying:
		sh.Next = store
		return nil
	case copying:
		s.release(sh.Target)
	}
	sh.Target = store
	s.enter(sh, copying, r)
	return nil
}

// cancel ends the move that was asked for last.
func (s *server) cancel(sh *shard, r kit.Request) error {
	switch {
	case sh.Next != "":
		if s.node.Fixed {
			s.release(sh.Next)
		}
		sh.Next = ""
	case sh.Phase == copying:
		s.enter(sh, discarding, r)
	case sh.Phase == verifying:
		return errBusy
	default:
		return errNoMove
	}
	return nil
}

// finish ends a phase whose work the leader has done.
func (s *server) finish(sh *shard, r kit.Request) {
	if sh.Phase == discarding {
		s.release(sh.Target)
	} else {
		s.release(sh.Home)
		sh.Home = sh.Target
	}
	sh.Target, sh.Next = sh.Next, ""
	if sh.Target == "" {
		s.enter(sh, steady, r)
	} else {
		s.enter(sh, copying, r)
	}
}

func (s *server) reserve(store string) error {
	if s.Cordoned[store] || s.Used[store] == capacity {
		return errNoRoom
	}
	s.Used[store]++
	return nil
}

func (s *server) release(store string) { s.Used[store]-- }

// enter begins a phase, and on the leader its work.
func (s *server) enter(sh *shard, p phase, r kit.Request) {
	sh.Phase, sh.Job = p, r.Index
	if term, leads := s.node.Leads(); p != steady && leads && term == s.term {
		go s.report(term, workTime, "finish", r.Name(), sh.Job)
	}
}

// Lead takes over the jobs of earlier leaders.
func (s *server) Lead(term int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.term = term
	for _, name := range slices.Sorted(maps.Keys(s.Shards)) {
		switch sh := s.Shards[name]; sh.Phase {
		case copying:
			go s.report(term, 0, "verify", name, sh.Job)
		case verifying, discarding:
			go s.report(term, workTime, "finish", name, sh.Job)
		}
	}
}

// report proposes the next step of a job after some work, until it is applied or the term is over.
func (s *server) report(term int, work time.Duration, method, name string, job int) {
	time.Sleep(work)
	step := kit.Request{Method: method, Args: kit.Args{"name": name, "job": strconv.Itoa(job)}}
	for {
		if _, err := s.node.ProposeIn(term, step); !errors.Is(err, kit.ErrTimeout) {
			return
		}
	}
}

func (s *server) State() any { return s.state }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.state = state{}
	snapshot.Decode(&s.state)
}

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.Shards[name] != nil
}
