package determine

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/stdreads"
)

// A Hazard says why some code is not deterministic, and what to do about it.
type Hazard struct {
	What   string // describes the code; % is a placeholder for its source text, such as time.Now
	Kind   string // a rewrite.CauseKind
	Remedy string

	// Doubtful hazards are mostly harmless. They are named only if runs are seen to differ.
	// Any other crossing makes a run inconclusive.
	Doubtful bool

	// Crossing hazards apply only if a node runs the code; see crossings.go. They have no Kind.
	Crossing bool
	Own      bool // the crossing only says that each node has its own value of a variable

	// method is the method of seeded.Concurrent that is called when the code runs; "" means Ran.
	// For a crossing it is a method of seeded.Crossing.
	// Starts and Selects are for hazards that do not apply to nodes with goroutines.
	method string
}

// noHazard is for code that needs no warning.
var noHazard Hazard

// named returns h with code in place of the % in its description.
func (h Hazard) named(code string) Hazard {
	h.What = strings.Replace(h.What, "%", code, 1)
	return h
}

const (
	moveIntoRun = "take the value once the run has begun"
	useCluster  = ", or test the code in a simulated cluster"
)

// The hazards that remain in edited code. The runtime detects when they apply.
var (
	earlyNumber  = Hazard{What: "% outside a run", Kind: "random", Remedy: moveIntoRun}
	earlyTime    = Hazard{What: "% outside a run", Kind: "clock", Remedy: moveIntoRun}
	foreignTime  = Hazard{What: "% with a time from the real clock", Kind: "clock", Remedy: "if a dependency reads it, write deterministic on for its package; else use a simulated cluster"}
	oldGenerator = Hazard{What: "%, whose generator outlives its run", Kind: "random", Remedy: "make it in every run, or before the first"}
	equalKeys    = Hazard{What: "%, whose keys differ only in their addresses", Kind: "order", Remedy: "insert them by assignments, once the run has begun"}
)

// The hazards of code that cannot be edited.
var (
	goroutine  = Hazard{What: "%", Kind: "thread", Remedy: "wait for each goroutine before anything else runs" + useCluster, method: "Starts"}
	finalizer  = Hazard{What: "%", Kind: "thread", Remedy: goroutine.Remedy, method: "Selects"}
	choice     = Hazard{What: "select, if several cases are ready", Kind: "thread", Remedy: "let only one be ready" + useCluster, method: "Selects"}
	timer      = Hazard{What: "%, which uses real time", Kind: "clock", Remedy: "let an event fire the timer" + useCluster, method: "Starts"}
	realOrder  = Hazard{What: "%", Kind: "order", Remedy: "sort the keys" + useCluster}
	entropy    = Hazard{What: "%", Kind: "random", Remedy: "let the harness supply the value" + useCluster}
	encodedMap = Hazard{What: "%, if it encodes a map", Kind: "order", Remedy: "encode a sorted slice" + useCluster, Doubtful: true}
	ownSource  = Hazard{What: "%, if its generator outlives a run", Kind: "random", Remedy: "make or seed it in every run", Doubtful: true}
	cgoFile    = Hazard{What: "%, which is not rewritten because its file uses cgo", Kind: "order", Remedy: "move its Go code to another file", Doubtful: true}
	reusedItem = Hazard{What: "%, if the item keeps data", Kind: "thread", Remedy: "reset the item before it is used", Doubtful: true}
)

// The hazards of what the standard library reads by itself. For nodes with goroutines, the simulator supplies that.
var (
	realRandom = Hazard{What: "%", Kind: "random", Remedy: entropy.Remedy, method: "Selects"}
	realClock  = Hazard{What: "%, which may read the real clock", Kind: "clock", Remedy: entropy.Remedy, Doubtful: true, method: "Selects"}
	guessed    = Hazard{What: "%, which may read the real clock or randomness", Kind: "clock", Remedy: entropy.Remedy, Doubtful: true, method: "Selects"}
)

// hazards has the functions of other packages that stay as they are and are not deterministic.
var hazards = byFunction(map[Hazard]string{
	goroutine: gocode.GoroutineFuncs,
	finalizer: `runtime.SetFinalizer runtime.AddCleanup`,
	timer:     gocode.TimerFuncs,
	realOrder: `(*reflect.MapIter).Reset`,
	// These depend on the process, and so do the keys of hash functions.
	entropy: `os.Getpid os.Getppid os.Hostname runtime.NumGoroutine runtime.ReadMemStats
		hash/maphash.MakeSeed (*hash/maphash.Hash).Sum64 (*hash/maphash.Hash).Sum`,
	realRandom: `crypto/rand.Prime (crypto/ecdh.Curve).GenerateKey`, // package stdreads finds these only by a guess
	encodedMap: `(*encoding/gob.Encoder).Encode encoding/json/v2.Marshal encoding/json/v2.MarshalWrite`,
	ownSource:  `math/rand/v2.NewPCG math/rand/v2.NewChaCha8`,
	reusedItem: `(*sync.Pool).Get`,
})

