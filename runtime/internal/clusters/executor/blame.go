//go:build go1.27

package executor

import (
	"fmt"
	"os"
	"syscall"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/clusters/timeline"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// This file keeps faults of ijongo and of the host from counting as those of the cluster.

// ownFault returns an error if the run that has just ended was spoiled by ijongo or the host. Even
// one that has passed may be: a machine that may exit is started again after any panic.
func (e *Executor) ownFault(ended *os.ProcessState, output []byte) error {
	if e.head != nil && syscall.Errno(e.head.Lack) == syscall.ENOSPC {
		return e.noRoom()
	}
	if e.head != nil && e.head.Lack != 0 {
		return crash.Explain(fmt.Errorf("a machine of the run in %s: %w", e.dir.Parent(), lackError(syscall.Errno(e.head.Lack))))
	}
	if err := blameRealC(output, e.host.OnlyComputes); err != nil {
		return err
	}
	if err := e.crashed(ended, output); err != nil {
		return err
	}
	if (crash.Process{State: ended}).Killed() {
		return e.killed(spec.HarnessName)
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
func (e *Executor) crashed(ended *os.ProcessState, output []byte) (err error) {
	timeline.Frames(output, func(text string) {
		if err == nil {
			err = crash.Process{Output: text, State: ended, MemLimit: e.config.MemLimit, OOMKills: e.oomKills}.Err()
		}
	}, func(*abi.Record, string, string) {})
	return err
}

// killed returns the error for a process of the run that got SIGKILL. No fault sends a real one.
func (e *Executor) killed(machine string) error {
	if crash.OOMKills() > e.oomKills {
		return &crash.Error{Lack: crash.Memory, Detail: "the kernel's OOM killer has ended the process of machine " + machine}
	}
	return &crash.Error{Lack: crash.Unknown, Detail: "that of machine " + machine}
}

// maxUnplayed is how many inputs in a row a search may handle without starting a run. A corpus
// may have thousands of scenarios that no longer apply.
const maxUnplayed = 100000

// countInput returns an error if a search makes no runs any more.
func (e *Executor) countInput() error {
	e.unplayed++
	if e.searches && e.unplayed > maxUnplayed {
		return &crash.Error{Detail: fmt.Sprintf("the search has made no run for its last %d inputs", maxUnplayed)}
	}
	return nil
}
