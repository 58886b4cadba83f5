//go:build go1.27

package crash

import (
	"slices"
	"strings"
)

// Prefix begins the message of a panic by which ijongo gives up, whoever has called it.
const Prefix = "ijongo: "

// violation begins the report of a violated annotation.
const violation = "panic: ijon: "

// local begin the reports that are caused by the goroutine which they show first. A deadlock, a
// lack of memory and a signal from outside may show any.
var local = [...]string{
	"panic: ", "fatal error: concurrent map", "fatal error: sync: ", "fatal error: fault", "fatal error: unexpected signal",
	"fatal error: exit hook invoked panic",
}

// thrown begin the reports of invalid operations in package runtime, which cannot panic there.
// The stack that they show first may be the system's.
var thrown = [...]string{
	"fatal error: index out of range", "fatal error: slice bounds out of range", "fatal error: panic on system stack",
	"fatal error: unexpected signal during runtime execution", "SIGSEGV: ",
}

// isBug reports whether a report is that of a fault in ijongo's own code: whether that is the
// innermost on the stack, but for libraries.
func isBug(report string) bool {
	if hasPrefix(report, "panic: "+Prefix, "fatal error: "+Prefix) {
		return true
	}
	if InC(report) { // the frames of its simulated thread are the innermost
		return false
	}
	if hasPrefix(report, thrown[:]...) && inScheduler(report) {
		return true
	}
	stacks := Stacks(report)
	if len(stacks) == 0 || hasPrefix(report, violation) {
		return false
	}
	if strings.HasPrefix(report, "fatal error: stack overflow") { // the innermost call is only the last of many
		recursion := Frames(before(stacks[0], " frames elided"))
		return some(recursion, engine) && !some(recursion, user)
	}
	if !hasPrefix(report, local[:]...) {
		return false
	}
	invalid := hasPrefix(report, "panic: runtime error: ", "fatal error: fault", "fatal error: unexpected signal")
	frames := belowPanic(Frames(stacks[0]))
	if strings.Contains(firstLine(report), "nil pointer dereference") && ofNilCluster(frames) {
		return false
	}
	for _, f := range frames {
		if o := f.owner(); o == engine || o == user || o == scheduler && invalid {
			return o != user
		}
	}
	return false
}

// InC reports whether a report is that of a fault in C code.
func InC(report string) bool {
	return !strings.HasPrefix(report, "SIGQUIT") && strings.Contains(before(report, "\ngoroutine "), "signal arrived during cgo execution")
}

// inScheduler reports whether the simulator's part of the Go runtime is the innermost on the first
// stack of a report, but for libraries.
func inScheduler(report string) bool {
	stack := strings.TrimLeft(report[len(before(report, "\n\n")):], "\n")
	for _, f := range Frames(before(stack, "\n\n")) {
		if o := f.owner(); o != library {
			return o == scheduler
		}
	}
	return false
}

// ofNilCluster reports whether the user has called a method of Cluster that has not got past the
// methods of that type, as if its receiver were nil.
func ofNilCluster(frames []Frame) bool {
	for i, f := range frames {
		if !strings.HasPrefix(f.Func, module+"/cluster.(*Cluster).") {
			return i > 0 && f.owner() == user
		}
	}
	return false
}

// belowPanic returns the calls that led to the first panic, without deferred ones.
func belowPanic(frames []Frame) []Frame {
	for i, f := range slices.Backward(frames) {
		if f.Func == "panic" {
			return frames[i+1:]
		}
	}
	return frames
}

// An owner says whose code a frame is.
type owner int

const (
	user      owner = iota // the code under test, and all that is not known
	library                // either may call it, and the caller is to blame
	engine                 // the search, package cluster and the simulated kernel
	scheduler              // the simulator's part of the Go runtime, which also reports the user's faults
)

const module = "github.com/ijongo/ijongo/runtime"

// kernel is the import path of package internal/simulator/kernel in a simulated standard library.
const kernel = "internal/syscall"

// standard are the packages of the standard library that the engine calls. A module may have a
// name without a dot too, so the others cannot be told from the user's.
const standard = " bufio bytes cmp container/heap container/list encoding/binary encoding/hex encoding/json errors fmt hash/crc32" +
	" io maps math math/bits math/rand net/netip os path path/filepath reflect regexp runtime runtime/debug" +
	" slices sort strconv strings sync sync/atomic syscall time "

func (f Frame) owner() owner {
	switch pkg := f.pkg(); {
	case f.Creator:
		return library
	case strings.Contains(f.Pos, "_test.go:"):
		return user
	case pkg == kernel, pkg == module+"/tool/worker", pkg == module+"/cluster", strings.HasPrefix(pkg, module+"/internal/"):
		return engine
	case strings.HasPrefix(f.Func, "runtime.sim"):
		return scheduler
	case pkg == module, hasPrefix(pkg, module+"/", "internal/"), strings.Contains(standard, " "+pkg+" "):
		return library
	}
	return user
}

func some(frames []Frame, o owner) bool {
	return slices.ContainsFunc(frames, func(f Frame) bool { return f.owner() == o })
}
