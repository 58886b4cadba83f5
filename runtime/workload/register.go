//go:build go1.27

package workload

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// A Register reads and writes a few keys, and checks that the history of each is linearizable: that
// every operation appears to take effect at one instant between its call and its return. Because
// values are unique, the check need not search for an order, and is always decided. A failure lists
// the few operations that contradict each other.
type Register struct {
	Read  func(machine, key string) (string, error) // "" for a key that was never written
	Write func(machine, key, value string) error

	// CompareAndSwap, if not nil, writes value if the key has old, and reports whether it did. A call
	// that returns false is treated as rejected.
	CompareAndSwap func(machine, key, old, value string) (bool, error)

	// Keys is the number of keys. The default is 3.
	Keys int

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing.
func (s Register) Attach(c Cluster) {
	d := newDriver(c, "Register", s.Options)
	d.require(s.Read != nil && s.Write != nil, "a function is missing (set Read and Write)")
	d.require(s.Keys >= 0, "Keys is negative (write 0 for the default)")
	r := &register{Register: s, driver: d}
	for i := range cmp.Or(s.Keys, 3) {
		k := &key{name: fmt.Sprint("key", i)}
		r.keys = append(r.keys, k)
		r.names = append(r.names, k.name)
	}
	writers := d.writers(r.change)
	writers.probe = r.replace
	if writers.offer(r.onKey("write", r.writeStep)); s.CompareAndSwap != nil {
		writers.offer(r.onKey("swap", r.swapStep))
	}
	d.readers(func(at route) *op { return r.read(at, r.anyKey()) }).offer(r.onKey("read", r.readStep))
	d.beforeWrites(checkDurable, r.readAll)
	d.finallyWrites(func(at route) *op { return r.write(at, r.anyKey()) })
	if s.CompareAndSwap != nil {
		d.finallyTries("swap", r.uncontendedSwap)
	}
	d.finally(checkLinear, r.check)
	d.conclude()
}

type register struct {
	Register
	*driver
	keys  []*key
	names []string
}

type key struct {
	name    string
	latest  string // the value that a client has last read or written
	history accesses
}

func (r *register) anyKey() *key { return r.keys[intn(len(r.keys))] }

// onKey returns the step of an operation on one key. choose returns nil if it needs a value, and the key has none.
func (r *register) onKey(name string, choose func(*key) action) step {
	return step{
		name: name, args: []cluster.Arg{cluster.OneOf("key", r.names...)}, lacking: "no value of the key is known",
		choose: func(request cluster.Call, _ *client) action {
			return choose(r.keys[slices.Index(r.names, request.Text("key"))])
		},
	}
}

func (r *register) readStep(k *key) action {
	return func(at route) *op { return r.read(at, k) }
}

func (r *register) writeStep(k *key) action {
	return func(at route) *op { return r.write(at, k) }
}

func (r *register) swapStep(k *key) action {
	old := k.latest
	if old == "" {
		return nil
	}
	return func(at route) *op { return r.swap(at, k, old) }
}

func (r *register) read(at route, k *key) *op { return r.load(r.begin(at, "read "+k.name), k) }

func (r *register) load(o *op, k *key) *op {
	var value string
	if r.perform(o, func() (_ string, err error) {
		value, err = r.Read(o.machine, k.name)
		return fmt.Sprintf("%q", value), err
	}) {
		k.latest, k.history = value, append(k.history, &access{op: o, reads: true, old: value})
	}
	return o
}

func (r *register) change(at route) *op {
	k := r.anyKey()
	if r.CompareAndSwap == nil || k.latest == "" || intn(2) == 0 {
		return r.write(at, k)
	}
	return r.swap(at, k, k.latest)
}

// replace reads a key before it writes it, which after the faults would hide a loss.
func (r *register) replace(at route) *op {
	k := r.anyKey()
	o := r.begin(at, "read "+k.name)
	o.incidental = true
	r.load(o, k)
	return r.write(at, k)
}

// uncontendedSwap replaces a value that it has just written.
func (r *register) uncontendedSwap(at route) *op {
	k := r.keys[0]
	if o := r.write(at, k); !o.ok() {
		return o
	}
	return r.swap(at, k, k.latest)
}

func (r *register) swap(at route, k *key, old string) *op {
	a := &access{reads: true, old: old, value: r.newValue()}
	a.op = r.begin(at, fmt.Sprintf("swap %s from %s to %s", k.name, clip(a.old), a.value))
	r.store(k, a, func() error {
		swapped, err := r.CompareAndSwap(at.machine, k.name, a.old, a.value)
		if err == nil && !swapped {
			return ErrRejected
		}
		return err
	})
	return a.op
}

func (r *register) write(at route, k *key) *op {
	a := &access{value: r.newValue()}
	a.op = r.begin(at, fmt.Sprintf("write %s = %s", k.name, a.value))
	r.store(k, a, func() error { return r.Write(at.machine, k.name, a.value) })
	r.writables.note(a.op, k.name, func(at route) *op { return r.write(at, k) })
	return a.op
}

func (r *register) store(k *key, a *access, f func() error) {
	k.history = append(k.history, a)
	if r.attempt(a.op, f) {
		k.latest = a.value
	}
}

func (r *register) readAll() error {
	return checkEach(r.checker, r.keys, func(k *key) error {
		return r.everywhere(func(at route) (*op, error) { return r.read(at, k), nil })
	})
}

// check takes time n log n, and needs no budget.
func (r *register) check() error {
	for _, k := range r.keys {
		history := k.history.checkable()
		if witness := history.Effective().Unlinearizable(); witness != nil {
			r.violated(checkLinear, r.contradiction(k, k.history.among(history.WithSources(witness))))
		}
	}
	return nil
}

// contradiction lists the accesses for which no order exists.
func (r *register) contradiction(k *key, witness accesses) error {
	var ops []*op
	for _, a := range witness {
		ops = append(ops, a.op)
	}
	return r.about(conflictOf("no order explains these operations on "+k.name, ops...), k.history.writes(), witness)
}
