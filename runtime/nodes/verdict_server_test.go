//go:build go1.27

package nodes

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// Node 0 has a log, which a goroutine writes in batches. The backups keep theirs in memory, and ask for what they lack.
// The correct protocol does much that could fool the world: its check takes a lock that is delayed during syncs and
// callbacks, it counts its messages without a lock, and it relies on the order of links if they promise one.
var serverFamily = family{
	name:     "server",
	survives: everyFault | DiskError,
	describe: harnessOf(func(c *Cluster[*server, serverMessage], v variant) {
		c.Goroutines = true
		if v.keepsOrder() {
			c.Faults &^= Reordering | Duplication
		}
		c.Start = v.startServer
		c.Op("write", (*server).write)
		c.Op("ticket", (*server).drawTicket)
		c.Op("snapshot", (*server).snapshot)
		c.Always("the servers are consistent", func(up []*server) (err error) {
			for _, s := range up {
				err = errors.Join(err, s.check())
			}
			return err
		})
		c.Progress("write")
		c.Answers("write")
		c.Durable()
	}),
	bugs: []bug{
		{name: countsBatchOnce, check: "all nodes decide the same"},
		{name: splitsCriticalSection, check: "all nodes agree"},
		{name: overlapsSnapshots, check: "the servers are consistent"},
		{name: ignoresCallbackError, check: "all nodes decide the same"},
		{name: ignoresDiskError, check: "all nodes decide the same"},
		{name: missingSync, check: "all nodes decide the same"},
		{name: renamesBeforeSync, check: "all nodes decide the same"},
	},
}

const (
	countsBatchOnce       bugName = "counts a batch once"
	splitsCriticalSection bugName = "splits a critical section"
	overlapsSnapshots     bugName = "overlaps snapshots"
	ignoresCallbackError  bugName = "ignores the error of a callback"
	ignoresDiskError      bugName = "ignores the error of a disk"
	renamesBeforeSync     bugName = "renames before the sync"
)

func (v variant) keepsOrder() bool { return v.seed%2 == 0 }

func (v variant) usesDir() bool {
	return v.seed/2%2 == 0 || v.bug == ignoresDiskError || v.bug == renamesBeforeSync
}

// A serverMessage has the values from a slot on. Without values it asks for them.
type serverMessage struct {
	from         int
	life, number uint64 // of the sender's process, and among its messages
	slot         int
	values       []uint64
}

type server struct {
	variant
	env       *Env[serverMessage]
	life      uint64
	sent      uint64 // has no lock
	inbox     chan serverMessage
	proposals chan uint64
	store     func(values []uint64) error

	mu        sync.RWMutex
	log       []uint64
	applied   int // equals len(log) while mu is free
	ticket    uint64
	saving    bool
	snapshots int // that are in progress
	broken    error
}

func (v variant) startServer(env *Env[serverMessage]) *server {
	s := &server{variant: v, env: env, life: rand.Uint64(), inbox: make(chan serverMessage, 4), proposals: make(chan uint64, 64)}
	switch {
	case env.ID != 0:
		env.Every(v.period, s.askForMore)
	case v.usesDir():
		s.apply(s.openDir())
	default:
		s.apply(s.openRecords())
	}
	go s.readInbox()
	go s.writeBatches()
	return s
}

func (s *server) openRecords() []uint64 {
	file := Open[uint64](s.env, "log")
	s.sync(file)
	s.store = func(values []uint64) error {
		for _, v := range values {
			file.Append(v)
		}
		s.sync(file)
		return nil
	}
	return file.Records()
}

// openDir writes the log anew, because after a failed sync it can be readable without being on the disk.
func (s *server) openDir() []uint64 {
	name := filepath.Join(s.env.Dir(), "log")
	data, err := os.ReadFile(name)
	if !errors.Is(err, fs.ErrNotExist) {
		s.exitOn(err)
	}
	values := decodeLog(data)
	file, err := os.Create(name + ".new")
	s.exitOn(err)
	s.store = func(values []uint64) error {
		_, err := file.Write(encodeLog(values))
		if err == nil && s.bug != missingSync {
			err = file.Sync()
		}
		return err
	}
	if s.bug == renamesBeforeSync {
		s.exitOn(os.Rename(file.Name(), name))
		s.exitOn(s.store(values))
	} else {
		s.exitOn(s.store(values))
		s.exitOn(os.Rename(file.Name(), name))
	}
	dir, err := os.Open(s.env.Dir())
	s.exitOn(err)
	s.exitOn(errors.Join(dir.Sync(), dir.Close()))
	return values
}

