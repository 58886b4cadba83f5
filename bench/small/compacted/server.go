package compacted

import (
	"errors"
	"strconv"
	"sync"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

var errCompacted = errors.New("the revision is compacted")

// A key has a value for each of its revisions, which count from 1.
type key struct {
	Compacted int   // the revisions up to this one are gone
	Values    []int // of the later ones
}

func (k *key) revision() int { return k.Compacted + len(k.Values) }

type server struct {
	node *kit.Node
	mu   sync.Mutex
	keys map[string]*key
}

// Main runs one machine.
func Main(node *kit.Node) { node.Run(&server{node: node, keys: map[string]*key{}}) }

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.keys[name] != nil
}

func (s *server) Serve(r kit.Request) (string, error) {
	if r.Method != "get" {
		return s.node.Propose(r)
	}
	if err := s.node.Sync(); err != nil {
		return "", err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if k := s.keys[r.Name()]; k != nil {
		return k.read(r)
	}
	return "", kit.ErrNotFound
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k := s.keys[r.Name()]
	switch {
	case r.Method == "create" && k != nil:
		return "", kit.ErrExists
	case r.Method == "create":
		s.keys[r.Name()] = &key{Values: []int{0}}
	case k == nil:
		return "", kit.ErrNotFound
	case r.Method == "delete":
		delete(s.keys, r.Name())
	case r.Method == "put":
		k.Values = append(k.Values, r.Int("value"))
	case r.Method == "compact":
		return "", k.compact(r.Int("keep"))
	case r.Method == "txn":
		return s.txn(k, r)
	}
	return "", nil
}

// compact drops all revisions but the latest ones.
func (k *key) compact(keep int) error {
	drop := len(k.Values) - keep
	if drop <= 0 {
		return errCompacted
	}
	k.Compacted, k.Values = k.Compacted+drop, k.Values[drop:]
	return nil
}

// txn compares, reads and writes a key in one step.
func (s *server) txn(k *key, r kit.Request) (answer string, err error) {
	latest := k.Values[len(k.Values)-1]
	if r.Has("ifValue") && r.Int("ifValue") != latest || r.Has("ifRevision") && r.Int("ifRevision") != k.revision() {
		return "", errors.New("the comparison fails")
	}
	if r.Int("revision") > k.revision() {
		return "", errors.New("the revision is in the future")
	}
	if s.node.Fixed && k.isCompacted(r) {
		return "", errCompacted
	}
	// The other machines have no use for the answer.
	if r.Origin == s.node.Name {
		if answer, err = k.read(r); err != nil {
			return "", err
		}
	}
	switch r.Args["then"] {
	case "increment":
		k.Values = append(k.Values, latest+1)
	case "reset":
		k.Values = append(k.Values, 0)
	}
	return answer, nil
}

func (k *key) isCompacted(r kit.Request) bool {
	return r.Has("revision") && r.Int("revision") <= k.Compacted
}

// read returns the value at the revision that a request names, or the latest.
func (k *key) read(r kit.Request) (string, error) {
	revision := k.revision()
	if r.Has("revision") {
		revision = r.Int("revision")
	}
	switch {
	case k.isCompacted(r):
		return "", errCompacted
	case revision > k.revision():
		return "", errors.New("the revision is in the future")
	case r.Args["only"] == "count":
		return "1", nil
	case r.Args["only"] == "revision":
		return strconv.Itoa(revision), nil
	}
	return strconv.Itoa(k.Values[revision-k.Compacted-1]), nil
}

func (s *server) State() any { return s.keys }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.keys)
	snapshot.Decode(&s.keys)
}
