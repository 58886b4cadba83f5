//go:build go1.27

package player

import (
	"encoding/json"
	"errors"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Evidence is an error that is about values which clients have written.
type Evidence interface {
	error
	// Values returns those that it is about, with their fates, and others to compare them with.
	Values() []wire.Value
}

// Cyclic is an error that is a cycle of transactions.
type Cyclic interface {
	error
	Cycle() *wire.Cycle
}

// journalValues adds what the causes of a failure have as Evidence or as a Cyclic, if the run
// keeps a journal.
func journalValues(causes []any) {
	if !journal(nil) {
		return
	}
	aside(func() {
		for _, cause := range causes {
			err, _ := cause.(error)
			if part := journalOf(err); part.Values != nil || part.Cycle != nil {
				data, err := json.Marshal(part)
				must(err)
				journal(&abi.Entry{Kind: abi.EntryValue, Data: data})
			}
		}
	})
}

// journalOf returns the part of a journal that an error has.
func journalOf(err error) (part wire.Journal) {
	if e, ok := errors.AsType[Evidence](err); ok {
		part.Values = e.Values()
	}
	if c, ok := errors.AsType[Cyclic](err); ok {
		part.Cycle = c.Cycle()
	}
	return part
}
