package defrag

import (
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

// A record is one write in the database. One without a name only says how far the database has got.
type record struct {
	Index   int
	Name    string `json:",omitempty"`
	Value   int    `json:",omitempty"`
	Deleted bool   `json:",omitempty"`
}

type state struct {
	Index int // of the last entry that has written
	Keys  map[string]int
}

// copyTime is how long it takes to copy a database.
const copyTime = 20 * time.Millisecond

type server struct {
	node *kit.Node

	mu sync.Mutex
	state
	database      *kit.Journal[record]
	writes        int // to the database, since the start
	defragmenting bool
	installing    bool
}

// Main runs one machine.
func Main(node *kit.Node) {
	database, records := kit.OpenJournal[record]("database")
	s := &server{node: node, database: database, state: state{Keys: map[string]int{}}}
	for _, r := range records {
		s.load(r)
	}
	node.Run(s)
}

func (s *server) load(r record) {
	s.Index = r.Index
	switch {
	case r.Deleted:
		delete(s.Keys, r.Name)
	case r.Name != "":
		s.Keys[r.Name] = r.Value
	}
}

// records returns the shortest database that has the present state.
func (s *server) records() []record {
	records := []record{{Index: s.Index}}
	for _, name := range slices.Sorted(maps.Keys(s.Keys)) {
		records = append(records, record{Index: s.Index, Name: name, Value: s.Keys[name]})
	}
	return records
}

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, ok := s.Keys[name]
	return ok
}

func (s *server) Serve(r kit.Request) (string, error) {
	if r.Method == "defragment" {
		return "", s.defragment()
	}
	return s.node.Propose(r)
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	value, exists := s.Keys[r.Name()]
	switch {
	case r.Index <= s.Index:
		return "", nil // the database has it from before a restart
	case r.Method == "create" && exists:
		return "", kit.ErrExists
	case r.Method != "create" && !exists:
		return "", kit.ErrNotFound
	}
	write := record{Index: r.Index, Name: r.Name(), Value: value + r.Int("by"), Deleted: r.Method == "delete"}
	s.database.Append(write)
	s.writes++
	s.load(write)
	return "", nil
}

// defragment rewrites this machine's database without the records that later ones have replaced.
func (s *server) defragment() error {
	s.mu.Lock()
	if s.defragmenting {
		s.mu.Unlock()
		return errors.New("a defragmentation is running")
	}
	s.defragmenting = true
	records, writes := s.records(), s.writes
	s.mu.Unlock()

	time.Sleep(copyTime)

	s.mu.Lock()
	defer s.mu.Unlock()
	s.defragmenting = false
	if s.writes != writes {
		return errors.New("the database has changed meanwhile")
	}
	s.database.Rewrite(records...)
	return nil
}

func (s *server) State() any { return s.state }

// Restore installs a leader's snapshot. The machine's own is never ahead of its database.
func (s *server) Restore(snapshot kit.Snapshot) {
	var theirs state
	snapshot.Decode(&theirs)
	if snapshot.Received && theirs.Index > s.Index {
		s.install(theirs)
	}
}

func (s *server) install(theirs state) {
	s.mu.Lock()
	s.installing = true
	s.mu.Unlock()

	time.Sleep(copyTime)

	s.mu.Lock()
	defer s.mu.Unlock()
	s.state, s.installing = theirs, false
	s.database.Rewrite(s.records()...)
	if s.node.Fixed {
		s.writes++
	}
}
