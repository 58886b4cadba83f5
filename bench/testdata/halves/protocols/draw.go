// Package protocols has small protocols of nodes. Each has a bug, some half fixes and a true fix.
package protocols

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

const (
	withBug = iota
	withHalfFix
	withFix
)

// The benchmark edits this line.
const stage = withBug

// A draw is one protocol with its sizes.
type draw struct {
	half    string // the name of its half fix
	nodes   int
	timeout time.Duration
	period  time.Duration // of its timer
	longest time.Duration // c.LongestFault, or 0
	state   uint64        // of its random numbers
}

// Fuzz runs the harness of the draw with a number.
func Fuzz(f *testing.F, number uint64, protocol, half string) {
	d := &draw{half: half, state: number}
	d.nodes = d.between(3, 4)
	d.timeout = time.Duration(d.between(1, 20)) * 100 * time.Millisecond
	d.period = d.timeout / time.Duration(d.between(1, 3))
	if slower := d.between(0, 2); stage != withBug { // a harmless edit comes with each fix
		d.period += d.period * time.Duration(slower) / 10
	}
	if d.between(0, 2) == 0 {
		d.longest = time.Duration(d.between(20, 60)) * d.timeout
	}
	map[string]func(*testing.F, *draw){
		"vote": fuzzVote, "spread": fuzzSpread, "members": fuzzMembers, "count": fuzzCount, "copies": fuzzCopies,
	}[protocol](f, d)
}

// between returns the draw's next number, from least to most. It avoids package rand, which a search would seed.
func (d *draw) between(least, most int) int {
	d.state += 0x9e3779b97f4a7c15
	x := (d.state ^ d.state>>30) * 0xbf58476d1ce4e5b9
	return least + int((x^x>>27)>>8%uint64(most-least+1))
}

// has reports whether the code has the half fix of a name.
func (d *draw) has(half string) bool { return stage == withHalfFix && d.half == half }

// limit returns a time of at least three timeouts that the faults of the harness can exceed.
func (d *draw) limit() time.Duration {
	most := []int{7, 50, 500}[d.between(0, 2)]
	if d.longest > 0 {
		most = min(most, int(d.longest/d.timeout)-5)
	}
	return time.Duration(d.between(3, most)) * d.timeout
}

func configure[N nodes.Node[M], M any](c *nodes.Cluster[N, M], d *draw) {
	c.Nodes = d.nodes
	c.Timeout = d.timeout
	c.LongestFault = d.longest
}