// byFunction inverts a table that has, for each hazard, the names of functions separated by white space.
func byFunction(lists map[Hazard]string) map[string]Hazard {
	m := map[string]Hazard{}
	for h, list := range lists {
		for function := range strings.FieldsSeq(list) {
			m[function] = h
		}
	}
	return m
}

// unreplaced marks the use of another package's function, if that is not deterministic.
func (e *editor) unreplaced(x ast.Expr, obj types.Object) {
	if h, ok := crossings[fullName(obj)]; ok && e.code != nil {
		e.wrapCrossing(x, h)
	} else if e.code != nil && writesOpenFile(x, obj) {
		e.wrapCrossing(x, realFile)
	}
	h := e.hazardOf(x, obj)
	if e.isHarmless(h) {
		return
	}
	e.markHazard(x, h.named(types.ExprString(x)))
	if call := e.callOf(x); call != nil && h == timer {
		e.wrapTimerArguments(call)
	}
}

// isHarmless reports whether the visited node needs no mark for the hazard h.
func (e *editor) isHarmless(h Hazard) bool {
	switch h {
	case noHazard:
		return true
	case timer, realClock:
		return e.RealClock
	case ownSource:
		return slices.ContainsFunc(e.parents, e.makesPrivateGenerator)
	}
	return false
}

// wrapTimerArguments passes the duration or the deadline of a timer through the runtime, because the timer uses the
// real clock and the code around it does not.
func (e *editor) wrapTimerArguments(call *ast.CallExpr) {
	for _, arg := range call.Args {
		switch types.TypeString(types.Unalias(e.Info.TypeOf(arg)), nil) {
		case "time.Duration":
			e.wrapOperand(arg, e.sharedPlace()+".Timer")
		case "time.Time":
			e.wrapOperand(arg, e.sharedPlace()+".Deadline")
		}
	}
}

// hazardOf returns the hazard of the visited use of a name, or noHazard.
func (e *editor) hazardOf(x ast.Expr, obj types.Object) Hazard {
	if h, ok := hazards[fullName(obj)]; ok {
		return h
	}
	call := e.callOf(x)
	path := obj.Pkg().Path()
	switch {
	case e.calls(call, "crypto/ed25519.GenerateKey") && !e.Info.Types[call.Args[0]].IsNil():
		return noHazard // unlike the other crypto packages, it uses the reader that it is given
	case e.calls(call, "os.Open", "os.OpenFile") && isRandomDevice(gocode.ConstantString(e.Info, call.Args[0])):
		return entropy.named("% of a random device")
	case call != nil && e.IsRandom(path):
		return Hazard{What: "%", Kind: "random", Remedy: "write in a sidecar, below package " + path + ": deterministic on", Doubtful: true}
	}
	return StdHazard(e.Reads, obj)
}

// StdHazard returns the hazard of a function of the standard library that reads the clock or randomness. For any other
// object its What is "".
func StdHazard(reads stdreads.Table, obj types.Object) Hazard {
	r, ok := reads.Of(obj)
	switch {
	case !ok || globalGenerators[obj.Pkg().Path()] != "": // a generator follows its source
		return noHazard
	case r.Guess || crossings[fullName(obj)].Crossing: // the name of a temporary file rarely matters
		return guessed
	case r.Random:
		return realRandom
	}
	return realClock
}

func isRandomDevice(name string) bool {
	return name == "/dev/random" || name == "/dev/urandom"
}

func (e *editor) selectStmt(s *ast.SelectStmt) {
	cases := 0
	for _, clause := range s.Body.List {
		if clause.(*ast.CommClause).Comm != nil {
			cases++
		}
	}
	if cases > 1 {
		e.markHazard(s, choice)
	}
}

// MarkCgo marks each function of a file that uses cgo as a possible hazard. Such a file cannot be made deterministic,
// because types are known only for the code that cgo generates from it.
func (p *Package) MarkCgo(f File) {
	for _, fn := range gocode.Funcs(f.AST) {
		if len(fn.Body.List) > 0 {
			e := &editor{Package: p, File: f, function: annot.FuncName(fn), parents: []ast.Node{fn.Body}}
			e.markHazard(fn.Body.List[0], cgoFile.named(e.function))
		}
	}
}
