//go:build go1.27

package environment

import (
	"errors"
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/probe"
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

// decode returns the result of c.Decode, or nil if that does not apply or fails. It leaves no trace in the run.
func (w *World) decode(body any) (decoded any) {
	if w.spec.Decode == nil || !w.spec.IsMessage(body) {
		return nil
	}
	defer probe.Hide()()
	var err error
	probe.Run{}.KeepRandom(func() {
		w.callHook("c.Decode", "return an error for a message that cannot be read", func() { decoded, err = w.spec.Decode(body) })
	})
	if err != nil {
		w.DecodeError = err
		return nil
	}
	w.HasDecoded = true
	return decoded
}

// contentOf returns the part of a message that lies can change, or nil, and reports whether c.Decode has made it.
func (w *World) contentOf(message any) (content any, isDecoded bool) {
	body := bodyOf(message)
	if decoded := w.decode(body); decoded != nil {
		return decoded, true
	}
	return body, false
}

// falsify returns a message with a changed field, and reports whether the sender could make one.
func (w *World) falsify(l *lie, o *outgoing) (r tamper.Result, ok bool) {
	content, isDecoded := w.contentOf(o.message)
	if content == nil {
		return r, false
	}
	probe.Run{}.KeepRandom(func() { r, ok = w.spec.Sealed.Apply(content, l.verb.InScenario(), l.Lie, w.earlier) })
	if !ok {
		return r, false
	}
	changed := r.Message
	if isDecoded {
		own := w.copyMessage(changed)
		w.callHook("c.Encode", cannotCarry("an error"), func() { changed = w.spec.Encode(own) })
	}
	signed := w.sign(o.from, changed)
	// A hook undoes a change if it recomputes a hash. Hashes cannot tell that if empty bytes have replaced missing ones.
	isUndone := signed != nil && isAlike(signed, bodyOf(o.message)) && !isAlike(r.Message, content)
	if isUndone && r.IsSealed { // the signature itself is the lie
		signed = changed
	} else if isUndone || signed == nil {
		w.Tally.Refused = append(w.Tally.Refused, l.Lie)
		return r, false
	}
	r.Message = withBody(o.message, signed)
	return r, true
}

func isAlike(a, b any) bool { return deep.TypedHash(a) == deep.TypedHash(b) }

// hasField reports whether a path leads to a part of a message. It leaves no trace in the run.
func (w *World) hasField(message any, path string) (has bool) {
	if content, _ := w.contentOf(message); content != nil {
		probe.Run{}.KeepRandom(func() { has = w.spec.Sealed.HasField(content, path) })
	}
	return has
}

func cannotCarry(result string) string {
	return "return " + result + " for a message that the wire cannot carry"
}

func (m *machine) keepSigner() {
	if m.isFaulty && m.node != nil {
		m.w.liars.signers[m.id] = m.node
	}
}

// sign returns a changed message as a faulty node would send it, or nil if it cannot.
func (w *World) sign(from int, changed any) (signed any) {
	m := &w.machines[from]
	m.keepSigner()
	signer := w.liars.signers[from]
	if w.spec.Sign == nil || changed == nil {
		return changed
	}
	if signer == nil || !w.spec.IsMessage(changed) {
		return nil
	}
	own := w.copyMessage(changed)
	var result any // a call that has blocked may set it later
	call := func() { w.callHook("c.Sign", cannotCarry("false"), func() { result = w.spec.Sign(signer, own) }) }
	probe.Node(from)
	m.inspect()
	if w.Scheduler == nil {
		call()
	} else if !w.Scheduler.Ask(call) {
		probe.Run{}.Judge(true)
		if len(m.holds) == 0 { // or else a step holds the goroutine that has the lock
			w.Refuse(errors.New("c.Sign waits for node " + course.Name(from) + ", which is blocked " + blockedAdvice))
		}
		return nil
	}
	return result
}

// callHook calls a function of the harness on a message that may be a lie. Its annotations are not judged, and its panic
// is a mistake of the harness.
func (w *World) callHook(name, advice string, hook func()) {
	wasJudged := probe.Run{}.Judge(false)
	defer func() {
		probe.Run{}.Judge(wasJudged)
		value := recover()
		if value == nil {
			return
		}
		p := run.PanicOf(value)
		w.Refuse(fmt.Errorf("%s%s panics: %v (%s)", placeOf(p), name, p.Value, advice))
	}()
	hook()
}
