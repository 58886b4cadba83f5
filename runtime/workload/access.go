//go:build go1.27

package workload

import "github.com/ijongo/ijongo/runtime/internal/common/consistency"

// An access is an operation on a register: a read, a write, or both.
type access struct {
	*op
	reads bool
	old   string // the value that it has read
	value string // the value that it writes, or "" if it only reads
}

type accesses []*access

// writes returns the accesses that write, by the value written.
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

// among converts a part of the history from [accesses.checkable] back to accesses.
func (all accesses) among(part consistency.History) (found accesses) {
	for _, a := range part {
		found = append(found, all[a.ID])
	}
	return found
}
