//go:build go1.27

package workload

import (
	"errors"
	"slices"
	"strings"
)

// A versionedStore is a multiversion store with optimistic transactions at some level. Other
// clients run between the operations of each.
type versionedStore struct {
	*fake
	level    Level
	commits  int
	versions map[string][]storedValue
	dirty    map[string]string // the latest write, committed or not
	lag      int               // transactions that are still stale after the faults
}

type storedValue struct {
	commit int
	value  string
}

func newVersionedStore(f *fake, level Level) *versionedStore {
	return &versionedStore{fake: f, level: level, versions: map[string][]storedValue{}, dirty: map[string]string{}, lag: 8}
}

// at returns the value of a key after some commits.
func (s *versionedStore) at(key string, snapshot int) (v storedValue) {
	for _, next := range s.versions[key] {
		if next.commit <= snapshot {
			v = next
		}
	}
	return v
}

func (s *versionedStore) snapshot(machine string) int {
	switch {
	case s.bug == "c stays behind" && machine == "c":
		return 0
	case s.level == StrongSnapshotIsolation || s.level == StrictSerializable || !s.faulty && s.lag == 0:
		return s.commits
	case !s.faulty:
		s.lag--
	}
	return s.commits - s.Intn(3)
}

// apply returns a value after the writes to its key.
func apply(value, key string, ops []*MicroOp) string {
	for _, o := range ops {
		if o.Key == key && o.Kind == OpAppend {
			value += " " + o.Value
		} else if o.Key == key && o.Kind == OpWrite {
			value = o.Value
		}
	}
	return value
}

func (s *versionedStore) transact(machine string, ops []*MicroOp) error {
	snapshot := s.snapshot(machine)
	for i, o := range ops {
		if s.yield(); s.level == ReadCommitted {
			snapshot = s.snapshot(machine)
		}
		value := apply(s.at(o.Key, snapshot).value, o.Key, ops[:i+1])
		switch {
		case o.Kind != OpRead:
			s.dirty[o.Key] = value
		case s.has("reads uncommitted"):
			o.Value = s.dirty[o.Key]
		case s.has("garbles"):
			o.Value = strings.ReplaceAll(value, "v", "\n")
		default:
			o.Value = value
		}
	}
	conflict := false
	err := s.request(func() {
		if conflict = s.conflicts(ops, snapshot); !conflict && !s.has("loses") {
			s.commit(ops)
		}
	})
	if err == nil && conflict {
		return Rejected(errors.New("conflict"))
	}
	return err
}

// conflicts reports whether a transaction that writes has used keys that have changed since its snapshot.
func (s *versionedStore) conflicts(ops []*MicroOp, snapshot int) bool {
	writes, changed := false, false
	for _, o := range ops {
		writes = writes || o.Kind != OpRead
		if o.Kind != OpRead || s.level >= Serializable {
			changed = changed || s.at(o.Key, s.commits).commit > snapshot && s.versions[o.Key] != nil
		}
	}
	return s.level != ReadCommitted && writes && changed
}

func (s *versionedStore) commit(ops []*MicroOp) {
	if s.has("applies twice") {
		ops = append(slices.Clip(ops), ops...)
	}
	before := s.commits
	for _, o := range ops {
		if o.Kind != OpRead {
			s.commits = before + 1
			s.versions[o.Key] = append(s.versions[o.Key], storedValue{s.commits, apply(s.at(o.Key, before).value, o.Key, ops)})
		}
	}
}
