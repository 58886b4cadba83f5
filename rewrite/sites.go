package rewrite

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/edge"
	"github.com/ijongo/ijongo/rewrite/internal/site"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// sitesFile has the sites of a copy. They are not in the manifest, whose hash says whether stored
// coverage is of the same program.
const sitesFile = "ijongo-sites"

// HasSites reports whether the copy in dir has sites for all of some states, as [Config.Places] takes them.
func HasSites(dir string, states []scenario.State) (bool, error) {
	text, err := os.ReadFile(filepath.Join(dir, sitesFile))
	if err != nil && !os.IsNotExist(err) {
		return false, err
	}
	sites := probe.DecodeSites(string(text))
	return !slices.ContainsFunc(states, func(s scenario.State) bool { return !hasSite(sites, s) }), nil
}

func hasSite(sites []probe.Site, s scenario.State) bool {
	return slices.ContainsFunc(sites, func(site probe.Site) bool {
		if site.Func != s.Name {
			return false
		}
		text, _ := scenario.SplitStatement(site.After)
		return site.After == s.Value || text == s.Value
	})
}

// A spot is a place in a file.
type spot struct {
	site.Place
	f *file
}

// twins are the places of a function that have the same text. All or none of them are sites, so
// that the text stands for all.
type twins struct {
	function string
	spots    []spot
	standsIn bool
}

// rank orders twins: the entries that may stand in for annotations are numbered first, and plain
// statements are left out first if there are too many.
func (t twins) rank() int {
	switch {
	case t.standsIn:
		return 0
	case slices.ContainsFunc(t.spots, func(s spot) bool { return s.Kind != probe.SiteStatement }):
		return 1
	}
	return 2
}

// planSites plans the sites of a cluster. It comes after all else that is inserted, which it so follows.
func (prog *program) planSites() error {
	var all []twins
	pkgs := slices.Concat(prog.pkgs, prog.sited, prog.tests)
	for _, p := range pkgs {
		if prog.cfg.Sites && prog.links(p.PkgPath) && !prog.counted[p.PkgPath] {
			all = append(all, prog.defaultSites(p)...)
		}
	}
	slices.SortStableFunc(all, ordered.By(twins.rank))
	of := map[*pkg][]twins{}
	for _, t := range prog.limitSites(all) {
		p := t.spots[0].f.pkg
		of[p] = append(of[p], t)
	}
	// The entries of a package are consecutive, and so are its other sites. Those of test files come last.
	slices.SortFunc(pkgs, func(p, q *pkg) int {
		return cmp.Or(prog.byImports(p, q), cmp.Compare(p.ForTest, q.ForTest), cmp.Compare(p.ID, q.ID))
	})
	for _, p := range pkgs {
		prog.addSeries(p, "entries", ordered.Filter(of[p], func(t twins) bool { return t.standsIn }))
	}
	prog.entries = len(prog.sites)
	for _, p := range pkgs {
		prog.addSeries(p, "sites", ordered.Filter(of[p], func(t twins) bool { return !t.standsIn }))
	}
	// A text alone comes before the same with an ordinal, which would pass for it.
	for _, s := range slices.SortedStableFunc(slices.Values(prog.cfg.Places), ordered.By(func(a scenario.State) int { return len(a.Value) })) {
		if err := prog.planPlace(s); err != nil && !prog.cfg.Lenient {
			return err
		}
	}
	return nil
}

// addSeries gives the next numbers to some sites of a package.
func (prog *program) addSeries(p *pkg, series string, all []twins) {
	first := len(prog.sites)
	prog.restoreSites(p, series)
	for _, t := range all {
		for i, s := range t.spots {
			if len(t.spots) > 1 {
				s.Text = scenario.NthStatement(s.Text, 1+i)
			}
			prog.addSite(series, t.function, s)
		}
	}
	if p.part.Sites == nil {
		p.part.Sites = map[string][]probe.Site{}
	}
	p.part.Sites[series] = prog.sites[first:]
}

// limitSites returns as many of the sites as a program can have.
func (prog *program) limitSites(all []twins) []twins {
	n := 0
	for _, p := range prog.all() {
		for _, restored := range p.part.Sites {
			n += len(restored)
		}
	}
	for i, t := range all {
		if n += len(t.spots); n > probe.MaxSites-spareSites {
			prog.couple(prog.all()...)
			at := t.spots[0].f.tok.Position(t.spots[0].Pos)
			prog.faults = append(prog.faults, annot.WarningAt(at, "leave out packages with -skip",
				"too many sites: statements from here on have none"))
			return all[:i]
		}
	}
	return all
}

