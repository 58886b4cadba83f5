//go:build go1.27

package sim_test

import (
	"fmt"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/sim"
)

// The kinds of event.
const (
	write = iota
	deliver
	reorder
)

var format = sim.Format{Kinds: []ijon.Kind{
	write:   {Name: "write"},
	deliver: {Name: "deliver", Weight: 3},
	reorder: {Name: "reorder"},
}}

// replication is a harness for a primary, node 0, that sends each new version to
// a backup, node 1. The backup has a bug: it assumes that messages arrive in order.
type replication struct {
	net             sim.Network
	primary, backup int
}

func (r *replication) Begin(config []byte) {
	r.net.Reset(2)
	r.primary, r.backup = 0, 0
}

func (r *replication) Play(e sim.Event) *sim.Violation {
	link := r.net.Busy(int(e.A))
	switch {
	case e.Kind == write:
		r.primary++
		r.net.Send(0, 1, r.primary)
	case link < 0: // no message is in flight
	case e.Kind == deliver:
		r.backup = r.net.Take(link).(int)
	case e.Kind == reorder:
		r.net.Reorder(link, 1)
	}
	return nil
}

// Settle delivers the remaining messages and checks convergence.
func (r *replication) Settle() *sim.Violation {
	for r.net.InFlight() > 0 {
		r.Play(sim.Event{Kind: deliver})
	}
	if r.backup != r.primary {
		detail := fmt.Sprintf("the backup has version %d, the primary %d", r.backup, r.primary)
		return &sim.Violation{Oracle: "replicas converge", Detail: detail}
	}
	return nil
}

// A Player runs a given schedule, as a regression test would. To let ijongo fuzz
// search for a failing one, add
//
//	func FuzzReplication(f *testing.F) { sim.Fuzz(f, &format, &replication{}) }
func Example() {
	input := format.Header(1)
	for _, kind := range []int{write, write, reorder} {
		input = format.Append(input, sim.Event{Kind: kind})
	}
	fmt.Println(sim.NewPlayer(&format, &replication{}).Play(input))
	// Output:
	// event 3: replicas converge: the backup has version 1, the primary 2
}
