package volumes

import (
	"errors"
	"fmt"
	"maps"
	"strconv"
	"sync"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

const (
	slots = 3 // of a volume

	// collectAt is the number of blocks at which a write first frees the unused ones.
	collectAt = 32
)

var (
	errNotSaved = errors.New("the volume has not been saved")
	errNoUndo   = errors.New("the volume has not been rolled back")
	errEmpty    = errors.New("the slot is empty")
)

// An image has the ID of the block in each slot, or 0. An image that is nil does not exist.
type image []int

type volume struct {
	Current image
	Saved   image // by save
	Undo    image // what the last rollback has replaced
}

type state struct {
	Volumes map[string]*volume
	Blocks  map[int]int // the data, by ID; a block never changes
}

type server struct {
	node *kit.Node

	mu sync.Mutex
	state
	refs map[int]int // how many images have each block
}

// Main runs the server on a machine.
func Main(node *kit.Node) {
	node.Run(&server{node: node, state: state{map[string]*volume{}, map[int]int{}}, refs: map[int]int{}})
}

func (s *server) Serve(r kit.Request) (string, error) {
	if r.Method != "read" {
		return s.node.Propose(r)
	}
	if err := s.node.Sync(); err != nil {
		return "", err
	}
	return s.read(r.Name(), r.Int("slot"), r.Has("saved"))
}

func (s *server) read(name string, slot int, saved bool) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	v := s.Volumes[name]
	if v == nil {
		return "", kit.ErrNotFound
	}
	from := v.Current
	if saved {
		from = v.Saved
	}
	switch {
	case from == nil:
		return "", errNotSaved
	case from[slot] == 0:
		return "", errEmpty
	}
	return strconv.Itoa(s.Blocks[from[slot]]), nil
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch r.Method {
	case "create":
		return "", s.create(r.Name(), r.Args["from"])
	case "collect":
		s.collect()
		return "", nil
	}
	v := s.Volumes[r.Name()]
	if v == nil {
		return "", kit.ErrNotFound
	}
	switch r.Method {
	case "write":
		s.write(v, r.Int("slot"), r.Index, r.Int("value"))
	case "discard":
		return "", s.discard(v, r.Int("slot"))
	case "save":
		s.assign(&v.Saved, v.Current)
	case "rollback":
		return "", s.rollback(v)
	case "undo":
		return "", s.undo(v)
	case "drop":
		s.assign(&v.Current, nil)
		s.assign(&v.Saved, nil)
		s.assign(&v.Undo, nil)
		delete(s.Volumes, r.Name())
	default:
		return "", fmt.Errorf("there is no method %s", r.Method)
	}
	return "", nil
}

// create makes a volume, which is empty or a clone of another.
func (s *server) create(name, from string) error {
	if s.Volumes[name] != nil {
		return kit.ErrExists
	}
	content := make(image, slots)
	if from != "" {
		if s.Volumes[from] == nil {
			return kit.ErrNotFound
		}
		content = s.Volumes[from].Current
	}
	s.Volumes[name] = &volume{}
	s.assign(&s.Volumes[name].Current, content)
	return nil
}

func (s *server) write(v *volume, slot, id, data int) {
	if len(s.Blocks) >= collectAt {
		s.collect()
	}
	s.Blocks[id] = data
	s.count(-1, v.Current)
	v.Current[slot] = id
	s.count(+1, v.Current)
}

func (s *server) discard(v *volume, slot int) error {
	if v.Current[slot] == 0 {
		return errEmpty
	}
	s.refs[v.Current[slot]]--
	v.Current[slot] = 0
	return nil
}

func (s *server) rollback(v *volume) error {
	if v.Saved == nil {
		return errNotSaved
	}
	s.assign(&v.Undo, v.Current)
	s.assign(&v.Current, v.Saved)
	return nil
}

func (s *server) undo(v *volume) error {
	if v.Undo == nil {
		return errNoUndo
	}
	s.assign(&v.Current, v.Undo)
	s.assign(&v.Undo, nil)
	return nil
}

// assign replaces an image by a copy of another.
func (s *server) assign(to *image, from image) {
	s.count(+1, from)
	s.count(-1, *to)
	*to = append(image(nil), from...)
}

// count adds to the references of each block of an image.
func (s *server) count(delta int, blocks image) {
	for _, id := range blocks {
		if id != 0 {
			s.refs[id] += delta
		}
	}
}

// collect frees the blocks that no image has.
func (s *server) collect() {
	maps.DeleteFunc(s.refs, func(_, n int) bool { return n == 0 })
	maps.DeleteFunc(s.Blocks, func(id, _ int) bool { return s.refs[id] == 0 })
}

func (s *server) State() any { return s.state }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.state, s.refs = state{}, map[int]int{}
	snapshot.Decode(&s.state)
	for _, v := range s.Volumes {
		s.count(+1, v.Current)
		s.count(+1, v.Saved)
		if s.node.Fixed {
			s.count(+1, v.Undo)
		}
	}
	s.collect()
}

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.Volumes[name] != nil
}
