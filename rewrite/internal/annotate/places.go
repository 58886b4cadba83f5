package annotate

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A namedPlace is a statement, or a result of a condition, that is a state of a scenario. Its name says
// where it is, so that a later build can find it for a scenario, when the code no longer counts as changed:
//
//	raft.(*raft).Step: r.lead == None is true
//	raft.(*raft).Step: return nil #2
type namedPlace struct {
	change.Change
	name string
	kind placeKind
}

// A placeKind says when a place is visited. It is also the suffix of the place's name.
type placeKind string

const (
	beforeStatement placeKind = ""
	whenTrue        placeKind = " is true"
	whenFalse       placeKind = " is false"
	whenTested      placeKind = " is tested" // before each evaluation; only clusters wait for it
)

// conditionKinds are the kinds of places that only a condition has.
var conditionKinds = []placeKind{whenTrue, whenFalse, whenTested}

// placesIn returns all places of the named function in f. For init, it returns the places of all its declarations.
func (am *Aimer) placesIn(f *load.File, function string) (all []namedPlace) {
	var parts []change.Change
	for _, fn := range gocode.Funcs(f.AST) {
		if annot.FuncName(fn) == function {
			parts = append(parts, change.All(am.Fset, fn, f.Src).Changes...)
		}
	}
	seen := map[string]int{}
	for i, c := range parts {
		if slices.ContainsFunc(parts[:i], func(earlier change.Change) bool { return earlier.Node == c.Node }) {
			continue // several parts can share a node
		}
		oneLine := strings.Join(strings.Fields(f.Text(c.Node)), " ")
		name := strings.TrimSpace(fmt.Sprintf("%s.%s: %.*s", f.Pkg.Name, function, change.LongestText, oneLine))
		seen[name]++
		if seen[name] > 1 {
			name = fmt.Sprintf("%s #%d", name, seen[name])
		}
		all = append(all, namedPlace{c, name, beforeStatement})
		if c.Condition {
			for _, kind := range conditionKinds {
				all = append(all, namedPlace{c, name + string(kind), kind})
			}
		}
	}
	return all
}

// planChangedPlaces adds the states of a change: one for a statement, or one for each result of a condition.
func (am *Aimer) planChangedPlaces(f *load.File, c change.Change) {
	kinds := []placeKind{beforeStatement}
	if c.Condition {
		kinds = []placeKind{whenTrue, whenFalse}
	}
	for _, p := range am.placesIn(f, c.Func) {
		if p.Node == c.Node && slices.Contains(kinds, p.kind) {
			am.planNamedPlace(f, p, probe.Clauses{Goal: probe.ChangeGoal})
		}
	}
}

// nameOfChange returns the name of a change as a state of a cluster. It returns "" for other harnesses, and for
// a scenario of an earlier release, which waits for numbered places.
func (am *Aimer) nameOfChange(f *load.File, c change.Change) string {
	isNumbered := func(state string) bool { return revision.NumberedPlace(state) != "" }
	isCluster := len(am.Harness) > 0
	if !isCluster || slices.ContainsFunc(am.Config.Awaited, isNumbered) {
		return ""
	}
	kind := beforeStatement
	if c.Condition {
		kind = whenTested
	}
	for _, p := range am.placesIn(f, c.Func) {
		if p.Node == c.Node && p.kind == kind {
			return p.name
		}
	}
	return ""
}

// nameLast gives the latest annotation the name of a place as its key; see probe.Annotation.StateName.
func (l *annotations) nameLast(name string) {
	id := len(l.List) - 1
	a := l.List[id]
	delete(l.ids, a.Key)
	a.Key = name
	l.ids[StateKey(a.Package, name)] = id
}

// PlanAwaitedPlaces makes states of the places that scenarios wait for. They do not guide a search.
func (am *Aimer) PlanAwaitedPlaces() {
	for _, name := range am.Config.Awaited {
		qualifiedFunc, code, isPlace := strings.Cut(name, ": ")
		if !isPlace {
			continue
		}
		pkgName, function, _ := strings.Cut(qualifiedFunc, ".")
		function = am.currentFunction(pkgName, function, code)
		for _, f := range load.FilesOf(am.Pkgs) {
			if f.Pkg.Name != pkgName || f.Skipped != "" || f.Cgo != nil {
				continue
			}
			p, found := nearestPlace(am.placesIn(f, function), name)
			if found && !f.Excluded(p.Before) {
				p.name = name // the scenario still uses the old name
				am.planNamedPlace(f, p, probe.Clauses{Observe: true, Rare: true})
			}
		}
	}
}

