//go:build go1.27

package course

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// An eventKind says which step an event of a byte input stands for. One verb can have several kinds, so that a run can,
// for example, often isolate a node and never cut a single link.
type eventKind struct {
	name   string
	verb   nemesis.Verb
	shape  shape
	weight int // the relative frequency of the kind among random events
}

// kinds lists the events that every harness has. [Vocabulary.Layout] appends one kind for each of the harness's
// operations. The weights let faults end about twice as often as they begin, because a cluster that makes no progress
// reaches no deep state.
var kinds = [...]eventKind{
	{"wait", nemesis.Wait, noNode, 16},
	{"advance", nemesis.Advance, oneNode, 14},
	{"advance-all", nemesis.Advance, allNodes, 2},
	{"deliver", nemesis.Deliver, oneLink, 24},
	{"deliver-from", nemesis.Deliver, fromNode, 16},
	{"deliver-to", nemesis.Deliver, toNode, 16},
	{"deliver-all", nemesis.Deliver, allLinks, 20},
	{"lose", nemesis.Lose, oneLink, 4},
	{"lose-from", nemesis.Lose, fromNode, 2},
	{"lose-to", nemesis.Lose, toNode, 2},
	{"duplicate", nemesis.Duplicate, oneLink, 2},
	{"duplicate-from", nemesis.Duplicate, fromNode, 2},
	{"reorder", nemesis.Reorder, oneLink, 2},
	{"reorder-from", nemesis.Reorder, fromNode, 2},
	{"postpone", nemesis.Postpone, oneLink, 2},
	{"postpone-from", nemesis.Postpone, fromNode, 2},
	{"hold", nemesis.Hold, oneLink, 1},
	{"block", nemesis.Block, oneLink, 1},
	{"block-from", nemesis.Block, fromNode, 1},
	{"block-to", nemesis.Block, toNode, 1},
	{"cut", nemesis.Partition, oneLink, 1},
	{"isolate", nemesis.Partition, fromNode, 2},
	{"partition", nemesis.Partition, halves, 1},
	{"release", nemesis.Release, oneLink, 2},
	{"release-all", nemesis.Release, allLinks, 4},
	{"heal", nemesis.Heal, noNode, 6},
	{"pause", nemesis.Pause, oneNode, 1},
	{"resume", nemesis.Resume, oneNode, 3},
	{"crash", nemesis.Kill, oneNode, 4},
	{"crash-all", nemesis.Kill, allNodes, 1},
	{"start", nemesis.Start, oneNode, 4},
	{"start-all", nemesis.Start, allNodes, 3},
}

// opsWeight is shared by the operations, each of which gets at least leastOpWeight.
const (
	opsWeight     = 40
	leastOpWeight = 8
)

// A shape says how the bytes A and B of an event select nodes or links.
type shape uint8

const (
	noNode   shape = iota
	oneNode        // A
	allNodes       // every node
	oneLink        // from A to B
	fromNode       // from A to its peers
	toNode         // to A from its peers
	allLinks       // every link, including that of a node to itself
	halves         // from the nodes in the bit mask A | B<<8 to all other nodes
)

// selects returns Step.Nodes and Step.To for a run with n nodes.
func (s shape) selects(a, b byte, n int) (nodes, to Set) {
	all := AllOf(n)
	node := Only(int(a) % n)
	switch s {
	case oneNode:
		return node, 0
	case allNodes:
		return all, 0
	case oneLink:
		return node, Only(int(b) % n)
	case fromNode:
		return node, all &^ node
	case toNode:
		return all &^ node, node
	case allLinks:
		return all, all
	case halves:
		half := (Set(a) | Set(b)<<8) & all
		return half, all &^ half
	}
	return 0, 0
}

func (s shape) hasLinks() bool { return s >= oneLink }

// fields tells the mutators which bytes of an event are node numbers.
func (s shape) fields() []probe.Field {
	switch s {
	case oneNode, fromNode, toNode:
		return []probe.Field{probe.FieldNode}
	case oneLink:
		return []probe.Field{probe.FieldNode, probe.FieldNode}
	}
	return nil
}

// tenths are the usual durations of events, in tenths of the protocol's timeout. Repeating a value makes it more
// likely.
var tenths = [...]time.Duration{1, 1, 1, 1, 1, 2, 2, 2, 3, 3, 5, 10, 10, 20, 20, 40}

// duration returns the time that the byte C stands for. The four lowest values are round times of at most a tenth of
// the timeout. All other values select an element of tenths.
func duration(c byte, timeout time.Duration) time.Duration {
	tenth := (timeout / 10).Truncate(time.Millisecond)
	short := [...]time.Duration{time.Millisecond, 10 * time.Millisecond, 100 * time.Millisecond, time.Second}
	if int(c) < len(short) {
		return min(short[c], tenth)
	}
	return tenth * tenths[int(c)*len(tenths)/256]
}

// crash returns the crash that the bytes B and C stand for:
//
//	C, bits 0-1: whether the node restarts at once, as it does in three of four crashes
//	C, bits 2-3: what its disk loses
//	B, bits 0-2: the kind of call for which the crash waits
//	B, bits 3-6: which call of that kind it prevents
func crash(b, c byte) Crash {
	result := Crash{
		Restart: c&0b11 != 1,
		Loses:   crashLosses[(c>>2)&0b11],
		Before:  crashCalls[b&0b111],
	}
	if result.Before != NoCall {
		result.Nth = crashNths[(b>>3)&0b1111]
	}
	return result
}

// These tables have the values of the fields of a [Crash]. Repeating a value makes it more likely.
var (
	crashLosses = [4]Loss{LosesNothing, LosesAll, LosesAll, LosesTail}
	crashCalls  = [8]Call{NoCall, Send, Sync, Write, NoCall, Send, Sync, NoCall}
	crashNths   = [16]int{1, 2, 3, 4, 5, 6, 7, MaxNth, 1, 1, 1, 1, 1, 1, 2, 2}
)
