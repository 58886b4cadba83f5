package life

import (
	"fmt"
	"math/rand"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A run writes a journal, in which each entry takes a second.
type run struct {
	wire.Journal
	now     time.Duration
	ids     map[string]uint64 // by machine and name
	lengths map[uint64]int64
	last    uint64
}

func newRun() *run { return &run{ids: map[string]uint64{}, lengths: map[uint64]int64{}} }

func (r *run) add(e wire.Entry) {
	r.now += time.Second
	if e.At = r.now; e.Data != nil {
		e.Size, e.Data = int64(len(e.Data)), []byte(strings.TrimRight(string(e.Data), "\x00"))
	}
	if e.Number == 0 {
		e.Number = len(r.Entries) + 1
	}
	r.Entries = append(r.Entries, e)
}

// begin adds an acknowledged value.
func (r *run) begin(text string, fate wire.Fate) {
	r.Values = append(r.Values, wire.Value{Text: text, Fate: fate, Began: r.now + 1, Result: wire.Succeeded, Reader: "a"})
}

// send sends some writes on a new connection, and returns that.
func (r *run) send(from, to string, writes ...string) (id uint64, size int64) {
	r.last++
	for _, w := range writes {
		r.add(wire.Entry{Kind: wire.EntrySend, Machine: from, Peer: to, ID: r.last, Data: []byte(w)})
		size += int64(len(w))
	}
	return r.last, size
}

// deliver is send for writes that are read.
func (r *run) deliver(from, to string, writes ...string) uint64 {
	id, size := r.send(from, to, writes...)
	r.add(wire.Entry{Kind: wire.EntryReceive, Machine: to, Peer: from, ID: id, Size: size})
	return id
}

// on adds an entry of a file of a, which it creates if need be.
func (r *run) on(name string, e wire.Entry) {
	if r.ids[name] == 0 {
		r.last++
		r.ids[name] = r.last
		r.Entries = append(r.Entries, wire.Entry{At: r.now, Kind: wire.EntryCreate, Machine: "a", ID: r.last, Name: name})
	}
	e.Machine, e.ID, e.Name = "a", r.ids[name], name
	r.add(e)
}

func (r *run) writeAt(name string, at int64, data string) {
	r.on(name, wire.Entry{Kind: wire.EntryWrite, Offset: at, Data: []byte(data)})
	r.lengths[r.ids[name]] = max(r.lengths[r.ids[name]], at+int64(len(data)))
}

func (r *run) write(name, data string) { r.writeAt(name, r.lengths[r.ids[name]], data) }
func (r *run) sync(name string)        { r.on(name, wire.Entry{Kind: wire.EntrySync, Size: 1<<63 - 1}) }
func (r *run) end(cause string)        { r.add(wire.Entry{Kind: wire.EntryEnd, Machine: "a", Note: cause}) }

func (r *run) change(kind wire.EntryKind, name, to string) {
	r.add(wire.Entry{Kind: kind, Machine: "a", Name: name, To: to})
	if kind == wire.EntryRename {
		r.ids[to] = r.ids[name]
	}
	delete(r.ids, name)
}

func (r *run) undo(kind wire.EntryKind, name, to string) {
	r.add(wire.Entry{Kind: wire.EntryUndo, Note: string(kind), Machine: "a", Name: name, To: to})
}

func (r *run) revert(name, left, err string) {
	r.on(name, wire.Entry{Kind: wire.EntryContents, Data: []byte(left)})
	r.on(name, wire.Entry{Kind: wire.EntryRevert, Offset: int64(len(left)), Err: err})
}

// An encoding is how a value looks in a message or file.
type encoding func(value string) string

func line(value string) string { return "add " + value + "\n" }

// noise is the encoding of a cipher.
func noise(value string) string {
	b := make([]byte, 80)
	rand.New(rand.NewSource(int64(value[len(value)-1]))).Read(b)
	return string(b)
}

// usual adds v7, v8 and v9, which a receives and then writes to the file old.
func (r *run) usual(message, file encoding) {
	for _, v := range []string{"v7", "v8", "v9"} {
		r.begin(v, "")
		r.deliver(clients, "a", message(v))
		r.write("old", file(v))
	}
	r.now = 99 * time.Second
}

// told returns the only life of a run: each event on a line, the doubts, and the conclusion.
func (r *run) told(t *testing.T) string {
	t.Helper()
	lives := Of(&r.Journal)
	if len(lives) != 1 {
		t.Fatalf("%d lives: %+v", len(lives), lives)
	}
	var b strings.Builder
	for _, e := range lives[0].Events {
		fmt.Fprintf(&b, "\n%s| %s", e.Machine, e.Line())
	}
	return b.String() + "\n" + strings.ReplaceAll(strings.Join(append(lives[0].Doubts, lives[0].Conclusion), "\n"), ".000000", "")
}

func (r *run) check(t *testing.T, want string) {
	t.Helper()
	if got := r.told(t); got != want {
		t.Errorf("got%s\n\nwant%s", got, want)
	}
}
