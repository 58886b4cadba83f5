package p

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
)

type counter struct{ n int }

func (c *counter) Get() int { c.n++; return c.n }

type getter interface{ Get() int }

type holder struct{ c *counter }

type outer struct{ counter }

type box[T any] struct{ list []T }

func (b *box[T]) Get() int { b.list = append(b.list, *new(T)); return len(b.list) }

type color struct{ name string }

type codec interface{ Name() string }

type plainCodec struct{ name string }

func (c *plainCodec) Name() string { c.name = "plain"; return c.name }

type failure struct{ text string }

func (f *failure) Error() string { f.text = "failed"; return f.text }

type key struct{ name string }

func (k *key) rename() { k.name = "" }

type lazy struct {
	once sync.Once
	n    int
}

func (l *lazy) Get() int { l.once.Do(func() { l.n = 1 }); return l.n }

func newCounters(n int) (list []*counter) {
	for range n {
		list = append(list, new(counter))
	}
	return list
}

func fromEnvironment() *counter { return &counter{len(os.Getenv("N"))} }

// Nodes may change these.
var (
	onceValue = sync.OnceValue(func() *counter { return &counter{} })    // want initialized
	inStruct  = holder{&counter{}}                                       // want initialized
	method    = (&counter{}).Get                                         // want initialized
	sent      = &counter{}                                               // want initialized
	inContext = context.WithValue(context.Background(), "k", &counter{}) // want initialized
	behind    = getter(&counter{})                                       // want initialized
	embedded  = getter(&outer{})                                         // want initialized
	generic   = getter(&box[int]{})                                      // want initialized
	inMap     = map[string]getter{"a": &counter{}}                       // want initialized
	inSlice   = []getter{&counter{}}                                     // want initialized
	buffer    = make([]byte, 8)                                          // want initialized
	decoded   struct{ N int }                                            // want initialized
	scanned   int                                                        // want copied
	array     [8]byte                                                    // want copied
	receiver  counter                                                    // want copied
)

// These are only read, or have to stay.
var (
	numbers    = []byte{1, 2}                                                // want constant
	prefix     = []byte("key")                                               // want constant
	red        = struct{ c *color }{&color{"red"}}                           // want constant
	compared   = codec(&plainCodec{})                                        // want constant
	errPlain   = errors.New("plain")                                         // want constant
	errOwn     = error(&failure{})                                           // want constant
	contextKey = any(&key{})                                                 // want constant
	registered = getter(&counter{})                                          // want constant
	looped     = sync.OnceValue(func() []*counter { return newCounters(9) }) // want constant
	long       = make([]byte, 1<<20)                                         // want constant
	large      [1024]byte                                                    // want constant
	withOnce   = getter(&lazy{})                                             // want constant
	unknown    = sync.OnceValue(fromEnvironment)                             // want constant
	readOnce   sync.Once                                                     // want constant
	readByOnce [8]byte                                                       // want constant
	tableOnce  sync.Once                                                     // want constant
	table      map[string][]string                                           // want constant
	group      sync.WaitGroup                                                // want constant
)

// A sync.Once that decodes a variable runs again for each node that has its own.
var (
	configOnce sync.Once // want initialized
	config     counter   // want initialized
)

var registry = map[string]getter{}

func init() { registry["first"] = registered }

func fill(r io.Reader) { io.ReadFull(r, readByOnce[:]) }

func use(ctx context.Context, r io.Reader, data []byte, c codec, counters chan *counter) []any {
	data[0] = 0
	counters <- sent
	h := inStruct
	json.Unmarshal(data, &decoded)
	fmt.Sscan("1", &scanned)
	io.ReadFull(r, buffer)
	io.ReadFull(r, array[:])
	io.ReadFull(r, long)
	io.ReadFull(r, large[:])
	get := receiver.Get
	g, _ := inMap["a"]
	for _, g := range inSlice {
		g.Get()
	}
	for range numbers {
	}
	readOnce.Do(func() { fill(os.Stdin) })
	fill(r)
	configOnce.Do(func() { json.Unmarshal([]byte("{}"), &config) })
	tableOnce.Do(func() { json.Unmarshal([]byte("{}"), &table) })
	alias := compared
	return []any{
		onceValue().Get(), h.c.Get(), method(), inContext.Value("k").(*counter).Get(), behind.Get(), embedded.Get(),
		generic.Get(), g.Get(), get(), decoded.N, scanned, numbers[0], len(numbers), prefix, red, c == alias, errPlain,
		errOwn, ctx.Value(contextKey), registered.Get(), registry, looped(), withOnce.Get(), unknown(), &group,
	}
}
