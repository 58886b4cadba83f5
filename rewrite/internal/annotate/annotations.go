package annotate

import (
	"fmt"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// annotations gives the annotations of a program their IDs.
type annotations struct {
	List     []*Annotation
	ids      map[string]int          // by key
	ordinals map[string]int          // unnamed annotations of a function so far
	actions  []actionOf              // whose states may stand further on
	injected map[token.Position]bool // directives that have an ID

	implications []*implication
	qualifiers   map[string][]string // by the name of a place: the packages that stages write before it, or ""
}

// Annotation is one annotation of the program: what the manifest and the layout
// say of it, and what a second directive with the same NAME must agree with.
type Annotation struct {
	manifest.Annotation
	id      int            // its index in the list
	first   token.Position // where it was seen first
	meaning string

	isNamed bool          // its directive has a NAME
	pkg     *load.Package // of the first directive
	values  []expr.Value  // that it passes as a stage
}

// actionOf is an action of the instances of a state.
type actionOf struct {
	state int
	*annot.Directive
}

// maxAnnotations keeps the runtime's maps large enough for what a harness
// declares: they hold 8192.
const maxAnnotations = 7000

func newAnnotations() *annotations {
	return &annotations{ids: map[string]int{}, ordinals: map[string]int{}, injected: map[token.Position]bool{}, qualifiers: map[string][]string{}}
}

// An origin is where a directive that asks for its ID comes from.
type origin struct {
	*annotations
	pkg  *load.Package
	fn   string
	pos  string   // as the manifest has it
	code []string // see Annotation.Code
}

// generatedReceiver matches what a watch puts before the fields of a type without methods.
var generatedReceiver = regexp.MustCompile(`\bijongo[0-9]*_it\.`)

// Register gives the directive its annotation: a new one, or for a NAME that
// is known the same one.
func (at origin) Register(d *annot.Directive, k expr.Kind, p expr.Passage) (int, *annot.Error) {
	a := at.annotation(d, probe.Verb(d.Verb))
	a.Kind, a.Expr, a.Cap, a.Clauses = probe.NumKind(k), d.Text, d.Cap, d.Clauses
	a.Until, a.Pos, a.meaning = d.Until != nil, []string{at.pos}, meaning(d, k)
	a.Code = at.code
	for _, v := range p.Values {
		v.Text = generatedReceiver.ReplaceAllString(v.Text, "")
		a.values = append(a.values, v)
	}
	for _, part := range p.Guard {
		a.Guard = append(a.Guard, generatedReceiver.ReplaceAllString(part, ""))
	}
	if d.Name == "" {
		a.Name = generatedReceiver.ReplaceAllString(annot.Text(d.Args), "")
	}
	if shared := d.Verb == annot.State || d.Name != "" && d.Verb != annot.Action; !shared {
		site := at.pkg.PkgPath + "." + at.fn
		at.ordinals[site]++
		a.Key = fmt.Sprintf("%s#%d", site, at.ordinals[site])
	} else if id, ok := at.ids[a.Key]; ok {
		err := at.List[id].again(a, d.Name)
		at.injected[d.Pos] = err == nil
		return id, err
	}
	if err := at.room(d); err != nil {
		return 0, err
	}
	at.injected[d.Pos] = true
	return at.Add(a), nil
}

// room returns the error for a directive whose annotation would be one too many.
func (l *annotations) room(d *annot.Directive) *annot.Error {
	if len(l.List) < maxAnnotations {
		return nil
	}
	return annot.ErrorAt(d.Pos, "remove some, or leave out packages with -skip", "the program has more than %d annotations", maxAnnotations)
}

// annotation has what a directive says about itself or, if it is an action, about its
// state.
func (at origin) annotation(d *annot.Directive, v probe.Verb) *Annotation {
	a := &Annotation{first: d.Pos, isNamed: token.IsIdentifier(d.Name), pkg: at.pkg}
	a.Verb, a.Name, a.Key, a.Package = v, d.Name, StateKey(at.pkg.PkgPath, d.Name), at.pkg.PkgPath
	return a
}

func (l *annotations) Add(a *Annotation) int {
	a.id, l.List = len(l.List), append(l.List, a)
	l.ids[a.Key] = a.id
	return a.id
}

// again adds a place to an annotation that is known.
func (a *Annotation) again(b *Annotation, name string) *annot.Error {
	if len(a.Pos) == 0 && b.Verb == probe.VerbState { // so far an action named it
		b.id = a.id
		*a = *b
		return nil
	}
	if a.meaning != b.meaning {
		hint := "use another name, or the same verb, expression and clauses"
		if name == "" {
			name, hint = "the state of this package", "give one of them a name, or the same clauses"
		}
		return annot.ErrorAt(b.first, hint, "%s is another annotation already: %s at %s", name, a.Expr, a.first)
	}
	if !slices.EqualFunc(a.values, b.values, func(x, y expr.Value) bool { return x.Kind == y.Kind && x.Type == y.Type }) {
		return annot.ErrorAt(b.first, "convert the values, or use another name",
			"%s is a stage, and has values of other types at %s", name, a.first)
	}
	for i, v := range b.values {
		if v.Number != a.values[i].Number {
			a.values[i].Number = types.Invalid
		}
	}
	a.Pos, a.Code = append(a.Pos, b.Pos...), append(a.Code, b.Code...)
	return nil
}

// Stepped gives an action the ID of the state whose steps it names. The state
// may stand further on.
func (at origin) Stepped(d *annot.Directive) int {
	id, ok := at.ids[StateKey(at.pkg.PkgPath, d.Name)]
	if !ok {
		id = at.Add(at.annotation(d, probe.VerbState))
	}
	at.actions = append(at.actions, actionOf{id, d})
	return id
}

// checkActions reports the actions that no state takes up.
func (l *annotations) checkActions() (errs annot.Errors) {
	for _, a := range l.actions {
		switch g := l.List[a.state]; {
		case g.Verb != probe.VerbState:
			errs = append(errs, annot.ErrorAt(a.Pos, "give the action the name of a state",
				"%s is not a state: %s at %s", a.Name, g.Expr, g.first))
		case len(g.Pos) == 0:
			word := "state"
			if a.Name != "" {
				word = "state " + a.Name + " ="
			}
			errs = append(errs, annot.ErrorAt(a.Pos, "write "+word+" X where an instance changes",
				"no state of this package takes up the action"))
		}
	}
	return errs
}

// StateKey is the key of a state: the group of its instances is the package,
// or part of it has a NAME.
func StateKey(path, name string) string {
	if name == "" {
		return path + ".state"
	}
	return path + ":" + name
}

// meaning is what makes two directives of one key the same. A state without a name may describe
// the instances of its package in any words, and the values of an agree or a cover may be called differently
// at each place.
func meaning(d *annot.Directive, k expr.Kind) string {
	m := fmt.Sprintf("%s %d", d.Verb, k)
	if d.Verb != annot.Agree && (d.Verb != annot.State || d.Name != "") {
		if d.Verb != annot.Cover {
			m += " " + annot.Text(d.Args)
		}
		for _, e := range []*annot.Expr{d.If, d.Until} {
			if e != nil {
				m += " ; " + e.Text
			}
		}
		m += " ; " + annot.Text(d.By)
	}
	return m + fmt.Sprint(d.Observe, d.Rare, d.Cap, d.AtLeast, d.Weight, d.Goal)
}

// Known is what the runtime knows of the annotation: one place, and what was written
// only if the name does not say it all.
func (a *Annotation) Known() probe.Annotation {
	k := a.Annotation.Annotation
	k.Pos = a.Pos[0]
	if k.Expr = strings.TrimSpace(strings.TrimPrefix(a.Expr, string(a.Verb))); k.Expr == k.Name {
		k.Expr = ""
	}
	return k
}
