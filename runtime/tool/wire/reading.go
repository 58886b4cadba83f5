//go:build go1.27

package wire

import (
	"fmt"
	"sort"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Reading is what the runs of bytes or nodes have seen of an annotation without bins. For a verb such as max that is
// the record, its best value. For a verb such as set it is the list of values. All keys of a by clause share one
// Reading.
type Reading struct {
	Verb    probe.Verb
	Package string `json:",omitempty"`
	Name    string
	Key     string
	Expr    string        `json:",omitempty"`
	Pos     string        `json:",omitempty"`
	Goal    string        `json:",omitempty"`
	Kind    probe.NumKind `json:",omitempty"`

	Record string   `json:",omitempty"`
	Rank   uint64   `json:",omitempty,string"` // a better record has a higher rank
	Values []string `json:",omitempty"`        // sorted, and at most MaxValues
	More   bool     `json:",omitempty"`        // there were further values

	Panicked bool `json:",omitempty"` // a visit was skipped, because the expression panicked
}

// MaxValues bounds the values of a Reading.
const MaxValues = 256

// Empty reports whether the annotation has never had a value.
func (r *Reading) Empty() bool { return r.Record == "" && len(r.Values) == 0 }

// Unreached reports whether no run has come to the annotation, as far as that is known.
func (r *Reading) Unreached() bool { return r.Empty() && !r.Panicked && !r.conditional() }

// conditional reports whether the annotation has an if clause, so that a visit may leave no value.
func (r *Reading) conditional() bool {
	for _, clause := range strings.Split(r.Expr, ";")[1:] {
		if strings.HasPrefix(strings.TrimSpace(clause), "if ") {
			return true
		}
	}
	return false
}

// Describe returns the record or the values, as in "2 values: false, true". It shows the values that fit in
// width bytes, but at least one. A width of 0 shows them all.
func (r *Reading) Describe(width int) string {
	switch {
	case r.Record != "":
		return "record " + r.Record
	case r.Unreached():
		return "never reached"
	case r.Empty() && r.Panicked:
		return "no value, since its expression panicked"
	case r.Empty():
		return "never reached with its condition true"
	case len(r.Values) == 1:
		return "1 value: " + r.Values[0]
	}
	list := r.Values[0]
	for _, v := range r.Values[1:] {
		if width > 0 && len(list)+len(", ")+len(v) > width {
			list += ", …"
			break
		}
		list += ", " + v
	}
	if r.More {
		return fmt.Sprintf("over %d values: %s", len(r.Values), list)
	}
	return fmt.Sprintf("%d values: %s", len(r.Values), list)
}

// Matches reports whether two readings measure the same. The position may differ, since code moves.
func (r *Reading) Matches(other *Reading) bool {
	return r.Key == other.Key && r.Verb == other.Verb && r.Expr == other.Expr && r.Kind == other.Kind
}

// Add adds a reading that matches r. It reports whether r has gained a value, and whether it has a better record.
func (r *Reading) Add(other *Reading) (newValue, newRecord bool) {
	newRecord = other.Rank > r.Rank
	if newRecord {
		r.Rank = other.Rank
		r.Record = other.Record
	}
	r.More = r.More || other.More
	r.Panicked = r.Panicked || other.Panicked
	for _, v := range other.Values {
		at := sort.Search(len(r.Values), func(i int) bool { return !sortsBefore(r.Values[i], v) })
		if at < len(r.Values) && r.Values[at] == v {
			continue
		}
		if len(r.Values) >= MaxValues {
			r.More = true
		} else {
			// Insert into a new array, because a copy of r may share the old array.
			r.Values = append(append(r.Values[:at:at], v), r.Values[at:]...)
			newValue = true
		}
	}
	return newValue, newRecord
}

// sortsBefore orders texts so that a shorter number comes before a longer one: "(9, b)" before "(10, a)".
func sortsBefore(a, b string) bool {
	digits := func(s string) int { return len(s) - len(strings.TrimLeft(s, "0123456789")) }
	for i := 0; i < len(a) && i < len(b); i++ {
		inA := digits(a[i:])
		inB := digits(b[i:])
		if inA > 0 && inB > 0 && inA != inB {
			return inA < inB
		}
		if a[i] != b[i] {
			return a[i] < b[i]
		}
	}
	return len(a) < len(b)
}

// A Gain is what a run of bytes or nodes has reached before any other run of its worker, whether or not the search
// keeps its input. The first run of a process always has one.
type Gain struct {
	Runs     uint64     // of this process until then
	Edges    []uint32   `json:",omitempty"`
	Bins     []uint32   `json:",omitempty"`
	Readings []Reading  `json:",omitempty"` // with only the new values
	Causes   []probe.ID `json:",omitempty"` // the annotations for which the ancestors of the input were kept
}
