package annotate

import (
	"cmp"
	"fmt"
	"go/token"
	"slices"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A lister says what has become of each directive.
type lister struct {
	*load.Code
	registry *Registry
}

// A Directive is one that somebody wrote, and what became of it.
type Directive struct {
	Pos    token.Position
	Verb   string // a word that is no verb when Status is error
	Name   string
	Expr   string // arguments and clauses, as written
	From   string // inline, sidecar, or a runtime.Origin
	Status Status
	Reason string // of a warning or an error

	end int // column after it
}

// A Status is what became of a directive.
type Status string

// What may become of a directive. That it is lost would be a fault of this
// package.
const (
	Injected Status = "injected"
	InEffect Status = "in effect" // it says where or how to instrument
	Warned   Status = "warning"   // it is left out
	InError  Status = "error"
	Lost     Status = "lost"
)

func byPosition(a, b *Directive) int {
	return cmp.Or(cmp.Compare(a.Pos.Filename, b.Pos.Filename), cmp.Compare(a.Pos.Offset, b.Pos.Offset))
}

// inline lists the directives in the comments of a file.
func (ls *lister) inline(f parsed) []*Directive {
	var list []*Directive
	for _, c := range annot.Comments(ls.Fset, f.ast, f.src) {
		d := &Directive{Pos: c.Pos, From: "inline", end: c.Pos.Column + c.To - c.From}
		d.Verb, d.Expr = cutWord(c.Text)
		if c.Directive != nil {
			d.describe(c.Directive)
		}
		list = append(list, d)
	}
	return list
}

// describe takes the name out of the expression.
func (d *Directive) describe(from *annot.Directive) {
	d.Verb, d.Name = string(from.Verb), from.Name
	if from.Group != "" {
		d.Name = from.Group + "." + d.Name
	}
	d.Expr = from.Rest()
	if rest, ok := strings.CutPrefix(d.Expr, d.Name); ok && d.Name != "" {
		d.Expr = strings.TrimSpace(strings.TrimLeft(strings.TrimSpace(rest), "=:"))
	}
}

func cutWord(text string) (word, rest string) {
	end := strings.IndexFunc(text, func(r rune) bool { return unicode.IsSpace(r) || r == ';' })
	if end < 0 {
		return text, ""
	}
	return text[:end], strings.TrimSpace(text[end:])
}

// fromSidecar lists the lines of a sidecar. Faults have the position of the
// line or one further on in it.
func (ls *lister) fromSidecar(s *load.Sidecar) []*Directive {
	const lineEnd = 1 << 30
	var list []*Directive
	for _, sp := range s.Packages {
		unused := s.Unused
		if unused == "" && ls.SidecarPackage(sp.Path) == nil {
			unused = fmt.Sprintf("package %s is not among the instrumented packages", sp.Path)
		}
		add := func(pos token.Position, verb, expr string) *Directive {
			d := &Directive{Pos: pos, From: "sidecar", Reason: unused, end: lineEnd, Verb: verb, Expr: expr}
			list = append(list, d)
			return d
		}
		for _, from := range sp.Directives() {
			add(from.Pos, "", "").describe(from)
		}
		for _, r := range sp.Replaces {
			add(r.Pos, "replace", r.Callee+" in "+r.Func+" : "+r.With)
		}
		for _, a := range sp.Adds {
			add(a.Pos, "add", a.File)
		}
		for _, o := range sp.Skips {
			add(o.Pos, "skip", o.Name)
		}
		if line := sp.Deterministic; line != nil {
			d := add(line.Pos, "deterministic", "off")
			d.Reason = s.Unused // its package need not be instrumented
			if line.On {
				d.Expr = "on"
			}
		}
		for _, c := range sp.Consts {
			add(c.Pos, "const", c.Subject()+" = "+c.Value.Text)
		}
		for _, q := range sp.Quiets {
			add(q.Pos, "quiet", q.Callee)
		}
	}
	for _, line := range s.Suspicions {
		d := &Directive{Pos: line.Pos, From: "sidecar", Reason: s.Unused, end: lineEnd}
		d.describe(line.Directive)
		list = append(list, d)
	}
	return list
}

// settle says of each directive what the plan has made of it.
func (ls *lister) settle(list []*Directive) {
	for _, d := range list {
		grouped, sampled := ls.registry.Groups.Has(d.Pos)
		switch {
		case d.Reason != "":
			d.Status = InError
		case ls.registry.Annotations.injected[d.Pos] || sampled:
			d.Status = Injected
		case grouped:
			d.Status = Warned
		case slices.Contains([]string{"replace", "add", "const", "quiet", "deterministic", "off", "on", "skip"}, d.Verb):
			d.Status = InEffect
		default:
			d.Status = Lost
		}
	}
}

// blame gives the faults to their directives, and returns the others.
func (ls *lister) blame(list []*Directive, faults annot.Errors) (rest annot.Errors) {
	byLine := map[load.FileLine][]*Directive{}
	for _, d := range list {
		at := ls.LineOf(d.Pos)
		byLine[at] = append(byLine[at], d)
	}
	for _, e := range faults {
		same := byLine[ls.LineOf(e.Pos)]
		holds := func(d *Directive) bool {
			return d.From == "sidecar" || d.Pos.Column <= e.Pos.Column && e.Pos.Column <= d.end
		}
		if d := ordered.Find(same, holds); d != nil {
			d.fault(e)
		} else {
			rest = append(rest, e)
		}
	}
	return rest
}

func (d *Directive) fault(e *annot.Error) {
	if d.Reason != "" {
		d.Reason += "; "
	}
	d.Reason += e.Text()
	switch {
	case !e.Warning:
		d.Status = InError
	case d.Status != InError && d.Status != Injected:
		d.Status = Warned
	}
}

// ListDirectives says what has become of each directive, and returns the faults that belong to none.
func ListDirectives(ad *Adopter, faults annot.Errors) ([]*Directive, annot.Errors) {
	ls := &lister{ad.Code, ad.Registry}
	var list []*Directive
	for _, f := range ls.registry.parsed {
		list = append(list, ls.inline(f)...)
	}
	slices.SortStableFunc(list, byPosition)
	for _, s := range ls.Sidecars {
		lines := ls.fromSidecar(s)
		slices.SortStableFunc(lines, byPosition)
		list = append(list, lines...)
	}
	ls.settle(list)
	rest := ls.blame(list, faults)
	for _, d := range list {
		if d.Status == Warned && d.Reason == "" {
			d.Reason = "other lines of its group are in error"
		}
	}
	return append(list, ad.adopted...), rest
}
