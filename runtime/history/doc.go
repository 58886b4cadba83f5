//go:build go1.27

// Package history checks the responses of a key-value store with revisions, such as
// etcd.
//
// Such a store totally orders its changes. A watch receives them in that order, and each response
// carries its revision. So, unlike a general linearizability checker, the package need not search
// for an order: the watches reveal it.
//
// In this example one client records its writes, a second client records what a watch delivers, and
// the final check compares the two:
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
// # Limitations
//
// Revisions must increase by one, and a watch must cover all keys. An operation without a response
// is not recorded, and a change that no client requested is not detected. A History is not safe for
// concurrent use. The clients of a cluster can still share it, because they run one at a time.
//
// The package needs only the standard library, because it is compiled with your code.
package history
