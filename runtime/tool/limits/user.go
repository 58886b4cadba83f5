//go:build go1.27

package limits

import (
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/posix"
)

// userLimit returns RLIMIT_NPROC, or None if it does not apply: to the root of the host.
func (l *Limits) userLimit() int64 {
	if ids := l.lines("self/uid_map"); os.Getuid() == 0 && strings.Join(strings.Fields(ids[0]), " ") == "0 0 4294967295" {
		return None
	}
	if n, ok := (counter{l.proc + "/self/limits", "Max processes"}).value(); ok {
		return n
	}
	return None
}

// plenty is more tasks than a worker starts.
const plenty = 4096

// freeOfUser returns how many more tasks RLIMIT_NPROC allows. It does not see the user's processes
// in other PID namespaces.
func (l *Limits) freeOfUser() int64 {
	if l.nproc == None {
		return None
	}
	var load string
	var running, used int64
	// The tasks of all users are an upper bound that takes one read.
	if _, err := fmt.Sscanf(l.lines("loadavg")[0], "%s %s %s %d/%d", &load, &load, &load, &running, &used); err != nil || l.nproc-used < plenty {
		used = l.tasksOfUser()
	}
	return l.nproc - min(used, l.nproc)
}

func (l *Limits) tasksOfUser() (n int64) {
	entries, _ := os.ReadDir(l.proc) // the limit was read from there
	for _, e := range entries {
		if _, err := strconv.Atoi(e.Name()); err != nil {
			continue
		}
		info, err := os.Stat(l.proc + "/" + e.Name() + "/task")
		if err != nil {
			continue // it has ended
		}
		if uid, links, _ := posix.Stat(info); uid == os.Getuid() {
			n += links - 2 // one for each thread
		}
	}
	return n
}
