package changelog

import (
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"sync"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

const (
	maxRecords   = 24 // of a log
	maxChecksums = 2  // that a machine computes at a time
)

var (
	errFull      = errors.New("the log is full")
	errNothing   = errors.New("there is nothing to remove")
	errBusy      = errors.New("too many checksums are being computed")
	errRewritten = errors.New("the log was rewritten meanwhile")
)

// A record sets a key. One without a value is a tombstone, which deletes the key.
type record struct{ Key, Value string }

type log struct {
	Epoch   int // the index of the entry that began this version of the log
	Sealed  bool
	Records []record
}

type server struct {
	node *kit.Node

	mu        sync.Mutex
	logs      map[string]*log
	checksums int // that are being computed
}

// Main runs the server on a machine.
func Main(node *kit.Node) { node.Run(&server{node: node, logs: map[string]*log{}}) }

func (s *server) Serve(r kit.Request) (string, error) {
	switch r.Method {
	case "latest":
		return s.latest(r.Name(), r.Args["key"])
	case "checksum":
		return s.checksum(r.Name())
	}
	return s.node.Propose(r)
}

// latest returns the value of a key.
func (s *server) latest(name, key string) (string, error) {
	if err := s.node.Sync(); err != nil {
		return "", err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	l := s.logs[name]
	if l == nil {
		return "", kit.ErrNotFound
	}
	for _, r := range slices.Backward(l.Records) {
		if r.Key == key {
			return r.Value, nil
		}
	}
	return "", kit.ErrNotFound
}

// checksum hashes this machine's copy of a log. Writers need not wait for most of the work.
func (s *server) checksum(name string) (string, error) {
	s.mu.Lock()
	l := s.logs[name]
	if l == nil {
		s.mu.Unlock()
		return "", kit.ErrNotFound
	}
	if s.checksums == maxChecksums {
		s.mu.Unlock()
		return "", errBusy
	}
	s.checksums++
	epoch, records := l.Epoch, slices.Clone(l.Records)
	s.mu.Unlock()
	sum := digest(0, records)
	return s.finishChecksum(name, epoch, len(records), sum)
}

// finishChecksum adds the records that follow those which a sum has.
func (s *server) finishChecksum(name string, epoch, hashed int, sum uint32) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.checksums--
	l := s.logs[name]
	if l == nil || l.Epoch != epoch {
		return "", errRewritten
	}
	return fmt.Sprintf("%08x", digest(sum, l.Records[hashed:])), nil
}

func digest(sum uint32, records []record) uint32 {
	for _, r := range records {
		sum = crc32.Update(sum, crc32.IEEETable, []byte(r.Key+"="+r.Value+"\n"))
	}
	return sum
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	l := s.logs[r.Name()]
	if r.Method == "create" {
		if l != nil {
			return "", kit.ErrExists
		}
		s.logs[r.Name()] = &log{Epoch: r.Index}
		return "", nil
	}
	if l == nil {
		return "", kit.ErrNotFound
	}
	switch r.Method {
	case "append":
		return "", s.append(l, record{r.Args["key"], r.Args["value"]})
	case "trim":
		return "", s.trim(l, r.Int("keep"), r.Index)
	case "compact":
		return "", s.compact(l, r.Has("tombstones"), r.Index)
	case "seal":
		l.Sealed = true
	case "drop":
		delete(s.logs, r.Name())
	default:
		return "", fmt.Errorf("there is no method %s", r.Method)
	}
	return "", nil
}

func (s *server) append(l *log, r record) error {
	if l.Sealed || len(l.Records) == maxRecords {
		return errFull
	}
	l.Records = append(l.Records, r)
	return nil
}

// trim removes all records but the newest.
func (s *server) trim(l *log, keep, index int) error {
	if len(l.Records) <= keep {
		return errNothing
	}
	l.Records = l.Records[len(l.Records)-keep:]
	l.Epoch = index
	return nil
}

// compact keeps only the newest record of each key. On request it removes the tombstones too.
func (s *server) compact(l *log, tombstones bool, index int) error {
	newest := map[string]int{}
	for i, r := range l.Records {
		newest[r.Key] = i
	}
	kept := []record{}
	for i, r := range l.Records {
		if newest[r.Key] == i && (r.Value != "" || !tombstones) {
			kept = append(kept, r)
		}
	}
	if len(kept) == len(l.Records) {
		return errNothing
	}
	l.Records = kept
	if s.node.Fixed {
		l.Epoch = index
	}
	return nil
}

func (s *server) State() any { return s.logs }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.logs = nil
	snapshot.Decode(&s.logs)
}

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.logs[name] != nil
}
