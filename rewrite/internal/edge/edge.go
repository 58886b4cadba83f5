package edge

import (
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
)

// A Kind says which edge a counter counts.
type Kind string

// The kinds of edge.
const (
	Func    Kind = "func"    // a function or a function literal is entered
	Then    Kind = "then"    // the condition of an if holds
	Else    Kind = "else"    // the condition of an if does not hold
	Loop    Kind = "loop"    // a loop body is entered
	Case    Kind = "case"    // a clause of a switch or select is entered
	Default Kind = "default" // no clause of a switch is entered
	After   Kind = "after"   // a loop that returns from inside is left in another way
	Label   Kind = "label"   // a labelled statement is reached
	Right   Kind = "right"   // the right side of && or || is evaluated
)

// A Site is where a counter goes. The text is Before+increment+After.
type Site struct {
	Kind          Kind // empty for text without a counter
	Func          string
	At            int       // offset of the insertion
	Pos           token.Pos // what the counter stands for
	Before, After string
}

// Sites plans the counters of a file for all statements but those that leaveOut
// reports.
func Sites(tok *token.File, f *ast.File, leaveOut func(token.Pos) bool) []Site {
	const bytesPerSite = 64 // or somewhat more
	p := planner{tok: tok, leaveOut: leaveOut, sites: make([]Site, 0, tok.Size()/bytesPerSite)}
	for _, d := range Declarations(f) {
		switch d := d.(type) {
		case *ast.FuncDecl:
			if d.Body != nil {
				p.function(annot.FuncName(d), d.Body)
			}
		case *ast.GenDecl:
			p.fn = "init"
			p.literals(d)
		}
	}
	return p.sites
}

// Declarations are those of a file in which counters may stand: not functions with
// a compiler directive such as go:nosplit, which forbids what a counter does. It
// applies to the declaration that follows, also after blank lines.
func Declarations(f *ast.File) (list []ast.Decl) {
	var barring []token.Pos
	for _, g := range f.Comments {
		for _, c := range g.List {
			switch verb, _, _ := strings.Cut(c.Text, " "); verb {
			case "//go:nosplit", "//go:norace", "//go:nowritebarrier", "//go:nowritebarrierrec", "//go:yeswritebarrierrec",
				"//go:systemstack", "//go:cgo_unsafe_args":
				barring = append(barring, c.Pos())
			}
		}
	}
	end := f.Name.End()
	for _, d := range f.Decls {
		fn, ok := d.(*ast.FuncDecl)
		if !ok || !slices.ContainsFunc(barring, func(pos token.Pos) bool { return end <= pos && pos < fn.Name.Pos() }) {
			list = append(list, d)
		}
		end = d.End()
	}
	return list
}

// planner walks the statements of one file.
type planner struct {
	tok      *token.File
	leaveOut func(token.Pos) bool
	fn       string
	body     *ast.BlockStmt // of the function
	labels   *labels        // of the function; nil until one is met
	sites    []Site
}

func (p *planner) add(kind Kind, at, pos token.Pos, before, after string) {
	if p.leaveOut(pos) {
		return
	}
	p.sites = append(p.sites, Site{kind, p.fn, p.tok.Offset(at), pos, before, after})
}

// function plans a body, and apart from it the literals inside.
func (p *planner) function(name string, body *ast.BlockStmt) {
	fn, outer, labels := p.fn, p.body, p.labels
	p.fn, p.body, p.labels = name, body, nil
	p.block(Func, body)
	p.fn, p.body, p.labels = fn, outer, labels
}

// labels says how the labels of a function are used.
type labels struct {
	loops map[string]bool // break or continue names them
	gotos map[string]bool // goto names them
}

func labelsOf(body *ast.BlockStmt) *labels {
	l := &labels{map[string]bool{}, map[string]bool{}}
	ast.Inspect(body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.BranchStmt:
			if n.Label == nil {
				break
			}
			if n.Tok == token.GOTO {
				l.gotos[n.Label.Name] = true
			} else {
				l.loops[n.Label.Name] = true
			}
		}
		return true
	})
	return l
}

// literals plans the function literals in nodes, which may be nil.
func (p *planner) literals(nodes ...ast.Node) {
	for _, n := range nodes {
		if n != nil {
			ast.Walk((*literals)(p), n)
		}
	}
}

// literals is a planner as a visitor that stops at function literals.
type literals planner

func (v *literals) Visit(n ast.Node) ast.Visitor {
	if lit, ok := n.(*ast.FuncLit); ok {
		(*planner)(v).function(v.fn+".func", lit.Body)
		return nil
	}
	return v
}

