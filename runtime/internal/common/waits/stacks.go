//go:build go1.27

package waits

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// This file reads the stack of a goroutine, as Go prints it.

// Stacks returns those of all goroutines of this process.
func Stacks() []string {
	for size := 1 << 18; ; size *= 4 {
		buf := make([]byte, size)
		if n := runtime.Stack(buf, true); n < size {
			return readStacks(string(buf[:n]))
		}
	}
}

// readStacks splits a text that consists of stacks. It ends the process with an error of ijongo if the format or a
// state is unknown, because a goroutine whose wait is not understood would pass for one that is not stuck.
func readStacks(text string) []string {
	stacks, err := crash.AllStacks(text)
	for i, stack := range stacks {
		if stacks[i] = strings.TrimSpace(stack); !isKnown(stateOf(stack)) {
			err = crash.UnknownFormat(firstLine(stack))
		}
	}
	if err != nil {
		panic(crash.Prefix + err.Error())
	}
	return stacks
}

// GoroutineOf returns the number of the goroutine whose stack a text is, or 0.
func GoroutineOf(stack string) int {
	h, _ := crash.ParseHeader(stack)
	return h.Number()
}

// stateOf returns the state of the goroutine whose stack a text is, or "".
func stateOf(stack string) string {
	h, _ := crash.ParseHeader(stack)
	return h.State
}

func firstLine(text string) string { return strings.SplitN(text, "\n", 2)[0] }

// A state is that of a goroutine, with what it waits for.
type state struct{ name, awaited string }

// states are those in which a goroutine waits for something of the program.
var states = []state{
	{"sync.RWMutex.RLock", "a read lock"}, {"sync.RWMutex.Lock", "a lock"}, {"sync.Mutex.Lock", "a lock"},
	{"sync.WaitGroup.Wait", "a WaitGroup"}, {"sync.Cond.Wait", "a Cond"},
	{"chan receive (nil chan)", "a nil channel"}, {"chan send (nil chan)", "a nil channel"}, {"select (no cases)", "ever"},
	{"chan send", "a receiver"}, {"chan receive", "a sender"}, {"select", "a channel"},
	{"sleep", "a timer"}, {"IO wait", theNetwork},
}

// otherStates are those in which a goroutine runs, or waits for the Go runtime or for its turn as a coroutine.
var otherStates = []string{
	"idle", "runnable", "running", "syscall", "waiting", "dead", "copystack", "leaked", "preempted", "waiting for cgo callback",
	"coroutine", "semacquire", "panicwait", "debug call", "dumping heap", "stopping the world", "flushing proc caches",
	"synctest.Run", "synctest.Wait", "finalizer wait", "cleanup wait", "GOMAXPROCS updater (idle)",
	"garbage collection", "garbage collection scan", "force gc (idle)", "wait for GC cycle", "GC assist marking", "GC assist wait",
	"GC sweep wait", "GC scavenge wait", "GC worker (idle)", "GC worker (active)", "GC mark termination", "GC weak to strong wait",
	"trace reader (blocked)", "trace goroutine status", "trace proc status", "page trace flush",
}

func isKnown(name string) bool { return awaitedIn(name) != "" || slices.Contains(otherStates, name) }

// awaitedIn returns what a goroutine in a state waits for, or "".
func awaitedIn(name string) string {
	for _, s := range states {
		if s.name == name {
			return s.awaited
		}
	}
	return ""
}

// kernelCalls has calls in a stack, and what a goroutine in them waits for. Its state does not tell, because the
// simulated kernel waits at channels and timers.
var kernelCalls = []struct{ call, awaited string }{
	{"\ninternal/poll.(*FD).Accept(", aConnection}, {"\nsyscall.Accept", aConnection}, {"\nos.(*File).", "a file"},
	{"\ninternal/poll.(*pollDesc).wait", theNetwork}, {"\nsyscall.", "a system call"},
}

const aConnection, theNetwork = "a connection", "the network"

// awaited returns what a goroutine waits for, or "".
func awaited(stack string) string {
	if _, calls, _ := strings.Cut(stack, "\n"); strings.HasPrefix(calls, "internal/poll.") || strings.HasPrefix(calls, "syscall.") {
		for _, k := range kernelCalls {
			if strings.Contains(stack, k.call) {
				return k.awaited
			}
		}
	}
	if strings.Contains(stack, "/nodes/sockets.(*endpoint).await(") {
		return theNetwork
	}
	if strings.Contains(stack, "/nodes/environment.(*Process).Call(") {
		return "a response"
	}
	return awaitedIn(stateOf(stack))
}

