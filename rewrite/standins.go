package rewrite

import (
	"context"
	"fmt"
	"go/ast"
	"path/filepath"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/site"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// StandIns are what steers the search of a cluster or of nodes whose program has no annotations.
type StandIns struct {
	Functions int      // that report their entries; the search chooses rare ones
	Suggested []string // the annotations and items of the manifest that are suggestions, and guide
	Written   int      `json:",omitempty"` // the suspicions; of nodes also the other annotations, such as checks
	Packages  []string `json:",omitempty"` // of nodes: where the suggestions are
}

// WithStandIns returns p if its program has annotations, and else a plan with stand-ins, after
// which p is of no use. Suggest returns the text of a sidecar for each suggestion; those that
// cannot be used are dropped. Beside annotations that only observe, functions stand in.
func (p *Plan) WithStandIns(ctx context.Context, suggest func([]*packages.Package) []string) (*Plan, error) {
	written := func(a Annotation) bool { return a.Verb != probe.VerbCover || !a.Observe }
	if p.Err() != nil {
		return p, nil
	}
	if len(p.Groups)+len(p.Suspicions) > 0 || slices.ContainsFunc(p.Annotations, written) {
		if p.onlyObserves() && p.prog.entries > 0 {
			p.prog.standsIn, p.StandIns = true, &StandIns{Functions: p.prog.entries, Written: len(p.Suspicions)}
		}
		return p, nil
	}
	p, err := p.withSyntax(ctx, (*program).suggestible)
	if err != nil {
		return nil, err
	}
	linked := p.prog.suggestible()
	for _, q := range linked {
		if slices.Contains(p.prog.sited, q) {
			p.prog.cfg.guessedIn = append(p.prog.cfg.guessedIn, q.PkgPath)
		}
	}
	with := p
	if suggestions := suggest(loadedOf(linked)); len(suggestions) > 0 || !p.prog.cfg.Sites {
		p.prog.cfg.Sites = true
		if with, err = planSuggested(ctx, p.prog.cfg, suggestions); err != nil {
			return nil, err
		}
	}
	with.prog.faults = slices.Concat(p.Faults, errorsOf(with.prog.unsuggested)) // the user cannot act on other warnings about suggestions
	return with.prog.standingIn(), nil
}

// suggestible returns the packages of a cluster in which states are guessed.
func (prog *program) suggestible() []*pkg {
	instrumented := ordered.Filter(prog.pkgs, func(p *pkg) bool { return prog.links(p.PkgPath) })
	own := ordered.Filter(prog.servers(), func(p *pkg) bool { return slices.Contains(prog.sited, p) && isUsersOwn(p.Module) })
	return append(instrumented, own...)
}

// annotatable returns the packages in which the lines of a sidecar take effect.
func (prog *program) annotatable() []*pkg {
	all := slices.Concat(prog.pkgs, prog.tests)
	for _, p := range prog.sited {
		if slices.Contains(prog.cfg.guessedIn, p.PkgPath) {
			all = append(all, p)
		}
	}
	return all
}

// onlyObserves reports whether none of the annotations guides, as when all suggestions were dropped.
func (m *Manifest) onlyObserves() bool {
	guides := slices.ContainsFunc(m.Annotations, func(a Annotation) bool { return !a.Observe })
	for _, g := range m.Groups {
		items, err := g.GroupSpec.Items()
		guides = guides || err != nil || slices.ContainsFunc(items, func(i probe.Item) bool { return !i.Observe })
	}
	return !guides
}

// planSuggested plans a program again, with as many of the suggestions as have no errors.
func planSuggested(ctx context.Context, c *Config, suggestions []string) (*Plan, error) {
	c.hasSuggestions = true
	prog, err := newProgramWithSidecars(ctx, c)
	if err != nil {
		return nil, err
	}
	name := func(i int) string { return filepath.Join(prog.Main.Dir, fmt.Sprint(wire.GuessedFile, 1+i)) }
	// The suggestions come first, so that their IDs do not depend on the covers that observe beside them.
	var suggested []*sidecar
	taken := namesIn(prog.sidecars...)
	for i, text := range suggestions {
		parsed, errs := annot.ParseSidecar(name(i), []byte(text))
		s := &sidecar{Sidecar: parsed}
		if len(errs) == 0 && !slices.ContainsFunc(namesIn(s), func(key string) bool { return slices.Contains(taken, key) }) {
			if c.Mutants { // each further package would get mutants too
				s.Modules = nil
			}
			suggested = append(suggested, s)
		}
	}
	prog.sidecars = append(suggested, prog.sidecars...)
	if err := prog.loadPackages(ctx); err != nil {
		return nil, err
	}
	p, err := prog.newPlan(ctx)
	if err == nil && prog.hasRestoredTooMuch() {
		return planSuggested(ctx, c, suggestions)
	}
	if err != nil || !p.Faults.Fatal(false) || len(suggestions) == 0 {
		return p, err
	}
	var rest []string
	for i, text := range suggestions {
		if !slices.ContainsFunc(p.Faults, func(e *annot.Error) bool { return !e.Warning && e.Pos.Filename == name(i) }) {
			rest = append(rest, text)
		}
	}
	if len(rest) == len(suggestions) { // it is not known which is to blame
		if c.Nodes { // without its guesses the library would not be instrumented at all
			return p, nil
		}
		return planUnsuggested(ctx, c, p.Faults)
	}
	return planSuggested(ctx, c, rest)
}

// planUnsuggested plans a program without any suggestion, and warns of the first error that they have caused.
func planUnsuggested(ctx context.Context, c *Config, faults annot.Errors) (*Plan, error) {
	p, err := planSuggested(ctx, c, nil)
	if err != nil {
		return nil, err
	}
	cause := faults[slices.IndexFunc(faults, func(e *annot.Error) bool { return !e.Warning })]
	p.prog.unsuggested = &annot.Error{Pos: cause.Pos, Warning: true,
		Msg:  fmt.Sprintf("no suggested state guides the search, because one of them causes an error: %s", cause.Msg),
		Hint: "write annotations; ijongo suggest proposes some"}
	return p, nil
}

// namesIn returns the keys of the annotations that have a name in some sidecars.
func namesIn(sidecars ...*sidecar) (keys []string) {
	for _, s := range sidecars {
		for _, p := range s.Packages {
			for _, d := range p.Directives() {
				if d.Name != "" {
					keys = append(keys, stateKey(p.Path, d.Name))
				}
			}
		}
	}
	return keys
}

// standingIn completes the plan of a program that has only suggestions.
func (prog *program) standingIn() *Plan {
	in := &StandIns{Functions: prog.entries}
	prog.standsIn, prog.guessed = true, true
	for _, a := range prog.annotations.list {
		if !a.Observe {
			a.From, in.Suggested = probe.FromSuggest, append(in.Suggested, a.Name)
		}
	}
	for _, g := range prog.groups.Sampled {
		g.Spec.Rare = true // no coverage gate fails for what nobody has asked for
		for _, point := range g.Spec.Points {
			in.Suggested = append(in.Suggested, g.Spec.Name+"."+point.Name)
		}
	}
	m := prog.manifest()
	if in.Functions+len(in.Suggested) > 0 {
		m.StandIns = in
	}
	return &Plan{m, prog.faults, prog}
}

// mayStandIn reports whether the entry of a function may be a step of a protocol.
func (prog *program) mayStandIn(p *pkg, d ast.Decl) bool {
	fn, ok := d.(*ast.FuncDecl)
	isLibrary := slices.Contains(prog.sited, p) && !prog.serving[p.PkgPath] && !isUsersOwn(p.Module)
	isHarness := p.ForTest != "" || len(prog.cfg.Programs) > 0 && prog.order[p.ID] == 0 // its edits must not renumber a Program
	return ok && !isHarness && !isLibrary && fn.Name.Name != "String" && fn.Name.Name != "Error" && site.Substantial(fn.Body)
}
