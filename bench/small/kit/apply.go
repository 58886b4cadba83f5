package kit

import (
	"encoding/json"
	"errors"
)

// The methods of the entries that a node proposes for itself.
const (
	elected = "elected" // the first entry of a leader
	barrier = "barrier" // see Node.Sync
)

// snapshotEvery is the number of applied entries at which a node takes a snapshot.
const snapshotEvery = 32

// A Snapshot is an earlier result of an App's method State.
type Snapshot struct {
	Index    int  // of the last entry that it includes
	Received bool // the leader has sent it; otherwise it is the machine's own, which is starting

	data []byte
}

// Decode stores the state in the value that v points to, as json.Unmarshal does.
func (s Snapshot) Decode(v any) { Must(json.Unmarshal(s.data, v)) }

// An Inspection is the answer to the method inspect.
type Inspection struct {
	Applied       int // the index of the last entry that the states include
	App, Features json.RawMessage
}

// applyCommitted applies each entry once it is committed. It does not return.
func (n *Node) applyCommitted() {
	for seen := 0; ; {
		n.mu.Lock()
		for n.commit == seen {
			n.committed.Wait()
		}
		seen = n.commit
		n.mu.Unlock()
		n.applyUpTo(seen)
	}
}

func (n *Node) applyUpTo(index int) {
	n.applying.Lock()
	defer n.applying.Unlock()
	for n.applied < index {
		n.mu.Lock()
		e := n.log.after(n.applied)[0]
		n.mu.Unlock()
		text, err := n.apply(e)
		n.applied = e.Index
		n.mu.Lock()
		n.answer(e.Request.ID, result{text, err})
		due := n.applied >= n.log.snapshot.Index+snapshotEvery
		n.mu.Unlock()
		if due {
			Must(n.takeSnapshot())
		}
	}
}

func (n *Node) apply(e entry) (string, error) {
	r := e.Request
	r.Index = e.Index
	switch {
	case r.Method == barrier:
		return "", nil
	case r.Method == elected:
		app, hasDuties := n.app.(Leader)
		if term, leads := n.Leads(); hasDuties && leads && term == e.Term {
			app.Lead(term)
		}
		return "", nil
	case r.Method == storeFeature:
		return "", n.features.store(r)
	}
	return n.app.Apply(r)
}

// takeSnapshot replaces the applied entries by a snapshot. The caller holds n.applying.
func (n *Node) takeSnapshot() error {
	s := snapshot{Index: n.applied, App: encode(n.app.State()), Features: encode(n.features.objects)}
	n.mu.Lock()
	defer n.mu.Unlock()
	if s.Index == n.log.snapshot.Index {
		return errors.New("nothing was applied since the last snapshot")
	}
	s.Term = n.log.term(s.Index)
	n.log.compact(s)
	return nil
}

// install replaces the state and the log by a leader's snapshot. The App comes first: one that keeps
// its state on disk is then never behind the log's snapshot.
func (n *Node) install(from string, s snapshot) {
	n.applying.Lock()
	defer n.applying.Unlock()
	n.restore(s, true)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.log.compact(s)
	n.commitUpTo(s.Index)
	n.send(from, message{Kind: accept, Index: s.Index})
}

func (n *Node) restore(s snapshot, received bool) {
	n.app.Restore(Snapshot{Index: s.Index, Received: received, data: s.App})
	n.features.restore(s.Features)
	n.applied = s.Index
}

func (n *Node) inspect() (string, error) {
	if err := n.Sync(); err != nil {
		return "", err
	}
	n.applying.Lock()
	defer n.applying.Unlock()
	return string(encode(Inspection{n.applied, encode(n.app.State()), encode(n.features.objects)})), nil
}
