//go:build go1.27

package worker

import (
	"fmt"
	"testing"
)

// Fatal fails a test with a message. It is for packages such as nodes: it
// omits the file and line that t.Fatal would add, which would point into that package.
func Fatal(t testing.TB, text string) {
	fmt.Fprintln(t.Output(), text)
	t.FailNow()
}
