package fuzz

import (
	"fmt"
	"io"
	"testing"
)

// formerKey is that of the run in progress.
var formerKey string

// FormerKey names the key that earlier releases gave the violation of the run in progress, or
// none. It is for package cluster.
func FormerKey(key string) { formerKey = key }

// Fatal fails a test with a message. It is for harness libraries: from Go 1.25 on it
// omits the file and line that t.Fatal would add, which would point into the library.
func Fatal(t testing.TB, text string) {
	out, ok := t.(interface{ Output() io.Writer })
	if !ok {
		t.Fatal(text)
	}
	fmt.Fprintln(out.Output(), text)
	t.FailNow()
}
