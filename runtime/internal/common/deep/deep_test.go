//go:build go1.27

package deep

import (
	"container/list"
	"crypto/elliptic"
	"fmt"
	"io"
	"math/big"
	"math/rand"
	"net/netip"
	"reflect"
	"sync"
	"sync/atomic"
	"testing"
	"testing/quick"
	"time"
	"unsafe"
)

// message has the shape of a message of etcd/raft.
type message struct {
	kind                                   *int32
	to, from, term, logTerm, index, commit *uint64
	entries                                []*entry
	reject                                 *bool
	context                                []byte
	responses                              []*message
	sizeCache                              int32
}

type entry struct {
	term, index *uint64
	data        []byte
}

func newMessage() *message {
	n := func(x uint64) *uint64 { return &x }
	return &message{
		kind: new(int32(3)), to: n(1), from: n(2), term: n(3), logTerm: n(3), index: n(7), commit: n(6), reject: new(true),
		entries: []*entry{{term: n(3), index: n(8), data: []byte("x")}, {term: n(3), index: n(9)}},
		context: []byte{}, responses: nil,
	}
}

type block struct{ parents []*block }

func mustCopy[T any](t *testing.T, v T) T {
	t.Helper()
	copied, err := new(Copier).Copy(v)
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(v, copied) || Hash(v) != Hash(copied) || Shares(v, copied) {
		t.Errorf("copy of a %T: equal %v, same hash %v, shares %v",
			v, reflect.DeepEqual(v, copied), Hash(v) == Hash(copied), Shares(v, copied))
	}
	typed, _ := copied.(T)
	return typed
}

func TestCopy(t *testing.T) {
	loop := map[string]any{}
	loop["self"] = loop
	ring := []any{nil, 1}
	ring[0] = ring
	graph := &block{}
	for range 100 {
		graph = &block{[]*block{graph, graph}}
	}
	for _, v := range []any{
		nil, 1, "a", 2i, struct{}{}, &struct{}{}, newMessage(), *newMessage(), (*message)(nil), loop, ring, graph,
		[]int(nil), []string{}, map[int]int(nil), map[int]int{}, make([]byte, 5000), make([]struct{}, 3),
		[1]*int{new(1)}, struct{ p *int }{new(1)}, struct{ f func() }{}, time.Unix(1, 2),
		[]fmt.Stringer{big.NewInt(5), time.Second, nil}, map[any][]int{1: {1}, "b": nil},
	} {
		mustCopy(t, v)
	}
}

func TestRandomValues(t *testing.T) {
	type leaf struct {
		A int8
		B *[3]uint16
		C []byte
		D complex64
		E string
	}
	type tree struct {
		A map[string]*leaf
		B [2][]leaf
		C **leaf
		D map[int16]leaf
	}
	seen := map[uint64]bool{}
	isNew := func(v tree) bool {
		h := Hash(mustCopy(t, v))
		defer func() { seen[h] = true }()
		return !seen[h]
	}
	if err := quick.Check(isNew, &quick.Config{Rand: rand.New(rand.NewSource(1))}); err != nil {
		t.Error(err)
	}
}

func TestCopyKeepsIdentities(t *testing.T) {
	v := struct {
		err   error
		boxed any
		zone  *time.Location
		typ   reflect.Type
		addr  netip.Addr
		curve elliptic.Curve
	}{io.EOF, io.EOF, time.UTC, reflect.TypeFor[int](), netip.MustParseAddr("10.0.0.1"), elliptic.P256()}
	if mustCopy(t, v) != v {
		t.Error("the copy differs by ==")
	}
}

func TestCopyOfList(t *testing.T) {
	l := list.New()
	l.PushBack(1)
	if mustCopy(t, l).Front().Next() != nil {
		t.Error("the copy does not end after its only element")
	}
}

func TestCopyOfSynchronizedValue(t *testing.T) {
	type guarded struct {
		mu sync.Mutex
		p  atomic.Pointer[int]
	}
	v := new(guarded)
	v.mu.Lock()
	v.p.Store(new(7))
	copied, err := new(Copier).Copy(v)
	if err != nil {
		t.Fatal(err)
	}
	*v.p.Load() = 8
	if g := copied.(*guarded); !g.mu.TryLock() || *g.p.Load() != 7 {
		t.Error("the copy is locked, or has changed with the original")
	}
}

func TestAppendLeavesOtherCopiesAlone(t *testing.T) {
	copied := mustCopy(t, [][]int64{make([]int64, 1, 4), {2}})
	copied[0] = append(copied[0], 9)
	if copied[1][0] != 2 {
		t.Errorf("got %v", copied)
	}
}

func TestCopyError(t *testing.T) {
	type call struct{ args []any }
	for want, v := range map[string]any{
		"(*deep.call).args[1] has type chan int":   &call{[]any{1, make(chan int)}},
		"(map[int]func())[...] has type func()":    map[int]func(){1: func() {}},
		"(unsafe.Pointer) has type unsafe.Pointer": unsafe.Pointer(t),
	} {
		want += ", which cannot be copied"
		if _, err := new(Copier).Copy(v); err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestHash(t *testing.T) {
	type yes struct{}
	type no struct{}
	// The values of a row have the same hash, and no two rows do.
	rows := [][]any{
		{nil, (*int)(nil)}, {0}, {int8(-1), -1}, {uint8(255), 255, new(255)}, {"ab", []byte("ab")}, {"ab\x00"},
		{[]int(nil), []int{}, map[int]int(nil), map[int]int{}}, {[]int{0}}, {[]int{1, 2}, [2]int32{1, 2}}, {[]int{2, 1}},
		{[]string{"a", "b"}}, {[]string{"ab", ""}}, {yes{}, &yes{}}, {no{}}, {message{}, message{sizeCache: 4}},
		{map[int]int{1: 2, 3: 4}, map[int]int{3: 4, 1: 2}}, {map[int]int{1: 4, 3: 2}}, {io.EOF}, {io.ErrClosedPipe},
		{time.Unix(1, 0), time.Unix(1, 0).UTC()}, {time.Unix(1, 1)}, {reflect.TypeFor[yes]()}, {reflect.TypeFor[no]()},
	}
	seen := map[uint64]any{}
	for _, row := range rows {
		h := Hash(row[0])
		if other, ok := seen[h]; ok {
			t.Errorf("%#v and %#v have the same hash", other, row[0])
		}
		seen[h] = row[0]
		for _, v := range row {
			if Hash(v) != h {
				t.Errorf("%#v and %#v have different hashes", row[0], v)
			}
		}
	}
}

func TestHashDoesNotAllocate(t *testing.T) {
	m := newMessage()
	if n := testing.AllocsPerRun(10, func() { Hash(m) }); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestShares(t *testing.T) {
	s := []int{1, 2, 3}
	m := map[int]*int{1: &s[2]}
	for i, c := range []struct {
		a, b any
		want bool
	}{
		{s, s[1:], true}, {s[:1], s[1:], false}, {s, s[1:1], false}, {m, s, true}, {m, s[:2], false},
		{[1]any{m}, m, true}, {"a", "a", false}, {io.EOF, io.EOF, false}, {nil, nil, false},
	} {
		if Shares(c.a, c.b) != c.want || Shares(c.b, c.a) != c.want {
			t.Errorf("case %d: want %v", i, c.want)
		}
	}
}

func BenchmarkCopy(b *testing.B) {
	var c Copier
	m := newMessage()
	for b.Loop() {
		if _, err := c.Copy(m); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkHash(b *testing.B) {
	e := newMessage().entries[0]
	for b.Loop() {
		Hash(e)
	}
}
