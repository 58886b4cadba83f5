package suspicion

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Context is what a suspicion needs of the program.
type Context struct {
	Places  []Place        // of each stage as written, forbidden ones included
	Scope   *types.Scope   // in which the seq stands; nil for a sidecar
	Package *types.Package // that has the seq; may be nil for a sidecar

	// Function returns the number of the function in a call of inside.
	Function func(name string, pos token.Position) (int, annot.Errors)
	// Record returns the annotation that keeps the best Score of the stage with a number, which counts from 1.
	Record func(stage *annot.Stage, number int, kind probe.NumKind) (probe.ID, annot.Errors)
}

// A compiler compiles one suspicion. Until [compiler.keep] has run, a term of the kind TermKept has an index of names.
type compiler struct {
	Context
	stages []probe.Stage
	names  []*name
	quoted []operand // the nodes that earlier stages have named by a constant
	errs   annot.Errors

	stage *annot.Stage // that is being compiled
	place *Place       // of that
}

// A name stands for a value or a node, from its first use on.
type name struct {
	operand // in the stage that binds it
	pos     token.Position
	stage   *annot.Stage // that binds it

	// These are indexes of compiler.stages. A forbidden stage has that of the next required one.
	bound, lastUse int
	isUsed         bool
}

// Compile returns the stages of a suspicion. They are of no use if there are errors.
func Compile(s *annot.Suspicion, in Context) ([]probe.Stage, annot.Errors) {
	c := &compiler{Context: in}
	var unless []probe.Stage
	var required []*annot.Stage
	for i := range s.Stages {
		c.stage, c.place = &s.Stages[i], &in.Places[i]
		stage := c.compileStage()
		if c.stage.Forbidden {
			unless = append(unless, stage)
			continue
		}
		stage.Unless, unless = unless, nil
		c.stages, required = append(c.stages, stage), append(required, c.stage)
	}
	if len(c.errs) == 0 { // else the error may be a misspelt use
		c.checkUses()
	}
	if len(c.errs) == 0 {
		c.keep(required)
	}
	return c.stages, c.errs
}

func (c *compiler) failAt(pos token.Position, hint, format string, args ...any) operand {
	c.errs = append(c.errs, annot.ErrorAt(pos, hint, format, args...))
	return operand{class: invalid}
}

func (c *compiler) compileStage() probe.Stage {
	s := probe.Stage{Text: c.stage.Text, Place: c.place.ID}
	if c.stage.Node != nil {
		s.Where = c.where(c.stage.Node)
	}
	for i := range c.stage.Args {
		s.Parts = append(s.Parts, c.argument(i)...)
	}
	for i, v := range ordered.Head(c.place.Values, len(c.stage.Args)) {
		s.Types = append(s.Types, valueOperand(v, i).term.Type)
	}
	if cond := c.stage.If; cond != nil {
		for _, part := range cond.Conjuncts() {
			s.Parts = append(s.Parts, probe.Part{Text: expr.PartText(cond, part), Term: c.condition(cond, part).term})
		}
	}
	if c.stage.Score != nil {
		c.score(&s)
	}
	return s
}

var passingNode = operand{term: probe.Term{Op: probe.TermNode}, class: node}

// where returns the conditions of "on NODE".
func (c *compiler) where(e *annot.Expr) []probe.Part {
	if id, isNew := c.newName(e.Node); isNew {
		parts := differs(c.earlierNodes())
		c.bind(id, e.Pos, passingNode)
		return parts
	}
	x := c.node(e, e.Node)
	parts := []probe.Part{{Text: "on " + e.Text, Term: truth(apply(probe.TermEqual, passingNode, x)).term}}
	if x.constant == nil || slices.ContainsFunc(c.quoted, func(q operand) bool { return q.term.N == x.term.N }) {
		return parts
	}
	named := slices.DeleteFunc(c.earlierNodes(), func(n operand) bool { return n.constant != nil })
	if !c.stage.Forbidden {
		c.quoted = append(c.quoted, x)
	}
	return append(parts, differs(named)...)
}

// earlierNodes returns the nodes that earlier stages have named, and so makes attempts keep them.
func (c *compiler) earlierNodes() (nodes []operand) {
	for _, n := range c.names {
		if n.class == node && !n.stage.Forbidden {
			nodes = append(nodes, c.use(n))
		}
	}
	return append(nodes, c.quoted...)
}

// differs returns the condition that the node of a passage is none of some nodes, if there are any.
func differs(nodes []operand) []probe.Part {
	if len(nodes) == 0 {
		return nil
	}
	all, texts := truth(apply(probe.TermDiffers, passingNode, nodes[0])), []string{nodes[0].text}
	for _, n := range nodes[1:] {
		all = truth(apply(probe.TermAnd, all, truth(apply(probe.TermDiffers, passingNode, n))))
		texts = append(texts, n.text)
	}
	return []probe.Part{{Text: "on a node other than " + strings.Join(texts, " and "), Term: all.term}}
}

// argument binds the argument at an index, or returns the condition that it is.
func (c *compiler) argument(i int) []probe.Part {
	e := &c.stage.Args[i]
	if e.Text == "_" && i < len(c.place.Values) {
		return nil
	}
	value := c.value(i)
	if id, isNew := c.newName(e.Node); isNew {
		c.bind(id, e.Pos, value)
		return nil
	}
	equal := c.compare(e.Pos, token.EQL, value, c.operand(e, e.Node))
	return []probe.Part{{Text: value.text + " == " + e.Text, Term: equal.term}}
}

