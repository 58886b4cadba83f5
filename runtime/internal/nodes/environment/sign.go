//go:build go1.27

package environment

import (
	"errors"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file makes a changed message, with the harness's functions Decode, Encode and Sign.

// bodyOf returns what a node has passed to Send, to a call or to a socket. It is nil for the error of a call.
func bodyOf(message any) any {
	switch m := message.(type) {
	case *sockets.Packet:
		return m.Data
	case *callMessage:
		if m.err != nil {
			return nil
		}
		return m.body
	}
	return message
}

// withBody returns a message like the given one, but with another body.
func withBody(message, body any) any {
	switch m := message.(type) {
	case *sockets.Packet:
		changed := *m
		changed.Data, _ = body.([]byte)
		return &changed
	case *callMessage:
		changed := *m
		changed.body = body
		return &changed
	}
	return body
}

// falsify returns a message with a changed field, and reports whether the sender could make one.
func (ls *Liars) falsify(l *lie, o *outgoing) (r tamper.Result, ok bool) {
	content, isDecoded := ls.messages.contentOf(o.message)
	if content == nil {
		return r, false
	}
	probe.Run{}.KeepRandom(func() { r, ok = ls.current.spec.Sealed.Apply(content, scenario.VerbOf(l.verb), l.Lie, ls.earlier) })
	if !ok {
		return r, false
	}
	changed := r.Message
	if isDecoded {
		own := ls.messages.copyMessage(changed)
		ls.messages.callHook("c.Encode", cannotCarry("an error"), func() { changed = ls.current.spec.Encode(own) })
	}
	signed := ls.sign(o.from, changed)
	// A hook undoes a change if it recomputes a hash. Hashes cannot tell that if empty bytes have replaced missing ones.
	isUndone := signed != nil && isAlike(signed, bodyOf(o.message)) && !isAlike(r.Message, content)
	if isUndone && r.IsSealed { // the signature itself is the lie
		signed = changed
	} else if isUndone || signed == nil {
		ls.tally.Liars.Refused = append(ls.tally.Liars.Refused, l.Lie)
		return r, false
	}
	r.Message = withBody(o.message, signed)
	return r, true
}

func isAlike(a, b any) bool { return deep.TypedHash(a) == deep.TypedHash(b) }

func cannotCarry(result string) string {
	return "return " + result + " for a message that the wire cannot carry"
}

func (m *machine) keepSigner() {
	if m.isFaulty && m.node != nil {
		m.w.Liars.signers[m.id] = m.node
	}
}

// sign returns a changed message as a faulty node would send it, or nil if it cannot.
func (ls *Liars) sign(from int, changed any) (signed any) {
	m := &ls.processes.machines[from]
	m.keepSigner()
	signer := ls.signers[from]
	if ls.current.spec.Sign == nil || changed == nil {
		return changed
	}
	if signer == nil || !ls.current.spec.IsMessage(changed) {
		return nil
	}
	own := ls.messages.copyMessage(changed)
	var result any // a call that has blocked may set it later
	call := func() {
		ls.messages.callHook("c.Sign", cannotCarry("false"), func() { result = ls.current.spec.Sign(signer, own) })
	}
	probe.Node(from)
	m.inspect()
	if ls.scheduler == nil {
		call()
	} else if !ls.scheduler.Ask(call) {
		probe.Run{}.Judge(true)
		if len(m.delays) == 0 { // or else a step holds the goroutine that has the lock
			ls.verdict.Refuse(errors.New("c.Sign waits for node " + course.Name(from) + ", which is blocked " + blockedAdvice))
		}
		return nil
	}
	return result
}
