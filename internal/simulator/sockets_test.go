package simulator

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testhost"
	"github.com/ijongo/ijongo/internal/base/testslow"
)

// TestSockets_Slow runs testdata/sockets, which includes golang.org/x/net/nettest.
func TestSockets_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	binary := testBinary(t, "sockets")
	t.Run("under a seed", func(t *testing.T) {
		for _, seed := range []string{"0", "1"} {
			if r := run(t, binary, seed, "", "-test.v"); r.code != 0 || !strings.Contains(r.out, "--- PASS: TestConn/unixpacket") {
				t.Errorf("seed %s: exit code %d\n%s", seed, r.code, r.out)
			}
		}
	})
	// That shows the tests to be right, and has the one that no real socket is reached.
	t.Run("on Linux", func(t *testing.T) {
		t.Setenv("NEW_NAMESPACE", "1")
		passInOwnNetwork(t, binary, "TestSealed", "-test.skip=^TestConn$")
	})
	// Seed 0 is the one with which a test must pass to be tried with others.
	t.Run("a closed port comes back with some seeds", func(t *testing.T) {
		t.Setenv("FLAKY", "1")
		var failing []int
		for seed := range 48 {
			if r := run(t, binary, fmt.Sprint(seed), "", "-test.run=TestFreePorts"); strings.Contains(r.out, "address already in use") {
				failing = append(failing, seed)
			}
		}
		if len(failing) == 0 || len(failing) > 8 || failing[0] == 0 {
			t.Errorf("fails with seeds %d", failing)
		}
		t.Log(failing)
	})
}

// TestSocketsAgree_Slow makes the same calls of package net on Linux, on a node and on the simulated kernel.
func TestSocketsAgree_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	binary := build(t, "conns", true, "test", "-c", "-vet=off")
	t.Log(passInOwnNetwork(t, binary, "TestAgree", "-test.run=^TestAgree$", "-role=linux"))
}

// passInOwnNetwork runs a test binary in a new network namespace, and demands that a test of it passes.
func passInOwnNetwork(t *testing.T, binary, test string, args ...string) (output string) {
	cmd := exec.CommandContext(t.Context(), binary, append(args, "-test.v")...)
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNET,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getegid(), Size: 1}},
	}
	out, err := cmd.CombinedOutput()
	switch {
	case cmd.ProcessState == nil:
		testhost.Lacks(t, "needs user and network namespaces: ", err)
	case err != nil || !strings.Contains(string(out), "--- PASS: "+test):
		t.Fatalf("%v\n%s", err, out)
	}
	return string(out)
}
