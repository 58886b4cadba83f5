package annot

import (
	"go/token"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Suspicion is a seq that belongs to no group. Its stages are places: annotations, or events of the world.
type Suspicion struct {
	Stages []Stage // the first and the last are not forbidden
	Never  bool    // a run fails if it passes all of them
}

// A Stage is [!]PLACE [(ARG {, ARG})] [on NODE] [if COND] [max X | min X].
type Stage struct {
	Pos       token.Position // of PLACE
	Text      string         // as written, without the !
	Forbidden bool           // it must not happen between its neighbours

	Package string // the name or the import path before the dot of PLACE; empty without one
	Name    string // the rest of PLACE
	Args    []Expr
	Node    *Expr // nil when absent
	If      *Expr // likewise

	Score   *Expr // X of a max or min; nil when absent
	Extreme Verb  // Max or Min, with a Score
}

const (
	stageForm     = "a stage is PLACE(VALUES) on NODE if COND max X, where all but PLACE is optional"
	conditionsSeq = "for a seq of conditions, write group G above it"
)

// PlacesHint says how to turn the seq of a group into a suspicion.
const PlacesHint = "a seq of places has no G. and no group above it, and in a sidecar is a line of its own"

// placeVerbs are the verbs of the annotations that a stage can name.
var placeVerbs = []Verb{Cover, Reachable, Sometimes, Set, Inc, State, Max, Min, Agree, Always}

// IsPlace reports whether an annotation with the verb can be a stage of a suspicion.
func (v Verb) IsPlace() bool { return slices.Contains(placeVerbs, v) }

// IsMember reports whether the directive belongs to a group.
func (d *Directive) IsMember() bool { return d.Verb.member() && d.Suspicion == nil }

var suspicionClauses = []string{"goal", "never", "rare", "observe", "weight", "atleast", "doc"}

// suspicionClause parses a clause of a suspicion.
func (p *parser) suspicionClause(d *Directive, c *clauseRule, seg segment) {
	switch off := seg.toks[0].off; {
	case c.name == "never":
		d.Suspicion.Never = p.nothing(&clauseRule{name: c.name, form: c.name}, seg.from(1))
	case c.name == "if":
		p.errorf(off, "write if COND after a stage, without a semicolon", "a seq of places takes no clause if")
	case !slices.Contains(suspicionClauses, c.name):
		p.errorf(off, "it takes "+strings.Join(suspicionClauses, ", "), "a seq of places takes no %s", c.name)
	default:
		p.clauseValue(d, c, seg.from(1), off)
	}
}

// stages parses the operands of a suspicion. ops[i] stands in front of parts[i].
func (p *parser) stages(s *Suspicion, parts []segment, ops []SeqOp) {
	required := 0
	for i, part := range parts {
		if ops[i] == OpNext {
			p.errorf(part.lo-len("=>"), "write ~>, and ~> !PLACE ~> for what must not come between; "+conditionsSeq,
				"a seq of places has no samples, so => has no meaning")
			return
		}
		stage, ok := p.stage(part)
		if !ok {
			return
		}
		if !stage.Forbidden {
			required++
		}
		switch {
		case stage.Forbidden && (i == 0 || i == len(parts)-1):
			p.errorf(p.start(part), "write the stages between which it must not happen", "a seq of places cannot begin or end with !")
		case stage.Forbidden && stage.Score != nil:
			p.fault(stage.Score.Pos, "move it to a stage without !", "a stage that must not happen takes no %s", stage.Extreme)
		case !stage.Forbidden && required == probe.MaxStages+1:
			p.fault(stage.Pos, "leave out those that are easy to reach", "a seq of places has at most %d stages", probe.MaxStages)
		}
		s.Stages = append(s.Stages, stage)
	}
}

// stage parses one operand of a suspicion.
func (p *parser) stage(seg segment) (s Stage, ok bool) {
	reported := len(p.errs)
	if s.Forbidden = seg.begins(token.NOT); s.Forbidden {
		seg = seg.from(1)
	}
	s.Pos, s.Text = p.position(p.start(seg)), p.text(trim(p.src, seg.span))
	if len(seg.toks) > 2 && seg.toks[1].tok == token.PERIOD {
		s.Package = seg.toks[0].text()
		if path, err := strconv.Unquote(s.Package); err == nil {
			s.Package = path
		}
		seg = seg.from(2)
	}
	if !seg.begins(token.IDENT) {
		p.errorf(p.start(seg), stageForm+"; "+conditionsSeq, "a stage begins with the name of an annotation or of an event")
		return s, false
	}
	s.Name, seg = seg.toks[0].lit, seg.from(1)
	if seg.begins(token.LPAREN) {
		s.Args, seg = p.stageArgs(seg)
	}
	if seg.beginsWord("on") {
		s.Node, seg = p.stageNode(seg.from(1))
	}
	if seg.begins(token.IF) {
		s.If, seg = p.stageExpr(seg.from(1))
	}
	if seg.beginsScore() {
		s.Extreme = Verb(seg.toks[0].lit)
		s.Score, seg = p.stageExpr(seg.from(1))
	}
	if len(seg.toks) > 0 && len(p.errs) == reported {
		p.errorf(seg.toks[0].off, stageForm+"; "+conditionsSeq, "unexpected %s in a stage", seg.toks[0].text())
	}
	return s, len(p.errs) == reported
}

// stageArgs parses the list in parentheses that a segment begins with.
func (p *parser) stageArgs(seg segment) (args []Expr, rest segment) {
	depth := 0
	for i, t := range seg.toks {
		if depth += nesting[t.tok]; depth > 0 {
			continue
		}
		if list := seg.to(i).from(1); len(list.toks) > 0 {
			args = p.exprs(list.split(token.COMMA))
		}
		return args, seg.from(i + 1)
	}
	return nil, seg // the parenthesis is not closed, which the caller reports
}

// stageNode parses what follows the word on.
func (p *parser) stageNode(seg segment) (node *Expr, rest segment) {
	if !seg.begins(token.IDENT) && !seg.begins(token.STRING) || seg.beginsWord("_") {
		p.errorf(p.start(seg), `write on n, or on "NAME"; for any node, leave it out`, "on needs a node")
		return nil, seg
	}
	return p.expr(seg.to(1)), seg.from(1)
}

// stageExpr parses the expression that a segment begins with, up to the next word of the stage.
func (p *parser) stageExpr(seg segment) (e *Expr, rest segment) {
	end := seg.stageWord()
	return p.expr(seg.to(end)), seg.from(end)
}

// stageWord returns the index of the first on, if, max or min that follows an operand, which a name in an expression
// cannot do. Without one it returns the number of tokens.
func (s segment) stageWord() int {
	for i := 1; i < len(s.toks); i++ {
		if rest := s.from(i); s.toks[i-1].endsOperand() && (rest.beginsWord("on") || rest.begins(token.IF) || rest.beginsScore()) {
			return i
		}
	}
	return len(s.toks)
}

func (s segment) beginsScore() bool { return s.beginsWord(string(Max)) || s.beginsWord(string(Min)) }

// readsAsStage reports whether an event of a group's seq is written as only a stage can be.
func (s segment) readsAsStage() bool { return s.stageWord() < len(s.toks) }

// A SidecarSuspicion is a seq line of a sidecar.
type SidecarSuspicion struct {
	*Directive
	Package string // of the package line above it; empty without one
}

// SurplusSuspicion returns the error for the first suspicion beyond [probe.MaxSuspicions].
func SurplusSuspicion(pos token.Position) *Error {
	return ErrorAt(pos, "remove some, or divide them among several harnesses", "the program has more than %d suspicions", probe.MaxSuspicions)
}

// suspicion parses a seq line. It spends no time on those that are too many.
func (p *sidecarParser) suspicion(s span) {
	if len(p.sidecar.Suspicions) == probe.MaxSuspicions {
		if p.sidecar.Surplus == nil {
			p.sidecar.Surplus = SurplusSuspicion(p.position(s.lo))
			p.errs = append(p.errs, p.sidecar.Surplus)
		}
		return
	}
	p.ungrouped = true
	d := p.directive(s)
	p.ungrouped = false
	switch {
	case d == nil:
	case d.Suspicion == nil:
		p.fault(d.GroupPos, "write at FUNC exit : before it; for a seq of places, leave out "+d.Group+".", "the seq of a group is no line of its own")
	case p.pkg == nil:
		p.sidecar.Suspicions = append(p.sidecar.Suspicions, SidecarSuspicion{Directive: d})
	default:
		p.sidecar.Suspicions = append(p.sidecar.Suspicions, SidecarSuspicion{d, p.pkg.Path})
	}
}
