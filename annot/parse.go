package annot

import (
	"fmt"
	"go/token"
	"strings"
)

// A parser parses directives of one file, which is a Go file or a sidecar.
type parser struct {
	file *token.File
	src  []byte
	errs Errors

	joined *joined // of a sidecar, whose offsets are those of the joined text

	ungrouped bool // no group stands above the directive, so a seq without G. is a suspicion
}

func (p *parser) position(off int) token.Position {
	if p.joined != nil {
		return p.joined.position(off)
	}
	return p.file.PositionFor(p.file.Pos(off), false)
}

// text is the source of a span.
func (p *parser) text(s span) string { return string(p.src[s.lo:s.hi]) }

// fault reports what is wrong at a position.
func (p *parser) fault(pos token.Position, hint, format string, args ...any) {
	p.errs = append(p.errs, ErrorAt(pos, hint, format, args...))
}

func (p *parser) errorf(off int, hint, format string, args ...any) {
	p.fault(p.position(off), hint, format, args...)
}

// directive parses the text from VERB on. It returns nil when it reported
// something.
func (p *parser) directive(s span) *Directive {
	s = trim(p.src, s)
	reported := len(p.errs)
	d := &Directive{Pos: p.position(s.lo), Text: p.text(s)}
	rule, rest := p.verb(s)
	if rule == nil {
		return nil
	}
	d.Verb = rule.verb
	toks, ok := p.scan(rest, d.Verb == Cross)
	if !ok {
		return nil
	}
	segs := segment{rest, toks}.split(token.SEMICOLON)
	p.arguments(d, rule, segs[0])
	given := map[string]bool{}
	for _, seg := range segs[1:] {
		p.clause(d, rule, seg, given)
	}
	if len(p.errs) == reported {
		p.coherent(d)
	}
	if len(p.errs) > reported {
		return nil
	}
	return d
}

// verb reads the verb at the start of a trimmed span and returns what follows.
func (p *parser) verb(s span) (rule *verbRule, rest span) {
	name := verbWord(p.text(s))
	rest = span{s.lo + len(name), s.hi}
	rule = findVerb(name)
	switch {
	case name == "" && rest.lo == rest.hi:
		p.errorf(s.lo, "verbs: "+strings.Join(verbNames(), ", "), "the verb is missing")
	case name == "":
		p.errorf(s.lo, "write VERB ARG", "a directive starts with a verb")
	case rule == nil:
		p.errorf(s.lo, didYouMean(name, "verbs", verbNames()), "unknown verb %s", name)
	case rest.lo < rest.hi && !strings.ContainsRune(blank+";", rune(p.src[rest.lo])):
		arg := strings.TrimLeft(p.text(rest), ":=,.")
		p.errorf(rest.lo, strings.TrimRight("write "+name+" "+arg, blank), "a space is missing after %s", name)
	default:
		return rule, rest
	}
	return nil, rest
}

// verbWord is the word that text begins with. It may hold a hyphen, so that a
// verb of another tool's style is reported as the word it is.
func verbWord(text string) string {
	end := strings.IndexFunc(text, func(r rune) bool {
		return !(r == '-' || r == '_' || '0' <= r && r <= '9' || 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || r >= 0x80)
	})
	if end < 0 {
		return text
	}
	return text[:end]
}

func (r *verbRule) usage() string { return "write " + string(r.verb) + " " + r.form }

// arguments parses what stands between the verb and the clauses.
func (p *parser) arguments(d *Directive, rule *verbRule, seg segment) {
	d.argOff = p.start(seg)
	switch d.Verb {
	case Off, On, Skip:
		if len(seg.toks) > 0 {
			p.errorf(seg.toks[0].off, "write "+string(d.Verb), "%s stands alone", d.Verb)
		}
	case Cover:
		if len(seg.toks) > 1 && seg.toks[1].tok == token.ASSIGN {
			p.values(d, rule, seg)
		} else {
			p.nameAlone(d, rule, seg)
		}
	case Reachable, Unreachable, Eventually, Fulfill, Waive:
		p.nameAlone(d, rule, seg)
	case Buggify:
		p.buggify(d, rule, seg)
	case Group:
		p.group(d, rule, seg)
	case Point:
		p.point(d, rule, seg)
	case Cross:
		p.cross(d, rule, seg)
	case Trans:
		p.trans(d, rule, seg)
	case Seq:
		p.seq(d, rule, seg)
	default:
		p.values(d, rule, seg)
	}
}

// values parses [NAME =] ARG {, ARG}.
func (p *parser) values(d *Directive, rule *verbRule, seg segment) {
	if len(seg.toks) > 1 && seg.toks[1].tok == token.ASSIGN && !rule.verb.nameless() {
		d.Name = p.name(seg.toks[0])
		seg = seg.from(2)
	}
	if len(seg.toks) == 0 {
		p.errorf(p.start(seg), rule.usage(), "%s needs an argument", rule.verb)
		return
	}
	args := seg.split(token.COMMA)
	if n := len(args); n < rule.min || n > rule.max {
		count := "one argument"
		if rule.min != 1 {
			count = fmt.Sprintf("%d arguments", rule.min)
		} else if rule.max > 1 {
			count = fmt.Sprintf("up to %d values", rule.max)
		}
		p.errorf(p.firstSurplus(args, rule.max), rule.usage(), "%s takes %s, found %d", rule.verb, count, n)
		return
	}
	d.Args = p.exprs(args)
}

// firstSurplus is where the first argument too many starts, or the last
// argument when there are too few.
func (p *parser) firstSurplus(args []segment, max int) int {
	return p.start(args[min(max, len(args)-1)])
}

// nameAlone parses the NAME of cover and its like.
func (p *parser) nameAlone(d *Directive, rule *verbRule, seg segment) {
	if len(seg.toks) == 0 {
		p.errorf(d.argOff, rule.usage(), "%s needs a name", rule.verb)
		return
	}
	if len(seg.toks) > 1 {
		conditional := string(Sometimes)
		if rule.verb == Unreachable {
			conditional = string(Always)
		} else if rule.verb.Implication() {
			conditional = "add ; if"
		}
		p.errorf(seg.toks[1].off, rule.usage()+"; for a condition, "+conditional+" COND", "%s takes a name, not an expression", rule.verb)
		return
	}
	d.Name = p.name(seg.toks[0])
}

func (p *parser) name(t tok) string {
	if t.tok == token.IDENT && t.lit != "_" {
		return t.lit
	}
	p.errorf(t.off, "a NAME is a Go identifier", "%s is not a name", t.text())
	return ""
}
