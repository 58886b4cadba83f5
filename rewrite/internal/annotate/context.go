package annotate

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// contexts are the ctx directives of a file:
//
//	for _, x := range list {
//		//ijon:ctx x.kind
//		if x.skip { continue }
//		f(x)
//	}
//
//	defer ijongo_ctxexit(ijongo_ctxenter());      at the start of the function
//	for _, x := range list {
//		ijongo_ctx(1, …)
//		if x.skip { ijongo_ctxleave(0); continue }
//		f(x)
//	;ijongo_ctxleave(0); }
//
// Levels are known from the syntax, so that no variable is added and a goto may
// jump over all of it.
type contexts struct {
	file *load.File
	list []scope
}

// scope is one ctx directive: what it holds for, from the directive to the
// end of its block.
type scope struct {
	*annot.Placed
	end   int // offset of the end of the block
	level int // how many contexts of the function are open after it
}

func (an *Annotator) contexts(f *load.File, placed []*annot.Placed) *contexts {
	c := &contexts{file: f}
	for _, d := range placed {
		if d.Verb != annot.Ctx || f.RegionAt(d.Offset) != nil {
			continue
		}
		level := c.around(d.Func, d.Offset) + 1
		c.list = append(c.list, scope{d, f.Tok.Offset(annot.BlockEnd(f.AST, d.Block)), level})
	}
	return c
}

// around is how many contexts of a function are open at an offset.
func (c *contexts) around(fn ast.Node, offset int) int {
	return ordered.Count(c.list, func(ctx scope) bool { return ctx.Func == fn && ctx.Offset <= offset && offset < ctx.end })
}

// level is that of a ctx directive, and 0 for others.
func (c *contexts) level(d *annot.Placed) int {
	for _, ctx := range c.list {
		if ctx.Placed == d {
			return ctx.level
		}
	}
	return 0
}

// plan inserts all but the directives themselves. The end of a function's
// body needs nothing.
func (c *contexts) plan() {
	functions := map[ast.Node]bool{}
	blocks := map[ast.Node]bool{}
	for _, ctx := range c.list {
		if !functions[ctx.Func] {
			functions[ctx.Func] = true
			c.function(ctx.Func)
		}
		if whole := ctx.Block == bodyOf(ctx.Func); !whole && !blocks[ctx.Block] && annot.EndedBy(annot.Statements(ctx.Block)) == "" {
			blocks[ctx.Block] = true
			// In front of a default that is added at the same brace.
			c.file.InsertFirst(ctx.end, ";"+c.leave(ctx.level-1))
		}
	}
}

func (c *contexts) leave(level int) string {
	return fmt.Sprintf("%s(%d);", c.file.Pkg.Use("ctxleave"), level)
}

// enterContext opens a frame that is closed when the function returns.
func enterContext(p *load.Package) string {
	return "defer " + p.Use("ctxexit") + "(" + p.Use("ctxenter") + "());"
}

// function opens the frame, and leaves contexts at the branches.
func (c *contexts) function(fn ast.Node) {
	body := bodyOf(fn)
	c.file.InsertFirst(c.file.Tok.Offset(body.Lbrace)+1, enterContext(c.file.Pkg))
	for _, br := range branches(body) {
		from, to := c.around(fn, c.file.Tok.Offset(br.Pos())), c.around(fn, c.file.Tok.Offset(br.target.Pos()))
		if to < from {
			c.file.Insert(c.file.Tok.Offset(br.Pos()), c.leave(to))
		}
	}
}

func bodyOf(fn ast.Node) *ast.BlockStmt {
	if lit, ok := fn.(*ast.FuncLit); ok {
		return lit.Body
	}
	return fn.(*ast.FuncDecl).Body
}

// A branch is a branch statement, with a node that has the contexts of the place it leads to:
// those after a statement, and before the next turn of a loop, are those before it.
type branch struct {
	*ast.BranchStmt
	target ast.Node
}

// branches returns those of a function.
func branches(body *ast.BlockStmt) (list []branch) {
	labels := map[string]ast.Node{}
	ast.PreorderStack(body, nil, func(n ast.Node, stack []ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.LabeledStmt:
			labels[n.Label.Name] = n
		case *ast.BranchStmt:
			list = append(list, branch{n, innermost(stack, n.Tok)})
		}
		return true
	})
	for i, br := range list {
		if br.Label != nil {
			list[i].target = labels[br.Label.Name]
		}
	}
	return list
}

// innermost returns the statement that a branch without a label leaves or goes on with.
func innermost(stack []ast.Node, tok token.Token) ast.Node {
	for _, n := range slices.Backward(stack) {
		if gocode.IsLoop(n) || gocode.Clauses(n) != nil && tok != token.CONTINUE {
			return n
		}
	}
	return nil
}
