package cluster

import (
	"container/list"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/fork"
)

// A shelf keeps a runner's snapshots by key. When they exceed a limit it closes the least
// recently used, but never the last one: that is no more than a run takes.
//
// Snapshots share most of their pages, so their sizes do not add up. The shelf adds what only a
// new one has and subtracts what only a closed one had. Now and then it measures them all.
type shelf struct {
	limit, used fork.Size // Processes and Files count against the limit's Processes together
	processes   int
	unmeasured  int // changes since all were measured

	order list.List // of *shelved, the most recently used first
	byKey map[string]*list.Element

	living map[*snapshot]bool // also those that are not on the shelf
	taken  int

	disabled error // why no run may become a snapshot
	refused  error // why the latest could not
	failed   error // the first error of closing one, which close returns
}

type shelved struct {
	key string
	shelvable
}

// A shelvable is a snapshot.
type shelvable interface {
	Memory() (own, proportional fork.Size)
	Processes() int
	close() error
}

// remeasure is the least number of changes between two measurements of all snapshots.
const remeasure = 16

// maxFrozen bounds the processes of a shelf, as containers limit their number.
const maxFrozen = 512

// newShelf returns the shelf of a runner. The files of all workers' snapshots may take half of
// the free space where runs are made, which is 64 MB in a default Docker container.
func (r *runner) newShelf(config wire.Config) *shelf {
	s := emptyShelf(fork.Size{Processes: wire.DefaultSnapshotMemory})
	if config.SnapshotMemory > 0 {
		s.limit.Processes = config.SnapshotMemory
	}
	room, err := fork.Room(filepath.Dir(string(r.folder)))
	if s.limit.Files = room / 2; config.Workers > 1 {
		s.limit.Files /= int64(config.Workers)
	}
	switch {
	case config.NoSnapshots:
		s.disabled = fork.Refuse("they are switched off")
	case r.OneProcess:
		s.disabled = fork.Refuse("the machines share a process")
	case err != nil:
		s.disabled = fork.Refuse("%v", err)
	}
	return s
}

func emptyShelf(limit fork.Size) *shelf {
	return &shelf{limit: limit, byKey: map[string]*list.Element{}, living: map[*snapshot]bool{}}
}

// off returns why there are no snapshots, or why the latest was refused, or "".
func (s *shelf) off() string {
	for _, err := range []error{s.disabled, s.refused} {
		if err != nil {
			return strings.TrimPrefix(err.Error(), errNoFork.Error()+": ")
		}
	}
	return ""
}

// get returns the snapshot with a key, or nil. It is valid until the next put or drop.
func (s *shelf) get(key string) *snapshot {
	found, _ := s.use(key).(*snapshot)
	return found
}

func (s *shelf) use(key string) shelvable {
	e := s.byKey[key]
	if e == nil {
		return nil
	}
	s.order.MoveToFront(e)
	return e.Value.(*shelved).shelvable
}

// put gives a snapshot to the shelf, in place of any other with the key.
func (s *shelf) put(key string, item shelvable) {
	s.drop(key)
	s.byKey[key] = s.order.PushFront(&shelved{key, item})
	s.account(item, 1)
	if s.unmeasured > s.order.Len()/2+remeasure {
		s.measure()
	}
	for s.order.Len() > 1 && s.full() {
		s.drop(s.order.Back().Value.(*shelved).key)
	}
}

func (s *shelf) full() bool {
	return s.used.Processes+s.used.Files > s.limit.Processes || s.used.Files > s.limit.Files || s.processes > maxFrozen
}

// drop closes the snapshot with a key, if there is one.
func (s *shelf) drop(key string) {
	e := s.byKey[key]
	if e == nil {
		return
	}
	delete(s.byKey, key)
	item := s.order.Remove(e).(*shelved)
	s.account(item, -1)
	if err := item.close(); s.failed == nil {
		s.failed = err
	}
}

func (s *shelf) account(item shelvable, sign int64) {
	own, _ := item.Memory()
	s.used.Processes += sign * own.Processes
	s.used.Files += sign * own.Files
	s.processes += int(sign) * item.Processes()
	s.unmeasured++
}

// measure corrects the sum, which drifts when pages are shared with a run in progress.
func (s *shelf) measure() {
	s.used.Processes, s.unmeasured = 0, 0
	for e := s.order.Front(); e != nil; e = e.Next() {
		_, share := e.Value.(*shelved).Memory()
		s.used.Processes += share.Processes
	}
}

// cpu returns the time that living snapshots have used, which getrusage does not count yet.
func (s *shelf) cpu() (sum time.Duration) {
	for frozen := range s.living {
		sum += frozen.CPU()
	}
	return sum
}

// close ends all snapshots.
func (s *shelf) close() error {
	for frozen := range s.living {
		s.failed = also(s.failed, frozen.close())
	}
	s.order.Init()
	s.byKey, s.used, s.processes = map[string]*list.Element{}, fork.Size{}, 0
	return s.failed
}