// AtLock reports whether a goroutine waits for a sync.Mutex or sync.RWMutex.
func AtLock(stack string) bool { return strings.HasSuffix(awaited(stack), " lock") }

// InSelect reports whether a goroutine is in a select statement with cases, as most idle ones are.
func InSelect(stack string) bool { return awaited(stack) == "a channel" }

// ofSystem returns the calls in a stack that are neither of the standard library nor of ijongo.
func ofSystem(frames []crash.Frame) (calls []crash.Frame) {
	for _, f := range frames {
		if !f.Standard() && !f.Own() && !f.Creator && f.Func != "panic" && !strings.HasPrefix(f.Pos, "_testmain.go") {
			calls = append(calls, f)
		}
	}
	return calls
}

// These functions of a cluster call the main function of a machine. Stacks name them as text, so keep the names in
// step with package player.
const (
	callsMain     = "/player.MainOf"
	servesMachine = "/player.Serve"
)

// Calls is ofSystem for the text of a stack. It leaves out the fuzz function, in which a machine's process begins.
func Calls(stack string) []crash.Frame {
	stack, _, _ = strings.Cut(stack, callsMain)
	return ofSystem(crash.Frames(stack))
}

// starter returns the function that has started a goroutine, and the number of the goroutine in which it has.
func starter(stack string) (f crash.Frame, parent int) {
	_, line, _ := strings.Cut(stack, "\ncreated by ")
	function, in, _ := strings.Cut(firstLine(line), " in goroutine ")
	return crash.Frame{Func: function}, int(number(in))
}

// isAt reports whether a stack has a call at a position.
func isAt(stack, pos string) bool {
	return containsAny(stack+"\n", []string{"\t" + pos + " ", "\t" + pos + "\n"})
}

// Innermost returns the latest call in a stack that is neither of the standard library nor of ijongo,
// and reports whether there is one.
func Innermost(stack string) (crash.Frame, bool) {
	if calls := ofSystem(crash.Frames(stack)); len(calls) > 0 {
		return calls[0], true
	}
	return crash.Frame{}, false
}

// Where returns the place of [Innermost] in words: "in kv.(*DB).Close (/src/kv/db.go:71)".
func Where(stack string) string {
	if f, ok := Innermost(stack); ok {
		return at(f)
	}
	return "in the standard library"
}

func at(f crash.Frame) string { return fmt.Sprintf("in %s (%s)", f.Short(), f.Pos) }

// lockedBy returns the function that has asked for a lock, without the path of its package.
func lockedBy(stack string) string {
	lines := strings.Split(stack, "\n")
	for i := 1; i < len(lines); i += 2 {
		if f := lines[i]; !strings.HasPrefix(f, "sync.") && !strings.HasPrefix(f, "internal/") && !strings.HasPrefix(f, "runtime.") {
			if args := strings.LastIndexByte(f, '('); args > 0 {
				f = f[:args]
			}
			return f[strings.LastIndexByte(f, '/')+1:]
		}
	}
	return ""
}

// The names of functions that shut a server down have one of these words, and the main function of a
// machine has one of these callers.
var (
	shutdownWords = []string{"shutdown", "stop", "close", "drain", "terminat", "graceful", "halt"}
	mainFunctions = []string{"main.main", callsMain, servesMachine}
)

// shutdownDepth counts 2 for each function of a stack that is named like a shutdown, and 1 for a main function.
func shutdownDepth(stack string) (depth int) {
	isMain := false
	for _, f := range crash.Frames(stack) {
		short := f.Short()
		name := strings.ToLower(short[strings.LastIndexByte(short, ')')+1:]) // a receiver such as Stopper runs any task
		if !f.Creator && !f.Own() && containsAny(name, shutdownWords) {
			depth += 2
		}
		isMain = isMain || !f.Creator && containsAny(f.Func, mainFunctions) && !strings.HasPrefix(f.Pos, "_testmain.go")
	}
	if isMain {
		depth++
	}
	return depth
}

func containsAny(text string, parts []string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}