// block puts a counter after the opening brace and plans the statements.
func (p *planner) block(kind Kind, b *ast.BlockStmt) {
	if !p.implied(b.List) {
		p.add(kind, b.Lbrace+1, b.Lbrace, "", ";")
	}
	p.list(b.List)
}

func (p *planner) list(list []ast.Stmt) {
	for i, s := range list {
		if i > 0 && splits(list[i-1], "") && !p.labelCounted(s) && !p.implied(list[i:]) {
			p.add(After, s.Pos(), s.Pos(), "", ";")
		}
		p.stmt(s)
	}
}

// implied reports whether a block that begins with these statements needs no
// counter.
func (p *planner) implied(list []ast.Stmt) bool { return implied(list, p.counted) }

// counted reports whether a statement gets its counters.
func (p *planner) counted(s ast.Stmt) bool { return !p.leaveOut(s.Pos()) }

// splits reports whether s is left by an edge whose count does not follow from
// the other counters: by the condition of a loop that is left in other ways
// too. All ways out of a switch, a select and an endless loop are counted.
func splits(s ast.Stmt, label string) bool {
	switch s := s.(type) {
	case *ast.LabeledStmt:
		return splits(s.Stmt, s.Label.Name)
	case *ast.ForStmt:
		return s.Cond != nil && escapes(s.Body, label)
	case *ast.RangeStmt:
		return escapes(s.Body, label)
	}
	return false
}

// labelCounted reports whether stmt puts a counter after the label of s: not
// between the label and a statement that needs it.
func (p *planner) labelCounted(s ast.Stmt) bool {
	l, ok := s.(*ast.LabeledStmt)
	if !ok {
		return false
	}
	if p.labels == nil {
		p.labels = labelsOf(p.body)
	}
	return p.labels.gotos[l.Label.Name] && !p.labels.loops[l.Label.Name]
}

func (p *planner) stmt(s ast.Stmt) {
	switch s := s.(type) {
	case *ast.BlockStmt:
		p.list(s.List)
	case *ast.LabeledStmt:
		if p.labelCounted(s) {
			p.add(Label, s.Colon+1, s.Pos(), "", ";")
		}
		p.stmt(s.Stmt)
	case *ast.IfStmt:
		p.ifStmt(s)
	case *ast.ForStmt:
		p.literals(s.Init, s.Cond, s.Post)
		p.block(Loop, s.Body)
	case *ast.RangeStmt:
		p.literals(s.Key, s.Value, s.X)
		p.block(Loop, s.Body)
	case *ast.SwitchStmt:
		p.literals(s.Init, s.Tag)
		p.clauses(s.Body, true)
	case *ast.TypeSwitchStmt:
		p.literals(s.Init, s.Assign)
		p.clauses(s.Body, true)
	case *ast.SelectStmt:
		p.clauses(s.Body, false)
	default:
		p.literals(s)
	}
}

func (p *planner) ifStmt(s *ast.IfStmt) {
	p.literals(s.Init, s.Cond)
	p.block(Then, s.Body)
	switch e := s.Else.(type) {
	case nil:
		p.add(Else, s.Body.Rbrace+1, s.Pos(), " else {", "}")
	case *ast.BlockStmt:
		p.block(Else, e)
	case *ast.IfStmt:
		if p.implied([]ast.Stmt{e}) || !p.counted(e) {
			p.ifStmt(e)
			break
		}
		p.add(Else, e.Pos(), e.Pos(), "{", ";")
		p.ifStmt(e)
		p.sites = append(p.sites, Site{At: p.tok.Offset(e.End()), Pos: e.Pos(), Before: "}"})
	}
}

// clauses plans the clauses of a switch or select. Only a switch gets a
// default: in a select it would turn waiting into going on.
func (p *planner) clauses(body *ast.BlockStmt, isSwitch bool) {
	hasDefault := false
	for _, c := range body.List {
		switch c := c.(type) {
		case *ast.CaseClause:
			hasDefault = hasDefault || c.List == nil
			for _, e := range c.List {
				p.literals(e)
			}
			p.clause(c, c.Colon, c.Body)
		case *ast.CommClause:
			p.literals(c.Comm)
			p.clause(c, c.Colon, c.Body)
		}
	}
	if !isSwitch || hasDefault {
		return
	}
	before := "default:"
	if len(body.List) > 0 {
		before = ";default:"
	}
	p.add(Default, body.Rbrace, body.Pos(), before, ";")
}

func (p *planner) clause(c ast.Stmt, colon token.Pos, body []ast.Stmt) {
	if !p.implied(body) {
		p.add(Case, colon+1, c.Pos(), "", ";")
	}
	p.list(body)
}
