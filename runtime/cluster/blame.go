package cluster

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"

	"github.com/ijongo/ijongo/runtime/fuzz/crash"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// This file keeps faults of ijongo and of the host from counting as those of the cluster.

// must ends a run that cannot go on because of the simulation itself.
func must(err error) {
	if err != nil {
		panic(crash.Prefix + err.Error())
	}
}

// misused ends a run whose harness has called this package wrongly.
func misused(err error) {
	if err != nil {
		panic("cluster: " + err.Error())
	}
}

// orMisuse returns f, or for nil a function that panics in the name of the method that got it.
// A call of nil would look like a bug of this package.
func orMisuse(method string, f func()) func() {
	if f == nil {
		return func() { misused(errors.New(method + " of nil (pass a function)")) }
	}
	return f
}

// ownFault returns an error if the run that has just ended was spoiled by ijongo or the host. Even
// one that has passed may be: a machine that may exit is started again after any panic.
func (r *runner) ownFault(ended *os.ProcessState, output []byte) error {
	if r.head != nil && r.head.Lack != 0 {
		return crash.Explain(fmt.Errorf("a machine of the run in %s: %w", r.folder.parent(), lackError(syscall.Errno(r.head.Lack))))
	}
	if err := r.crashed(ended, output); err != nil {
		return err
	}
	if (crash.Process{State: ended}).Killed() {
		return r.killed(harnessName)
	}
	return nil
}

// lackError names the call too, where the errno alone does not say what is lacking.
func lackError(errno syscall.Errno) error {
	if errno == syscall.EAGAIN {
		return os.NewSyscallError("fork", errno)
	}
	return errno
}

// crashed returns an error if the output has the report of a crash that is not the cluster's fault.
func (r *runner) crashed(ended *os.ProcessState, output []byte) (err error) {
	frames(output, func(text string) {
		if err == nil {
			err = crash.Process{Output: text, State: ended, MemLimit: r.memLimit, OOMKills: r.oomKills}.Err()
		}
	}, func(*abi.Record, string, string) {})
	return err
}

// killed returns the error for a process of the run that got SIGKILL. No fault sends a real one.
func (r *runner) killed(machine string) error {
	if crash.OOMKills() > r.oomKills {
		return &crash.Error{Lack: crash.Memory, Detail: "the kernel's OOM killer has ended the process of machine " + machine}
	}
	return &crash.Error{Lack: crash.Unknown, Detail: "that of machine " + machine}
}

// leastRoom is what a run needs to be able to report anything, in bytes.
const leastRoom = 256 << 10

// full returns an error if there is no room for runs. Then a process may have died of SIGBUS
// in a mapped file, unable to say so.
func (f folder) full() error { return crash.Full(f.parent(), leastRoom) }

func (f folder) parent() string { return filepath.Dir(string(f)) }

// maxUnplayed is how many inputs in a row a search may handle without starting a run. A corpus
// may have thousands of scenarios that no longer apply.
const maxUnplayed = 100000

// countInput returns an error if a search makes no runs any more.
func (r *runner) countInput() error {
	if r.unplayed++; r.searches && r.unplayed > maxUnplayed {
		return &crash.Error{Detail: fmt.Sprintf("the search has made no run for its last %d inputs", maxUnplayed)}
	}
	return nil
}
