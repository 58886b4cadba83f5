package scaffold

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// traits are what the code of a library shows beyond its types.
type traits struct {
	background string // the first place where it starts a goroutine, uses a timer or blocks, or ""
	files      string // the first place where it writes to the file system, or ""

	retransmits bool            // it has names such as retransmit
	readsStream bool            // it reads as if messages had no boundaries
	directories map[string]bool // the lowercase names of the variables that it uses as directories
	mayBeNil    map[string]bool // and of those that it compares with nil, and does not then refuse
}

var (
	backgroundFuncs = strings.Fields(gocode.GoroutineFuncs + " " + gocode.TimerFuncs + ` time.Sleep
		(*sync.Cond).Wait (*sync.WaitGroup).Wait (net.Conn).Read (*net.conn).Read (net.PacketConn).ReadFrom
		(*net.UDPConn).ReadFrom (*net.UDPConn).ReadFromUDP (net.Listener).Accept`)
	fileFuncs      = strings.Fields("os.Create os.CreateTemp os.OpenFile os.WriteFile os.Mkdir os.MkdirAll io/ioutil.WriteFile")
	syncFuncs      = strings.Fields("(*os.File).Sync syscall.Fdatasync")
	directoryFuncs = strings.Fields("path.Join path/filepath.Join os.Mkdir os.MkdirAll os.ReadDir")
	streamFuncs    = strings.Fields("io.ReadFull io.ReadAtLeast io.ReadAll bufio.NewReader bufio.NewReaderSize bufio.NewScanner")

	lossName = regexp.MustCompile(`(?i)retransmi|resend|datagram|mtu$`)
)

// needsDatagrams reports whether the library's connection seems to be one of UDP.
func (t traits) needsDatagrams() bool { return t.retransmits && !t.readsStream }

// traitsOf reads a library, and the packages that it is made of.
func traitsOf(library *packages.Package, all []*packages.Package) traits {
	t := traits{directories: map[string]bool{}, mayBeNil: map[string]bool{}}
	for _, p := range slices.Concat([]*packages.Package{library}, all) {
		t.background = cmp.Or(t.background, firstPlace(p, inBackground))
		funcs := fileFuncs
		if p.Module.Path != library.Module.Path {
			funcs = syncFuncs // many modules can write a file, but only a store cares that it lasts
		}
		t.files = cmp.Or(t.files, firstPlace(p, func(info *types.Info, n ast.Node) string { return funcAmong(info, n, funcs) }))
	}
	refused := map[string]bool{}
	info := library.TypesInfo
	for _, file := range library.Syntax {
		for n := range ast.Preorder(file) {
			switch n := n.(type) {
			case *ast.Ident:
				t.retransmits = t.retransmits || info.Defs[n] != nil && lossName.MatchString(n.Name)
				t.readsStream = t.readsStream || funcAmong(info, n, streamFuncs) != ""
			case *ast.CallExpr:
				if len(n.Args) > 0 && calls(info, n, directoryFuncs) {
					t.directories[lowerName(n.Args[0])] = true
				}
			case *ast.IfStmt: // it comes before its condition
				if name := comparedWithNil(info, n.Cond); name != "" && isRefusal(info, n) {
					refused[name] = true
				}
			case *ast.BinaryExpr:
				if name := comparedWithNil(info, n); name != "" {
					t.mayBeNil[name] = !refused[name]
				}
			}
		}
	}
	return t
}

// firstPlace describes the first node of a package for which what returns some text, or returns "".
func firstPlace(p *packages.Package, what func(*types.Info, ast.Node) string) string {
	for _, file := range p.Syntax {
		cases := map[ast.Node]bool{} // whether they block is up to their select
		var place string
		ast.Inspect(file, func(n ast.Node) bool {
			if place != "" || n == nil || cases[n] {
				return false
			}
			if clause, ok := n.(*ast.CommClause); ok {
				cases[clause.Comm] = true
			}
			if text := what(p.TypesInfo, n); text != "" {
				pos := p.Fset.Position(n.Pos())
				place = fmt.Sprintf("%s at %s:%d", text, path.Join(p.Name, filepath.Base(pos.Filename)), pos.Line)
			}
			return true
		})
		if place != "" {
			return place
		}
	}
	return ""
}

// inBackground describes a node that starts a goroutine, uses a timer or blocks. For others it returns "".
func inBackground(info *types.Info, n ast.Node) string {
	switch n := n.(type) {
	case *ast.GoStmt:
		return "a go statement"
	case *ast.SelectStmt:
		isDefault := func(s ast.Stmt) bool { return s.(*ast.CommClause).Comm == nil }
		if !slices.ContainsFunc(n.Body.List, isDefault) {
			return "a select"
		}
	case *ast.SendStmt:
		return "a send to a channel"
	case *ast.UnaryExpr:
		if n.Op == token.ARROW {
			return "a receive from a channel"
		}
	case *ast.RangeStmt:
		if gocode.Is[*types.Chan](info.TypeOf(n.X)) {
			return "a range over a channel"
		}
	case *ast.CallExpr:
		if calls(info, n, streamFuncs) && is(info.TypeOf(n.Args[0]), "net.Conn") {
			return "a read of a connection"
		}
	}
	return funcAmong(info, n, backgroundFuncs)
}

// funcAmong returns the full name of the function that n names, if the list has it, or else "".
func funcAmong(info *types.Info, n ast.Node, list []string) string {
	id, _ := n.(*ast.Ident)
	if f, ok := info.Uses[id].(*types.Func); ok && slices.Contains(list, f.FullName()) {
		return f.FullName()
	}
	return ""
}

func calls(info *types.Info, call *ast.CallExpr, list []string) bool {
	return funcAmong(info, gocode.Ident(call.Fun), list) != ""
}

// comparedWithNil returns the name x of an expression such as c.x == nil or x != nil, or "".
func comparedWithNil(info *types.Info, e ast.Expr) string {
	if b, ok := e.(*ast.BinaryExpr); ok && info.Types[b.Y].IsNil() {
		return lowerName(b.X)
	}
	return ""
}

// lowerName lets a parameter, a field of a configuration and the private field that keeps either count as one.
func lowerName(e ast.Expr) string { return strings.ToLower(gocode.Name(e)) }

// isRefusal reports whether an if statement, whose condition compares with nil, panics or returns an error for nil.
func isRefusal(info *types.Info, s *ast.IfStmt) bool {
	if s.Cond.(*ast.BinaryExpr).Op != token.EQL || len(s.Body.List) != 1 {
		return false
	}
	switch only := s.Body.List[0].(type) {
	case *ast.ReturnStmt:
		return slices.ContainsFunc(only.Results, func(e ast.Expr) bool { return is(info.TypeOf(e), "error") && !info.Types[e].IsNil() })
	case *ast.ExprStmt:
		call, ok := only.X.(*ast.CallExpr)
		return ok && gocode.Name(call.Fun) == "panic"
	}
	return false
}
