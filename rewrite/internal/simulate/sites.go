package simulate

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/annotate"
	"github.com/ijongo/ijongo/rewrite/internal/edge"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/internal/site"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// A Siter plans the sites at which a goroutine of a cluster can be delayed.
type Siter struct {
	*load.Code

	Sites   []probe.Site
	Entries int  // how many of the first are entries of functions, which may guide a search without annotations
	Guesses bool // they guide it
}

// A spot is a place in a file.
type spot struct {
	site.Place
	f *load.File
}

// twins are the places of a function that have the same text. All or none of them are sites, so
// that the text stands for all.
type twins struct {
	function string
	spots    []spot
	isGuess  bool
}

// rank orders twins: the entries that may become guessed states are numbered first, and plain
// statements are left out first if there are too many.
func (t twins) rank() int {
	switch {
	case t.isGuess:
		return 0
	case slices.ContainsFunc(t.spots, func(s spot) bool { return s.Kind != probe.SiteStatement }):
		return 1
	}
	return 2
}

// PlanSites plans the sites of a cluster. It comes after all else that is inserted, which it so follows.
func (st *Siter) PlanSites() error {
	var all []twins
	pkgs := slices.Concat(st.Pkgs, st.Sited, st.TestPkgs)
	for _, p := range pkgs {
		if st.Config.Sites && st.Links(p.PkgPath) && !st.Counted[p.PkgPath] {
			all = append(all, st.defaultSites(p)...)
		}
	}
	slices.SortStableFunc(all, ordered.By(twins.rank))
	of := map[*load.Package][]twins{}
	for _, t := range st.limitSites(all) {
		p := t.spots[0].f.Pkg
		of[p] = append(of[p], t)
	}
	// The entries of a package are consecutive, and so are its other sites. Those of test files come last.
	slices.SortFunc(pkgs, func(p, q *load.Package) int {
		return cmp.Or(st.ByImports(p, q), cmp.Compare(p.ForTest, q.ForTest), cmp.Compare(p.ID, q.ID))
	})
	for _, p := range pkgs {
		st.addSeries(p, "entries", ordered.Filter(of[p], func(t twins) bool { return t.isGuess }))
	}
	st.Entries = len(st.Sites)
	for _, p := range pkgs {
		st.addSeries(p, "sites", ordered.Filter(of[p], func(t twins) bool { return !t.isGuess }))
	}
	// A text alone comes before the same with an ordinal, which would pass for it.
	for _, s := range slices.SortedStableFunc(slices.Values(st.Config.Places), ordered.By(func(a scenario.State) int { return len(a.Value) })) {
		if err := st.planPlace(s); err != nil && !st.Config.Lenient {
			return err
		}
	}
	return nil
}

// addSeries gives the next numbers to some sites of a package.
func (st *Siter) addSeries(p *load.Package, series string, all []twins) {
	first := len(st.Sites)
	st.restoreSites(p, series)
	for _, t := range all {
		for i, s := range t.spots {
			if len(t.spots) > 1 {
				s.Text = scenario.NthStatement(s.Text, 1+i)
			}
			st.addSite(series, t.function, s)
		}
	}
	if p.Part.Sites == nil {
		p.Part.Sites = map[string][]probe.Site{}
	}
	p.Part.Sites[series] = st.Sites[first:]
}

// limitSites returns as many of the sites as a program can have.
func (st *Siter) limitSites(all []twins) []twins {
	n := 0
	for _, p := range st.All() {
		for _, restored := range p.Part.Sites {
			n += len(restored)
		}
	}
	for i, t := range all {
		if n += len(t.spots); n > probe.MaxSites-spareSites {
			st.Couple(st.All()...)
			at := t.spots[0].f.Tok.Position(t.spots[0].Pos)
			st.Faults = append(st.Faults, annot.WarningAt(at, "leave out packages with -skip",
				"too many sites: statements from here on have none"))
			return all[:i]
		}
	}
	return all
}

// spareSites are left for what a scenario asks for.
const spareSites = 4096

func (st *Siter) addSite(series, function string, s spot) {
	call, at := s.f.Pkg.Use("site")+"("+s.f.Pkg.Int(series, len(st.Sites))+"); ", s.f.Tok.Offset(s.At)
	switch {
	case s.Stmt != nil:
		s.f.Insert(at, "; "+call)
	case s.f.Src[at] <= ' ':
		s.f.Insert(at, call)
	default: // what has been inserted there may belong to the first statement
		s.f.InsertFirst(at, call)
	}
	if s.f.Shown == "" {
		s.f.Shown = st.Show(s.f.Name)
	}
	pos := s.f.Shown + ":" + strconv.Itoa(s.f.Tok.PositionFor(s.Pos, false).Line)
	st.Sites = append(st.Sites, probe.Site{Kind: s.Kind, Func: function, After: s.Text, Pos: pos})
}

// NotInCluster matches the functions of test files that no cluster runs.
var NotInCluster = regexp.MustCompile(`^(Test|Benchmark|Example)`)

