package rewrite

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/change"
	ijon "github.com/ijongo/ijongo/runtime"
)

// A namedPlace is a statement, or a result of a condition, that is a state of a scenario. Its name says
// where it is, so that a later build can find it for a scenario, when the code no longer counts as changed:
//
//	raft.(*raft).Step: r.lead == None is true
//	raft.(*raft).Step: return nil #2
type namedPlace struct {
	change.Change
	name   string
	result string // isTrue, isFalse, isTested, or "" for the place before a statement
}

const (
	isTrue   = " is true"
	isFalse  = " is false"
	isTested = " is tested" // before each evaluation; only clusters wait for it

	longestPlace = 80 // characters of code in a name
)

// placesIn returns all places of the named function in f. For init, it returns the places of all its declarations.
func (prog *program) placesIn(f *file, function string) (all []namedPlace) {
	var parts []change.Change
	for _, fn := range gocode.Funcs(f.ast) {
		if annot.FuncName(fn) == function {
			parts = append(parts, change.All(prog.Fset, fn, f.Src)...)
		}
	}
	seen := map[string]int{}
	for i, c := range parts {
		if slices.ContainsFunc(parts[:i], func(earlier change.Change) bool { return earlier.Node == c.Node }) {
			continue
		}
		code := strings.Fields(string(f.Src[f.tok.Offset(c.Node.Pos()):f.tok.Offset(c.Node.End())]))
		name := strings.TrimSpace(fmt.Sprintf("%s.%s: %.*s", f.pkg.Name, function, longestPlace, strings.Join(code, " ")))
		seen[name]++
		if seen[name] > 1 {
			name = fmt.Sprintf("%s #%d", name, seen[name])
		}
		all = append(all, namedPlace{c, name, ""})
		if c.Condition {
			all = append(all, namedPlace{c, name + isTrue, isTrue}, namedPlace{c, name + isFalse, isFalse}, namedPlace{c, name + isTested, isTested})
		}
	}
	return all
}

// planChangedPlaces adds the states of a change: one for a statement, or one for each result of a condition.
func (prog *program) planChangedPlaces(f *file, c change.Change) {
	results := []string{""}
	if c.Condition {
		results = []string{isTrue, isFalse}
	}
	for _, p := range prog.placesIn(f, c.Func) {
		if p.Node == c.Node && slices.Contains(results, p.result) {
			prog.planNamedPlace(f, p, ijon.Clauses{Goal: ijon.ChangeGoal})
		}
	}
}

// nameOfChange returns the name of a change as a state of a cluster. It returns "" for other harnesses, and for
// a scenario of an earlier release, which waits for numbered places.
func (prog *program) nameOfChange(f *file, c change.Change) string {
	isNumbered := func(state string) bool { return revision.NumberedPlace(state) != "" }
	if len(prog.harness) == 0 || slices.ContainsFunc(prog.cfg.Awaited, isNumbered) {
		return ""
	}
	for _, p := range prog.placesIn(f, c.Func) {
		if p.Node == c.Node && (!c.Condition || p.result == isTested) {
			return p.name
		}
	}
	return ""
}

// nameLast gives the latest annotation the name of a place as its key; see ijon.Annotation.StateName.
func (l *annotations) nameLast(name string) {
	id := len(l.list) - 1
	a := l.list[id]
	delete(l.ids, a.Key)
	a.Key = name
	l.ids[stateKey(a.Package, name)] = id
}

// planAwaitedPlaces makes states of the places that scenarios wait for. They do not guide a search.
func (prog *program) planAwaitedPlaces() {
	for _, name := range prog.cfg.Awaited {
		qualifiedFunc, code, isPlace := strings.Cut(name, ": ")
		if !isPlace {
			continue
		}
		pkgName, function, _ := strings.Cut(qualifiedFunc, ".")
		function = prog.currentFunction(pkgName, function, code)
		for _, f := range filesOf(prog.pkgs) {
			if f.pkg.Name != pkgName || f.skipped != "" || f.cgo != nil {
				continue
			}
			p, found := nearestPlace(prog.placesIn(f, function), name)
			if found && !f.excluded(p.Before) {
				p.name = name
				prog.planNamedPlace(f, p, ijon.Clauses{Observe: true, Rare: true})
			}
		}
	}
}

// currentFunction returns the function in which to look for a place. If the named function no longer exists, and
// exactly one function of the package has a place with the same code, the place is taken to have moved there.
func (prog *program) currentFunction(pkgName, function, code string) string {
	inPackage := slices.DeleteFunc(slices.Clone(prog.pkgs), func(p *pkg) bool { return p.Name != pkgName })
	for _, p := range inPackage {
		if _, fn := p.function(function); fn != nil {
			return function
		}
	}
	var candidates []string
	for _, f := range filesOf(inPackage) {
		for _, fn := range gocode.Funcs(f.ast) {
			candidate := annot.FuncName(fn)
			hasCode := func(p namedPlace) bool { return p.name == pkgName+"."+candidate+": "+code }
			if slices.ContainsFunc(prog.placesIn(f, candidate), hasCode) {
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
func (prog *program) planNamedPlace(f *file, p namedPlace, clauses ijon.Clauses) {
	key := stateKey(f.pkg.PkgPath, p.name)
	if _, planned := prog.annotations.ids[key]; planned {
		return
	}
	d := &annot.Directive{Pos: prog.Fset.PositionFor(p.Node.Pos(), false), Verb: annot.Cover, Name: p.name, Clauses: clauses}
	stmt, errs := prog.statement(f, f.spot(p.Func, p.In, p.Before), d, 1, false)
	if len(errs) > 0 {
		return // the user has not written this annotation, and could not correct it
	}
	prog.annotations.list[prog.annotations.ids[key]].Key = p.name // see ijon.Annotation.StateName
	switch p.result {
	case isTrue:
		f.enclose(p.Node, "((", ") && "+f.asZero(stmt)+" == 0)")
	case isFalse:
		f.enclose(p.Node, "((", ") || "+f.asZero(stmt)+" != 0)")
	case isTested:
		f.precede(p.Node, stmt)
	default:
		f.Insert(f.tok.Offset(p.Before), stmt+"; ")
	}
}

// leastLikeness is the share of words that an edited place must have in common with its old name to be recognized.
const leastLikeness = 0.5

// nearestPlace returns the place with a name. If a fix has edited its code, it returns the most similar place of its kind.
func nearestPlace(places []namedPlace, name string) (nearest namedPlace, found bool) {
	result := ""
	for _, r := range []string{isTrue, isFalse, isTested} {
		if strings.HasSuffix(name, r) {
			result = r
		}
	}
	words := func(name string) []string {
		_, code, _ := strings.Cut(strings.TrimSuffix(name, result), ": ")
		return wordOfCode.FindAllString(code, -1)
	}
	_, code, _ := strings.Cut(name, ": ")
	best := 0.0
	for _, p := range places {
		if strings.HasSuffix(p.name, p.Func+": "+code) {
			return p, true
		}
		score := likeness(words(name), words(p.name))
		if p.result == result && score > best {
			nearest = p
			best = score
		}
	}
	return nearest, best >= leastLikeness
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
