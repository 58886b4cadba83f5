//go:build go1.27

package executor

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// The directories of an executor are in memory, and nothing that is killed can remove them. So
// each executor has a janitor: this program once more, in a session of its own, which waits for
// the end of a pipe. What remains if that is killed too, the next executor removes.

// envJanitor holds the directory of the executor.
const envJanitor = abi.EnvPrefix + "JANITOR"

const runPrefix = "ijongo-run-"

// longestParent is the length up to which the name of the directory around those of runs changes no run.
const longestParent = 64

// dirPrefix is how the names of the directories of runs begin; a process ID follows. They are in
// memory where that is possible. Containers may share that place, and an ID means nothing
// outside its namespace, so the names say which that is. Zeros make all paths equally long, so
// that the processes of a run have the same memory.
func dirPrefix() string {
	link, _ := os.Readlink("/proc/self/ns/pid") // "pid:[4026531836]", or nothing without namespaces
	parent, digits := crash.SharedMemory(), 10
	if short := longestParent - len(parent); short > 0 {
		digits += short
	}
	return filepath.Join(parent, fmt.Sprintf("%s%0*s-", runPrefix, digits, strings.Trim(link, "pid:[]")))
}

func dirOf(pid int) control.Dir { return control.Dir(fmt.Sprintf("%s%08d", dirPrefix(), pid)) }

// snapshotsOf returns the directory to which the runs that become snapshots are moved.
func snapshotsOf(dir control.Dir) string {
	parent, name := filepath.Split(string(dir))
	return parent + strings.Replace(name, "-run-", "-snapshots-", 1)
}

func removeAll(dir control.Dir) error {
	return also(posix.RemoveAll(string(dir)), posix.RemoveAll(snapshotsOf(dir)))
}

// removeStale removes directories of processes that were killed. Those of other users and of other
// PID namespaces stay.
func removeStale() {
	for _, prefix := range []string{dirPrefix(), snapshotsOf(control.Dir(dirPrefix()))} {
		found, _ := filepath.Glob(prefix + "*") // the pattern is right
		for _, name := range found {
			pid, err := strconv.Atoi(name[len(prefix):])
			if err == nil && (pid == os.Getpid() || syscall.Kill(pid, 0) == syscall.ESRCH) {
				posix.RemoveAll(name)
			}
		}
	}
}

// startJanitor starts the janitor of this process. Dismiss ends it.
func startJanitor() (dismiss func(), err error) {
	cmd, err := command("^$", inherited(), envJanitor+"="+string(dirOf(os.Getpid())))
	if err != nil {
		return nil, err
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if _, err := cmd.StdinPipe(); err != nil { // cmd holds it open until Wait
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("starting the process that cleans up: %w", err)
	}
	return func() { kill(cmd) }, nil
}

func kill(cmd *exec.Cmd) {
	cmd.Process.Kill() // an error means that it has ended
	cmd.Wait()         // reports the signal
}

func init() {
	dir := os.Getenv(envJanitor)
	if !strings.HasPrefix(filepath.Base(dir), runPrefix) {
		return
	}
	io.Copy(io.Discard, os.Stdin) // any end of it means that the executor is gone
	// Machines may still make files while Linux kills them.
	for try := 0; removeAll(control.Dir(dir)) != nil && try < 20; try++ {
		time.Sleep(50 * time.Millisecond)
	}
	os.Exit(0)
}
