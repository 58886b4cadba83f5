//go:build go1.26

package worker

import (
	"fmt"
	"io"
	"testing"
)

// Fatal fails a test with a message. It is for packages such as nodes: from Go 1.25 on it
// omits the file and line that t.Fatal would add, which would point into that package.
func Fatal(t testing.TB, text string) {
	out, ok := t.(interface{ Output() io.Writer })
	if !ok {
		t.Fatal(text)
	}
	fmt.Fprintln(out.Output(), text)
	t.FailNow()
}
