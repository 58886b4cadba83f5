//go:build go1.26

package goroutines

import (
	"net/url"
	"path"
	"regexp"
	"runtime"
	"slices"
	"strings"

	ijon "github.com/ijongo/ijongo/runtime"
)

// A Point is a statement at which a goroutine uses a lock or a channel.
type Point struct {
	Operation string // lock, unlock, send, receive, select or close
	Func      string // such as smux.(*Session).OpenStream; a closure has the name of the function around it
	File      string
	Line      int
}

// Listen makes the goroutines of nodes call f at locks and channels, until the run ends. Equal values of callers mean
// the same place, which [CurrentPoint] describes.
func (*Scheduler) Listen(f func(callers uint64)) { points.listen(f) }

// OnSpin makes a goroutine call f after very many locks and channels in one turn, until the run ends. If f reports
// false, it is called at a few more.
func (*Scheduler) OnSpin(f func() bool) { *points.onSpin = f }

// MayStop reports whether the calling goroutine can be stopped without stopping other nodes. It cannot while it holds a
// lock in a package variable, of which real processes would each have their own.
func (*Scheduler) MayStop() bool { return !points.holdsShared() }

// Preempt lets other goroutines run before the calling one, if any can.
func (*Scheduler) Preempt() {
	if points.othersCanRun() {
		runtime.Gosched()
	}
}

// operations has the operation of each function that reports a point.
var operations = map[string]string{
	"sync.(*Mutex).Lock": "lock", "sync.(*RWMutex).Lock": "lock", "sync.(*RWMutex).RLock": "lock",
	"sync.(*Mutex).Unlock": "unlock", "sync.(*RWMutex).RUnlock": "unlock",
	"runtime.chansend1": "send", "runtime.chanrecv1": "receive", "runtime.chanrecv2": "receive", "runtime.closechan": "close",
	"runtime.selectgo": "select", "runtime.selectnbsend": "select", "runtime.selectnbrecv": "select",
}

// goBetweens are the functions that can lie between an unlock and the code that has asked for it.
var goBetweens = []string{"sync.(*RWMutex).Unlock", "runtime.deferreturn"}

// CurrentPoint returns the point for which the function of Listen is being called. It reports false unless that is in
// the code under test or in a test file. Other packages take locks to fill their caches, so their points differ between
// the first run of a process and later runs.
func CurrentPoint() (p Point, ok bool) {
	var stack [16]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])])
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		switch {
		case p.Operation == "":
			p.Operation = operations[f.Function]
		case !slices.Contains(goBetweens, f.Function):
			return p.in(f)
		}
	}
	return p, false
}

// closure matches what the compiler appends to the name of a function for a closure or an instance.
var closure = regexp.MustCompile(`\[\.\.\.\]|(\.func\d|\.gowrap\d|\.deferwrap\d|-range\d).*`)

// in completes a point with the frame that has asked for its operation.
func (p Point) in(f runtime.Frame) (_ Point, ok bool) {
	dir, name := path.Split(closure.ReplaceAllString(f.Function, ""))
	last, function, _ := strings.Cut(name, ".")
	if unescaped, err := url.PathUnescape(last); err == nil { // the linker escapes the dot of yaml.v3
		last = unescaped
	}
	p.Func = last + "." + function
	p.File = f.File
	p.Line = f.Line
	if strings.HasSuffix(f.File, "_test.go") {
		// A harness may rely on its variables between two waits, and an unlock is no wait.
		return p, p.Operation != "unlock"
	}
	return p, slices.Contains(ijon.ServerPackages(), dir+last)
}
