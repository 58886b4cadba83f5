package roles

import (
	"errors"
	"fmt"
	"strconv"
	"sync"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

var (
	errCycle     = errors.New("the role would inherit from itself")
	errUnchanged = errors.New("the role is like that already")
)

// rights has a bit for each right.
type rights uint

type role struct {
	Own       rights
	Parent    string // may name a role that has been deleted, which gives no rights
	Suspended bool   // the role has no rights, and passes none on
	Modified  int    // the revision of its last change
}

type state struct {
	Revision int // the index of the last entry that has changed a role
	Roles    map[string]role
}

type server struct {
	node *kit.Node

	mu sync.Mutex
	state
	effective map[string]rights // of each role, with the inherited ones
}

// Main runs the server on a machine.
func Main(node *kit.Node) {
	node.Run(&server{node: node, state: state{Roles: map[string]role{}}, effective: map[string]rights{}})
}

func (s *server) Serve(r kit.Request) (string, error) {
	if r.Method != "check" && r.Method != "list" {
		return s.node.Propose(r)
	}
	if !r.Has("stale") {
		if err := s.node.Sync(); err != nil {
			return "", err
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.Method == "list" {
		return fmt.Sprintf("%d %v", s.Revision, s.effective), nil
	}
	granted, exists := s.effective[r.Name()]
	if !exists {
		return "", kit.ErrNotFound
	}
	return strconv.FormatBool(granted&rightOf(r) != 0), nil
}

// rightOf returns the right that a request names, if any.
func rightOf(r kit.Request) rights {
	if !r.Has("right") {
		return 0
	}
	return 1 << r.Int("right")
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	old, exists := s.Roles[r.Name()]
	switch {
	case r.Method == "create" && exists:
		return "", kit.ErrExists
	case r.Method != "create" && !exists:
		return "", kit.ErrNotFound
	case r.Method == "delete":
		s.delete(r.Name(), r.Index)
		return "", nil
	}
	changed, err := s.edit(old, r)
	if err != nil {
		return "", err
	}
	if exists && changed == old {
		return "", errUnchanged
	}
	s.store(r.Name(), changed, r.Index)
	return "", nil
}

// edit returns a role as a request would leave it.
func (s *server) edit(edited role, r kit.Request) (role, error) {
	if parent := r.Args["parent"]; parent != "" {
		if _, exists := s.Roles[parent]; !exists {
			return role{}, kit.ErrNotFound
		}
		if s.descends(parent, r.Name()) {
			return role{}, errCycle
		}
	}
	switch r.Method {
	case "create":
		edited.Own, edited.Parent = rightOf(r), r.Args["parent"]
	case "grant":
		edited.Own |= rightOf(r)
	case "revoke":
		edited.Own &^= rightOf(r)
	case "inherit":
		edited.Parent = r.Args["parent"]
	case "suspend":
		edited.Suspended = true
	case "resume":
		edited.Suspended = false
	default:
		return role{}, fmt.Errorf("there is no method %s", r.Method)
	}
	return edited, nil
}

func (s *server) store(name string, changed role, revision int) {
	changed.Modified, s.Revision = revision, revision
	s.Roles[name] = changed
	s.refresh(name)
}

func (s *server) delete(name string, revision int) {
	s.Revision = revision
	delete(s.Roles, name)
	s.refresh(name)
}

// descends reports whether a role is another, or one of its descendants.
func (s *server) descends(name, ancestor string) bool {
	for name != "" && name != ancestor {
		name = s.Roles[name].Parent
	}
	return name != ""
}

// resolve computes the effective rights of a role.
func (s *server) resolve(name string) rights {
	r, exists := s.Roles[name]
	if !exists || r.Suspended {
		return 0
	}
	return r.Own | s.resolve(r.Parent)
}

// refresh updates the effective rights that depend on a role.
func (s *server) refresh(name string) {
	delete(s.effective, name)
	for other := range s.Roles {
		if s.descends(other, name) {
			s.effective[other] = s.resolve(other)
		}
	}
}

func (s *server) State() any { return s.state }

// Restore resolves only what the snapshot changes, since checks wait meanwhile.
func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	old := s.Roles
	s.state = state{}
	snapshot.Decode(&s.state)
	for name := range old {
		if _, exists := s.Roles[name]; !exists {
			if s.node.Fixed {
				s.refresh(name)
			} else {
				delete(s.effective, name)
			}
		}
	}
	for name, r := range s.Roles {
		if r.Modified != old[name].Modified {
			s.refresh(name)
		}
	}
}

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, exists := s.Roles[name]
	return exists
}
