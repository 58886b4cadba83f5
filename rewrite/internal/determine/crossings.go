package determine

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// The nodes of a harness share one process, which no crash ends. This file marks the crossings: code by which a node
// uses something of that process.

func crossing(what, remedy, method string) Hazard {
	return Hazard{What: what, Remedy: remedy, Crossing: true, method: method}
}

const keepInNode = "keep the value in the node that c.Start returns"

var (
	sharedVariable  = crossing("a write to the package variable %, which all nodes share and no crash resets", keepInNode, "Crosses")
	harnessVariable = crossing("a write to the variable % of the harness, which outlives a crash and a run",
		keepInNode+", or declare it in the function for nodes.Fuzz", "Records")
	drawnValue = crossing("the value under % is drawn once, in an earlier run or by another node",
		keepInNode+", or take it before nodes.Fuzz from a fixed seed", "Draws")
	sharedGoroutine = crossing("a goroutine that is started once for all nodes, and outlives a node or dies with the first",
		"start one for each node in c.Start, or test the code in a simulated cluster", "Joins")
	processState = crossing("%, which changes state of the whole process", "call it once, before nodes.Fuzz", "Crosses")
	realFile     = crossing("% on a real file, which no power cut touches and all runs share",
		"set c.Goroutines = true and keep the files in env.Dir(), or use nodes.Open", "Writes")
	realSocket = crossing("% on the real network, which no fault touches", "give the library a connection of env.Listen or env.Dial, or a transport that calls env.Send", "Crosses")

	ownVariable = Hazard{
		What: "each node has its own value of the package variable %", Remedy: "if nodes are to share it, add it to c.Shared",
		Crossing: true, Own: true, Doubtful: true,
	}
)

// harmless returns h as a crossing that changes no verdict.
func (h Hazard) harmless() Hazard {
	h.Doubtful = true
	return h
}

// crossings has the functions of other packages that are crossings.
var crossings = byFunction(map[Hazard]string{
	realFile: `os.WriteFile os.OpenFile os.Create os.CreateTemp os.Mkdir os.MkdirAll os.MkdirTemp os.Rename os.Remove
		os.RemoveAll os.Truncate os.Link os.Symlink os.CopyFS os.OpenRoot
		(*os.File).Sync (*os.File).WriteAt (*os.File).Truncate
		io/ioutil.WriteFile io/ioutil.TempFile io/ioutil.TempDir syscall.Open syscall.Fsync syscall.Fdatasync
		golang.org/x/sys/unix.Fsync golang.org/x/sys/unix.Fdatasync`,
	realSocket: `net.Dial net.DialTimeout net.DialTCP net.DialUDP net.DialUnix net.DialIP (*net.Dialer).Dial (*net.Dialer).DialContext
		net.Listen net.ListenPacket net.ListenTCP net.ListenUDP net.ListenMulticastUDP net.ListenUnix net.ListenUnixgram net.ListenIP
		(*net.ListenConfig).Listen (*net.ListenConfig).ListenPacket
		crypto/tls.Dial crypto/tls.DialWithDialer crypto/tls.Listen net/rpc.Dial net/rpc.DialHTTP
		net/http.Get net/http.Head net/http.Post net/http.PostForm net/http.ListenAndServe net/http.ListenAndServeTLS
		(*net/http.Server).ListenAndServe (*net/http.Server).ListenAndServeTLS net/http/httptest.NewServer`,
	realSocket.harmless():   `net.LookupHost net.LookupIP net.LookupSRV`, // mostly of an address that needs no lookup
	processState.harmless(): `os/signal.Notify`,
	processState: `os.Setenv os.Unsetenv os.Chdir net/http.Handle net/http.HandleFunc net/rpc.Register
		net/rpc.RegisterName database/sql.Register github.com/prometheus/client_golang/prometheus.MustRegister`,
})

// writesOpenFile reports whether x is a method that writes to a file other than the standard streams. The table lacks
// these methods, because nearly every package has their names.
func writesOpenFile(x ast.Expr, obj types.Object) bool {
	name := fullName(obj)
	return (name == "(*os.File).Write" || name == "(*os.File).WriteString") && !strings.HasPrefix(types.ExprString(x), "os.Std")
}

// Uses returns texts of which a file has one if it uses the clock, a timer or a crossing of an imported package.
// They hold for any name of the import, and for a dot import without their first dot.
func Uses(path string) (texts []string) {
	if path == "time" {
		texts = []string{".Now", ".Since", ".Until", ".Sleep"}
	}
	if path == "expvar" {
		texts = []string{".New", ".Publish"}
	}
	for _, table := range []map[string]Hazard{hazards, crossings} {
		for function, h := range table {
			isOfPackage := strings.HasPrefix(strings.TrimPrefix(function, "(*"), path+".")
			if isOfPackage && (h == timer || h.Crossing) {
				texts = append(texts, function[strings.LastIndexByte(function, '.'):])
			}
		}
	}
	return texts
}

// declareCrossing records a cause, and returns the name of the seeded.Crossing that reports it. The user accepts it by
// the name of v, or of the visited function if v is nil.
func (e *editor) declareCrossing(pos token.Pos, h Hazard, v *variable) string {
	e.Causes = ordered.Add(e.Causes, Cause{e.At(pos), e.function, h})
	fields := fmt.Sprintf("Cause: ijongo_probe.Cause{Pos: %q}", e.At(pos))
	name := e.Types.Name() + "." + e.function
	if v != nil {
		fields += ", Of: " + e.declareVariable(v)
		name = v.name
	}
	if h == sharedGoroutine {
		fields += ", Spoils: " + boolExpr(true)
		name = v.starter.name
	}
	if !h.Doubtful {
		fields += fmt.Sprintf(", Name: %q, What: %q, Remedy: %q", name, h.What, h.Remedy)
	}
	return e.declareNext("var NAME = ijongo_seeded.Crossing{" + fields + "}")
}

