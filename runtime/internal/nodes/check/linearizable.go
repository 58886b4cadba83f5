//go:build go1.27

package check

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/consistency"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// linearizable checks the reads and writes of registers. Each write stores the ID of its request, so the result of a read
// identifies a write, even if that write has not been answered.
//
// Times are logical: the time is the number of requests that have begun. So request 7 begins at time 7.
type linearizable struct {
	*context
	accesses []access // by the ID of a request less 1
}

// An access is the read or write of a key that a request has made.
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

func newLinearizable(c *context) any { return &linearizable{context: c} }

func (c *linearizable) now() uint64 { return uint64(len(c.accesses)) }

// observe checks the history of a key at each read. The answer to a write only constrains later requests.
func (c *linearizable) observe(e Event) {
	c.accesses = append(c.accesses, make([]access, len(c.history.Requests)-len(c.accesses))...)
	own, key, value := &c.accesses[e.Request-1], e.Name, e.Slot
	if e.Kind == Wrote {
		c.noteAccess(false, true)
		if !c.seeWrite(e.Request, key) {
			c.failUnwritten(own.key, e.Request)
		}
		own.ended = c.now()
		return
	}
	c.noteAccess(true, value != initialValue)
	if own.isKnown() { // an earlier read has returned this request's ID, as if it were a write
		c.failUnwritten(own.key, e.Request)
	}
	*own = access{key: key, reads: true, value: value, seen: c.now(), ended: c.now()}
	if wasWritten := value == initialValue || c.seeWrite(value, key); !wasWritten {
		c.failUnwritten(key, value)
	} else if c.mayBeStale(key, value) {
		c.checkRegister(key)
	}
}

// noteAccess notes an answer. A history is linearizable unless it has both a read and a write.
func (c *linearizable) noteAccess(reads, showsWrite bool) {
	e := c.evidence
	e.HasRead = e.HasRead || reads
	e.HasWrite = e.HasWrite || showsWrite
	e.InUse = ordered.Add(e.InUse, Linearizable)
	if e.HasRead && e.HasWrite {
		e.NoteMade(Linearizable, "")
	}
}

// seeWrite notes that a request has written a key. It reports false if that is impossible, because the request does not
// exist, is a read, or has written another key.
func (c *linearizable) seeWrite(id uint64, key string) bool {
	if id > c.now() {
		return false
	}
	a := &c.accesses[id-1]
	if !a.isKnown() {
		*a = access{key: key, value: id, seen: c.now()}
	}
	return !a.reads && a.key == key
}

// mayBeStale reports whether an access with another value has begun since a value was first seen.
// If not, a read of the value contradicts nothing. That spares most reads the checker, which allocates.
func (c *linearizable) mayBeStale(key string, value uint64) bool {
	later := c.accesses
	if value != initialValue {
		firstSeen := c.accesses[value-1].seen
		later = later[firstSeen:]
	}
	for i := range later {
		a := &later[i]
		if a.isKnown() && a.key == key && a.value != value {
			return true
		}
	}
	return false
}

// historyOf returns the known accesses to a key. It doubles their times, so that an answer fits between two calls.
func (c *linearizable) historyOf(key string) (history consistency.History) {
	for i, a := range c.accesses {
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
func (c *linearizable) checkRegister(key string) {
	history := c.historyOf(key).Effective()
	witness := history.Unlinearizable()
	if witness == nil {
		return
	}
	witness = history.WithSources(witness)
	slices.SortFunc(witness, ordered.By(func(a *consistency.Access) int { return a.ID }))
	witness = slices.Compact(witness)
	var parts []string
	for _, a := range witness {
		parts = append(parts, c.describeAccess(a, witness))
	}
	c.fail(Failure{Check: Linearizable}, "no order explains these requests for %q: %s", key, strings.Join(parts, "; "))
}

// describeAccess returns a text such as "get #2 reads 1 before #4 begins". The witness is in the order of its calls.
func (c *linearizable) describeAccess(a *consistency.Access, witness consistency.History) string {
	text := c.history.RequestName(uint64(a.ID))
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

func (c *linearizable) failUnwritten(key string, value uint64) {
	c.fail(Failure{Check: Linearizable}, "a read of %q has returned %d, which is not the ID of a request that writes this key", key, value)
}
