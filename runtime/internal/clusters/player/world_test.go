//go:build go1.27

package player

import (
	"fmt"
	"io"
	"os"
	"syscall"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

func TestInjected(t *testing.T) {
	faults := []abi.Fault{
		{Kind: abi.DiskFull, From: uint64(spec.Only(1)), At: 10, Until: 20},
		{Kind: abi.DiskError, From: uint64(spec.Only(2)), At: 10, Until: 20},
	}
	full := &os.PathError{Op: "write", Path: "wal", Err: syscall.ENOSPC}
	for _, c := range []struct {
		name    string
		machine int
		at      int64
		detail  any
		want    bool
	}{
		{"wrapped", 1, 15, full, true},
		{"flattened", 1, 15, fmt.Errorf("flush: %v", full), true},
		{"as text, after the fault", 2, 99, syscall.EIO.Error(), true},
		{"before the fault", 1, 5, full, false},
		{"of another fault", 2, 15, full, false},
		{"on a healthy machine", 3, 15, full, false},
		{"another error", 1, 15, io.ErrUnexpectedEOF, false},
		{"no error", 1, 15, 7, false},
	} {
		if got := injected(faults, c.machine, c.at, probe.Details{"id": 1, "err": c.detail}); got != c.want {
			t.Errorf("%s: got %v", c.name, got)
		}
	}
}
