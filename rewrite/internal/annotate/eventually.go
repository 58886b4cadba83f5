package annotate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// An implication is the directives eventually, fulfill and waive of one NAME. They are one annotation
// of the whole program, which has the verb fulfill as long as no antecedent is known.
type implication struct {
	id    int
	parts []implicationPart
}

type implicationPart struct {
	*annot.Directive
	key []string // what its values are
}

// RegisterPart is Register for a part of an implication.
func (at origin) RegisterPart(d *annot.Directive, key []string) (id int, pos string, err *annot.Error) {
	i := slices.IndexFunc(at.implications, func(m *implication) bool { return m.parts[0].Name == d.Name })
	if i < 0 {
		if err := at.room(d); err != nil {
			return 0, "", err
		}
		a := at.annotation(d, probe.VerbFulfill)
		a.Key, a.Expr, a.Pos = "eventually "+d.Name, d.Text, []string{at.pos}
		i, at.implications = len(at.implications), append(at.implications, &implication{id: at.Add(a)})
	}
	m, part := at.implications[i], implicationPart{d, key}
	if err := m.conflict(part); err != nil {
		return 0, "", err
	}
	m.parts, at.injected[d.Pos] = append(m.parts, part), true
	switch a := at.List[m.id]; {
	case d.Verb == annot.Fulfill && !slices.Contains(strings.Split(a.Consequents, ", "), at.pos):
		a.Consequents = strings.TrimPrefix(a.Consequents+", "+at.pos, ", ")
	case d.Verb != annot.Eventually:
	case a.Verb == probe.VerbEventually:
		a.Pos = append(a.Pos, at.pos)
	default:
		a.Verb, a.Package, a.Expr, a.Pos, a.first = probe.VerbEventually, at.pkg.PkgPath, d.Text, []string{at.pos}, d.Pos
		a.Within, a.Survives, a.Clauses = d.Within, d.Survives, d.Clauses
	}
	return m.id, at.pos, nil
}

var _ expr.PartIDs = origin{}

// conflict returns the error for a part that does not go with the earlier ones.
func (m *implication) conflict(p implicationPart) *annot.Error {
	for _, old := range m.parts {
		switch {
		case !p.anyKey() && !old.anyKey() && !slices.Equal(p.key, old.key):
			return annot.ErrorAt(p.Pos, "give both a clause by with as many values, of the same kinds",
				"%s has %s here, and %s at %s", p.Name, p.keyText(), old.keyText(), old.Pos)
		case p.Verb != annot.Eventually || old.Verb != annot.Eventually:
		case p.Within != old.Within:
			return annot.ErrorAt(p.Pos, "use another name, or the same duration",
				"%s is within %v here, and within %v at %s", p.Name, p.Within, old.Within, old.Pos)
		case p.Survives != old.Survives || undocumented(p.Clauses) != undocumented(old.Clauses):
			return annot.ErrorAt(p.Pos, "use another name, or the same clauses but for if, by and doc",
				"%s is another annotation already: %s at %s", p.Name, old.Text, old.Pos)
		}
	}
	return nil
}

func undocumented(c probe.Clauses) probe.Clauses {
	c.Doc = ""
	return c
}

func (p implicationPart) anyKey() bool { return p.Verb == annot.Waive && len(p.key) == 0 }

func (p implicationPart) keyText() string {
	if len(p.key) == 0 {
		return "no key"
	}
	return "the key (" + strings.Join(p.key, ", ") + ")"
}

// CheckImplications reports those that lack a consequent, which could only fail, or an antecedent. It
// needs the whole program.
func (rg *Registry) CheckImplications() (errs annot.Errors) {
	l := rg.Annotations
	for _, m := range l.implications {
		a := l.List[m.id]
		for _, p := range m.parts {
			switch {
			case p.Verb == annot.Eventually && a.Consequents == "":
				errs = append(errs, annot.ErrorAt(p.Pos, l.counterpart(p.Name, "write fulfill "+p.Name+" where it happens"),
					"nothing in this build fulfills %s", p.Name))
			case a.Verb != probe.VerbEventually:
				// An eventually elsewhere in the module is the check of another binary.
				isLost := len(rg.Beyond.WithDirective(annot.Eventually, p.Name)) == 0
				errs = append(errs, &annot.Error{Pos: p.Pos, Warning: true, Check: isLost, Msg: fmt.Sprintf("this build has no eventually %s: nothing is checked", p.Name),
					Hint: l.counterpart(p.Name, "write eventually "+p.Name+" ; within DURATION where the time begins")})
			}
		}
	}
	return errs
}

// counterpart is the hint for a name that lacks one: it may be misspelt, or not be instrumented.
func (l *annotations) counterpart(name, write string) string {
	var others []string
	for _, m := range l.implications {
		if other := m.parts[0].Name; other != name {
			others = append(others, other)
		}
	}
	return spell.Hint(name, others) + write + ", or instrument the package that has it"
}
