// Package buckettest has a bucket in memory, for tests and simulations.
package buckettest

import (
	"bytes"
	"context"
	"io/fs"
	"maps"
	"path"
	"slices"
	"sync"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
)

// A Memory is a [bucket.Bucket] that counts its traffic. The zero value is empty.
type Memory struct {
	// Fail, if set, is called before each operation, which fails with its error.
	Fail func(op, key string) error

	mu      sync.Mutex
	objects map[string][]byte
	dirs    map[string]map[string]bool
	traffic Traffic
}

// Traffic is what the operations would cost with S3, without HTTP headers.
type Traffic struct {
	Requests int
	Up, Down int // bytes
}

// The size of a listing in S3's XML: its frame, and one entry without its key.
const (
	listFrame = 300
	listEntry = 200
)

// Traffic returns the traffic so far.
func (m *Memory) Traffic() Traffic {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.traffic
}

// Objects returns all objects by key.
func (m *Memory) Objects() map[string][]byte {
	m.mu.Lock()
	defer m.mu.Unlock()
	return maps.Clone(m.objects)
}

func (m *Memory) String() string { return "mem://" }

// do runs one request.
func (m *Memory) do(op, key string, f func() error) error {
	if m.Fail != nil {
		if err := m.Fail(op, key); err != nil {
			return err
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.objects == nil {
		m.objects, m.dirs = make(map[string][]byte), make(map[string]map[string]bool)
	}
	m.traffic.Requests++
	return f()
}

// Get implements [bucket.Bucket].
func (m *Memory) Get(_ context.Context, key string, limit int64) (data []byte, err error) {
	err = m.do("get", key, func() error {
		stored, ok := m.objects[key]
		if !ok {
			return fs.ErrNotExist
		}
		m.traffic.Down += len(stored)
		data, err = bucket.ReadAll(bytes.NewReader(stored), limit)
		return err
	})
	return data, err
}

// Put implements [bucket.Bucket].
func (m *Memory) Put(_ context.Context, key string, data []byte) error {
	return m.do("put", key, func() error {
		m.put(key, data)
		return nil
	})
}

// Create implements [bucket.Bucket].
func (m *Memory) Create(_ context.Context, key string, data []byte) error {
	return m.do("create", key, func() error {
		if _, ok := m.objects[key]; ok {
			return fs.ErrExist
		}
		m.put(key, data)
		return nil
	})
}

func (m *Memory) put(key string, data []byte) {
	m.traffic.Up += len(data)
	m.objects[key] = bytes.Clone(data)
	for ; key != "."; key = path.Dir(key) {
		dir := path.Dir(key)
		if m.dirs[dir] == nil {
			m.dirs[dir] = make(map[string]bool)
		}
		m.dirs[dir][path.Base(key)] = true
	}
}

// Delete implements [bucket.Bucket].
func (m *Memory) Delete(_ context.Context, key string) error {
	return m.do("delete", key, func() error {
		delete(m.objects, key)
		for ; key != "." && len(m.dirs[key]) == 0; key = path.Dir(key) {
			delete(m.dirs[path.Dir(key)], path.Base(key))
		}
		return nil
	})
}

// List implements [bucket.Bucket].
func (m *Memory) List(_ context.Context, dir string) (names []string, err error) {
	err = m.do("list", dir, func() error {
		names = slices.Sorted(maps.Keys(m.dirs[dir]))
		m.traffic.Down += listFrame
		for _, name := range names {
			m.traffic.Down += listEntry + len(dir) + len(name)
		}
		return nil
	})
	return names, err
}
