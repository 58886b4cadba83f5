//go:build go1.26

package step

import (
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
)

// A kind is a kind of event. A verb has several kinds, so that a run can have much of one and nothing of another.
type kind struct {
	name   string
	verb   Verb
	shape  shape
	weight int
}

// kinds are followed by one kind for each operation. Faults end about twice as often as they begin, because a
// cluster that makes no progress reaches no deep state.
var kinds = [...]kind{
	{"wait", Wait, noNode, 16},
	{"advance", Advance, oneNode, 14},
	{"advance-all", Advance, allNodes, 2},
	{"deliver", Deliver, oneLink, 24},
	{"deliver-from", Deliver, fromNode, 16},
	{"deliver-to", Deliver, toNode, 16},
	{"deliver-all", Deliver, allLinks, 20},
	{"lose", Lose, oneLink, 4},
	{"lose-from", Lose, fromNode, 2},
	{"lose-to", Lose, toNode, 2},
	{"duplicate", Duplicate, oneLink, 2},
	{"duplicate-from", Duplicate, fromNode, 2},
	{"reorder", Reorder, oneLink, 2},
	{"reorder-from", Reorder, fromNode, 2},
	{"postpone", Postpone, oneLink, 2},
	{"postpone-from", Postpone, fromNode, 2},
	{"hold", Hold, oneLink, 1},
	{"block", Block, oneLink, 1},
	{"block-from", Block, fromNode, 1},
	{"block-to", Block, toNode, 1},
	{"cut", Partition, oneLink, 1},
	{"isolate", Partition, fromNode, 2},
	{"partition", Partition, halves, 1},
	{"release", Release, oneLink, 2},
	{"release-all", Release, allLinks, 4},
	{"heal", Heal, noNode, 6},
	{"pause", Pause, oneNode, 1},
	{"resume", Resume, oneNode, 3},
	{"crash", Kill, oneNode, 4},
	{"crash-all", Kill, allNodes, 1},
	{"start", Start, oneNode, 4},
	{"start-all", Start, allNodes, 3},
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
	halves         // from the set A, B to all other nodes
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

func (s shape) fields() []ijon.Field {
	switch s {
	case oneNode, fromNode, toNode:
		return []ijon.Field{ijon.FieldNode}
	case oneLink:
		return []ijon.Field{ijon.FieldNode, ijon.FieldNode}
	}
	return nil
}

// tenths are the usual durations of events, in tenths of the protocol's timeout.
var tenths = [...]time.Duration{1, 1, 1, 1, 1, 2, 2, 2, 3, 3, 5, 10, 10, 20, 20, 40}

// duration returns the time that the byte C stands for.
func duration(c byte, timeout time.Duration) time.Duration {
	tenth := (timeout / 10).Truncate(time.Millisecond)
	short := [...]time.Duration{time.Millisecond, 10 * time.Millisecond, 100 * time.Millisecond, time.Second}
	if int(c) < len(short) {
		return min(short[c], tenth)
	}
	return tenth * tenths[int(c)*len(tenths)/256]
}

// crash returns the crash that the bytes B and C stand for.
func crash(b, c byte) Crash {
	result := Crash{
		Restart: c%4 != 1,
		Loses:   [...]Loss{LosesNothing, LosesAll, LosesAll, LosesTail}[c/4%4],
		Before:  [...]Call{NoCall, Send, Sync, Write, NoCall, Send, Sync, NoCall}[b%8],
	}
	if result.Before != NoCall {
		result.Nth = [...]int{1, 2, 3, 4, 5, 6, 7, MaxNth, 1, 1, 1, 1, 1, 1, 2, 2}[b/8%16]
	}
	return result
}
