package change

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Block is the changed parts of a function that have no branch between them, or the place of removed code.
type Block struct {
	Func       string    // as annot.FuncName has it, or the variable that has the function
	Start, End token.Pos // of its first part and of its last
	Text       string    // tells it from the others of its function, as in "return err #2"

	// A run has begun the block at the first probe. A call may never return, so all of it has run only at the last.
	First, Last Probe
}

// blocksOf returns the blocks of the replacements among the parts of a unit.
func blocksOf(u unit, parts []Part, replacements []replacement) (list []Block) {
	var changed []Part
	isRemoval := map[ast.Node]bool{}
	for _, r := range replacements {
		changed = append(changed, r.now...)
		if len(r.now) == 0 && !r.old[0].isOperand { // or else its part has changed
			at := placeOfRemoved(r, parts)
			changed, isRemoval[at.Node] = append(changed, at), true
		}
	}
	changed = ordered.Filter(changed, func(p Part) bool { return p.probe.Pos.IsValid() }) // a declaration does not run
	for _, group := range ordered.Groups(changed, func(p Part) int { return p.stretch }) {
		first, last := group[0], group[len(group)-1]
		text := u.firstLine(first.Node)
		isTwin := func(p Part) bool { return p.Node.Pos() < first.Node.Pos() && u.firstLine(p.Node) == text }
		if twins := ordered.Count(parts, isTwin); twins > 0 {
			text = fmt.Sprintf("%s #%d", text, 1+twins)
		}
		if len(group) == 1 && isRemoval[first.Node] {
			text = "removed before " + text
		}
		function := u.name
		if _, isLiteral := first.In.(*ast.FuncLit); isLiteral && function == "init" { // it may run at any time
			function += ".func"
		}
		list = append(list, Block{function, first.Node.Pos(), last.Node.Pos(), text, first.probe, last.probe})
	}
	return list
}

// placeOfRemoved returns the part that stands for removed code. If that was a branch, its probe counts only the runs that
// would have taken it, as far as an expression can tell.
func placeOfRemoved(r replacement, parts []Part) Part {
	at, first := parts[min(r.end, len(parts)-1)], r.old[0]
	var owner Part // of the brace before the removed code
	if r.end > 0 && parts[r.end-1].opener > 0 {
		owner = parts[parts[r.end-1].opener-1]
	}
	if first.isClause && !at.isClause && owner.isClause { // it was the last one
		at = owner
	}
	if at.isClause { // the runs that come to the removed code need not take that clause
		at.probe = Probe{Pos: at.Before, In: at.In}
	}
	switch isIf := first.Condition && strings.HasPrefix(first.text, "if "); {
	case strings.HasPrefix(first.text, "else") && owner.Condition:
		at = owner
		at.probe.WhenFalse = true
	case isIf && !slices.ContainsFunc(r.old[1:], isCode): // its body now runs in any case
		at.probe.If = "!(" + types.ExprString(first.Node.(ast.Expr)) + ")"
	case isIf:
		at.probe.If = types.ExprString(first.Node.(ast.Expr))
	case at.isClause:
		at.probe.If = first.when
	default:
		return at
	}
	at.stretch = -1 - r.end
	return at
}

// LongestText limits the characters of code in the name of a place.
const LongestText = 80

// firstLine returns the beginning of a node's source.
func (s *source) firstLine(n ast.Node) string {
	if _, isEnd := n.(*ast.EmptyStmt); isEnd {
		return "}"
	}
	line, _, _ := strings.Cut(s.textOf(n), "\n")
	return strings.TrimSpace(fmt.Sprintf("%.*s", LongestText, strings.Join(strings.Fields(line), " ")))
}
