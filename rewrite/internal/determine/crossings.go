package determine

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/ordered"
)

// The nodes of a harness share one process, which no crash ends. This file marks the crossings: code by which a node
// uses something of that process.

func crossing(what, remedy, method string) Hazard {
	return Hazard{What: what, Remedy: remedy, Crossing: true, method: method}
}

var (
	sharedVariable = crossing("a write to the package variable %, which all nodes share and no crash resets",
		"keep the value in the node that c.Start returns", "Crosses")
	sharedGoroutine = crossing("a goroutine that is started once for all nodes, and outlives a node or dies with the first",
		"start one for each node in c.Start", "Crosses")
	processState = crossing("%, which changes state of the whole process", "call it once, before nodes.Fuzz", "Crosses")
	realFile     = crossing("% on a real file, which no power cut touches",
		"set c.Goroutines = true and keep the files in env.Dir(), or use nodes.Open", "Writes")
	realSocket = crossing("% on the real network, which no fault touches", "give the library a connection of env.Listen or env.Dial, or a transport that calls env.Send", "Crosses")
)

// crossings has the functions of other packages that are crossings.
var crossings = byFunction(map[Hazard]string{
	realFile: `os.WriteFile os.OpenFile os.Create os.CreateTemp os.Mkdir os.MkdirAll os.MkdirTemp os.Rename os.Remove
		os.RemoveAll os.Truncate os.Link os.Symlink os.CopyFS os.OpenRoot
		(*os.File).Sync (*os.File).WriteAt (*os.File).Truncate
		io/ioutil.WriteFile io/ioutil.TempFile io/ioutil.TempDir syscall.Open syscall.Fsync syscall.Fdatasync
		golang.org/x/sys/unix.Fsync golang.org/x/sys/unix.Fdatasync`,
	realSocket: `net.Dial net.DialTimeout net.DialTCP net.DialUDP net.DialUnix net.DialIP (*net.Dialer).Dial (*net.Dialer).DialContext
		net.Listen net.ListenPacket net.ListenTCP net.ListenUDP net.ListenMulticastUDP net.ListenUnix net.ListenUnixgram net.ListenIP
		(*net.ListenConfig).Listen (*net.ListenConfig).ListenPacket net.LookupHost net.LookupIP net.LookupSRV
		crypto/tls.Dial crypto/tls.DialWithDialer crypto/tls.Listen net/rpc.Dial net/rpc.DialHTTP
		net/http.Get net/http.Head net/http.Post net/http.PostForm net/http.ListenAndServe net/http.ListenAndServeTLS
		(*net/http.Server).ListenAndServe (*net/http.Server).ListenAndServeTLS net/http/httptest.NewServer`,
	processState: `os.Setenv os.Unsetenv os.Chdir os/signal.Notify net/http.Handle net/http.HandleFunc net/rpc.Register
		net/rpc.RegisterName database/sql.Register github.com/prometheus/client_golang/prometheus.MustRegister`,
})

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

// declareCrossing records a cause, and returns the name of the seeded.Crossing that reports it.
func (e *editor) declareCrossing(pos token.Pos, h Hazard) string {
	e.Causes = ordered.Add(e.Causes, Cause{e.At(pos), e.function, h})
	return e.declareNext(fmt.Sprintf("var NAME = ijongo_seeded.Crossing{Cause: ijongo_runtime.Cause{Pos: %q}}", e.At(pos)))
}

// markCrossings marks the statement around the visited node, if that writes a package variable, or uses one that leads
// to a goroutine of the package.
func (e *editor) markCrossings(n ast.Node) {
	mark := func(pos token.Pos, h Hazard) {
		stmt := statementOf(n, e.parents)
		if stmt != nil && !e.code.isUtility(e.Types.Path()) {
			e.InsertFirst(e.offset(stmt.Pos()), e.declareCrossing(pos, h)+".Crosses(); ")
		}
	}
	for _, x := range e.written(n) {
		if v := e.owner(x.Expr, x.indirect); e.code.isState(v) {
			h := sharedVariable.named(shortName(v))
			// What a process computes once is mostly the same in every process.
			h.Doubtful = slices.ContainsFunc(e.parents, e.keepsForLaterRuns) || e.code.runsOnce(e.enclosingName())
			mark(x.Pos(), h)
		}
	}
	if v := e.stateIn(n); v != nil && e.code.goroutines[fullName(v)].IsValid() {
		mark(e.code.goroutines[fullName(v)], sharedGoroutine)
	}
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
	note := e.declareCrossing(x.Pos(), h.named(types.ExprString(x))) + "." + h.method
	body := "return ijongo_seeded.Before(" + note + ", f)"
	if call != nil {
		body = note + "(); return f"
	}
	e.Insert(e.offset(x.Pos()), e.declareNext("func NAME[F interface{}](f F) F { "+body+" }")+"(")
	e.InsertFirst(e.offset(x.End()), ")")
	e.generic = true
}

// publisher returns the function that replaces the visited function of package expvar.
func (e *editor) publisher(x ast.Expr, name string) string {
	c := e.declareCrossing(x.Pos(), processState.named("expvar."+name))
	const published = "ijongo_seeded.Published(&%s, name, ijongo_expvar.Get(name), %s)"
	if name == "Publish" {
		create := "func(name string) ijongo_expvar.Var { ijongo_expvar.Publish(name, v); return v }"
		return e.declareNext(fmt.Sprintf("func NAME(name string, v ijongo_expvar.Var) { "+published+" }", c, create))
	}
	result := strings.TrimPrefix(name, "New")
	return e.declareNext(fmt.Sprintf("func NAME(name string) *ijongo_expvar.%s { return "+published+" }", result, c, "ijongo_expvar."+name))
}
