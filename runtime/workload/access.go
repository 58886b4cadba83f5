//go:build go1.26

package workload

import "github.com/ijongo/ijongo/runtime/internal/consistency"

// An access is an operation on a register: a read, a write, or both.
type access struct {
	*op
	reads      bool
	old, value string // what it has read, and what it writes unless that is ""
}

type accesses []*access

// writes returns those that write, by their values.
func (all accesses) writes() map[string]*access {
	writes := map[string]*access{}
	for _, a := range all {
		if a.value != "" {
			writes[a.value] = a
		}
	}
	return writes
}

// checkable returns the accesses in the form that the checker takes. The ID of each is its index.
func (all accesses) checkable() (history consistency.History) {
	for i, a := range all {
		history = append(history, &consistency.Access{
			ID: i, Call: a.call, Ack: a.ack, Rejected: a.rejected(), Reads: a.reads, Old: a.old, Value: a.value,
		})
	}
	return history
}

// among returns the accesses that are in a part of all.checkable().
func (all accesses) among(part consistency.History) (some accesses) {
	for _, a := range part {
		some = append(some, all[a.ID])
	}
	return some
}
