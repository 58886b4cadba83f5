//go:build go1.27

package workload

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Sessions checks the session guarantees of a store whose reads may be stale (Terry et al., 1994). Each
// writer's session writes a key of its own, and all sessions read all keys, at any machine. The
// functions call [Session] to find the connection or token that carries the guarantees.
//
// A write has to take effect after the earlier acknowledged writes of its session. An indeterminate
// write may take effect even after later writes.
type Sessions struct {
	// Read returns "" for a key that was never written. A machine that is behind the session may
	// wait, or reject the read.
	Read  func(machine, key string) (string, error)
	Write func(machine, key, value string) error

	// ReadYourWrites requires that a session reads nothing older than what it has written.
	ReadYourWrites bool

	// MonotonicReads requires that a session reads nothing older than what it has read.
	MonotonicReads bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing, or no guarantee is set.
func (s Sessions) Attach(c Cluster) {
	l := newLedger(newDriver(c, "Sessions", s.Options))
	l.require(s.Read != nil && s.Write != nil, "a function is missing (set Read and Write)")
	l.require(s.ReadYourWrites || s.MonotonicReads, "no guarantee is set (set ReadYourWrites, MonotonicReads or both)")
	g := &guarantees{Sessions: s, ledger: l, own: map[int]string{}, keyOf: map[*op]string{}, views: map[viewKey]*view{}}
	writers := l.writers(g.writeOrRead)
	writers.probe = g.write
	writers.offer(l.stepOf("write", g.write))
	writers.offer(l.stepOf("reread", g.reread))
	l.readers(g.readAny).offer(l.stepOf("read", g.readAny))
	l.finallyWrites(g.write)
	l.finally(checkOwnWrites, func() error {
		return l.everywhere(func(at route) (*op, error) { return g.reread(at), nil })
	})
	l.finally(checkDecided, func() error {
		if !l.anyReceived() {
			l.cannotDecide("no read has returned a value, which MonotonicReads allows (check Read, or set ReadYourWrites)")
		}
		return nil
	})
	l.declare(checkWritten)
	l.declareIf(s.MonotonicReads, checkMonotonic)
	l.conclude()
}

// The checks of sessions take constant time, and need no budget.
type guarantees struct {
	Sessions
	*ledger
	keys  []string
	own   map[int]string // by session
	keyOf map[*op]string // by write
	views map[viewKey]*view
}

type viewKey struct {
	session int
	key     string
}

// A view is what a session knows of a key.
type view struct {
	written    *entry         // the latest that it has written, with an acknowledgment
	newest     sight          // of the values that it has read, the one whose write began last
	last       sight          // its latest read
	supersedes map[*entry]*op // the reads that have returned another value after one
}

// A sight is a read and its value, which is nil for the initial one.
type sight struct {
	*op
	*entry
}

func (g *guarantees) view(session int, key string) *view {
	v := g.views[viewKey{session, key}]
	if v == nil {
		v = &view{supersedes: map[*entry]*op{}}
		g.views[viewKey{session, key}] = v
	}
	return v
}

func (g *guarantees) ownKey(c *client) string {
	session := g.sessionOf(c)
	if g.own[session] == "" {
		g.own[session] = fmt.Sprint("key", len(g.keys))
		g.keys = append(g.keys, g.own[session])
	}
	return g.own[session]
}

func (g *guarantees) writeOrRead(at route) *op {
	if intn(2) == 0 {
		return g.write(at)
	}
	return g.reread(at)
}

func (g *guarantees) write(at route) *op {
	var written *entry
	key := g.ownKey(at.client)
	o := g.writer("write "+key+" =", func(machine, value string) error {
		written = g.byValue[value]
		g.keyOf[written.write] = key
		return g.Write(machine, key, value)
	})(at)
	if o.ok() {
		g.view(o.session, key).written = written
	}
	return o
}

// reread is the read of a session's own key.
func (g *guarantees) reread(at route) *op {
	key := g.ownKey(at.client)
	o := g.begin(at, "read "+key)
	o.incidental = true
	return g.read(o, key)
}

// readAny prefers the keys of the sessions that still write.
func (g *guarantees) readAny(at route) *op {
	key, n := "key0", len(g.keys)
	if recent := 2 * g.Writers; n > recent {
		key = g.keys[n-1-intn(recent)]
	} else if n > 0 {
		key = g.keys[intn(n)]
	}
	return g.read(g.begin(at, "read "+key), key)
}

func (g *guarantees) read(o *op, key string) *op {
	var value string
	if !g.perform(o, func() (_ string, err error) {
		value, err = g.Read(o.machine, key)
		return fmt.Sprintf("%q", value), err
	}) {
		return o
	}
	s := sight{op: o}
	if value != "" {
		if s.entry = g.saw(o, value); s.entry == nil {
			return o
		}
		if other := g.keyOf[s.write]; other != key {
			g.violated(checkWritten, conflictOf(fmt.Sprintf("#%d has %s, which is a value of %s", o.number, value, other), s.write, o))
			return o
		}
	}
	v := g.view(o.session, key)
	if g.ReadYourWrites && s.olderThan(v.written) {
		g.violated(checkOwnWrites, g.behind(s, sight{v.written.write, v.written}, "written"))
	}
	if g.MonotonicReads {
		g.violated(checkMonotonic, g.regressed(s, v))
	}
	v.add(s)
	return o
}

// olderThan reports whether what was read has to precede a value, which may be nil.
func (s sight) olderThan(e *entry) bool {
	return e != nil && (s.entry == nil || s.write.precedes(e.write))
}

// regressed reports a read that is older than an earlier one, or returns to a value that was replaced.
func (g *guarantees) regressed(s sight, v *view) error {
	switch {
	case s.olderThan(v.newest.entry):
		return g.behind(s, v.newest, "read")
	case s.entry != nil && v.supersedes[s.entry] != nil:
		summary := fmt.Sprintf("session %d reads %s again, after another value", s.session, s.value)
		return conflictOf(summary, s.write, v.supersedes[s.entry], s.op)
	}
	return nil
}

func (g *guarantees) behind(s, earlier sight, how string) error {
	ops := []*op{earlier.write, earlier.op, s.op}
	if s.entry != nil {
		ops = append(ops, s.write)
	}
	summary := fmt.Sprintf("session %d reads %s after it has %s %s", s.session, s.result, how, earlier.value)
	return g.about(conflictOf(summary, ops...), wire.Lost, s.op, earlier.entry)
}

func (v *view) add(s sight) {
	if v.last.entry != nil && v.last.entry != s.entry {
		v.supersedes[v.last.entry] = s.op
	}
	if v.last = s; s.entry != nil && (v.newest.entry == nil || s.write.call > v.newest.write.call) {
		v.newest = s
	}
}
