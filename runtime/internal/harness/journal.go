package harness

import (
	"encoding/json"
	"errors"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// Evidence is an error that is about values which clients have written.
type Evidence interface {
	error
	// Values returns those that it is about, with their fates, and others to compare them with.
	Values() []wire.Value
}

// journalValues adds the values of those causes of a failure that are Evidence, if the run
// keeps a journal.
func journalValues(causes []interface{}) {
	if !journal(nil) {
		return
	}
	aside(func() {
		for _, cause := range causes {
			var e Evidence
			if err, ok := cause.(error); ok && errors.As(err, &e) {
				data, err := json.Marshal(e.Values())
				must(err)
				journal(&abi.Entry{Kind: abi.EntryValue, Data: data})
			}
		}
	})
}
