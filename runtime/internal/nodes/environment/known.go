//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file keeps the messages that faulty nodes have seen, which are all that they can replay or take values from.

// A Known is a message that a faulty node has sent or received.
type Known struct {
	Kind           string
	tamper.Earlier     // what lies can change
	Sender         int // its identity
	WasSent        bool

	message any
}

const (
	mostKnown   = 1024 // messages in the memory of faulty nodes
	mostEarlier = 64   // the latest among them, from which lies take values
)

// Known returns the latest messages of the faulty nodes, the oldest first.
func (ls *Liars) Known() []Known { return ls.known }

// remember adds a message, which nobody may change afterwards, and returns its kind.
func (ls *Liars) remember(message any, sender int, wasSent, isTrue bool) (kind string) {
	if len(ls.known) == mostKnown {
		ls.known = slices.Delete(ls.known, 0, mostKnown/2)
	}
	if _, isDatagram := message.(*sockets.Packet); isDatagram { // whose address proves nothing
		ls.learned.senderUse |= probe.IgnoresSender
	}
	content, isDecoded := ls.messages.contentOf(message)
	k := Known{Content: content, IsTrue: isTrue, Sender: ls.current.spec.Identity(sender), WasSent: wasSent, message: message}
	if isDecoded {
		k.Kind = ls.messages.kinds.ofContent(content)
	} else {
		k.Kind = ls.messages.kinds.ofContent(message)
	}
	ls.known = append(ls.known, k)
	return k.Kind
}

// hear notes a message that arrives at a faulty node.
func (ls *Liars) hear(from, to int, message any) {
	if from != to && isOpenToLies(message) {
		ls.remember(ls.messages.copyMessage(message), from, false, ls.timeline.history.taken.lies == nil)
	}
}

// nthKnown returns the nth latest of the distinct messages of a kind that faulty nodes have sent, or else received. If
// there are fewer it returns the oldest, and nil if there is none.
func (ls *Liars) nthKnown(kind string, wasSent bool, nth int) (message any) {
	var seen []uint64
	for _, k := range slices.Backward(ls.known) {
		if k.Kind != kind || k.WasSent != wasSent {
			continue
		}
		if hash := deep.TypedHash(k.Content); !slices.Contains(seen, hash) {
			seen = append(seen, hash)
			message = k.message
		}
		if len(seen) == nth {
			break
		}
	}
	return message
}

// earlier yields the latest known messages, the latest first.
func (ls *Liars) earlier(yield func(*tamper.Earlier) bool) {
	known := ls.known
	for i := len(known) - 1; i >= max(len(known)-mostEarlier, 0); i-- {
		if !yield(&known[i].Earlier) {
			return
		}
	}
}
