package p

import (
	"bytes"
	"container/list"
	"encoding/binary"
	"encoding/json/v2"
	"io"
	"log"
	"maps"
	"regexp"
	"sync"
	"sync/atomic"
	"time"
)

type registry struct {
	mu    sync.Mutex
	once  sync.Once
	names map[int]string
	n     int
}

func (r *registry) record(id int) { r.bump(); r.names[id] = "" }
func (r *registry) bump()         { r.n++ }
func (r *registry) Next() int     { return r.n + 1 }
func (r registry) with(n int)     { r.n = n }
func (r *registry) name(id int) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.once.Do(func() { r.names = map[int]string{} })
	return r.names[id]
}

type ids[T any] struct{ list []T }

func (s *ids[T]) keep(v T) { s.list = append(s.list, v) }

type Store interface {
	Put(int)
	Get() int
}

type lineLogger struct{ lines int }

func (l *lineLogger) print() { l.lines++ }

var (
	count   int
	raw     uint64
	last    atomic.Uint64
	table   = map[int]int{}
	items   []int
	array   [4]byte
	value   registry
	pointer = &registry{}
	all     []*registry
	generic ids[int]
	cache   sync.Map
	queue   = list.New()
	buffer  bytes.Buffer
	store   Store
	jobs    chan int
	lazy    map[int]int

	mu      sync.Mutex
	once    sync.Once
	pool    sync.Pool
	group   sync.WaitGroup
	pattern = regexp.MustCompile("a")
	std     = log.Default()
	own     = new(lineLogger)
	out     io.Writer
	order   binary.ByteOrder
	epoch   time.Time
)

func shared() *registry { return pointer }
func increment(p *int)  { *p++ }
func read(p *int) int   { return *p }

func writes() {
	count = 1                    // want count
	count++                      // want count
	increment(&count)            // want count
	atomic.AddUint64(&raw, 1)    // want raw
	last.Add(1)                  // want last
	table[1] = 2                 // want table
	delete(table, 1)             // want table
	items = append(items, 1)     // want items
	items[0]++                   // want items
	copy(array[:], "a")          // want array
	value.n = 1                  // want value
	value.record(1)              // want value
	pointer.bump()               // want pointer
	shared().bump()              // want pointer
	generic.keep(1)              // want generic
	cache.Store(1, 1)            // want cache
	queue.PushBack(1)            // want queue
	buffer.WriteString("")       // want buffer
	store.Put(1)                 // want store
	jobs <- 1                    // want jobs
	queue.Init()                 // want queue
	maps.Copy(table, lazy)       // want table
	order.PutUint16(array[:], 1) // want array
	alias := pointer
	alias.n++ // want pointer
	for _, r := range all {
		r.bump() // want all
	}
}

func writesOnce() {
	once.Do(func() { count = 1 }) // want count?
	once.Do(fill)
	if lazy == nil {
		lazy = map[int]int{} // want lazy?
	}
}

func fill()      { fillAt(0) }
func fillAt(int) { items[0] = 1 } // want items?

func (r *registry) forget[K any]() { r.n = 0 }

func otherForms(text []byte) {
	json.Unmarshal(text, pointer, json.Deterministic(true)) // want pointer
	pointer.forget[int]()                                   // want pointer
	for count = range 3 {                                   // want count
	}
}

func reads() {
	_ = read(&count) + table[1] + pointer.Next() + store.Get() + int(last.Load())
	_ = pointer.name(1)
	value.with(1)
	cache.Load(1)
	mu.Lock()
	pool.Put(pool.Get())
	group.Add(1)
	pattern.ReplaceAll(nil, nil)
	std.SetFlags(0)
	own.print()
	out.Write(nil)
	order.PutUint16(nil, 1)
	epoch.Add(time.Second)
	number := count
	number++
	fresh := items
	fresh = make([]int, 1)
	fresh[0] = number
}
