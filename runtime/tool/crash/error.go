//go:build go1.27

package crash

import (
	"errors"
	"os"
	"slices"
	"strings"
	"syscall"
)

// A Resource is something of which the host may have too little.
type Resource string

// The resources.
const (
	Memory      Resource = "memory"
	Space       Resource = "space"
	Processes   Resource = "processes or threads"
	Descriptors Resource = "file descriptors"
	Unknown     Resource = "unknown" // a process was killed, and the host does not say why

	// Permissions are those that the simulator denies child processes.
	Permissions Resource = "permissions"

	// SimulatedC is lacking if C code has used the host, which cannot simulate it.
	SimulatedC Resource = "simulation of C"

	// Execution is lacking if a program that ijongo has built lies where none may run.
	Execution Resource = "execution"

	// Harness is lacking if the one that there is uses ijongo's API wrongly.
	Harness Resource = "harness"
)

// An Error is a fault of ijongo, of its host, or of how the harness calls it.
type Error struct {
	Lack   Resource // "" for a bug of ijongo
	Detail string   // what has shown it, such as an error or a traceback
	Err    error    // the cause, or nil
}

func (e *Error) Error() string {
	if e.Detail == "" {
		return e.Lack.heading()
	}
	return e.Lack.heading() + ": " + e.Detail
}

func (r Resource) heading() string {
	switch r {
	case "":
		return Prefix + "internal error, not a failure of the code under test (please report it)"
	case Permissions:
		return Prefix + "the simulator has confined a child process, so this is not a failure of the code under test"
	case SimulatedC:
		return Prefix + "C code was not simulated and may have used the files of this host, so the run is not decided " +
			"(use Linux 5.11 on amd64 with FSGSBASE, or set IJONGO_C=real if the C code only computes)"
	case Execution:
		return Prefix + "a program lies in a directory that is mounted noexec (choose another with TMPDIR, XDG_CACHE_HOME or -dir)"
	case Harness:
		return Prefix + "a mistake in the harness"
	case Unknown:
		return Prefix + "a process was killed from outside (is the host's memory low?)"
	}
	return Prefix + "the host has run out of " + string(r) + " (" + r.remedy() + ")"
}

// printedIn returns the [Error] that another process has printed, or nil.
func printedIn(text string) error {
	for _, lack := range [...]Resource{"", Memory, Space, Processes, Descriptors, Unknown, Permissions, SimulatedC, Execution, Harness} {
		heading := lack.heading() + ": "
		if _, after, ok := strings.Cut(text, heading); ok {
			detail := strings.TrimSpace(after)
			return &Error{Lack: lack, Detail: strings.TrimSuffix(detail, "\nFAIL")} // of package testing
		}
	}
	return nil
}

func (e *Error) Unwrap() error { return e.Err }

func (r Resource) remedy() string {
	switch r {
	case Memory:
		return "use fewer workers, or raise the limit of the job"
	case Processes:
		return "use fewer workers, or raise ulimit -u or the container's limit"
	case Descriptors:
		return "raise ulimit -n"
	}
	return "free some"
}

// lacks has the errors by which Linux refuses a resource.
var lacks = [...]struct {
	errno    syscall.Errno
	resource Resource
}{
	{syscall.ENOSPC, Space}, {syscall.EDQUOT, Space}, {syscall.ENOMEM, Memory}, {syscall.EAGAIN, Processes},
	{syscall.EMFILE, Descriptors}, {syscall.ENFILE, Descriptors},
}

// lackIn returns the resource whose error a text mentions, or "".
func lackIn(text string) Resource {
	for _, l := range lacks {
		// A lock that is taken gives EAGAIN too.
		if strings.Contains(text, l.errno.Error()) && (l.errno != syscall.EAGAIN || containsAny(text, "fork", "clone")) {
			return l.resource
		}
	}
	return ""
}

// Explain returns an error of ijongo's own work as an [Error] if it is due to a lack of resources
// or quotes one, and otherwise as it is. It goes by the text, as that of a child process has no type.
func Explain(err error) error {
	if err == nil || errors.As(err, new(*Error)) {
		return err
	}
	if e := printedIn(err.Error()); e != nil {
		return e
	}
	if lack := lackIn(err.Error()); lack != "" {
		return &Error{Lack: lack, Detail: err.Error(), Err: err}
	}
	if notExecuted(err.Error()) {
		return &Error{Lack: Execution, Detail: err.Error(), Err: err}
	}
	return err
}

