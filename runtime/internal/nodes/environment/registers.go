//go:build go1.27

package environment

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/consistency"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// An access is the read or write of a key that a request has made. Each write stores the ID of its request, so the
// result of a read identifies a write, even if that write has not been answered.
//
// Times are logical: the time is the number of requests that have begun. So request 7 begins at time 7.
type access struct {
	key   string
	reads bool
	value uint64 // the ID of the write, or initialValue
	seen  uint64 // when a client first saw its effect; 0 if the request is not known to read or write
	ended uint64 // when it was answered; 0 for a write that is only known from a read
}

// initialValue is what a read returns before the first write. No request has this ID.
const initialValue = 0

// isKnown reports whether the request is known to have read or written.
func (a *access) isKnown() bool { return a.seen != 0 }

// Wrote answers a request that has stored its ID under a key.
func (p *Process) Wrote(id uint64, key string) {
	r := p.markAnswered(id)
	if r == nil {
		return
	}
	w := p.machine.w
	if probe.Tracing() {
		p.machine.tracef("answers %s: %q is written", w.requestName(id), key)
	}
	w.Tally.noteAccess(false, true)
	if !w.clients.seeWrite(id, key) {
		w.failUnwritten(r.access.key, id)
	}
	r.access.ended = w.clients.now()
}

// Read answers a request with the value of a key, and checks that the key's history is still linearizable.
// The answer to a write needs no such check, because it only constrains later requests.
func (p *Process) Read(id uint64, key string, value uint64) {
	r := p.markAnswered(id)
	if r == nil {
		return
	}
	w := p.machine.w
	c := &w.clients
	if probe.Tracing() {
		p.machine.tracef("answers %s: %q is %d", w.requestName(id), key, value)
	}
	w.Tally.noteAccess(true, value != initialValue)
	if r.access.isKnown() { // an earlier read has returned this request's ID, as if it were a write
		w.failUnwritten(r.access.key, id)
	}
	r.access = access{key: key, reads: true, value: value, seen: c.now(), ended: c.now()}
	wasWritten := value == initialValue || c.seeWrite(value, key)
	if !wasWritten {
		w.failUnwritten(key, value)
	} else if c.mayBeStale(key, value) {
		w.checkRegister(key)
	}
}

func (c *clients) now() uint64 { return uint64(len(c.requests)) }

// seeWrite notes that a request has written a key. It reports false if that is impossible, because the request does not
// exist, is a read, or has written another key.
func (c *clients) seeWrite(id uint64, key string) bool {
	if id > c.now() {
		return false
	}
	a := &c.requests[id-1].access
	if !a.isKnown() {
		*a = access{key: key, value: id, seen: c.now()}
	}
	return !a.reads && a.key == key
}

// mayBeStale reports whether an access with another value has begun since a value was first seen.
// If not, a read of the value contradicts nothing. That spares most reads the checker, which allocates.
func (c *clients) mayBeStale(key string, value uint64) bool {
	later := c.requests
	if value != initialValue {
		firstSeen := c.requests[value-1].access.seen
		later = later[firstSeen:]
	}
	for i := range later {
		a := &later[i].access
		if a.isKnown() && a.key == key && a.value != value {
			return true
		}
	}
	return false
}

// history returns the known accesses to a key. It doubles their times, so that an answer fits between two calls.
func (c *clients) history(key string) (history consistency.History) {
	for i, r := range c.requests {
		a := r.access
		if !a.isKnown() || a.key != key {
			continue
		}
		id := i + 1
		entry := &consistency.Access{ID: id, Call: 2 * int64(id), Ack: consistency.Never, Reads: a.reads}
		if a.ended != 0 {
			entry.Ack = 2*int64(a.ended) + 1
		}
		switch {
		case !a.reads:
			entry.Value = strconv.FormatUint(a.value, 10)
		case a.value != initialValue:
			entry.Old = strconv.FormatUint(a.value, 10)
		}
		history = append(history, entry)
	}
	return history
}

// checkRegister fails the run unless the history of a key is linearizable. The message lists a witness: accesses that
// contradict each other, and the writes whose values they have read.
func (w *World) checkRegister(key string) {
	history := w.clients.history(key).Effective()
	witness := history.Unlinearizable()
	if witness == nil {
		return
	}
	witness = history.WithSources(witness)
	slices.SortFunc(witness, ordered.By(func(a *consistency.Access) int { return a.ID }))
	witness = slices.Compact(witness)
	var parts []string
	for _, a := range witness {
		parts = append(parts, w.describeAccess(a, witness))
	}
	w.fail(checkLinear, "", "no order explains these requests for %q: %s", key, strings.Join(parts, "; "))
}

// describeAccess returns a text such as "get #2 reads 1 before #4 begins". The witness is in the order of its calls.
func (w *World) describeAccess(a *consistency.Access, witness consistency.History) string {
	text := w.requestName(uint64(a.ID))
	if a.Reads {
		text += " reads " + cmp.Or(a.Old, "0")
	} else {
		text += " writes " + a.Value
	}
	if a.Ack == consistency.Never {
		return text + " without an answer"
	}
	for _, next := range witness {
		if a.Ack < next.Call {
			return fmt.Sprintf("%s before #%d begins", text, next.ID)
		}
	}
	return text
}

func (w *World) failUnwritten(key string, value uint64) {
	w.fail(checkLinear, "", "a read of %q has returned %d, which is not the ID of a request that writes this key", key, value)
}
