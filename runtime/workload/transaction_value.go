//go:build go1.27

package workload

import (
	"fmt"
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/isolation"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An object is a list or a register of transactions.
type object struct {
	name    string
	updates []*update
	worn    int // those that have ended, and were not rejected
}

// An update is an append or a write.
type update struct {
	written
	seen *op // the first committed transaction to read it

	// Of a register:
	replaces     string // what its transaction had read of the key
	intermediate bool   // its transaction overwrites it
}

func (t *transactor) newObject() *object {
	prefix := "list"
	if t.Registers {
		prefix = "reg"
	}
	k := &object{name: fmt.Sprint(prefix, len(t.objects))}
	t.objects, t.byName[k.name] = append(t.objects, k), k
	return k
}

// updateOf returns the one that has written a value, or nil.
func (k *object) updateOf(value string) *update {
	for _, u := range slices.Backward(k.updates) {
		if u.value == value {
			return u
		}
	}
	return nil
}

// valuesRead returns those that a read has returned.
func valuesRead(o isolation.Op) []string {
	if o.Kind == isolation.Read && o.Value != "" {
		return []string{o.Value}
	}
	return o.List
}

// noteWrites adds the updates of a transaction that begins.
func (t *transactor) noteWrites(call *op, ops []isolation.Op) {
	for _, o := range ops {
		if k := t.byName[o.Key]; isWrite(o) {
			if n := len(k.updates); t.Registers && n > 0 && k.updates[n-1].write == call {
				k.updates[n-1].intermediate = true
			}
			k.updates = append(k.updates, &update{written: written{o.Value, call}})
		}
	}
}

// noteReads records what a committed transaction has read.
func (t *transactor) noteReads(call *op, ops []isolation.Op) {
	before := map[string]string{} // the values of registers that others have written
	for _, o := range ops {
		k := t.byName[o.Key]
		if o.Kind == isolation.Write {
			k.updateOf(o.Value).replaces = before[o.Key]
		}
		for _, value := range valuesRead(o) {
			if u := k.updateOf(value); u != nil && u.write != call {
				if before[o.Key] = value; u.seen == nil {
					u.seen = call
				}
			}
		}
	}
}

// missedBy returns the updates that were acknowledged or read before a transaction began, and that a
// read of it certainly does not reflect.
func (t *transactor) missedBy(call *op, o isolation.Op) (missed []*update) {
	k, has := t.byName[o.Key], map[string]bool{}
	for _, value := range valuesRead(o) {
		has[value] = true
	}
	old := k.updateOf(o.Value)
	realTime := t.Level == StrongSnapshotIsolation || t.Level == StrictSerializable
	for _, u := range k.updates {
		known := u.write.precedes(call) || u.seen != nil && u.seen.precedes(call)
		newer := o.Value == "" || o.Value == u.replaces || realTime && old != nil && old.write.precedes(u.write)
		if known && newer && !has[u.value] && !u.intermediate && !isWrite(o) {
			missed = append(missed, u)
		}
	}
	return missed
}

// beginFinals checks the history before anything depends on the system's recovery.
func (t *transactor) beginFinals() error {
	t.check()
	t.due = math.MaxInt32     // a loss is reported as that, and not as a stale read
	t.live[0] = t.newObject() // for the final write, which would hide a register's loss
	return nil
}

// readAll makes the final reads. A further call goes on where one has failed.
func (t *transactor) readAll() error {
	for t.settled < len(t.objects) {
		var plan []intent
		for i := t.settled; i < len(t.objects) && len(plan) < mostMicroOps; i++ {
			plan = append(plan, intent{object: t.objects[i]})
		}
		if err := t.everywhere(func(at route) (*op, error) { return t.readFinally(at, plan) }); err != nil {
			return err
		}
		t.settled += len(plan)
	}
	return nil
}

func (t *transactor) readFinally(at route, plan []intent) (*op, error) {
	index := len(t.history)
	call := t.run(at, plan)
	if !call.ok() {
		return call, nil
	}
	var missed []*update
	for _, o := range t.history[index].Ops {
		missed = append(missed, t.missedBy(call, o)...)
	}
	if len(missed) == 0 {
		return call, nil
	}
	summary := fmt.Sprintf("#%d lacks %s%s", call.number, missed[0].value, andMore(len(missed)-1))
	return call, t.about(conflictOf(summary, missed[0].write, missed[0].seen, call), index)
}

// about makes a conflict evidence of the values that some transactions of the history have missed, read
// twice, or read although they were aborted.
func (t *transactor) about(conflict error, txns ...int) *evidence {
	return &evidence{conflict, t.driver, t.written, func() map[string]finding {
		findings := map[string]finding{}
		for _, i := range txns {
			for _, o := range t.history[i].Ops {
				if t.calls[i].ok() {
					t.addFindings(findings, t.calls[i], o)
				}
			}
		}
		return findings
	}}
}

func (t *transactor) addFindings(findings map[string]finding, call *op, o isolation.Op) {
	for _, u := range t.missedBy(call, o) {
		findings[u.value] = finding{wire.Lost, call}
	}
	has := map[string]bool{}
	for _, value := range valuesRead(o) {
		if u := t.byName[o.Key].updateOf(value); u != nil && u.write.rejected() {
			findings[value] = finding{wire.Unexpected, call}
		} else if has[value] {
			findings[value] = finding{wire.Duplicated, call}
		}
		has[value] = true
	}
}

func (t *transactor) written() (all []written) {
	for _, k := range t.objects {
		for _, u := range k.updates {
			all = append(all, u.written)
		}
	}
	return all
}
