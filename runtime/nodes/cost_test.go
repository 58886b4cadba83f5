//go:build go1.27

package nodes

import (
	"runtime"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
)

// A thriftyNode uses all of its Env. Once it has started it allocates nothing, so all the cost is the harness's.
type thriftyNode[M any] struct {
	env     *Env[M]
	file    *File[M]
	message M
}

func (n *thriftyNode[M]) Receive(_ int, m M) {
	n.file.Append(m)
	n.file.Sync()
}

func (n *thriftyNode[M]) write(r Request) {
	n.env.Broadcast(n.message)
	n.env.After(1, doNothing)
	n.env.Decide(r.ID, n.message)
	n.env.Agree("key", r.Int("key"), n.message)
	n.env.Answer(r.ID, r.ID)
}

func doNothing() {}

// thriftyRuns returns a function that plays an input of random events, the same for each length.
func thriftyRuns[M any](t testing.TB, faults Faults, message M) (play func(events int)) {
	h, err := environment.NewHarness(describerOf(func(c *Cluster[*thriftyNode[M], M]) {
		c.Faults = faults
		c.Start = func(env *Env[M]) *thriftyNode[M] {
			env.Every(c.Timeout, func() { env.Send(0, message) })
			return &thriftyNode[M]{env, Open[M](env, "file"), message}
		}
		var latest uint64
		c.Op("write", (*thriftyNode[M]).write, Between("key", 0, 9))
		c.Op("get", func(n *thriftyNode[M], r Request) { n.env.Read(r.ID, "x", latest) })
		c.Op("put", func(n *thriftyNode[M], r Request) {
			latest = r.ID
			n.env.Wrote(r.ID, "x")
		})
		c.Always("true", func([]*thriftyNode[M]) error { return nil })
		c.Progress("write")
	}), nil)
	if err != nil {
		t.Fatal(err)
	}
	layout := h.Layout
	input := make([]byte, 1<<16)
	mutate.NewRNG(1, 0, 0).Fill(input)
	r := runner.New("FuzzThrifty", environment.New(h))
	return func(events int) {
		var o run.Outcome
		if err := r.Run(input[:layout.Header+events*layout.Record], &o); err != nil || o.Failure != nil {
			t.Fatal(err, o.Failure)
		}
	}
}

// The copy of a small number needs no memory. Crashes are left out, because a start makes a new node.
func TestEventsDoNotAllocate(t *testing.T) {
	play := thriftyRuns(t, everyFault&^Crash, 7)
	long := testing.AllocsPerRun(10, func() { play(4000) })
	short := testing.AllocsPerRun(10, func() { play(1000) })
	if long > short+2 { // the collector may empty a pool meanwhile
		t.Errorf("%v allocations for 1000 events, and %v for 4000", short, long)
	}
}

// The copies of a linkedMessage and of its slice lie in chunks that refer to each other, and could form a chain.
type linkedMessage struct {
	term  *uint64
	parts []*linkedMessage
}

var sampleMessage = &linkedMessage{new(uint64(1)), []*linkedMessage{{term: new(uint64(2))}}}

func TestMemoryStaysLevel(t *testing.T) {
	play := thriftyRuns(t, everyFault, sampleMessage)
	heapAfter := func(runs int) uint64 {
		for i := range runs {
			play(i % 100)
		}
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return stats.HeapAlloc
	}
	const slack = 2 << 20 // the chunks of copies vary by half of that
	before := heapAfter(100)
	if after := heapAfter(10000); after > before+slack {
		t.Errorf("the heap has grown from %d to %d bytes", before, after)
	}
	runtime.KeepAlive(play)
}

func BenchmarkThousandEvents(b *testing.B) {
	play := thriftyRuns(b, everyFault&^Crash, sampleMessage)
	for b.Loop() {
		play(1000)
	}
}
