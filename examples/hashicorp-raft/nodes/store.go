package raftnode

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"io"
	"os"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A store is a raft.LogStore, StableStore and SnapshotStore. As in raft-boltdb, each write is atomic and synced.
type store struct {
	mu          sync.Mutex // held during a write
	file        *nodes.File[record]
	atomicVotes bool
	voteTerm    []pair // waits for its candidate, with atomicVotes

	log       []*raft.Log // by index; a snapshot can leave a gap
	values    map[string]pair
	snapshots []*snapshot // newest first
}

// A record is one write.
type record struct {
	entries     []*raft.Log
	first, last uint64 // the entries to delete
	pairs       []pair
	snapshot    *snapshot
}

type pair struct {
	key    string
	bytes  []byte
	number uint64
}

type snapshot struct {
	meta raft.SnapshotMeta
	data []byte
}

func openStore(env *nodes.Env[any], atomicVotes bool) *store {
	s := &store{file: nodes.Open[record](env, "raft"), atomicVotes: atomicVotes, values: map[string]pair{}}
	for _, r := range s.file.Records() {
		s.apply(r)
	}
	return s
}

func (s *store) write(r record) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.file.Append(r)
	s.file.Sync()
	s.apply(r)
	return nil
}

func (s *store) apply(r record) {
	s.log = slices.DeleteFunc(s.log, func(e *raft.Log) bool { return r.first <= e.Index && e.Index <= r.last })
	for _, e := range r.entries {
		if i, found := s.find(e.Index); found {
			s.log[i] = e
		} else {
			s.log = slices.Insert(s.log, i, e)
		}
	}
	for _, p := range r.pairs {
		s.values[p.key] = p
	}
	if r.snapshot != nil {
		s.snapshots = append(s.snapshots, r.snapshot)
		slices.SortFunc(s.snapshots, func(a, b *snapshot) int { return cmp.Compare(b.meta.Index, a.meta.Index) })
	}
}

func (s *store) find(index uint64) (int, bool) {
	return slices.BinarySearchFunc(s.log, index, func(e *raft.Log, index uint64) int { return cmp.Compare(e.Index, index) })
}

func (s *store) indexAt(i int) (uint64, error) {
	if len(s.log) == 0 {
		return 0, nil
	}
	return s.log[i].Index, nil
}

func (s *store) FirstIndex() (uint64, error)         { return s.indexAt(0) }
func (s *store) LastIndex() (uint64, error)          { return s.indexAt(len(s.log) - 1) }
func (s *store) StoreLog(e *raft.Log) error          { return s.StoreLogs([]*raft.Log{e}) }
func (s *store) StoreLogs(entries []*raft.Log) error { return s.write(record{entries: entries}) }
func (s *store) DeleteRange(first, last uint64) error {
	return s.write(record{first: first, last: last})
}

func (s *store) GetLog(index uint64, e *raft.Log) error {
	i, found := s.find(index)
	if !found {
		return raft.ErrLogNotFound
	}
	*e = *s.log[i]
	return nil
}

func (s *store) Get(key []byte) ([]byte, error)       { return s.values[string(key)].bytes, nil }
func (s *store) GetUint64(key []byte) (uint64, error) { return s.values[string(key)].number, nil }

// Set is called only with the candidate of a vote.
func (s *store) Set(key, value []byte) error {
	return s.write(record{pairs: append(s.voteTerm, pair{key: string(key), bytes: value})})
}

func (s *store) SetUint64(key []byte, value uint64) error {
	pairs := []pair{{key: string(key), number: value}}
	if s.atomicVotes && string(key) == "LastVoteTerm" {
		s.voteTerm = pairs
		return nil
	}
	return s.write(record{pairs: pairs})
}

func (s *store) List() (list []*raft.SnapshotMeta, _ error) {
	for _, snap := range s.snapshots {
		list = append(list, &snap.meta)
	}
	return list, nil
}

func (s *store) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	for _, snap := range s.snapshots {
		if snap.meta.ID == id {
			return &snap.meta, io.NopCloser(bytes.NewReader(snap.data)), nil
		}
	}
	return nil, nil, os.ErrNotExist
}

func (s *store) Create(version raft.SnapshotVersion, index, term uint64, c raft.Configuration, cIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	meta := raft.SnapshotMeta{Version: version, ID: rand.Text(), Index: index, Term: term, Configuration: c, ConfigurationIndex: cIndex}
	return &sink{store: s, meta: meta}, nil
}

// A sink is a snapshot that is being written.
type sink struct {
	bytes.Buffer
	store *store
	meta  raft.SnapshotMeta
}

func (s *sink) ID() string  { return s.meta.ID }
func (*sink) Cancel() error { return nil }

func (s *sink) Close() error {
	s.meta.Size = int64(s.Len())
	return s.store.write(record{snapshot: &snapshot{s.meta, s.Bytes()}})
}
