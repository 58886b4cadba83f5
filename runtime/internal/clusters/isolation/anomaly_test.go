//go:build go1.27

package isolation

import (
	"fmt"
	"strings"
	"testing"
)

const inRealTime = ", given that a transaction comes after all that finished before it began"

// Each history has the anomaly at the given level, and none at the levels that do not imply it.
var anomalies = []struct {
	history string
	level   Level
	txns    string // the numbers of those involved
	want    string
}{
	{"x=1 x:", ReadCommitted, "1",
		`internal: #1 wrote 1 to x, and then read nothing`},
	{"x+1 x[1,2]; x+2", ReadCommitted, "1",
		`internal: #1 appended [1] to x, and then read [1 2], which does not end with that`},
	{"x:1 x=1", ReadCommitted, "1",
		`internal: #1 read 1 from x, which it wrote only later`},
	{"x[1,2] x+1; x+2", ReadCommitted, "1",
		`internal: #1 read 1 from x, which it appended only later`},
	{"x=1; x:2", ReadCommitted, "2",
		`garbage read: #2 read 2 from x, which no transaction wrote to it`},
	{"x[1,9,2]; x+1; x+2", ReadCommitted, "1",
		`garbage read: #1 read 9 from x, which no transaction appended to it`},
	{"x=1 aborted; x:1", ReadCommitted, "2 1",
		`G1a: #2 read 1 from x, although #1, which wrote it, was aborted`},
	{"x+1 aborted; x+2; x[1,2]", ReadCommitted, "3 1",
		`G1a: #3 read 1 from x, although #1, which appended it, was aborted`},
	{"x+1; x[1,1]", ReadCommitted, "2 1",
		`duplicate element: #2 read 1 twice in the list x, to which #1 appended it once`},
	{"x+1 x[1,1]", ReadCommitted, "1",
		`duplicate element: #1 read 1 twice in the list x, to which #1 appended it once`},
	{"x+1; x+2; x[1,2]; x[2]", ReadCommitted, "3 4",
		`incompatible order: #3 read [1 2] from x and #4 read [2], and neither is a prefix of the other`},
	{"x+1 x+2 x+3 x+4 x+5 x+6 x+7; x+8; x+9 x+a x+b x+c x+d x+e; x[1,2,3,4,5,6,7,8]; x[1,2,3,4,5,6,7,9,a,b,c,d,e]", ReadCommitted, "5 4",
		`incompatible order: #5 read [... 3 4 5 6 7 9 a b c d ...] from x and #4 read [... 3 4 5 6 7 8], and neither is a prefix of the other`},
	{"x+1 x+2; x[2,1]", ReadCommitted, "2 1",
		`reordered appends: #1 appended 1 to x before 2, but #2 read 2 without 1 before it`},
	{"x+1 x+2; x+3; x[1,3,2]", ReadCommitted, "1 2 3",
		`G0: the writes of these transactions took effect in contradictory orders
		ww: #2 appended 3 to x after #1 appended 1 (#3 read 1 with no 3 before it)
		ww: #1 appended 2 to x after #2 appended 3 (#3 read 3 with no 2 before it)`},
	{"x=1 x=2; x:1", ReadCommitted, "2 1",
		`G1b: #2 read x as 1, an intermediate state of #1, which then wrote 2`},
	{"x+1 x+2 indeterminate; x[1]", ReadCommitted, "2 1",
		`G1b: #2 read x as [1], an intermediate state of #1, which then appended 2`},
	{"x+1 y+1; x+2 y+2; x[1,2] y[2]", ReadCommitted, "1 2 3",
		`G0: the writes of these transactions took effect in contradictory orders
		ww: #2 appended 2 to x after #1 appended 1 (#3 read 1 with no 2 before it)
		ww: #1 appended 1 to y after #2 appended 2 (#3 read 2 with no 1 before it), or else 1 is lost`},
	{"x+1 y[1]; y+1 x[1]", ReadCommitted, "1 2",
		`G1c: information flows in a circle: each of these transactions comes after the one before it, and one has read another's write
		wr: #2 saw 1, which #1 appended to x
		wr: #1 saw 1, which #2 appended to y`},
	{"x:2 x=1; x:1 x=2", ReadCommitted, "1 2",
		`G1c: information flows in a circle: each of these transactions comes after the one before it, and one has read another's write
		wr: #2 read 1, which #1 wrote to x
		wr: #1 read 2, which #2 wrote to x`},
	{"x=1; x: x:1", SnapshotIsolation, "2",
		`internal: #2 read x as nothing and then as 1, a change that it did not make itself`},
	{"x+1; x[] x+2 x[1,2]", SnapshotIsolation, "2",
		`internal: #2 read x as [] and then as [1 2], a change that it did not make itself`},
	{"x: x=1; x: x=2", SnapshotIsolation, "1 2",
		`lost update: #1 and #2 both read the same version of x and both wrote to it, so one did not see the other's update
		rw: #1 found x unwritten, so it did not see 2, which #2 wrote
		rw: #2 found x unwritten, so it did not see 1, which #1 wrote`},
	{"x[] x+1; x+2 x[2]", SnapshotIsolation, "1 2",
		`lost update: #1 and #2 both read the same version of x and both appended to it, so one did not see the other's update
		rw: #1 did not see 2, which #2 appended to x
		rw: #2 did not see 1, which #1 appended to x`},
	{"x+1 y+1 indeterminate; x[1] y[]", SnapshotIsolation, "1 2",
		`G-single: a transaction did not see a write of another that must come before it
		wr: #2 saw 1, which #1 appended to x
		rw: #2 did not see 1, which #1 appended to y`},
	{"x+1; x+2; x+3 y+1; x+4 y+2; x[] y[1,2]; x[1,2,3,4]; y[]", SnapshotIsolation, "4 5",
		`G-single: a transaction did not see a write of another that must come before it
		wr: #5 saw 2, which #4 appended to y
		rw: #5 did not see 4, which #4 appended to x`},
	{"x=1; x:1 x=2; x:2 x=3 y=1; x:1 y:1", SnapshotIsolation, "3 4",
		`G-single: a transaction did not see a write of another that must come before it
		wr: #4 read 1, which #3 wrote to y
		rw: #4 read 1 from x, not the newer 3, which #3 wrote (read-modify-writes lead from 1 to 3)`},
	{"x=1; x:1 x=2 y=1; x:1 y:1", SnapshotIsolation, "2 3",
		`G-single: a transaction did not see a write of another that must come before it
		wr: #3 read 1, which #2 wrote to y
		rw: #3 read 1 from x, not the newer 2, which #2 wrote (#2 had read 1)`},
	{"x: x=1; x=2 y=1; x:1 y:1", SnapshotIsolation, "2 3",
		`G-single: a transaction did not see a write of another that must come before it
		wr: #3 read 1, which #2 wrote to y
		rw: #3 read 1 from x, not the newer 2, which #2 wrote (read-modify-writes lead from the unwritten x to 1, and leave no room for 2)`},
	{"x[] x+1 y[1]; x+2 y+1", SnapshotIsolation, "1 2",
		`G-single: a transaction did not see a write of another that must come before it
		rw: #1 did not see 2, which #2 appended to x
		wr: #1 saw 1, which #2 appended to y`},
	{"x+1 x[1] y+1; x+2 y[]", SnapshotIsolation, "1 2",
		`G-single: a transaction did not see a write of another that must come before it
		ww: #2 appended 2 to x after #1 appended 1 (#1 did not see 2, and no append may come between its read and its own)
		rw: #2 did not see 1, which #1 appended to y`},
	{"x+1 x[1] y[1]; x+2 z[]; y+1 z+1", SnapshotIsolation, "1 2 3",
		`G-single: a transaction did not see a write of another that must come before it
		ww: #2 appended 2 to x after #1 appended 1 (#1 did not see 2, and no append may come between its read and its own)
		rw: #2 did not see 1, which #3 appended to z
		wr: #1 saw 1, which #3 appended to y`},
	{"x+1; y+1; x[1] y[]; x[] y[1]", SnapshotIsolation, "1 3 2 4",
		`G-nonadjacent: several transactions missed writes, and no order of commits gives each of them a snapshot
		wr: #3 saw 1, which #1 appended to x
		rw: #3 did not see 1, which #2 appended to y
		wr: #4 saw 1, which #2 appended to y
		rw: #4 did not see 1, which #1 appended to x`},
	{"x: y=1; y: x=1", Serializable, "1 2",
		`G2-item: several transactions missed writes, as in write skew, and no serial order explains that
		rw: #1 found x unwritten, so it did not see 1, which #2 wrote
		rw: #2 found y unwritten, so it did not see 1, which #1 wrote`},
	{"x+1 @0-1; x+2 @2-3; x[2,1]", StrongSnapshotIsolation, "1 2 3",
		`G0-realtime: the writes of these transactions took effect in contradictory orders` + inRealTime + `
		rt: #1 finished before #2 began
		ww: #1 appended 1 to x after #2 appended 2 (#3 read 2 with no 1 before it)`},
	{"x[1] @0-1; x+1 @2-3", StrongSnapshotIsolation, "1 2",
		`G1c-realtime: information flows in a circle: each of these transactions comes after the one before it, and one has read another's write` + inRealTime + `
		rt: #1 finished before #2 began
		wr: #1 saw 1, which #2 appended to x`},
	{"x+1 @0-1; y+1 @2-3; y+2 @4-5; x[] @6-7", StrongSnapshotIsolation, "1 4",
		`G-single-realtime: a transaction did not see a write of another that must come before it` + inRealTime + `
		rt: #1 finished before #4 began
		rw: #4 did not see 1, which #1 appended to x`},
	{"x=1 @0-1; x=2 @2-3; x:1 @4-5", StrongSnapshotIsolation, "2 3 1",
		`G-single-realtime: a transaction did not see a write of another that must come before it` + inRealTime + `
		rt: #2 finished before #3 began
		rw: #3 read 1 from x, not the newer 2, which #2 wrote (#1, which wrote 1, finished before #2, which wrote 2, began)`},
	{"x=1; x=2; x:1 @0-1; x:2 @2-3; x:1 @4-5", StrongSnapshotIsolation, "2 4 5 3",
		`G-single-realtime: a transaction did not see a write of another that must come before it` + inRealTime + `
		wr: #4 read 2, which #2 wrote to x
		rt: #4 finished before #5 began
		rw: #5 read 1 from x, not the newer 2, which #2 wrote (#3, which read 1, finished before #4, which read 2, began)`},
	{"x=1 @0-1; x=2 @2-3; x:1 x=3 @4-5", StrongSnapshotIsolation, "2 3 1",
		`G-single-realtime: a transaction did not see a write of another that must come before it` + inRealTime + `
		rt: #2 finished before #3 began
		rw: #3 read 1 from x, not the newer 2, which #2 wrote (#1, which wrote 1, finished before #2, which wrote 2, began)`},
	{"x=1; x:1 x=2 @0-1; x=3 @2-3; x:1 y:1; x:3 y=1", StrongSnapshotIsolation, "3 5 4 2",
		`G-single-realtime: a transaction did not see a write of another that must come before it` + inRealTime + `
		wr: #5 read 3, which #3 wrote to x
		wr: #4 read 1, which #5 wrote to y
		rw: #4 read 1 from x, not the newer 3, which #3 wrote (#2, which wrote 2 in one run of read-modify-writes with 1, finished before #3, which wrote 3, began)`},
	{"x[] @2-9; x+1 @0-9 ; x[1] y[] @0-9; y+1 @0-1", StrongSnapshotIsolation, "1 2 3 4",
		`G-nonadjacent-realtime: several transactions missed writes, and no order of commits gives each of them a snapshot` + inRealTime + `
		rw: #1 did not see 1, which #2 appended to x
		wr: #3 saw 1, which #2 appended to x
		rw: #3 did not see 1, which #4 appended to y
		rt: #4 finished before #1 began`},
	{"x[] @2-9; x+1 y[] @0-9; y+1 @0-1", StrictSerializable, "1 2 3",
		`G2-item-realtime: several transactions missed writes, as in write skew, and no serial order explains that` + inRealTime + `
		rw: #1 did not see 1, which #2 appended to x
		rw: #2 did not see 1, which #3 appended to y
		rt: #3 finished before #1 began`},
}

