package etcdraft

import (
	"flag"
	"fmt"
	"math/rand"
	"testing"

	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

var fingerprints = flag.Int("fingerprint", 100, "schedules of TestFingerprint")

// A fingerprint is a hash of everything that runs have done, part by part: who
// makes the harness faster compares those of before and after.
type fingerprint struct{ states, violations, cells, pairs, slots, bins, edges uint64 }

func (f fingerprint) String() string {
	return fmt.Sprintf("states %x, violations %x, cells %x, pairs %x, slots %x, bins %x, edges %x",
		f.states, f.violations, f.cells, f.pairs, f.slots, f.bins, f.edges)
}

// TestFingerprint plays random schedules on a cluster that is used again and
// on fresh ones: state after every event, violations, and all feedback with
// the event that brought it and how often it came are the same. With -v it
// prints the fingerprint; in an instrumented copy that is of raft's, too.
func TestFingerprint(t *testing.T) {
	probe.Enable()
	rng := rand.New(rand.NewSource(1))
	c := newCluster()
	var again, fresh fingerprint
	for i := range *fingerprints {
		data := sim.Random(rng, format.Layout(), [...]int{50, 200, 400, 1600}[i%4], nil)
		again.add(c, data)
		fresh.add(newCluster(), data)
		if again != fresh {
			t.Fatalf("schedule %d: on a cluster that has been used\n%v, on a fresh one\n%v", i, again, fresh)
		}
	}
	t.Log(again)
}

// add plays a schedule.
func (f *fingerprint) add(c *cluster, data []byte) {
	clear(probe.Counters())
	probe.Begin(0)
	c.digesting = true
	v := sim.NewPlayer(&format, c).Play(data)
	probe.End()
	f.states = probe.HashUint(f.states, c.digest)
	if v != nil {
		f.violations = probe.HashString(probe.HashUint(f.violations, uint64(v.Event)), v.Oracle+v.Detail)
	}
	var r probe.Run
	for _, x := range r.Touched(probe.Values, nil) {
		f.cells = hashed(f.cells, x.Element, uint64(x.Event), x.Value)
	}
	for _, x := range r.Touched(probe.Pairs, nil) {
		f.pairs = hashed(f.pairs, x.Element, uint64(x.Event))
	}
	for _, x := range r.Touched(probe.Slots, nil) {
		f.slots = hashed(f.slots, uint64(x.ID), x.Element, x.Value, uint64(x.Event))
	}
	for _, x := range r.Touched(probe.Bins, nil) {
		f.bins = hashed(f.bins, x.Element, uint64(x.Event), x.Value)
	}
	for i, n := range probe.Counters() {
		f.edges = hashed(f.edges, uint64(i), uint64(n))
	}
}

func hashed(h uint64, values ...uint64) uint64 {
	for _, v := range values {
		h = probe.HashUint(h, v)
	}
	return h
}
