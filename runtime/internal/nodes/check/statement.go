//go:build go1.27

package check

import (
	"fmt"
	"reflect"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
)

// A statement says that a node has given a value to a slot of the replicated log, or to a key.
type statement struct {
	node   int
	hash   uint64
	value  any // not a copy, since only the text of a failure needs it
	record int // its ID in the timeline, or 0
}

func statementOf(e *Event) statement {
	return statement{node: e.Node, hash: deep.TypedHash(e.Value), value: e.Value, record: e.Record}
}

func (s statement) String() string {
	if deep.TypedHash(s.value) != s.hash { // the node has reused the memory
		return "another value"
	}
	return narrate.Describe(s.value)
}

// against returns a further line for the message of a disagreement, which names the first field that differs. It
// returns "" if the values have no parts, or if the node has reused the memory of the earlier one.
func (s statement) against(earlier statement) string {
	if deep.TypedHash(earlier.value) != earlier.hash {
		return ""
	}
	if own, other := reflect.TypeOf(s.value), reflect.TypeOf(earlier.value); own != other && s.String() == earlier.String() {
		return fmt.Sprintf("\nthey differ in their types: %v against %v", own, other)
	}
	path, own, other := deep.Difference(s.value, earlier.value)
	if path == "" {
		return ""
	}
	return fmt.Sprintf("\nthey differ in %s: %.80s against %.80s", path, inWords(own), inWords(other))
}

// inWords describes a part of a value. Text is quoted, because it may differ only in its spaces.
func inWords(part any) string {
	if text, isText := part.(string); isText {
		return strconv.Quote(text)
	}
	return narrate.Describe(part)
}
