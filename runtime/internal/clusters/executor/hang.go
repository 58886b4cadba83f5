//go:build go1.27

package executor

import (
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/timeline"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// turnsPerTimeout is how many scheduling steps earn a run another timeout. A step usually takes some
// 10 µs, so with the default timeout a run is ended if its steps are a hundred times dearer.
const turnsPerTimeout = 10_000

// advance is called when the run has got to another step, or further into an outage. That restarts its
// timeout, unless it has only computed: the limit of cost, which counts turns, would never end such a run.
// An input that is not nil is now that of the run.
func (x *execution) advance(input []byte) {
	request := x.executor.request
	if made := x.turns(); made-x.made >= turnsPerTimeout {
		x.made = made
		request.Alive(input)
	} else {
		request.Update(input)
	}
}

// turns returns a number that grows with each turn of any machine.
func (x *execution) turns() uint64 { return control.TurnsMade(x.head) }

// noteProgress calls advance if an outage has got further.
func (x *execution) noteProgress() {
	if now := atomic.LoadUint32(&x.block.Status.Progress); now != x.progress {
		x.progress = now
		x.advance(nil)
	}
}

// explainHang waits until a campaign asks for the goroutines of this process, as a run takes
// too long. They only wait for the run. So it prints what the machine does that has the
// turn, and ends the process.
func (e *Executor) explainHang() {
	quit := make(chan os.Signal, 1)
	signal.Notify(quit, syscall.SIGQUIT)
	<-quit
	defer os.Exit(2)
	if text, err := os.ReadFile(e.dir.Output()); err == nil && unsimulatedIn(text) != "" {
		if err := blameRealC(text, e.host.OnlyComputes); err != nil {
			fmt.Fprintln(os.Stderr, err)
			return
		}
		fmt.Fprintln(os.Stderr, "in this run", unsimulatedIn(text))
	}
	output, err := os.Open(e.dir.Output()) // it is removed when the run ends
	machine, pid, keeps := 0, 0, false
	if err == nil {
		machine, pid, keeps, err = e.watchTurn()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return
	}
	who := "machine " + e.Roster()[machine] + " computes, and does not wait for anything"
	if e.OneProcess { // which machine that is cannot be seen from outside
		who = "this goroutine has the turn"
	} else if !keeps {
		who = "all machines have their turns, so it only takes long; now machine " + e.Roster()[machine] + " has it"
	}
	events := e.lastEvents()
	syscall.Kill(crash.BusyThread(pid), syscall.SIGQUIT) // an error means that it has ended: it says nothing then
	fmt.Fprintf(os.Stderr, "%s:\n%s\n%s", who, stackIn(output), events)
}

// watchTurn returns the machine that has the turn, its process, and whether it keeps the turn for a while.
func (e *Executor) watchTurn() (machine, pid int, keeps bool, err error) {
	machine, pid, err = e.dir.Running()
	if own := e.ownHang(machine, pid); own != nil {
		return 0, 0, false, own
	}
	keeps = err == nil
	for range 20 {
		time.Sleep(10 * time.Millisecond)
		again, its, failed := e.dir.Running()
		if keeps = keeps && failed == nil && again == machine; failed == nil {
			machine, pid, err = again, its, nil
		}
	}
	return machine, pid, keeps, err
}

// hangEvents is how many faults the report of a hang lists, and how many starts and ends of machines.
const hangEvents = 8

// lastEvents returns those of the current run, which will have no timeline. A steered run has no
// scenario yet, but its hang is confirmed by one that does.
func (e *Executor) lastEvents() string {
	output, err := os.ReadFile(e.dir.Output())
	if err != nil || e.request.Drawn || e.played == nil {
		return ""
	}
	records := timeline.InOrder(timeline.Read(output, e.Roster(), e.played).Records)
	text, room := "", map[wire.RecordKind]int{wire.Injected: hangEvents, wire.Lifecycle: hangEvents}
	for _, r := range slices.Backward(records) {
		if room[r.Kind] > 0 {
			room[r.Kind]--
			text = r.String() + "\n" + text
		}
	}
	if text == "" {
		return ""
	}
	return "\nthe last faults and restarts:\n" + text
}

// ownHang returns an error if ijongo or the host is why a run does not go on: a process that
// dies before it has joined the cluster, or of SIGKILL, keeps the turn for ever. The machine
// with the turn has a process unless pid is 0.
func (e *Executor) ownHang(machine, pid int) error {
	if pid != 0 && crash.WasKilled(pid) {
		return e.killed(e.Roster()[machine])
	}
	output, _ := os.ReadFile(e.dir.Output()) // a run that has ended meanwhile has not crashed
	if err := e.crashed(nil, output); err != nil {
		return err
	}
	return e.dir.Full()
}

// stackIn waits until a process has printed the stack of its running goroutine.
func stackIn(output *os.File) string {
	const tries = 1000 // a busy host may keep it waiting for seconds
	for range tries {
		time.Sleep(10 * time.Millisecond)
		text, err := io.ReadAll(io.NewSectionReader(output, 0, 1<<40))
		if err != nil {
			return err.Error()
		}
		if i := strings.LastIndex(string(text), "SIGQUIT: quit\n"); i >= 0 {
			if stacks := crash.Stacks(string(text[i:])); len(stacks) > 1 { // the first is complete
				return ifRunning(stacks[0])
			}
		}
	}
	return "(it does not say what)"
}

// betweenGoroutines stands for the stack of a process that was in the scheduler when it got SIGQUIT.
const betweenGoroutines = "(at that moment it was between two goroutines; replay the run again to see one)"

// ifRunning returns the first stack of a dump if its goroutine has a thread. If none has, the Go runtime begins with
// the oldest goroutine, which only waits.
func ifRunning(stack string) string {
	if h, _ := crash.ParseHeader(stack); h.OffThread {
		return betweenGoroutines
	}
	return stack
}
