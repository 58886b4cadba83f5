// Package history checks the answers of a key-value store that numbers its changes, as
// etcd does.
//
// Such a store promises that all changes have one order. A watch gets them in that order,
// and each answer says at which revision it was true. So there is no need to search for
// an order, as a checker of linearizability does: the watches tell it.
//
//	h := history.New(1, c.Violated)
//	c.Client(func() {
//		op := h.Begin()
//		if revision, err := put(key, value); err == nil {
//			op.Wrote(revision, key, value)
//		}
//	})
//	c.Client(func() {
//		w := h.Watch(h.Complete() + 1)
//		for changes := range watch(h.Complete() + 1) {
//			w.Got(changes...)
//		}
//	})
//	c.Finally("the history explains every answer", h.Explain)
//
// # What is sound and what is not
//
// Revisions must rise by one, and a watch must be on all keys. An operation without an
// answer may have happened or not, so nothing is noted of it. A change that nobody has asked
// for is not noticed. A History has no lock: the clients of a cluster run one at a time.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package history
