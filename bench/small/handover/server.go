package handover

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

// A phase is how far the source of a move has got.
type phase int32

const (
	idle phase = iota
	staging
	copying
	releasing
	resuming
	retiring
	rollingBack
)

var phaseNames = []string{"idle", "staging", "copying", "releasing", "resuming", "retiring", "rollingBack"}

func (p phase) String() string { return phaseNames[p] }

// The files of a shard. The log has only the names of the shards.
func served(shard string) string     { return shard + ".served" }
func retired(shard string) string    { return shard + ".retired" }
func intent(shard, to string) string { return shard + ".to-" + to }

// workTime is how long it takes to copy a shard, or to open or close one.
const workTime = 3 * time.Millisecond

type server struct {
	node   *kit.Node
	moving sync.Mutex // is held during a move, and while a shard is adopted
	phase  atomic.Int32

	mu     sync.Mutex
	shards map[string]bool
	staged map[string]bool // what other machines have begun to move here
}

// Main runs one machine.
func Main(node *kit.Node) {
	s := &server{node: node, shards: map[string]bool{}, staged: map[string]bool{}}
	for _, shard := range []string{"n0", "n1", "n2"} {
		s.recover(shard)
	}
	node.Run(s)
}

// recover resumes the move of a shard, if a crash has interrupted one.
func (s *server) recover(shard string) {
	for _, to := range s.node.Machines {
		if kit.Exists(intent(shard, to)) {
			s.moving.Lock() // a machine has one move at a time, so this does not wait
			go s.resume(shard, to)
			return
		}
	}
	if kit.Exists(retired(shard)) {
		panic("a retired shard has no destination")
	}
}

func (s *server) enter(p phase) { s.phase.Store(int32(p)) }

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.shards[name]
}

func (s *server) Serve(r kit.Request) (string, error) {
	switch r.Method {
	case "create":
		_, err := s.node.Propose(r)
		if err == nil {
			kit.Create(served(r.Name()))
		}
		return "", err
	case "status":
		return phase(s.phase.Load()).String(), nil
	case "move":
		return "", s.move(r.Name(), r.Args["to"])
	}
	if s.receive(r.Method, r.Name()) {
		return "yes", nil
	}
	return "no", nil
}

// receive is the destination's part of a move.
func (s *server) receive(method, shard string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case method == "stage":
		s.staged[shard] = true
		return true
	case method == "isStaged":
		return s.staged[shard]
	case !s.staged[shard] || !s.moving.TryLock():
		return false
	}
	defer s.moving.Unlock()
	kit.Create(served(shard))
	return true
}

// move gives a shard to another machine. If it fails, both may have the shard, but never neither.
func (s *server) move(shard, to string) error {
	if !s.moving.TryLock() {
		return errors.New("another shard is moving")
	}
	defer s.finish()
	if to == s.node.Name || !kit.Exists(served(shard)) {
		return errors.New("the shard is not here, or is there already")
	}
	args := kit.Args{"name": shard}
	kit.Create(intent(shard, to))
	defer kit.Remove(intent(shard, to))
	s.enter(staging)
	if _, err := kit.Ask(to, "stage", args); err != nil {
		return err
	}
	s.enter(copying)
	time.Sleep(workTime)
	if answer, _ := kit.Ask(to, "adopt", args); answer != "yes" {
		return errors.New("the destination has not confirmed the move")
	}
	s.enter(releasing)
	kit.Remove(served(shard))
	return nil
}

func (s *server) finish() {
	s.enter(idle)
	s.moving.Unlock()
}

// resume ends an interrupted move. The destination's copy may be ahead, so the source stops serving its own first.
func (s *server) resume(shard, to string) {
	defer s.finish()
	s.enter(resuming)
	if !kit.Exists(retired(shard)) {
		if !kit.Exists(served(shard)) || !insist(to, "isStaged", shard) {
			kit.Remove(intent(shard, to))
			return
		}
		kit.Rename(served(shard), retired(shard))
	}
	s.enter(retiring)
	time.Sleep(workTime)
	if !insist(to, "adopt", shard) {
		s.rollBack(shard, to)
		return
	}
	kit.Remove(retired(shard))
	kit.Remove(intent(shard, to))
}

// rollBack serves a retired shard again.
func (s *server) rollBack(shard, to string) {
	s.enter(rollingBack)
	if s.node.Fixed {
		defer kit.Remove(intent(shard, to))
	} else {
		kit.Remove(intent(shard, to))
	}
	time.Sleep(workTime)
	kit.Rename(retired(shard), served(shard))
}

// insist asks a machine until it answers, and reports whether it says yes.
func insist(machine, method, shard string) bool {
	for {
		answer, err := kit.Ask(machine, method, kit.Args{"name": shard})
		if err == nil {
			return answer == "yes"
		}
		time.Sleep(100 * time.Millisecond)
	}
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.shards[r.Name()] {
		return "", kit.ErrExists
	}
	s.shards[r.Name()] = true
	return "", nil
}

func (s *server) State() any { return s.shards }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	snapshot.Decode(&s.shards)
}
