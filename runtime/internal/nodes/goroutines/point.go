//go:build go1.27

package goroutines

import (
	"net/url"
	"path"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Point is a statement at which a goroutine uses a lock or a channel, or makes an access. An access is another way to
// affect other goroutines, which the rewriter has marked with a call of package seeded.
type Point struct {
	Operation string // such as lock, select or atomic
	Func      string // such as smux.(*Session).OpenStream; a closure has the name of the function around it
	File      string
	Line      int
	IsAccess  bool
}

// Listen makes the goroutines of nodes call f at points, until the run ends. Equal values of callers mean the same
// results of [CurrentPoint].
func (*Scheduler) Listen(f func(callers, goroutine uint64)) { points.listen(f) }

// OnSpin makes a goroutine call f after very many points in one turn, until the run ends. If f reports false, it is
// called at a few more.
func (*Scheduler) OnSpin(f func() bool) { *points.onSpin = f }

// MayStop reports whether the calling goroutine can be stopped without stopping other nodes. It cannot while it holds a
// lock in a package variable, of which real processes would each have their own.
func (*Scheduler) MayStop() bool { return !points.holdsShared() }

// OthersCanRun reports whether another goroutine waits for its turn.
func (*Scheduler) OthersCanRun() bool { return points.othersCanRun() }

// Preempt lets other goroutines run before the calling one, if any can.
func (s *Scheduler) Preempt() {
	if s.OthersCanRun() {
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

// accesses has the same for the functions of package seeded.
var accesses = map[string]string{
	"seeded.Atomic": "atomic", "seeded.Map": "sync.Map", "seeded.TryLock": "trylock", "seeded.Go": "go",
	"seeded.Write": "write", "seeded.File": "fileop",
}

// goBetweens are the functions that can lie between an unlock and the code that has asked for it.
var goBetweens = []string{"sync.(*RWMutex).Unlock", "runtime.deferreturn"}

// CurrentPoint returns the point for which the function of Listen is being called. It reports false unless that is in
// the code under test or in a test file. Other packages take locks to fill their caches, so their points differ between
// the first run of a process and later runs.
//
// Entry identifies the statement of the harness that has called the code with the point. It is 0 if none is near.
func CurrentPoint() (p Point, entry uint64, ok bool) {
	const mostCallers = 16
	var stack [32]uintptr
	var callers []runtime.Frame // of the operation
	frames := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])])
	for more := true; more && len(callers) < mostCallers; {
		var f runtime.Frame
		f, more = frames.Next()
		switch {
		case p.Operation == "":
			if p.Operation, p.IsAccess = accesses[path.Base(f.Function)]; p.IsAccess {
				_, more = frames.Next() // the rewriter's function
			} else {
				p.Operation = operations[f.Function]
			}
		case slices.Contains(goBetweens, f.Function):
		case len(callers) == 0 && !p.locate(f), p.IsAccess && hidesAccesses(f):
			return p, 0, false
		default:
			callers = append(callers, f)
		}
	}
	if i := slices.IndexFunc(callers, isOfHarness); i >= 0 {
		for _, f := range ordered.Head(callers[i:], 2) { // the first may be a helper
			entry = hashing.Fold(entry, uint64(f.PC))
		}
	}
	return p, entry, len(callers) > 0
}

// locate completes a point with the frame that has asked for its operation, and reports whether the point counts.
func (p *Point) locate(f runtime.Frame) bool {
	importPath, function := splitName(closure.ReplaceAllString(f.Function, ""))
	p.Func, p.File, p.Line = path.Base(importPath)+"."+function, f.File, f.Line
	if isInTest(f) {
		// A harness may rely on its variables between two waits, and an unlock is no wait.
		return p.Operation != "unlock"
	}
	return slices.Contains(probe.ServerPackages(), importPath)
}

// hidesAccesses reports whether the accesses below a frame are no points. An annotation has to see a single state, and
// only the first run of a process may get into a sync.Once.
func hidesAccesses(f runtime.Frame) bool {
	isAnnotation := strings.HasSuffix(f.Function, "_evaluate") && strings.Contains(f.Function, ".ijongo")
	return isAnnotation || f.Function == "sync.(*Once).doSlow"
}

func isInTest(f runtime.Frame) bool { return strings.HasSuffix(f.File, "_test.go") }

// isOfHarness reports whether a frame is the user's, and outside the code under test.
func isOfHarness(f runtime.Frame) bool {
	importPath, _ := splitName(f.Function)
	c := crash.Frame{Func: f.Function}
	return isInTest(f) || !c.Standard() && !c.Own() && !slices.Contains(probe.ServerPackages(), importPath)
}

// closure matches what the compiler appends to the name of a function for a closure or an instance.
var closure = regexp.MustCompile(`\[\.\.\.\]|(\.func\d|\.gowrap\d|\.deferwrap\d|-range\d).*`)

// splitName returns the package of a function, and the rest of its name.
func splitName(full string) (importPath, function string) {
	dir, name := path.Split(full)
	last, function, _ := strings.Cut(name, ".")
	if unescaped, err := url.PathUnescape(last); err == nil { // the linker escapes the dot of yaml.v3
		last = unescaped
	}
	return dir + last, function
}