// spareSites are left for what a scenario asks for.
const spareSites = 4096

func (prog *program) addSite(series, function string, s spot) {
	call, at := s.f.pkg.Use("site")+"("+s.f.pkg.Int(series, len(prog.sites))+"); ", s.f.tok.Offset(s.At)
	switch {
	case s.Stmt != nil:
		s.f.Insert(at, "; "+call)
	case s.f.Src[at] <= ' ':
		s.f.Insert(at, call)
	default: // what has been inserted there may belong to the first statement
		s.f.InsertFirst(at, call)
	}
	if s.f.shown == "" {
		s.f.shown = prog.Show(s.f.name)
	}
	pos := s.f.shown + ":" + strconv.Itoa(s.f.tok.PositionFor(s.Pos, false).Line)
	prog.sites = append(prog.sites, probe.Site{Kind: s.Kind, Func: function, After: s.Text, Pos: pos})
}

// notInCluster matches the functions of test files that no cluster runs.
var notInCluster = regexp.MustCompile(`^(Test|Benchmark|Example)`)

// defaultSites returns those of a package. It also marks the loops that may spin while a goroutine is delayed at one.
func (prog *program) defaultSites(p *pkg) (all []twins) {
	index := map[[2]string]int{}
	for _, f := range p.files {
		if f.skipped != "" || ast.IsGenerated(f.ast) {
			continue
		}
		for _, d := range edge.Declarations(f.ast) {
			name := declName(d)
			if name == "_" || p.ForTest != "" && notInCluster.MatchString(name) {
				continue
			}
			for _, body := range f.forSites().Spins(d) {
				f.Insert(f.tok.Offset(body.Rbrace), "; "+p.Use("spin")+"();")
			}
			for _, s := range f.spots(d) {
				key := [2]string{name, s.Text}
				if f.excluded(s.Pos) || name == "init" && s.Text == "" {
					continue
				}
				if _, known := index[key]; !known {
					index[key] = len(all)
					all = append(all, twins{function: qualified(p.PkgPath, name), standsIn: s.Text == "" && prog.mayStandIn(p, d)})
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

func (f *file) spots(d ast.Decl) (list []spot) {
	for _, p := range f.forSites().Places(d) {
		list = append(list, spot{p, f})
	}
	return list
}

func (f *file) forSites() *site.File {
	return &site.File{Src: f.Src, Tok: f.tok, AST: f.ast, Info: f.pkg.TypesInfo}
}

// planPlace adds the sites that a scenario waits for, under the name that it has for them, unless
// the program has them by that name.
func (prog *program) planPlace(s scenario.State) error {
	if hasSite(prog.sites, s) {
		return nil
	}
	path, function, _ := annot.SplitFunc(s.Name)
	var spots []spot
	var p *pkg
	for _, q := range slices.Concat(prog.tests, prog.pkgs, prog.sited) {
		if q.PkgPath == path {
			p, spots = q, append(spots, q.spotsOf(function)...)
		}
	}
	switch {
	case p == nil:
		return s.Pos.Errorf("%s", prog.notImported(token.Position{}, "package "+path).Text())
	case len(spots) == 0:
		return s.Pos.Errorf("%s", p.stale(token.Position{}, function).Text())
	}
	text, n := scenario.SplitStatement(s.Value)
	spots, others := prog.matching(spots, text)
	if len(spots) < max(n, 1) {
		return s.Pos.Errorf("%s has no statement %s%s", function, s.Value, others)
	}
	if n > 0 {
		spots = spots[n-1 : n]
	}
	for _, spot := range ordered.Head(spots, probe.MaxSites-len(prog.sites)) {
		spot.Text, spot.Kind = s.Value, probe.SiteStatement
		prog.addSite(s.String(), s.Name, spot)
	}
	return nil
}

func (p *pkg) spotsOf(function string) (list []spot) {
	for _, f := range p.files {
		for _, d := range edge.Declarations(f.ast) {
			if declName(d) == function {
				list = append(list, f.spots(d)...)
			}
		}
	}
	return list
}

// matching returns the spots that have a text, or whose statements gofmt writes as it does that
// text. The hint is for when they are too few.
func (prog *program) matching(spots []spot, text string) (found []spot, hint string) {
	want := gofmt(text)
	var texts []string
	for _, s := range spots {
		same := s.Text == text
		if !same && s.Stmt != nil && want != "" {
			have, err := formatted(prog.Fset, s.Stmt)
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
	text, _ := formatted(token.NewFileSet(), stmt) // without one nothing matches
	return text
}