func (s *server) exitOn(err error) {
	if err != nil {
		s.env.Exit()
	}
}

func encodeLog(values []uint64) (data []byte) {
	for _, v := range values {
		data = binary.BigEndian.AppendUint64(data, v)
		data = binary.BigEndian.AppendUint32(data, crc32.ChecksumIEEE(data[len(data)-8:]))
	}
	return data
}

// decodeLog returns the values before the first torn record.
func decodeLog(data []byte) (values []uint64) {
	for ; len(data) >= 12 && crc32.ChecksumIEEE(data[:8]) == binary.BigEndian.Uint32(data[8:]); data = data[12:] {
		values = append(values, binary.BigEndian.Uint64(data))
	}
	return values
}

// apply appends values to the log. The caller has the lock, or is alone.
func (s *server) apply(values []uint64) {
	s.log = append(s.log, values...)
	s.env.MayStall("apply")
	for ; s.applied < len(s.log); s.applied++ {
		s.env.Decide(uint64(s.applied), s.log[s.applied])
	}
}

func (s *server) check() error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.applied != len(s.log) {
		return fmt.Errorf("%d of %d entries are applied", s.applied, len(s.log))
	}
	return s.broken
}

func (s *server) write(r Request) {
	if s.env.ID != 0 {
		s.env.Reject(r.ID)
		return
	}
	s.proposals <- r.ID
}

func (s *server) writeBatches() {
	for first := range s.proposals {
		batch := []uint64{first}
		for len(s.proposals) > 0 {
			batch = append(batch, <-s.proposals)
		}
		s.commit(batch)
	}
}

func (s *server) commit(batch []uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	stored := batch
	if s.bug == countsBatchOnce {
		stored = batch[:1]
	}
	if err := s.env.MayFail("store"); err != nil {
		if s.bug != ignoresCallbackError {
			for _, id := range batch {
				s.env.Reject(id)
			}
			return
		}
	} else if err := s.store(stored); s.bug != ignoresDiskError {
		s.exitOn(err)
	}
	s.apply(batch)
	for _, id := range batch {
		s.env.Answer(id, uint64(s.applied))
	}
}

func (s *server) send(to int, m serverMessage) {
	m.from = s.env.ID
	m.life = s.life
	m.number = s.sent
	s.env.Send(to, m)
	s.sent++
}

func (s *server) askForMore() {
	s.mu.RLock()
	slot := len(s.log)
	s.mu.RUnlock()
	s.send(0, serverMessage{slot: slot})
}

func (s *server) Receive(_ int, m serverMessage) {
	select {
	case s.inbox <- m:
	case <-time.After(s.timeout): // a server under load drops messages
	}
}

func (s *server) readInbox() {
	next := map[uint64]uint64{} // the least number of a message from each life
	for m := range s.inbox {
		s.mu.Lock()
		if s.keepsOrder() && m.number < next[m.life] {
			s.broken = fmt.Errorf("message %d comes after %d", m.number, next[m.life]-1)
		}
		next[m.life] = m.number + 1
		switch {
		case m.values == nil && m.slot < len(s.log):
			s.send(m.from, serverMessage{slot: m.slot, values: s.log[m.slot:]})
		case m.values != nil && m.slot == len(s.log):
			s.apply(m.values)
		}
		s.mu.Unlock()
	}
}

func (s *server) drawTicket(r Request) {
	s.mu.Lock()
	ticket := s.ticket
	if s.bug == splitsCriticalSection {
		s.mu.Unlock()
		s.mu.Lock()
	}
	s.ticket = ticket + 1
	s.mu.Unlock()
	s.env.Agree("the owner of ticket", [2]uint64{s.life, ticket}, r.ID)
}

func (s *server) snapshot(Request) {
	if s.saving {
		return
	}
	s.saving = s.bug != overlapsSnapshots
	s.snapshots++
	if s.snapshots > 1 {
		s.broken = errors.New("two snapshots are in progress")
	}
	s.env.MayStall("save")
	s.snapshots--
	s.saving = false
}
