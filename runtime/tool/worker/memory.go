//go:build go1.27

package worker

import (
	"errors"
	"fmt"
	"os"
	"runtime/metrics"
	"syscall"

	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// limitMemory makes the kernel refuse memory beyond limit bytes. A run that takes
// more and more then ends the process, which prints the stack that asked for it, and
// not the machine. The limit counts memory that is mapped to be written to
// (RLIMIT_DATA), not address space that Go or the race detector reserves, and not
// what was mapped before and never used. Only Linux can do this.
func limitMemory(limit int64) error {
	resident, data, err := mapped()
	if _, unreadable := err.(*os.PathError); limit <= 0 || unreadable {
		return nil
	}
	if err != nil {
		return err
	}
	unused := max(data-resident, 0)
	err = posix.SetLimit(posix.Data, uint64(limit+unused))
	if err == syscall.EPERM {
		return &crash.Error{Lack: crash.Memory, Detail: "ulimit -d is lower than -memlimit", Err: err}
	}
	return err
}

// mapped returns how many bytes of the process are resident, and how many it may write to.
func mapped() (resident, data int64, err error) {
	text, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		return 0, 0, err
	}
	var size, shared, code, lib int64
	_, err = fmt.Sscan(string(text), &size, &resident, &shared, &code, &lib, &data)
	page := int64(os.Getpagesize())
	return resident * page, data * page, err
}

// A gauge reads how much memory is in use between runs, by the target and by
// the search.
type gauge struct {
	limit   int64
	samples []metrics.Sample
}

// leakRuns is how many inputs a process makes before it may end for the memory that
// it holds. Otherwise a target that needs as much from the start would get nowhere.
const leakRuns = 64

func newGauge(limit int64) gauge {
	return gauge{limit, []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/stacks:bytes"}}}
}

// held is how much the last collection found in use, with the stacks of all
// goroutines. With the race detector it is the resident memory, because the detector
// keeps some for each goroutine that has ever run.
func (g gauge) held() (sum int64) {
	if (probe.Run{}).Race() {
		if resident, _, err := mapped(); err == nil { // only Linux tells
			return resident
		}
	}
	metrics.Read(g.samples)
	for _, s := range g.samples {
		if s.Value.Kind() == metrics.KindUint64 {
			sum += int64(s.Value.Uint64())
		}
	}
	return sum
}

// full reports whether half of the limit is in use between runs.
func (g gauge) full() bool { return g.limit > 0 && g.held() > g.limit/2 }

// leaksFiles reports whether half of the file descriptors are in use between runs of nodes. A crash closes none of a
// node's real files, and the simulator runs no finalizer that would.
func (w *Worker) leaksFiles() bool {
	if w.run.nodes == nil {
		return false
	}
	// It gets the lowest free descriptor. Package os would also offer that to the poller, in several system calls.
	fd, err := syscall.Open(os.DevNull, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	if err != nil {
		return errors.Is(err, syscall.EMFILE)
	}
	defer syscall.Close(fd)
	return uint64(fd) > posix.Limit(posix.Descriptors)/2
}