// value returns the value of the place that the argument at an index is about.
func (c *compiler) value(i int) operand {
	pos, values := c.stage.Args[i].Pos, c.place.Values
	switch {
	case i > len(values):
		return operand{class: invalid} // the first surplus one has been reported
	case i == probe.MaxValues:
		return c.failAt(pos, "write a cover with those that matter", "a stage sees at most %d values", probe.MaxValues)
	case i == len(values):
		return c.failAt(pos, c.valuesHint(), "too many arguments: %s has %s", c.place.Name, plural.Of(len(values), "value"))
	case values[i].Kind == expr.Float && values[i].Number == types.Invalid:
		return c.failAt(pos, "write _, or a cover that converts it to one type", "a stage cannot compare %s, which has several types in the program", values[i].Text)
	case values[i].IsInterface:
		return c.failAt(pos, "write _, or a cover with an integer, a string or a bool such as err != nil", "a stage cannot compare the interface %s", values[i].Text)
	}
	return valueOperand(values[i], i)
}

func (c *compiler) valuesHint() string {
	var texts []string
	for _, v := range c.place.Values {
		texts = append(texts, v.Text)
	}
	switch {
	case len(texts) > 0:
		return "it has " + strings.Join(texts, ", ")
	case c.place.Package == nil:
		return "for its node, write " + c.place.Name + " on n"
	}
	return "a cover gets values as in cover " + c.place.Name + " = X, Y"
}

// score compiles the max or min of a stage.
func (c *compiler) score(s *probe.Stage) {
	x := c.operand(c.stage.Score, c.stage.Score.Node)
	switch {
	case x.class == invalid:
	case !x.class.isNumber():
		c.failAt(c.stage.Score.Pos, "name a quantity that builds up", "%s needs a number, and %s", c.stage.Extreme, x.describe())
	case x.constant != nil:
		c.failAt(c.stage.Score.Pos, "name a value of a stage", "%s of the constant %s makes no progress", c.stage.Extreme, x.text)
	default:
		kind := probe.KindUint
		if x.class == float {
			kind = probe.KindFloat
		} else if x.term.Type.IsSigned() {
			kind = probe.KindInt
		}
		id, errs := c.Record(c.stage, len(c.stages)+1, kind)
		s.Score, s.Record, c.errs = []probe.Term{x.term}, id, append(c.errs, errs...)
	}
}

// newName reports whether an expression is a name that stands for nothing yet.
func (c *compiler) newName(e ast.Expr) (_ string, isNew bool) {
	id, ok := e.(*ast.Ident)
	if !ok {
		return "", false
	}
	return id.Name, c.find(id.Name) == nil && c.constant(id.Name, *c.place) == nil
}

func (c *compiler) find(text string) *name {
	return ordered.Find(c.names, func(n *name) bool { return n.text == text })
}

func (c *compiler) bind(text string, pos token.Position, x operand) {
	x.text = text
	c.names = append(c.names, &name{operand: x, pos: pos, stage: c.stage, bound: len(c.stages)})
}

// use returns what a name stands for in the current stage.
func (c *compiler) use(n *name) operand {
	n.isUsed = true
	x := n.operand
	if n.stage != c.stage {
		n.lastUse = len(c.stages)
		x.term = probe.Term{Op: probe.TermKept, Type: n.term.Type, N: uint64(slices.Index(c.names, n))}
	}
	return x
}

// checkUses reports the values that are named only once. Such a name matches anything, which a misspelt name or
// constant must not do.
func (c *compiler) checkUses() {
	for _, n := range c.names {
		if !n.isUsed && n.class != node {
			hint := "write _ for any value"
			if n.class == text {
				hint += ", or " + strconv.Quote(n.text) + " for that text"
			}
			c.failAt(n.pos, c.spellingHint(n.text)+hint, "%s is named and never used", n.text)
		}
	}
}

// keep lets each stage keep the names that later ones use, and numbers the terms accordingly.
func (c *compiler) keep(written []*annot.Stage) {
	var before []*name
	for i := range c.stages {
		s := &c.stages[i]
		var after []*name
		for k, n := range c.names {
			if n.bound > i || n.lastUse <= i {
				continue
			}
			term := n.term
			if n.bound < i {
				term = probe.Term{Op: probe.TermKept, Type: term.Type, N: uint64(k)}
			}
			after, s.Keep = append(after, n), append(s.Keep, term)
		}
		if len(after) > probe.MaxKept {
			c.failAt(written[i].Pos, "compare fewer values", "later stages need %d values and nodes, more than %d", len(after), probe.MaxKept)
			return
		}
		c.renumberStage(s, before)
		before = after
	}
}

func (c *compiler) renumberStage(s *probe.Stage, kept []*name) {
	for _, parts := range [][]probe.Part{s.Where, s.Parts} {
		for i := range parts {
			c.renumber(&parts[i].Term, kept)
		}
	}
	for _, terms := range [][]probe.Term{s.Keep, s.Score} {
		for i := range terms {
			c.renumber(&terms[i], kept)
		}
	}
	for i := range s.Unless {
		c.renumberStage(&s.Unless[i], kept)
	}
}

func (c *compiler) renumber(t *probe.Term, kept []*name) {
	if t.Op == probe.TermKept {
		t.N = uint64(slices.Index(kept, c.names[t.N]))
	}
	for i := range t.Args {
		c.renumber(&t.Args[i], kept)
	}
}
