package tables

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

var (
	errNoIndex   = errors.New("the table has no index")
	errCondition = errors.New("the row has another value")
	errSameKey   = errors.New("the keys are the same")
)

// A table maps keys to values.
type table struct {
	Rows  map[string]string
	Index map[string][]string // the sorted keys of each value; nil if the table has no index
}

type server struct {
	node *kit.Node

	mu     sync.Mutex
	tables map[string]*table
}

// Main runs the server on a machine.
func Main(node *kit.Node) { node.Run(&server{node: node, tables: map[string]*table{}}) }

func (s *server) Serve(r kit.Request) (string, error) {
	if r.Method != "get" && r.Method != "find" {
		return s.node.Propose(r)
	}
	if err := s.node.Sync(); err != nil {
		return "", err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.tables[r.Name()]
	switch {
	case t == nil:
		return "", kit.ErrNotFound
	case r.Method == "get":
		return t.get(r.Args["key"])
	case t.Index == nil:
		return "", errNoIndex
	}
	return strings.Join(t.Index[r.Args["value"]], " "), nil
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.Method == "create" {
		return "", s.create(r.Name(), r.Has("indexed"))
	}
	t := s.tables[r.Name()]
	if t == nil {
		return "", kit.ErrNotFound
	}
	switch r.Method {
	case "put":
		return "", s.put(t, r.Args["key"], r.Args["value"], r.Has("ifAbsent"))
	case "delete":
		return "", s.delete(t, r.Args["key"], r.Args["ifValue"])
	case "rename":
		return "", s.rename(t, r.Args["key"], r.Args["to"], r.Has("overwrite"))
	case "addIndex":
		return "", t.addIndex()
	case "dropIndex":
		return "", t.dropIndex()
	case "drop":
		delete(s.tables, r.Name())
		return "", nil
	}
	return "", fmt.Errorf("there is no method %s", r.Method)
}

func (s *server) create(name string, indexed bool) error {
	if s.tables[name] != nil {
		return kit.ErrExists
	}
	t := &table{Rows: map[string]string{}}
	s.tables[name] = t
	if indexed {
		return t.addIndex()
	}
	return nil
}

func (s *server) put(t *table, key, value string, ifAbsent bool) error {
	if _, exists := t.Rows[key]; exists {
		if ifAbsent {
			return kit.ErrExists
		}
		t.remove(key)
	}
	t.insert(key, value)
	return nil
}

func (s *server) delete(t *table, key, ifValue string) error {
	value, err := t.get(key)
	if err != nil {
		return err
	}
	if ifValue != "" && ifValue != value {
		return errCondition
	}
	t.remove(key)
	return nil
}

func (s *server) rename(t *table, from, to string, overwrite bool) error {
	value, err := t.get(from)
	if err != nil {
		return err
	}
	if from == to {
		return errSameKey
	}
	if _, exists := t.Rows[to]; exists {
		if !overwrite {
			return kit.ErrExists
		}
		if s.node.Fixed {
			t.remove(to)
		}
	}
	t.remove(from)
	t.insert(to, value)
	return nil
}

func (t *table) get(key string) (string, error) {
	value, exists := t.Rows[key]
	if !exists {
		return "", kit.ErrNotFound
	}
	return value, nil
}

func (t *table) insert(key, value string) {
	t.Rows[key] = value
	if t.Index == nil {
		return
	}
	if i, found := slices.BinarySearch(t.Index[value], key); !found {
		t.Index[value] = slices.Insert(t.Index[value], i, key)
	}
}

func (t *table) remove(key string) {
	value := t.Rows[key]
	delete(t.Rows, key)
	if t.Index == nil {
		return
	}
	t.Index[value] = slices.DeleteFunc(t.Index[value], func(k string) bool { return k == key })
	if len(t.Index[value]) == 0 {
		delete(t.Index, value)
	}
}

func (t *table) addIndex() error {
	if t.Index != nil {
		return kit.ErrExists
	}
	t.Index = map[string][]string{}
	for _, key := range slices.Sorted(maps.Keys(t.Rows)) {
		t.insert(key, t.Rows[key])
	}
	return nil
}

func (t *table) dropIndex() error {
	if t.Index == nil {
		return errNoIndex
	}
	t.Index = nil
	return nil
}

func (s *server) State() any { return s.tables }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.tables = nil
	snapshot.Decode(&s.tables)
}

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.tables[name] != nil
}