// A Process is one that has run code under test, and has ended or panicked.
type Process struct {
	Output   string             // what it has printed
	State    *os.ProcessState   // nil if it is not known
	Status   syscall.WaitStatus // without a State: how it ended, as its parent has told
	MemLimit int64              // beyond which it is to blame for its memory, in bytes; 0 is none
	OOMKills uint64             // what [OOMKills] returned before it started
}

// Err returns an [Error] if the process has failed because of ijongo, its misuse or the host, and else nil.
func (p Process) Err() error {
	if p.Killed() && OOMKills() > p.OOMKills {
		return &Error{Lack: Memory, Detail: "the kernel's OOM killer has ended a process"}
	}
	if err := printedIn(p.Output); err != nil {
		return err
	}
	report := Report(p.Output)
	if report == "" {
		return unstarted(p.Output)
	}
	if lack, detail := p.lack(report); lack != "" {
		return &Error{Lack: lack, Detail: detail}
	}
	if mistake := misuse(report); mistake != "" {
		return &Error{Lack: Harness, Detail: mistake}
	}
	if isBug(report) {
		return &Error{Detail: Brief(report)}
	}
	return nil
}

// unstarted returns an [Error] if the simulator could not get the files with which a process begins.
func unstarted(output string) error {
	const prefix = Prefix + "IJONGO_"
	switch line := firstLine(output[len(before(output, prefix)):]); {
	case strings.Contains(line, ": cannot map "):
		return &Error{Lack: Memory, Detail: line[len(Prefix):]}
	case strings.Contains(line, ": cannot open "):
		return &Error{Lack: Descriptors, Detail: line[len(Prefix):]}
	case strings.Contains(line, ": cannot write "):
		return &Error{Lack: Space, Detail: line[len(Prefix):]}
	}
	return nil
}

// Killed reports whether SIGKILL has ended the process.
func (p Process) Killed() bool {
	status := p.Status
	if p.State != nil {
		status, _ = p.State.Sys().(syscall.WaitStatus)
	}
	return status.Signaled() && status.Signal() == syscall.SIGKILL
}

// lack returns what the host has refused, by the Go runtime's report.
func (p Process) lack(report string) (lack Resource, detail string) {
	line, lead := firstLine(report), lastLines(p.Output[:len(p.Output)-len(report)], 3)
	switch {
	case hasPrefix(line, "panic: "+Prefix):
		return lackIn(line), strings.TrimPrefix(line, "panic: "+Prefix)
	case line == "fatal error: newosproc", strings.Contains(lead, "runtime/cgo: pthread_create failed"):
		return Processes, "a process cannot start a thread"
	case strings.HasPrefix(line, "fatal error: runtime: ") && containsAny(lead, " failed with 23\n", " failed with 24\n"):
		return Descriptors, line // the poller could not be opened
	case OutOfMemory(report) && p.hostRefused(line, lead):
		return Memory, line
	case strings.Contains(before(report, "\n\n"), "SIGBUS") && isBug(report):
		return Space, SharedMemory() + " is full: no page is left for a file that ijongo has mapped (set " + EnvShared + " to a directory with more room)"
	}
	return "", ""
}

// OutOfMemory reports whether a report says that the Go runtime got no more memory.
func OutOfMemory(report string) bool {
	line := firstLine(report)
	if strings.HasPrefix(line, "SIGSEGV: ") { // the garbage collector uses what it got for a queue without a check
		stack := strings.TrimSpace(report[len(before(report, "\n\ngoroutine 0 ")):])
		return strings.HasPrefix(stack[len(firstLine(stack)):], "\nruntime.(*spanQueue)")
	}
	return strings.HasPrefix(line, "fatal error: ") && containsAny(line, "out of memory", "cannot allocate memory", "failed to reserve page")
}

// Brief returns a report up to the end of the stack that has failed.
func Brief(report string) string {
	if stacks := Stacks(report); len(stacks) > 0 {
		report = before(report, stacks[0]) + stacks[0]
	}
	return strings.TrimSpace(report)
}

// lastLines returns the last n lines of a text that ends with a newline.
func lastLines(text string, n int) string {
	at := len(text)
	for ; n >= 0 && at >= 0; n-- {
		at = strings.LastIndexByte(text[:at], '\n')
	}
	return text[at+1:]
}

func containsAny(text string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(p string) bool { return strings.Contains(text, p) })
}
