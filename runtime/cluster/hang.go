package cluster

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// explainHang waits until a campaign asks for the goroutines of this process, as a run takes
// too long. They only wait for the run. So it prints what the machine does that has the
// turn, and ends the process.
func (r *runner) explainHang() {
	quit := make(chan os.Signal, 1)
	signal.Notify(quit, syscall.SIGQUIT)
	<-quit
	output, err := os.Open(r.folder.output()) // it is removed when the run ends
	machine, pid := 0, 0
	if err == nil {
		machine, pid, err = r.folder.busy()
		if own := r.ownHang(machine, pid); own != nil {
			err = own
		}
	}
	for try := 0; try < 20 && err == nil; try++ {
		time.Sleep(10 * time.Millisecond)
		if again, _, failed := r.folder.busy(); failed != nil || again != machine {
			err = errors.New("all machines have their turns, so it only takes long")
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	name := harnessName
	if machine > 0 {
		name = r.machines[machine-1].name
	}
	who := "machine " + name + " computes, and does not wait for anything"
	if r.OneProcess { // which machine that is, nobody sees from outside
		who = "this goroutine has the turn"
	}
	syscall.Kill(pid, syscall.SIGQUIT) // an error means that it has ended: it says nothing then
	fmt.Fprintf(os.Stderr, "%s:\n%s\n", who, stackIn(output))
	os.Exit(2)
}

// ownHang returns an error if ijongo or the host is why a run does not go on: a process that
// dies before it has joined the cluster, or of SIGKILL, keeps the turn for ever. The machine
// with the turn has a process unless pid is 0.
func (r *runner) ownHang(machine, pid int) error {
	if pid != 0 && wasKilled(pid) {
		return r.killed(r.roster()[machine])
	}
	output, _ := os.ReadFile(r.folder.output()) // a run that has ended meanwhile has not crashed
	if err := r.crashed(nil, output); err != nil {
		return err
	}
	return r.folder.full()
}

// wasKilled reports whether a process has died of SIGKILL, and has not been reaped.
func wasKilled(pid int) bool {
	const state, exitCode = 0, 49 // fields 3 and 52 in proc_pid_stat(5)
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	fields := strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:]))
	return len(fields) > exitCode && fields[state] == "Z" && fields[exitCode] == strconv.Itoa(int(syscall.SIGKILL))
}

// busy finds the machine that has the turn, and its process, in the memory that the
// simulation shares.
func (f folder) busy() (machine, pid int, err error) {
	file, err := os.Open(f.machines())
	if err != nil {
		return 0, 0, err
	}
	defer file.Close()
	var shared struct {
		Summary abi.Summary
		State   [abi.Machines]abi.State
	}
	if err := binary.Read(file, binary.LittleEndian, &shared); err != nil {
		return 0, 0, err
	}
	for k, s := range shared.State {
		if s.Turn != 0 && s.PID != 0 {
			return k, int(s.PID), nil
		}
	}
	return 0, 0, errors.New("all wait for a process that starts")
}

// stackIn waits until a process has printed the stack of its running goroutine.
func stackIn(output *os.File) string {
	for try := 0; try < 100; try++ {
		time.Sleep(10 * time.Millisecond)
		text, err := io.ReadAll(io.NewSectionReader(output, 0, 1<<40))
		if err != nil {
			return err.Error()
		}
		if i := strings.LastIndex(string(text), "SIGQUIT: quit\n"); i >= 0 {
			if parts := strings.SplitN(string(text[i:]), "\n\n", 3); len(parts) == 3 {
				return parts[1]
			}
		}
	}
	return "(it does not say what)"
}
