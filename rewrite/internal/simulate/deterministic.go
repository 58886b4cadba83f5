package simulate

import (
	"cmp"
	"go/build/constraint"
	"go/token"
	"go/version"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/rewrite/internal/annotate"
	"github.com/ijongo/ijongo/rewrite/internal/determine"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/manifest"
)

// A Determiner makes packages deterministic, and notes what it cannot.
type Determiner struct {
	*load.Code
	Replacer *annotate.Replacer

	Causes []manifest.Cause
}

// PlanDeterminism edits the chosen packages. In a harness's other instrumented packages, it only marks the code by
// which two runs of one input may differ. It has to come after all other edits.
func (dt *Determiner) PlanDeterminism() {
	editors := map[*load.Package]*determine.Package{}
	for _, p := range dt.All() {
		d := &determine.Package{
			Types: p.Types, Info: p.TypesInfo, Prefix: p.Prefix, Stem: "place",
			At:        func(pos token.Pos) string { return dt.At(dt.Fset.PositionFor(pos, false)) },
			RealClock: dt.Determinism.RealClock, IsRandom: dt.Determinism.IsRandom,
			FixedSeeds: dt.Determinism.OfNodes, Reads: dt.Determinism.Reads,
			IsEdited: dt.Determinism.On[cmp.Or(p.ForTest, p.PkgPath)],
		}
		if p.ForTest != "" {
			d.Stem = "testplace"
		}
		editors[p] = d
	}
	if dt.Determinism.OfNodes {
		dt.analyzeSharing(editors)
	}
	for _, p := range dt.All() {
		d := editors[p]
		if d.IsEdited {
			dt.makeDeterministic(p, d)
		} else if dt.Config.Hook && slices.Contains(dt.Pkgs, p) {
			dt.planCauses(p, d)
		}
		p.Places = d.Text()
		dt.Causes = append(dt.Causes, p.Part.Causes...)
	}
}

// analyzeSharing finds out what nodes would share. A utility has no state of nodes, so it is analyzed by itself unless
// it imports code that has. All other packages are analyzed together, since any may write a variable of another.
func (dt *Determiner) analyzeSharing(editors map[*load.Package]*determine.Package) {
	isUtility := dt.Determinism.IsUtility
	mayHaveState := map[string]bool{}
	for _, p := range dt.All() {
		mayHaveState[p.PkgPath] = !isUtility(p.PkgPath)
	}
	usesState := load.Dependents(load.LoadedOf(dt.All()), func(p *packages.Package) bool { return mayHaveState[p.PkgPath] })
	add := func(code *determine.Code, p *load.Package) {
		for _, f := range p.Files {
			if f.Cgo == nil {
				code.Add(editors[p], f.AST, f.IsOfHarness())
			}
		}
	}
	together := determine.NewCode(isUtility)
	for _, p := range dt.All() {
		switch {
		case usesState[p.PkgPath]:
			dt.Couple(p)
			add(together, p)
		case !p.IsRestored:
			alone := determine.NewCode(isUtility)
			add(alone, p)
			alone.Analyze()
			p.Part.TypeUses = alone.TypeUses
		}
		together.TypeUses.Add(p.Part.TypeUses)
	}
	together.Analyze()
}

func (dt *Determiner) makeDeterministic(p *load.Package, d *determine.Package) {
	p.PlacesNeed = &constraint.TagExpr{Tag: "go1.27"} // the added file imports package seeded, which needs this version
	isPeripheral := dt.Determinism.Distant[p.PkgPath] || dt.Determinism.IsUtility(p.PkgPath)
	d.CountsIterations = dt.Determinism.OfNodes && !isPeripheral
	for _, f := range p.Files {
		if f.Cgo != nil {
			d.MarkCgo(dt.forDeterminism(f))
			continue
		}
		language := p.TypesInfo.FileVersions[f.AST]
		needsGenerics := d.Edit(dt.forDeterminism(f))
		if needsGenerics && version.Compare(language, genericGo) < 0 {
			raiseLanguage(f)
		}
	}
	for _, c := range d.Causes {
		// The process ID in the lines of a logger is minor, and a run that a crossing affects says so itself.
		isMinor := isPeripheral || c.Crossing
		p.Part.Causes = append(p.Part.Causes, manifest.Cause{
			Pos: c.Pos, Func: c.Func, What: c.What, Kind: manifest.CauseKind(c.Kind), Remedy: c.Remedy,
			Certain: !c.Doubtful && !isMinor, Crossing: c.Crossing, Own: c.Own,
		})
	}
}

func (dt *Determiner) forDeterminism(f *load.File) determine.File {
	return determine.File{Buffer: &f.Buffer, AST: f.AST, Tok: f.Tok, IsHarness: f.IsOfHarness(), Replaced: dt.Replacer.Replaced[f], Quiet: dt.Replacer.Quiet[f]}
}

// genericGo is the language version for an older file whose edits need generics. A later version could change the
// meaning of the file, because Go 1.22 gave each iteration of a loop its own variables.
const genericGo = "go1.21"

// raiseLanguage replaces the build constraints of a file by one that also selects genericGo.
func raiseLanguage(f *load.File) {
	var all constraint.Expr = &constraint.TagExpr{Tag: genericGo}
	for _, c := range load.Constraints(f.AST) {
		all = load.And(all, c)
	}
	f.Header = load.BuildLine(all)
	for _, g := range f.AST.Comments {
		for _, c := range g.List {
			if c.Pos() < f.AST.Package && (constraint.IsGoBuild(c.Text) || constraint.IsPlusBuild(c.Text)) {
				f.Replace(f.Tok.Offset(c.Pos()), f.Tok.Offset(c.End()), "//")
			}
		}
	}
}