// A mark is a call of a method before a statement, on behalf of a variable.
type mark struct {
	stmt   ast.Stmt
	v      *variable
	method string
}

// markCrossings marks the statement around the visited node, if that uses a package variable which is state.
func (e *editor) markCrossings(n ast.Node) {
	if e.code.isUtility(e.Types.Path()) {
		return
	}
	add := func(v *variable, method string, declare func() string) {
		if m := (mark{statementOf(n, e.parents), v, method}); m.stmt != nil && !e.marked[m] {
			e.marked[m] = true
			e.InsertFirst(e.offset(m.stmt.Pos()), declare()+"."+method+"(); ")
		}
	}
	cross := func(v *variable, pos token.Pos, h Hazard) {
		add(v, h.method, func() string { return e.declareCrossing(pos, h, v) })
	}
	for _, x := range e.written(n) {
		if v := e.code.variable(e.owner(x.Expr, x.indirect)); v != nil {
			cross(v, x.Pos(), e.hazardOfWrite(v))
		}
	}
	v := e.code.variable(e.stateIn(n))
	if v == nil || !v.group.isState {
		return
	}
	if id, ok := n.(*ast.Ident); ok && e.Info.Defs[id] != nil {
		e.declared = append(e.declared, id)
	}
	if v.goroutine.IsValid() {
		cross(v, v.goroutine, sharedGoroutine)
	} else if v.isDrawn && !e.initializes() {
		cross(v, n.Pos(), drawnValue.named(v.name))
	}
	if !e.isOnlyUpdated(n.(ast.Expr)) || !v.isWritten { // otherwise the mark of the write is enough
		add(v, "Use", func() string { return e.declareVariable(v) })
	}
}

// hazardOfWrite returns the hazard of the visited write, which applies unless the node has its own value.
func (e *editor) hazardOfWrite(v *variable) Hazard {
	h := sharedVariable
	if v.ofHarness {
		h = harnessVariable
	}
	// What a process computes once is the same in every process, or else the variable that guards it is marked.
	if e.runsOnce() || !v.isRead || v.ofHarness && v.isDescribed {
		h = h.harmless()
	}
	return h.named(v.name)
}

// wrapCrossing lets the visited function x report that it is called.
func (e *editor) wrapCrossing(x ast.Expr, h Hazard) {
	call := e.callOf(x)
	if e.calls(call, "os.OpenFile", "syscall.Open") && len(call.Args) > 1 {
		flags := e.Info.Types[call.Args[1]].Value
		if flags != nil && constant.Sign(flags) == 0 { // O_RDONLY
			return
		}
	}
	if e.code.isUtility(e.Types.Path()) || h == processState && e.runsOnce() { // such as the file of a logger
		h = h.harmless()
	}
	note := e.declareCrossing(x.Pos(), h.named(types.ExprString(x)), nil) + "." + h.method
	body := "return ijongo_seeded.Before(" + note + ", f)"
	if call != nil {
		body = note + "(); return f"
		if arg := e.lastWithCall(call.Args); arg != nil && h.method == realFile.method {
			x = arg // the file is real unless an argument has called env.Dir by then
		}
	}
	e.Insert(e.offset(x.Pos()), e.declareNext("func NAME[F interface{}](f F) F { "+body+" }")+"(")
	e.InsertFirst(e.offset(x.End()), ")")
	e.generic = true
}

// lastWithCall returns the last of some arguments whose single value takes a call to compute, or nil.
func (e *editor) lastWithCall(args []ast.Expr) ast.Expr {
	for _, arg := range slices.Backward(args) {
		if tv := e.Info.Types[arg]; tv.Value != nil || gocode.Is[*types.Tuple](tv.Type) || e.needsContext(arg) {
			continue
		}
		for range gocode.Nodes[*ast.CallExpr](arg) {
			return arg
		}
	}
	return nil
}

// needsContext reports whether an expression such as 1 << n would get another type if it stood alone.
func (e *editor) needsContext(x ast.Expr) bool {
	t := e.Info.TypeOf(x)
	switch x := ast.Unparen(x).(type) {
	case *ast.UnaryExpr:
		return e.needsContext(x.X)
	case *ast.BinaryExpr:
		switch x.Op {
		case token.EQL, token.NEQ, token.LSS, token.LEQ, token.GTR, token.GEQ:
			return t != types.Typ[types.Bool]
		case token.SHL, token.SHR:
			return e.needsContext(x.X)
		}
		return e.needsContext(x.X) && e.needsContext(x.Y)
	}
	return e.Info.Types[x].Value != nil && t != types.Typ[types.Int]
}

// publisher returns the function that replaces the visited function of package expvar.
func (e *editor) publisher(x ast.Expr, name string) string {
	c := e.declareCrossing(x.Pos(), processState.harmless().named("expvar."+name), nil)
	const published = "ijongo_seeded.Published(&%s, name, ijongo_expvar.Get(name), %s)"
	if name == "Publish" {
		create := "func(name string) ijongo_expvar.Var { ijongo_expvar.Publish(name, v); return v }"
		return e.declareNext(fmt.Sprintf("func NAME(name string, v ijongo_expvar.Var) { "+published+" }", c, create))
	}
	result := strings.TrimPrefix(name, "New")
	return e.declareNext(fmt.Sprintf("func NAME(name string) *ijongo_expvar.%s { return "+published+" }", result, c, "ijongo_expvar."+name))
}