// currentFunction returns the function in which to look for a place. If the named function no longer exists, and
// exactly one function of the package has a place with the same code, the place is taken to have moved there.
func (am *Aimer) currentFunction(pkgName, function, code string) string {
	inPackage := ordered.Filter(am.Pkgs, func(p *load.Package) bool { return p.Name == pkgName })
	am.Couple(inPackage...)
	for _, p := range inPackage {
		if _, fn := p.Function(function); fn != nil {
			return function
		}
	}
	var candidates []string
	for _, f := range load.FilesOf(inPackage) {
		for _, fn := range gocode.Funcs(f.AST) {
			candidate := annot.FuncName(fn)
			hasCode := func(p namedPlace) bool { return p.name == pkgName+"."+candidate+": "+code }
			if slices.ContainsFunc(am.placesIn(f, candidate), hasCode) {
				candidates = append(candidates, candidate)
			}
		}
	}
	if len(candidates) != 1 {
		return function
	}
	return candidates[0]
}

// planNamedPlace inserts a cover annotation at p, unless the package has a state of that name. For the result of a
// condition, it adds an operand that runs only with that result, and does not change it:
//
//	((cond) && func() int { COVER; return 0 }() == 0)
func (am *Aimer) planNamedPlace(f *load.File, p namedPlace, clauses probe.Clauses) {
	key := StateKey(f.Pkg.PkgPath, p.name)
	if _, planned := am.registry.Annotations.ids[key]; planned {
		return
	}
	d := &annot.Directive{Pos: am.Fset.PositionFor(p.Node.Pos(), false), Verb: annot.Cover, Name: p.name, Clauses: clauses}
	stmt, errs := am.registry.statement(f, f.Spot(p.Func, p.In, p.Before), d, 1, false)
	if len(errs) > 0 {
		return // the user has not written this annotation, and could not correct it
	}
	id := am.registry.Annotations.ids[key]
	am.registry.Annotations.List[id].Key = p.name // see probe.Annotation.StateName
	switch p.kind {
	case whenTrue:
		f.Surround(p.Node, "((", ") && "+f.AsZero(stmt)+" == 0)")
	case whenFalse:
		f.Surround(p.Node, "((", ") || "+f.AsZero(stmt)+" != 0)")
	case whenTested:
		f.Precede(p.Node, stmt)
	default:
		f.Insert(f.Tok.Offset(p.Before), stmt+"; ")
	}
}

// leastLikeness is the share of words that an edited place must have in common with its old name to be recognized.
const leastLikeness = 0.5

// nearestPlace returns the place with a name. If a fix has edited its code, it returns the most similar place of its kind.
func nearestPlace(places []namedPlace, name string) (nearest namedPlace, found bool) {
	kind := kindOfPlace(name)
	_, code, _ := strings.Cut(name, ": ")
	best := 0.0
	for _, p := range places {
		if strings.HasSuffix(p.name, p.Func+": "+code) { // the same code, perhaps in a renamed function
			return p, true
		}
		score := likeness(wordsOfPlace(name, kind), wordsOfPlace(p.name, kind))
		if p.kind == kind && score > best {
			nearest = p
			best = score
		}
	}
	return nearest, best >= leastLikeness
}

func kindOfPlace(name string) placeKind {
	for _, kind := range conditionKinds {
		if strings.HasSuffix(name, string(kind)) {
			return kind
		}
	}
	return beforeStatement
}

// wordsOfPlace returns the words of the code in a place's name: n, > and 0 for "kv.put: n > 0 is true".
func wordsOfPlace(name string, kind placeKind) []string {
	_, code, _ := strings.Cut(strings.TrimSuffix(name, string(kind)), ": ")
	return wordOfCode.FindAllString(code, -1)
}

// wordOfCode matches an operand such as r.log.committed, or an operator.
var wordOfCode = regexp.MustCompile(`[\pL\pN_.]+|[-+*/%&|^<>=!]+`)

// likeness returns the share of all words that are in both lists.
func likeness(a, b []string) float64 {
	unmatched := slices.Clone(b)
	for _, word := range a {
		if i := slices.Index(unmatched, word); i >= 0 {
			unmatched = slices.Delete(unmatched, i, i+1)
		}
	}
	common := len(b) - len(unmatched)
	return float64(2*common) / float64(max(1, len(a)+len(b)))
}