// implies reports whether l forbids all that m does.
func (l Level) implies(m Level) bool {
	return levels[l].worst >= levels[m].worst && (levels[l].realTime || !levels[m].realTime)
}

func TestAnomalies(t *testing.T) {
	for _, test := range anomalies {
		h := parse(test.history)
		for _, level := range allLevels {
			want := "valid"
			if level.implies(test.level) {
				want = strings.ReplaceAll(test.want, "\t", "")
			}
			a := Check(h, level)
			if got := text(a); got != want {
				t.Errorf("%s at %v: got\n%s\nwant\n%s", test.history, level, got, want)
			} else if a != nil && numbers(h, a.Txns) != test.txns {
				t.Errorf("%s at %v: got the transactions %s, want %s", test.history, level, numbers(h, a.Txns), test.txns)
			}
		}
	}
}

func numbers(h []Txn, txns []int) string {
	var s []string
	for _, t := range txns {
		s = append(s, fmt.Sprint(h[t].Number))
	}
	return strings.Join(s, " ")
}

func TestValid(t *testing.T) {
	for _, history := range []string{
		"",
		"x+1 aborted; x[]",
		"x[7] y:8 aborted; x[7] y:8 indeterminate",
		"x+1 @0-1 indeterminate; x[] @2-3; x[1] @4-5",      // it takes effect late
		"x=1 @0-1 indeterminate; x=2 @2-3; x:1 @4-5",       // and over a later write
		"x+1 y+1 indeterminate; x[] y[] z+1; z[1] x[] y[]", // or never
		"x+1 @0-1; x[] @1-2",                               // equal times are concurrent
		"x=1 @0-3; x=2 @1-2; x:1 @4-5",
		"x=1 x:1 x=2 x:2; x:2",
	} {
		for _, level := range allLevels {
			if a := Check(parse(history), level); a != nil {
				t.Errorf("%s at %v: %s", history, level, text(a))
			}
		}
	}
}

// Without a budget, the search starts from the last transaction, whose only way back passes 2 twice.
func TestCycleIsSimple(t *testing.T) {
	for _, kind := range []Kind{Append, Write} {
		h := make([]Txn, 7)
		for _, e := range []step{
			{from: 6, to: 0, kind: rw}, {from: 0, to: 1, kind: wr}, {from: 1, to: 2, kind: rw},
			{from: 2, to: 3, kind: wr}, {from: 3, to: 4, kind: rw}, {from: 4, to: 2, kind: wr},
			{from: 2, to: 5, kind: rw}, {from: 5, to: 6, kind: wr},
		} {
			connect(h, kind, e.from, e.to, e.kind)
		}
		c := newChecker(h)
		c.budget = budget{}
		if a := c.check(SnapshotIsolation); a == nil || a.Name != "G-single" || fmt.Sprint(a.Txns) != "[2 3 4]" {
			t.Errorf("got %+v, want G-single of [2 3 4]", a)
		}
	}
}
