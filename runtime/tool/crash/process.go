//go:build go1.27

package crash

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// Indexes into the result of statOf: the fields 3 and 52 of proc_pid_stat(5).
const statState, statExitCode = 0, 49

// statOf returns the fields of a process or thread from its state on, or none if it is gone.
func statOf(id int) []string {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", id))
	return strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:]))
}

// WasKilled reports whether a process has died of SIGKILL, and has not been reaped.
func WasKilled(pid int) bool {
	const sigkill = "9"
	fields := statOf(pid)
	return len(fields) > statExitCode && fields[statState] == "Z" && fields[statExitCode] == sigkill
}

// BusyThread returns the thread of a process that is most often runnable, which is where to send
// SIGQUIT: Linux gives a signal to the thread whose ID it is sent to, and Go may print no stack of a
// goroutine that runs on another. Without /proc it returns pid.
func BusyThread(pid int) int {
	threads, _ := os.ReadDir(fmt.Sprintf("/proc/%d/task", pid)) // none if it has ended
	busiest, runnable := pid, map[int]int{}
	for range 20 {
		for _, thread := range threads {
			id, _ := strconv.Atoi(thread.Name())
			if fields := statOf(id); len(fields) > 0 && fields[statState] == "R" {
				runnable[id]++
			}
			if runnable[id] > runnable[busiest] {
				busiest = id
			}
		}
		time.Sleep(2 * time.Millisecond)
	}
	return busiest
}
