//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A sharedMessage is memory that several nodes can reach, because the user's Copy has not copied it.
type sharedMessage struct {
	original, copied         any
	originalHash, copiedHash uint64 // when it was sent
}

// copyMessage returns the message that the receiver gets.
func (w *World) copyMessage(message any) any {
	switch m := message.(type) {
	case *sockets.Packet:
		return m
	case *callMessage:
		return w.copyCall(m)
	}
	if w.spec.Copy == nil || !w.spec.IsMessage(message) {
		copied, err := w.copier.Copy(message)
		if err != nil {
			w.Refuse(Mistakef("in a message, %v (send only data, or set c.Copy)", err))
		}
		return copied
	}
	defer probe.Hide()() // the receiver reads what c.Copy writes
	copied := w.spec.Copy(message)
	if deep.Shares(message, copied) {
		w.network.shared = append(w.network.shared, sharedMessage{message, copied, deep.Hash(message), deep.Hash(copied)})
	}
	return copied
}

// verifyShared refuses a run in which a change to a message has reached both its sender and its receiver.
func (w *World) verifyShared() {
	for _, s := range w.network.shared {
		if deep.Hash(s.original) != s.originalHash && deep.Hash(s.copied) != s.copiedHash {
			w.Refuse(Mistakef("nodes share the memory of a %T, and have changed it (let c.Copy copy all that can change, or leave c.Copy out)", s.copied))
			return
		}
	}
}
