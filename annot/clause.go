package annot

import (
	"go/token"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A clauseRule is the shape of a clause, as a verbRule is that of a verb.
type clauseRule struct {
	name    string
	form    string
	verbs   []Verb // that take it; nil means all, unless verbRule.refuses says why not
	meaning string // for the manual
}

var (
	slotVerbs = []Verb{Max, Min, Dist, Cmp, Bits, StrDist, StackMax, StackMin}
	cellVerbs = []Verb{Set, Inc, State}
	binVerbs  = []Verb{Cover, Sometimes, Maybe, Reachable, Eventually, Group, Point, Cross, Trans, Seq}
	outVerbs  = []Verb{Point, Cross, Trans}
)

var clauses = []clauseRule{
	{"if", "if COND", nil, "evaluates the annotation only when COND holds"},
	{"by", "by E {, F}", nil, "keeps a separate record, state or obligation for each key, such as the ID of a node"},
	{"at", "at entry|exit", nil, "in a function's doc comment, says whether the annotation runs on entry or on return"},
	{"until", "until COND", slotVerbs, "stops guiding the search once COND has been true"},
	{"cap", "cap N", cellVerbs, "guides the search for up to N values instead of 256"},
	{"observe", "observe", slices.Concat(slotVerbs, cellVerbs, binVerbs, []Verb{Always, Agree}), "reports the annotation, but never lets it guide the search"},
	{"rare", "rare", slices.Concat(binVerbs, []Verb{Always, Agree}), "exempts the annotation from [coverage gates](coverage.md#gates), and lets a search pass that never evaluates this check"},
	{"atleast", "atleast N", binVerbs, "counts a bin as covered only after N hits"},
	{"weight", "weight N", binVerbs, "sets the annotation's weight in coverage totals, and in the effort of the search"},
	{"goal", "goal TAG", slices.Concat(slotVerbs, cellVerbs, binVerbs), "tags the annotation, so that `ijongo fuzz -goal TAG` can concentrate on it"},
	{"pure", "pure", nil, "is your guarantee that the calls in the expressions have no side effects"},
	{"doc", `doc "TEXT"`, nil, "describes the annotation in reports"},
	{"within", "within DURATION", []Verb{Eventually}, "sets the deadline, in simulated time"},
	{"survives", "survives partition|crash", []Verb{Eventually}, "keeps the obligation open when its machine has such a fault"},
	{"sample", "sample exit FUNC", []Verb{Group}, "samples the group when FUNC returns, or with `sample entry FUNC` when it is entered"},
	{"bins", "bins BINS", []Verb{Point}, "lists the [bins of a point](coverage-language.md#points)"},
	{"other", "other", []Verb{Point}, "adds a bin for all remaining values"},
	{"ignore", "ignore BINS", outVerbs, "excludes values, combinations or transitions from coverage"},
	{"never", "never BINS", outVerbs, "fails the run if one of these values, combinations or transitions occurs. On a suspicion it has no BINS"},
}

// isFor reports whether the clause is meant for a verb, which may still refuse it.
func (c *clauseRule) isFor(v Verb) bool { return c.verbs == nil || slices.Contains(c.verbs, v) }

// findClause returns nil for a clause that the language does not have.
func findClause(name string) *clauseRule {
	for i := range clauses {
		if clauses[i].name == name {
			return &clauses[i]
		}
	}
	return nil
}

// clause parses what follows one semicolon.
func (p *parser) clause(d *Directive, rule *verbRule, seg segment, given map[string]bool) {
	if len(seg.toks) == 0 {
		p.errorf(p.start(seg), "clauses: "+strings.Join(ordered.Map(clauses, func(c clauseRule) string { return c.form }), ", "), "a clause is missing after the semicolon")
		return
	}
	word := seg.toks[0]
	c := findClause(word.text())
	switch {
	case c == nil:
		p.errorf(word.off, didYouMean(word.text(), "clauses", ordered.Map(clauses, func(c clauseRule) string { return c.name })), "unknown clause %s", word.text())
	case rule.verb.Control():
		p.errorf(word.off, "leave it out", "%s takes no clauses", rule.verb)
	case given[c.name]:
		hint := "leave one out"
		if c.name == "if" || c.name == "until" {
			hint = "join the conditions"
		}
		p.errorf(word.off, hint, "clause %s is given twice", c.name)
	case d.Suspicion != nil:
		given[c.name] = true
		p.suspicionClause(d, c, seg)
	case rule.verb == Seq && c.name == "never":
		p.errorf(word.off, PlacesHint, "only a seq of places takes never")
	case rule.refuses(c.name) != "":
		p.errorf(word.off, "leave it out", "%s takes no %s: %s", rule.verb, c.name, rule.refuses(c.name))
	case !c.isFor(rule.verb):
		p.errorf(word.off, "leave it out: it is for "+strings.Join(ordered.Map(c.verbs, func(v Verb) string { return string(v) }), ", "), "%s takes no %s", rule.verb, c.name)
	default:
		given[c.name] = true
		p.clauseValue(d, c, seg.from(1), word.off)
	}
}

// clauseValue parses what follows the word of a clause.
func (p *parser) clauseValue(d *Directive, c *clauseRule, rest segment, off int) {
	switch c.name {
	case "if":
		d.If, d.ifOff = p.clauseExpr(c, rest), off
	case "by":
		d.By, d.byOff = p.clauseExprs(c, rest), off
	case "until":
		d.Until = p.clauseExpr(c, rest)
	case "at":
		p.at(d, c, rest, off)
	case "cap":
		d.Cap = p.number(c, rest)
	case "atleast":
		d.AtLeast = p.number(c, rest)
	case "weight":
		d.Weight = p.number(c, rest)
	case "observe":
		d.Observe = p.nothing(c, rest)
	case "rare":
		d.Rare = p.nothing(c, rest)
	case "pure":
		d.Pure = p.nothing(c, rest)
	case "goal":
		d.Goal = p.tag(c, rest)
	case "doc":
		d.Doc = p.quoted(c, rest)
	case "within":
		d.Within = p.within(c, rest)
	case "survives":
		d.Survives = p.survives(c, rest)
	case "sample":
		d.Sample = p.sample(c, rest)
	case "bins":
		d.Bins = p.bins(c, rest)
	case "other":
		d.Other = p.nothing(c, rest)
	case "ignore":
		d.Ignore = p.selection(d, c, rest)
	case "never":
		d.Never = p.selection(d, c, rest)
	}
}

// clauseExpr parses the one expression of a clause.
func (p *parser) clauseExpr(c *clauseRule, rest segment) *Expr {
	list := p.clauseExprs(c, rest)
	if len(list) > 1 {
		p.errorf(p.start(rest.split(token.COMMA)[1]), "write "+c.form, "clause %s takes one expression, found %d", c.name, len(list))
	}
	if len(list) != 1 {
		return nil
	}
	return &list[0]
}

// clauseExprs parses the expressions of a clause.
func (p *parser) clauseExprs(c *clauseRule, rest segment) []Expr {
	if len(rest.toks) == 0 {
		p.errorf(p.start(rest), "write "+c.form, "clause %s needs an expression", c.name)
		return nil
	}
	return p.exprs(rest.split(token.COMMA))
}

// at parses the clause at entry|exit.
func (p *parser) at(d *Directive, c *clauseRule, rest segment, off int) {
	if len(rest.toks) == 1 {
		d.At = atNames[rest.toks[0].lit]
	}
	if d.At == AtNone {
		p.errorf(p.start(rest), "write "+c.form, "clause at needs entry or exit")
	}
	d.atOff = off
	if d.At == AtExit && d.Verb == Ctx {
		p.errorf(off, "leave it out", "ctx at exit would end as it begins")
	}
}

// maxNumber is more than any count that a clause is about.
const maxNumber = 1 << 30

// number parses a count of at least 1.
func (p *parser) number(c *clauseRule, rest segment) int {
	if len(rest.toks) == 1 && rest.toks[0].tok == token.INT {
		if n, err := strconv.ParseInt(rest.toks[0].lit, 0, 64); err == nil && 0 < n && n <= maxNumber {
			return int(n)
		}
	}
	p.errorf(p.start(rest), "write "+c.form, "clause %s needs a number from 1 to %d", c.name, maxNumber)
	return 0
}

// nothing checks that a clause is its word alone.
func (p *parser) nothing(c *clauseRule, rest segment) bool {
	if len(rest.toks) > 0 {
		p.errorf(rest.toks[0].off, "write "+c.form, "clause %s stands alone", c.name)
	}
	return true
}

func (p *parser) tag(c *clauseRule, rest segment) string {
	if len(rest.toks) == 1 && rest.toks[0].tok == token.IDENT {
		return rest.toks[0].lit
	}
	p.errorf(p.start(rest), "write "+c.form+"; a TAG is a Go identifier", "clause %s needs one tag", c.name)
	return ""
}

func (p *parser) quoted(c *clauseRule, rest segment) string {
	if len(rest.toks) == 1 && rest.toks[0].tok == token.STRING {
		if text, err := strconv.Unquote(rest.toks[0].lit); err == nil {
			return text
		}
	}
	p.errorf(p.start(rest), "write "+c.form, "clause %s needs a quoted text", c.name)
	return ""
}
