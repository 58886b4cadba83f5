//go:build go1.27

package history_test

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/history"
)

// violated stands in for the Violated method of a cluster.
func violated(check, format string, args ...any) {
	fmt.Printf("violated: %s: %s\n", check, fmt.Sprintf(format, args...))
}

// A read that starts after a write was acknowledged must not return an older revision.
func ExampleOperation_Read() {
	h := history.New(1, violated)
	h.Begin().Wrote(2, "x", "a")
	h.Begin().Read(1, "x", "")
	// Output:
	// at revision 2 x is "a"
	// violated: revisions do not go back: an answer has revision 1, and should have at least 2
	// at revision 1 x is ""
}

// Explain succeeds once a watch has confirmed every response.
func ExampleHistory_Explain() {
	h := history.New(1, violated)
	watch := h.Watch(2)
	h.Begin().Wrote(2, "x", "a")
	fmt.Println(h.Explain())

	watch.Got(history.Change{Revision: 2, Key: "x", Value: "a"})
	fmt.Println(h.Explain())
	// Output:
	// at revision 2 x is "a"
	// watches have seen revisions up to 1, and not yet 2
	// <nil>
}

// A watch must not skip a revision.
func ExampleWatch_Got() {
	watch := history.New(1, violated).Watch(2)
	watch.Got(history.Change{Revision: 2, Key: "x", Value: "a"})
	watch.Got(history.Change{Revision: 4, Key: "x", Value: "c"})
	// Output:
	// violated: a watch gets each revision once, in order: a watch got revision 4 in place of 3
}
