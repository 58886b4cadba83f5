//go:build linux

package kernel

import (
	"testing"
	"time"
)

// TestLabel prints a line in two parts, and then two lines at once.
func TestLabel(t *testing.T) {
	var l lines
	got := string(l.label([]byte("listening "), 1250301*time.Microsecond, "a"))
	got += string(l.label([]byte("on :8080\n"), 2*time.Second, "a"))
	got += string(l.label([]byte("one\n\n"), 3*time.Second, "a"))
	if want := "1.250301 a| listening on :8080\n3.000000 a| one\n3.000000 a| \n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
