//go:build go1.27

package executor

import (
	"cmp"
	"container/list"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/fork"
	"github.com/ijongo/ijongo/runtime/tool/limits"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A snapshotCache keeps an executor's snapshots by key. When they exceed a limit it closes the least
// recently used, but never the last one: that is no more than a run takes.
//
// Snapshots share most of their pages, so their sizes do not add up. The cache adds what only a
// new one has and subtracts what only a closed one had. Now and then it measures them all.
type snapshotCache struct {
	limit, used fork.Size // Processes and Files count against the limit's Processes together
	processes   int
	unmeasured  int // changes since all were measured

	// The caches of all workers share what the host's limits leave, so none has a fixed part.
	free    func() limits.Amount
	reserve limits.Amount // for runs; the cache shrinks when less is free

	order list.List // of *cacheEntry, the most recently used first
	byKey map[string]*list.Element

	living map[*snapshot]bool // also those that are not in the cache
	taken  int

	disabled error // why no run may become a snapshot
	refused  error // why the latest could not
	failed   error // the first error of closing one, which close returns
}

type cacheEntry struct {
	key string
	cacheable
}

// A cacheable is a snapshot.
type cacheable interface {
	Memory() (own, proportional fork.Size)
	Processes() int
	close() error
}

// remeasure is the least number of changes between two measurements of all snapshots.
const remeasure = 16

// maxFrozen bounds the processes of a cache.
const maxFrozen = wire.MaxSnapshotProcesses

// newCache returns the cache of an executor. The files of all workers' snapshots may take half of
// the free space where runs are made.
func (e *Executor) newCache(config wire.Config) *snapshotCache {
	c := emptyCache(fork.Size{Processes: wire.DefaultSnapshotMemory})
	if config.SnapshotMemory > 0 {
		c.limit.Processes = config.SnapshotMemory
	}
	c.free = limits.Host().Free
	c.reserve = reserveOf(c.free())
	room, err := fork.Room(filepath.Dir(string(e.dir)))
	c.limit.Files = room / 2 / int64(max(config.Workers, 1))
	switch {
	case config.NoSnapshots:
		c.disabled = fork.Refuse("they are switched off")
	case e.OneProcess:
		c.disabled = fork.Refuse("the machines share a process")
	case err != nil:
		c.disabled = fork.Refuse("%v", err)
	}
	return c
}

// reserveOf returns the part of what is free at first that snapshots leave to runs: a third, and
// at least what a small cluster needs.
func reserveOf(free limits.Amount) limits.Amount {
	third := func(n, least int64) int64 {
		if n == limits.None {
			return 0
		}
		return max(n/3, least)
	}
	return limits.Amount{Memory: third(free.Memory, 128<<20), Tasks: third(free.Tasks, 32)}
}

// makeRoom closes snapshots until the host has its reserve, which grows with the run that is to
// become the next: a branch may copy all of it, and grow. It returns an error if that is not enough.
func (c *snapshotCache) makeRoom(next interface{ Memory() (own, _ fork.Size) }) error {
	if c.reserve.Memory > 0 {
		own, _ := next.Memory()
		c.reserve.Memory = max(c.reserve.Memory, 2*(own.Processes+own.Files))
	}
	for c.reserve != (limits.Amount{}) {
		free := c.free()
		if free.Min(c.reserve) == c.reserve {
			break
		}
		if c.order.Len() == 0 {
			return fork.Refuse("the host's limits leave only %v", free)
		}
		c.drop(c.order.Back().Value.(*cacheEntry).key)
	}
	return nil
}

func emptyCache(limit fork.Size) *snapshotCache {
	return &snapshotCache{limit: limit, byKey: map[string]*list.Element{}, living: map[*snapshot]bool{}}
}

// off returns why there are no snapshots, or why the latest was refused, or "".
func (c *snapshotCache) off() string {
	if err := cmp.Or(c.disabled, c.refused); err != nil {
		return strings.TrimPrefix(err.Error(), fork.ErrRefused.Error()+": ")
	}
	return ""
}

// get returns the snapshot with a key, or nil. It is valid until the next put or drop.
func (c *snapshotCache) get(key string) *snapshot {
	found, _ := c.use(key).(*snapshot)
	return found
}

func (c *snapshotCache) use(key string) cacheable {
	e := c.byKey[key]
	if e == nil {
		return nil
	}
	c.order.MoveToFront(e)
	return e.Value.(*cacheEntry).cacheable
}

// put gives a snapshot to the cache, in place of any other with the key.
func (c *snapshotCache) put(key string, item cacheable) {
	c.drop(key)
	c.byKey[key] = c.order.PushFront(&cacheEntry{key, item})
	c.account(item, 1)
	if c.unmeasured > c.order.Len()/2+remeasure {
		c.measure()
	}
	for c.order.Len() > 1 && c.full() {
		c.drop(c.order.Back().Value.(*cacheEntry).key)
	}
}

func (c *snapshotCache) full() bool {
	return c.used.Processes+c.used.Files > c.limit.Processes || c.used.Files > c.limit.Files || c.processes > maxFrozen
}

// drop closes the snapshot with a key, if there is one.
func (c *snapshotCache) drop(key string) {
	e := c.byKey[key]
	if e == nil {
		return
	}
	delete(c.byKey, key)
	item := c.order.Remove(e).(*cacheEntry)
	c.account(item, -1)
	if err := item.close(); c.failed == nil {
		c.failed = err
	}
}

func (c *snapshotCache) account(item cacheable, sign int64) {
	own, _ := item.Memory()
	c.used.Processes += sign * own.Processes
	c.used.Files += sign * own.Files
	c.processes += int(sign) * item.Processes()
	c.unmeasured++
}

// measure corrects the sum, which drifts when pages are shared with a run in progress.
func (c *snapshotCache) measure() {
	c.used.Processes, c.unmeasured = 0, 0
	for e := c.order.Front(); e != nil; e = e.Next() {
		_, share := e.Value.(*cacheEntry).Memory()
		c.used.Processes += share.Processes
	}
}

// cpu returns the time that living snapshots have used, which getrusage does not count yet.
func (c *snapshotCache) cpu() (sum time.Duration) {
	for frozen := range c.living {
		sum += frozen.CPU()
	}
	return sum
}

// close ends all snapshots.
func (c *snapshotCache) close() error {
	for frozen := range c.living {
		c.failed = also(c.failed, frozen.close())
	}
	c.order.Init()
	c.byKey, c.used, c.processes = map[string]*list.Element{}, fork.Size{}, 0
	return c.failed
}
