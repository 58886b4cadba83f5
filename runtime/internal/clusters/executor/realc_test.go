//go:build go1.27

package executor

import (
	"errors"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

func TestBlameRealC(t *testing.T) {
	const said = "0.1 a| ready\n0.2 a| ijongo: the simulation has no "
	const lacks = "files, sockets and clocks " + usesHost
	for output, want := range map[string]string{
		"": "",
		said + "system call clone (called by C.system)\n":       "",
		said + lacks + "IJONGO_C=real is set (called by C)\n":   "",
		said + lacks + "that needs amd64 (called by C)\nmore\n": "that needs amd64",
	} {
		if err := blameRealC([]byte(output), true); err != nil {
			t.Errorf("C that only computes: %v", err)
		}
		// The error reaches the command as text.
		err, got := blameRealC([]byte(output), false), ""
		if err != nil {
			e, ok := errors.AsType[*crash.Error](crash.Process{Output: err.Error()}.Err())
			if !ok || e.Lack != crash.SimulatedC {
				t.Fatalf("%q is not read as a lack of the host", err)
			}
			got = e.Detail
		}
		if got != want {
			t.Errorf("%q: got the reason %q, want %q", output, got, want)
		}
	}
}
