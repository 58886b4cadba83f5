//go:build go1.27

package crash

import (
	"fmt"
	"os"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/posix"
)

// OOMKills returns how many processes Linux has killed for lack of memory, also that of a
// control group. It returns 0 if the system does not say.
func OOMKills() (n uint64) {
	text, _ := os.ReadFile("/proc/vmstat")
	scanAfter(string(text), "\noom_kill ", "%d", &n)
	return n
}

// scanAfter scans what follows a label. Values that are not there stay as they are.
func scanAfter(text, label, format string, values ...any) {
	if _, after, ok := strings.Cut(text, label); ok {
		fmt.Sscanf(after, format, values...)
	}
}

// hostRefused reports whether a process that is out of memory has met a limit of the host
// before its own. Without one, Linux refuses only requests that no machine could grant.
func (p Process) hostRefused(line, lead string) bool {
	var asked, used int64
	scanAfter(lead, "runtime: out of memory: cannot allocate ", "%d-byte block (%d in use)", &asked, &used)
	if p.MemLimit > 0 && (asked+used > p.MemLimit || posix.Peak(p.State) > p.MemLimit/2) {
		return false
	}
	reserved := line == "fatal error: runtime: out of memory" // it has got the address space
	mode, _ := os.ReadFile("/proc/sys/vm/overcommit_memory")
	return string(mode) == "2\n" || !reserved && limited(posix.AddressSpace) || p.MemLimit == 0 && limited(posix.Data)
}

func limited(resource int) bool { return posix.Limit(resource) < posix.NoLimit }

// The host is short of a resource if it has less than this. A failed run has cleaned up, so
// more than nothing may be left.
const (
	littleSpace    = 64 << 20
	fewDescriptors = 256
)

// Behind returns an [Error] if the text of a failure mentions a lack of resources, and the host
// has that lack. Tests also inject such errors, so the text alone proves nothing.
func Behind(text string) error {
	if lackIn(text) == "" {
		return nil
	}
	for line := range strings.SplitSeq(text, "\n") {
		if lack := lackIn(line); lack != "" && confirms(lack, line) {
			return &Error{Lack: lack, Detail: strings.TrimSpace(line)}
		}
	}
	return nil
}

func confirms(lack Resource, line string) bool {
	switch lack {
	case Space:
		return Full(os.TempDir(), littleSpace) != nil || Full(".", littleSpace) != nil
	case Descriptors:
		open, err := os.ReadDir("/dev/fd")
		return err != nil && lackIn(err.Error()) == lack || posix.Limit(posix.Descriptors) < uint64(len(open))+fewDescriptors
	}
	return strings.Contains(line, "fork/exec ") // nothing shows afterwards that a fork was refused
}