// defaultSites returns those of a package. It also marks the loops that may spin while a goroutine is delayed at one.
func (st *Siter) defaultSites(p *load.Package) (all []twins) {
	index := map[[2]string]int{}
	for _, f := range p.Files {
		if f.Skipped != "" || ast.IsGenerated(f.AST) {
			continue
		}
		for _, d := range edge.Declarations(f.AST) {
			name := declName(d)
			if name == "_" || p.ForTest != "" && NotInCluster.MatchString(name) {
				continue
			}
			for _, body := range forSites(f).Spins(d) {
				f.Insert(f.Tok.Offset(body.Rbrace), "; "+p.Use("spin")+"();")
			}
			for _, s := range spotsInFile(f, d) {
				key := [2]string{name, s.Text}
				if f.Excluded(s.Pos) || name == "init" && s.Text == "" {
					continue
				}
				if _, known := index[key]; !known {
					index[key] = len(all)
					all = append(all, twins{function: load.Qualified(p.PkgPath, name), isGuess: s.Text == "" && st.mayGuess(p, d)})
				}
				all[index[key]].spots = append(all[index[key]].spots, s)
			}
		}
	}
	return slices.DeleteFunc(all, func(t twins) bool { return !slices.ContainsFunc(t.spots, func(s spot) bool { return s.Default }) })
}

// declName is the function that a stack trace has for a declaration, or for the literals in it.
func declName(d ast.Decl) string {
	if fn, ok := d.(*ast.FuncDecl); ok {
		return annot.FuncName(fn)
	}
	return "init"
}

func spotsInFile(f *load.File, d ast.Decl) (list []spot) {
	for _, p := range forSites(f).Places(d) {
		list = append(list, spot{p, f})
	}
	return list
}

func forSites(f *load.File) *site.File {
	return &site.File{Src: f.Src, Tok: f.Tok, AST: f.AST, Info: f.Pkg.TypesInfo}
}

// planPlace adds the sites that a scenario waits for, under the name that it has for them, unless
// the program has them by that name.
func (st *Siter) planPlace(s scenario.State) error {
	if manifest.HasSite(st.Sites, s) {
		return nil
	}
	path, function, _ := annot.SplitFunc(s.Name)
	var spots []spot
	var p *load.Package
	for _, q := range slices.Concat(st.TestPkgs, st.Pkgs, st.Sited) {
		if q.PkgPath == path {
			p, spots = q, append(spots, spotsOfPlace(q, function)...)
		}
	}
	switch {
	case p == nil:
		return s.Pos.Errorf("%s", st.NotImported(token.Position{}, "package "+path).Text())
	case len(spots) == 0:
		return s.Pos.Errorf("%s", p.Stale(token.Position{}, function).Text())
	}
	text, n := scenario.SplitStatement(s.Value)
	spots, others := st.matching(spots, text)
	if len(spots) < max(n, 1) {
		return s.Pos.Errorf("%s has no statement %s%s", function, s.Value, others)
	}
	if n > 0 {
		spots = spots[n-1 : n]
	}
	for _, spot := range ordered.Head(spots, probe.MaxSites-len(st.Sites)) {
		spot.Text, spot.Kind = s.Value, probe.SiteStatement
		st.addSite(s.String(), s.Name, spot)
	}
	return nil
}

func spotsOfPlace(p *load.Package, function string) (list []spot) {
	for _, f := range p.Files {
		for _, d := range edge.Declarations(f.AST) {
			if declName(d) == function {
				list = append(list, spotsInFile(f, d)...)
			}
		}
	}
	return list
}

// matching returns the spots that have a text, or whose statements gofmt writes as it does that
// text. The hint is for when they are too few.
func (st *Siter) matching(spots []spot, text string) (found []spot, hint string) {
	want := gofmt(text)
	var texts []string
	for _, s := range spots {
		same := s.Text == text
		if !same && s.Stmt != nil && want != "" {
			have, err := annotate.Formatted(st.Fset, s.Stmt)
			same = err == nil && have == want
		}
		if texts = append(texts, s.Text); same {
			found = append(found, s)
		}
	}
	if len(found) > 0 {
		return found, fmt.Sprintf(" (it has %d with that text)", len(found))
	}
	return nil, " (" + spell.Hint(text, texts) + "write it as in the source; control has to get past it)"
}

// gofmt returns the text of one statement as gofmt writes it, or "".
func gofmt(statement string) string {
	stmt, err := gocode.ParseStmt(statement)
	if err != nil {
		return ""
	}
	text, _ := annotate.Formatted(token.NewFileSet(), stmt) // without one nothing matches
	return text
}

// restoreSites does the same for a series of sites. Only a build with tables has sites.
func (st *Siter) restoreSites(p *load.Package, series string) {
	if p.IsRestored {
		p.Renumber(series, len(st.Sites))
		st.Sites = append(st.Sites, p.Part.Sites[series]...)
	}
}

// mayGuess reports whether the entry of a function may be a step of a protocol.
func (st *Siter) mayGuess(p *load.Package, d ast.Decl) bool {
	fn, ok := d.(*ast.FuncDecl)
	isLibrary := slices.Contains(st.Sited, p) && !st.Serving[p.PkgPath] && !load.IsUsersOwn(p.Module)
	isHarness := p.ForTest != "" || len(st.Config.Programs) > 0 && st.Order[p.ID] == 0 // its edits must not renumber a Program
	return ok && !isHarness && !isLibrary && fn.Name.Name != "String" && fn.Name.Name != "Error" && site.Substantial(fn.Body)
}
