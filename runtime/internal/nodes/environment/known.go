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
func (w *World) Known() []Known { return w.liars.known }

// remember adds a message, which nobody may change afterwards, and returns its kind.
func (w *World) remember(message any, sender int, wasSent, isTrue bool) (kind string) {
	l := &w.liars
	if len(l.known) == mostKnown {
		l.known = slices.Delete(l.known, 0, mostKnown/2)
	}
	if _, isDatagram := message.(*sockets.Packet); isDatagram { // whose address proves nothing
		w.senderUse |= probe.IgnoresSender
	}
	content, isDecoded := w.contentOf(message)
	k := Known{Content: content, IsTrue: isTrue, Sender: w.spec.Identity(sender), WasSent: wasSent, message: message}
	if isDecoded {
		k.Kind = w.kinds.ofContent(content)
	} else {
		k.Kind = w.kinds.ofContent(message)
	}
	l.known = append(l.known, k)
	return k.Kind
}

// hear notes a message that arrives at a faulty node.
func (w *World) hear(from, to int, message any) {
	if from != to && isOpenToLies(message) {
		w.remember(w.copyMessage(message), from, false, w.history.taken.lies == nil)
	}
}

// nthKnown returns the nth latest of the distinct messages of a kind that faulty nodes have sent, or else received. If
// there are fewer it returns the oldest, and nil if there is none.
func (w *World) nthKnown(kind string, wasSent bool, nth int) (message any) {
	var seen []uint64
	for _, k := range slices.Backward(w.liars.known) {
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
func (w *World) earlier(yield func(*tamper.Earlier) bool) {
	known := w.liars.known
	for i := len(known) - 1; i >= max(len(known)-mostEarlier, 0); i-- {
		if !yield(&known[i].Earlier) {
			return
		}
	}
}
