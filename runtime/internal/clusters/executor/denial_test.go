//go:build go1.27

package executor

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

func TestDenialExplains(t *testing.T) {
	const (
		refused = "ready\nijongo: the simulation has no sockets" + abi.Confined + "\n"
		exited  = "ijongo: the simulation has no sockets for x" + abi.MaybeConfined + "\n"
	)
	if got, want := denialIn([]byte(exited+refused), true).line, "the simulation has no sockets"+abi.Confined; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	for _, c := range []struct {
		name              string
		output, faultless string
		fails, want       bool // the first is of the run without faults
	}{
		{"always refused", refused, refused, true, true},
		{"refused after a fault", refused, "", false, true},
		{"tolerated", refused, refused, false, false},
		{"a child that always fails", exited, exited, true, true},
		{"a child that fails after a fault", exited, "", false, false},
		{"a failure without the child", exited, "", true, false},
		{"no child", "", refused, true, false},
	} {
		if got := denialIn([]byte(c.output), true).explains(denialIn([]byte(c.faultless), c.fails)); got != c.want {
			t.Errorf("%s: got %v", c.name, got)
		}
	}
}
