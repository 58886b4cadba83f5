package p

import (
	"expvar"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
)

type registry struct {
	mu    sync.Mutex
	names map[int]string
}

func newRegistry() *registry        { return &registry{names: map[int]string{}} }
func (r *registry) record(id int)   { r.names[id] = "" }
func (r *registry) has(id int) bool { return r.names[id] != "" }

func fromEnvironment() *registry { return &registry{names: map[int]string{0: os.Getenv("NAME")}} }

func counter() func() int {
	n := 0
	return func() int { n++; return n }
}

func adder(n int) func(int) int { return func(m int) int { return m + n } }

type lazySalt struct {
	once sync.Once
	salt int
}

func (l *lazySalt) get() int {
	l.once.Do(func() { l.salt = rand.Int() })
	return l.salt
}

type lazy struct {
	once    sync.Once
	compute func() int
	value   int
}

func (l *lazy) get() int {
	l.once.Do(func() { l.value = l.compute() })
	return l.value
}

var (
	lastID   int                 // want copied
	requests atomic.Int64        // want initialized, unread
	seen     = map[int]bool{}    // want copied
	global   = newRegistry()     // want initialized
	kept     = newRegistry()     // want initialized
	outer    = fromEnvironment() // want copied
	first    = newRegistry()     // want constant
	alias    = first             // want shared
	none     = newRegistry()     // want shared
	next     = counter()         // want initialized
	plusOne  = adder(1)          // want constant
	names    = []string{"a"}     // want constant
	squares  [8]int              // want constant

	salt      = sync.OnceValue(rand.Int)                            // want initialized, drawn
	fromRng   = sync.OnceValue(func() int { return rng.Int() })     // want initialized, drawn
	rng       = rand.New(rand.NewPCG(rand.Uint64(), 0))             // want constant
	wrapped   = &lazy{compute: rand.Int}                            // want initialized, drawn
	nested    = struct{ salt func() int }{sync.OnceValue(rand.Int)} // want initialized, drawn
	mu        sync.Mutex                                            // want initialized
	primes    = sync.OnceValue(func() []int { return nil })         // want constant
	inField   lazySalt                                              // want initialized, drawn
	tableOnce sync.Once                                             // want constant
	table     []int                                                 // want constant
	selfOnce  sync.Once                                             // want initialized, drawn
	self      int                                                   // want copied
	instance  *registry                                             // want initialized, drawn
	cacheOnce sync.Once                                             // want initialized
	cache     map[int]int                                           // want copied
	published sync.Once                                             // want shared, drawn
	started   sync.Once                                             // want initialized
	jobs      = make(chan int)                                      // want initialized
	earlyJobs = make(chan int)                                      // want shared
)

func init() {
	fillSquares()
	go func() { <-earlyJobs }()
}

func fillSquares() { squares[2] = 4 }

type node struct{ registry *registry }

func use(id int) []any {
	mu.Lock()
	defer mu.Unlock()
	lastID++
	requests.Add(1)
	seen[id] = true
	global.record(id)
	outer.record(id)
	alias.record(id)
	tableOnce.Do(func() { table = rand.New(rand.NewPCG(1, 2)).Perm(3) })
	selfOnce.Do(func() { self = id })
	cacheOnce.Do(func() { cache = map[int]int{} })
	cache[id]++
	published.Do(func() { expvar.NewInt("salt").Set(rand.Int64()) })
	started.Do(func() { go func() { <-jobs }() })
	jobs <- id
	earlyJobs <- id
	return []any{
		lastID, seen[0], node{kept}, node{none}.registry == none, first.has(id), next(), plusOne(id), names[0], squares[id],
		salt(), fromRng(), wrapped.get(), nested.salt(), primes(), inField.get(), table[0], self, cache[0],
	}
}

func singleton(name string) *registry {
	if instance == nil {
		instance = &registry{names: map[int]string{0: name}}
	}
	return instance
}
