package worktime

import (
	"iter"
	"os"
	"strconv"
	"strings"
	"time"
)

// tick is the unit of the times in /proc: USER_HZ is 100 on every architecture that Go has.
const tick = 10 * time.Millisecond

// stat returns the fields of proc_pid_stat(5) from the state on. There are none if the process or
// thread is gone, and on other systems than Linux.
func stat(dir string) []string {
	text, _ := os.ReadFile(dir + "/stat")
	return strings.Fields(string(text[strings.LastIndexByte(string(text), ')')+1:]))
}

func procDir(pid int) string { return "/proc/" + strconv.Itoa(pid) }

// CPU returns the CPU time of a process, and that of the children that it has waited for.
func CPU(pid int) (own, reaped time.Duration) {
	const utime = 11 // followed by stime, cutime and cstime
	fields := stat(procDir(pid))
	if len(fields) < utime+4 {
		return 0, 0
	}
	var times [4]time.Duration
	for i := range times {
		ticks, _ := strconv.ParseInt(fields[utime+i], 10, 64) // Linux writes numbers there
		times[i] = time.Duration(ticks) * tick
	}
	return times[0] + times[1], times[2] + times[3]
}

// TreeCPU returns the CPU time of a process and of all its descendants, living or waited for.
func TreeCPU(pid int) (sum time.Duration) {
	for pid := range tree(pid) {
		own, reaped := CPU(pid)
		sum += own + reaped
	}
	return sum
}

// tree yields some processes and their descendants, each with the directories of its threads.
func tree(pids ...int) iter.Seq2[int, []string] {
	return func(yield func(int, []string) bool) {
		for queue := pids[:len(pids):len(pids)]; len(queue) > 0; queue = queue[1:] {
			var threads []string
			entries, _ := os.ReadDir(procDir(queue[0]) + "/task") // the process may have ended
			for _, e := range entries {
				thread := procDir(queue[0]) + "/task/" + e.Name()
				children, _ := os.ReadFile(thread + "/children") // and so may the thread
				for child := range strings.FieldsSeq(string(children)) {
					pid, _ := strconv.Atoi(child) // Linux writes numbers there
					queue = append(queue, pid)
				}
				threads = append(threads, thread)
			}
			if !yield(queue[0], threads) {
				return
			}
		}
	}
}

// liveliest returns the highest state among the threads of some processes and of their descendants.
func liveliest(pids []int) (highest state) {
	for _, threads := range tree(pids...) {
		for _, thread := range threads {
			switch fields := stat(thread); {
			case len(fields) == 0:
			case fields[0] == "R":
				return ready
			case fields[0] == "D":
				highest = onDisk
			}
		}
	}
	return highest
}
