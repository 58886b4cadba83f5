package rewrite

import (
	"bytes"
	"cmp"
	"go/build/constraint"
	"go/token"
	"go/version"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/determine"
	"github.com/ijongo/ijongo/rewrite/internal/stdreads"
	"github.com/ijongo/ijongo/rewrite/module"
)

// commandModule is the path of ijongo's main module, whose packages are never made deterministic.
var commandModule = path.Dir(module.Runtime)

// determinism says which packages are made deterministic; see package determine.
type determinism struct {
	on        map[string]bool              // by import path; the entry of a package also applies to its tests
	imported  map[string]*packages.Package // all packages of the program that could be edited
	realClock bool                         // the harness uses testing/synctest, which has a clock of its own
	reads     stdreads.Table               // the functions of the standard library that read the clock or randomness

	ofNodes bool            // the harness uses package nodes
	distant map[string]bool // the packages that are on only because of what they use

	random    map[*packages.Package]bool // what drawsRandom has found
	utilities map[string]bool            // what isUtility has found
}

// selectDeterministic decides which packages are made deterministic. It returns the chosen packages that are not in
// sel, and so still have to be loaded.
//
// A harness of events is a fuzz function whose input is a list of events, as with the packages nodes and sim. For such
// a harness, the default is the instrumented packages, the local modules and the libraries under test. Nodes also
// get every dependency that uses the clock or the like. For any other harness, only a sidecar turns determinism on.
func (prog *program) selectDeterministic(sel *selection) (more []string) {
	d := &prog.determinism
	d.on = map[string]bool{}
	d.random = map[*packages.Package]bool{}
	d.utilities = map[string]bool{}
	d.imported = map[string]*packages.Package{}
	for p := range packages.Postorder(sel.listed) {
		if !isInstrumentable(p) || p.Module.Path == commandModule {
			continue
		}
		prog.hasEvents = prog.hasEvents || prog.playsEvents(p)
		d.ofNodes = d.ofNodes || p.Imports[module.Runtime+"/nodes"] != nil && !prog.cfg.Sites
		if !d.realClock && p.Imports["testing/synctest"] != nil {
			d.realClock = slices.ContainsFunc(p.GoFiles, harnessUsesSynctest)
		}
		if !isTestOnly(p) {
			d.imported[p.PkgPath] = p
		}
	}
	if prog.hasEvents {
		libraries := libraryModules(sel.matched)
		for path, p := range d.imported {
			hasOnlyGo := len(p.OtherFiles) == 0 // C would take long to compile again
			isGoLibrary := libraries[p.Module.Path] && hasOnlyGo
			d.on[path] = sel.has(path) || isLocal(p.Module) || isGoLibrary
		}
	}
	if d.ofNodes {
		d.addDistant(sel.matched)
	}
	prog.applyDeterministicLines()
	for path, on := range d.on {
		isSelected := sel.has(path) || slices.Contains(sel.sited, path)
		if on && !isSelected {
			more = append(more, path)
		}
	}
	slices.Sort(more)
	return more
}

// applyDeterministicLines lets the sidecars override the default.
func (prog *program) applyDeterministicLines() {
	earlier := map[string]*annot.Deterministic{}
	for _, sp := range prog.sidecarPackages() {
		line := sp.Deterministic
		if line == nil {
			continue
		}
		other := earlier[sp.Path]
		switch {
		case prog.determinism.imported[sp.Path] == nil:
			prog.faults = append(prog.faults, annot.ErrorAt(line.Pos, "name an imported package outside the standard library",
				"package %s is not among the packages that can be rewritten", sp.Path))
		case other != nil && other.On != line.On:
			prog.faults = append(prog.faults, annot.ErrorAt(line.Pos, "leave one line out",
				"%s says the opposite", prog.At(other.Pos)))
		default:
			earlier[sp.Path] = line
			prog.determinism.on[sp.Path] = line.On
		}
	}
}

// playsEvents reports whether a package has a harness of events that is deterministic by default.
func (prog *program) playsEvents(p *packages.Package) bool {
	// Look at the imports first, so that the files of most packages need not be read.
	for imported := range p.Imports {
		if imported == module.Runtime || imported == module.Runtime+"/nodes" || imported == module.Runtime+"/sim" {
			return slices.ContainsFunc(p.GoFiles, filePlaysEvents)
		}
	}
	return false
}

// testsPlayEvents is like playsEvents for the tests of a package, which are not listed yet.
func (prog *program) testsPlayEvents(p *packages.Package) bool {
	names, _ := module.Sources(p.Dir, "_test.go") // copying the directory reports the error
	return p.Module.Main && slices.ContainsFunc(names, filePlaysEvents)
}

// filePlaysEvents reports whether a file imports package nodes or sim, or declares events itself.
func filePlaysEvents(name string) bool {
	importsSim := mentions(name, module.Runtime+`/sim"`)
	importsNodes := mentions(name, module.Runtime+`/nodes"`)
	declaresEvents := mentions(name, module.Runtime+`"`, ".Schedule(")
	return importsSim || importsNodes || declaresEvents
}

// harnessUsesSynctest reports whether a file uses testing/synctest, and is not just an ordinary test beside the harness.
func harnessUsesSynctest(name string) bool {
	isOrdinaryTest := mentions(name, "\nfunc Test") && !mentions(name, "\nfunc Fuzz") && !filePlaysEvents(name)
	return mentions(name, `"testing/synctest"`) && !isOrdinaryTest
}

// mentions reports whether a file contains all of the texts.
func mentions(name string, texts ...string) bool {
	src, _ := os.ReadFile(name) // compiling it reports the error
	for _, text := range texts {
		if !bytes.Contains(src, []byte(text)) {
			return false
		}
	}
	return true
}

// anyMentions reports whether one of the files contains one of the texts. In a file with a dot import, a text such as
// ".Now" needs no dot.
func anyMentions(files, texts []string) bool {
	return len(texts) > 0 && slices.ContainsFunc(files, func(name string) bool {
		src, _ := os.ReadFile(name) // compiling it reports the error
		hasDotImport := dotImport.Match(src)
		return slices.ContainsFunc(texts, func(text string) bool {
			return bytes.Contains(src, []byte(text)) || hasDotImport && bytes.Contains(src, []byte(strings.TrimPrefix(text, ".")))
		})
	})
}

var dotImport = regexp.MustCompile(`\n(import)?\s*\. "`)

// isLocal reports whether a module is in a directory of the user's, and not in the module cache.
func isLocal(m *packages.Module) bool {
	isReplacedByDirectory := m.Replace != nil && m.Replace.Version == ""
	return m.Main || isReplacedByDirectory
}

// testTools are modules that tests import, and that are never what they test.
var testTools = []string{"github.com/google/go-cmp", "github.com/stretchr/testify", "go.uber.org/zap", "pgregory.net/rapid"}

// libraryModules guesses which modules a harness is testing: the modules that the user's packages import directly.
// It leaves out a module that another dependency imports too. Such a module is probably a utility, such as a logger,
// and every edited module has to be copied and compiled again.
func libraryModules(roots []*packages.Package) map[string]bool {
	libraries := map[string]bool{}
	utilities := slices.Clone(testTools)
	for p := range packages.Postorder(roots) {
		for _, q := range p.Imports {
			crossesModules := p.Module != nil && q.Module != nil && p.Module.Path != q.Module.Path
			if !crossesModules {
				continue
			}
			if p.Module.Main {
				libraries[q.Module.Path] = true
			} else {
				utilities = append(utilities, q.Module.Path)
			}
		}
	}
	for _, path := range utilities {
		delete(libraries, path)
	}
	return libraries
}

// isRandom reports whether a package imports a source of random numbers, and is not made deterministic.
func (d *determinism) isRandom(path string) bool {
	p := d.imported[path]
	if p == nil || d.on[path] {
		return false
	}
	return d.drawsRandom(p)
}

// drawsRandom reports whether a package imports math/rand or its like, or calls a function such as uuid.New.
func (d *determinism) drawsRandom(p *packages.Package) bool {
	is, known := d.random[p]
	if known {
		return is
	}
	var words []string
	for path := range p.Imports {
		is = is || streams[path].name != ""
		words = append(words, d.reads.RandomIn(path)...)
	}
	d.random[p] = is || anyMentions(p.GoFiles, words)
	return d.random[p]
}

// planDeterminism edits the chosen packages. In a harness's other instrumented packages, it only marks the code by
// which two runs of one input may differ. It has to come after all other edits.
func (prog *program) planDeterminism() {
	editors := map[*pkg]*determine.Package{}
	for _, p := range prog.all() {
		d := &determine.Package{
			Types: p.Types, Info: p.TypesInfo, Prefix: p.Prefix, Stem: "place",
			At:        func(pos token.Pos) string { return prog.At(prog.Fset.PositionFor(pos, false)) },
			RealClock: prog.determinism.realClock, IsRandom: prog.determinism.isRandom,
			FixedSeeds: prog.determinism.ofNodes, Reads: prog.determinism.reads,
			IsEdited: prog.determinism.on[cmp.Or(p.ForTest, p.PkgPath)],
		}
		if p.ForTest != "" {
			d.Stem = "testplace"
		}
		editors[p] = d
	}
	if prog.determinism.ofNodes {
		prog.analyzeSharing(editors)
	}
	for _, p := range prog.all() {
		d := editors[p]
		if d.IsEdited {
			prog.makeDeterministic(p, d)
		} else if prog.cfg.Hook && slices.Contains(prog.pkgs, p) {
			prog.planCauses(p, d)
		}
		p.places = d.Text()
		prog.causes = append(prog.causes, p.part.Causes...)
	}
}

// analyzeSharing finds out what nodes would share. A utility has no state of nodes, so it is analyzed by itself unless
// it imports code that has. All other packages are analyzed together, since any may write a variable of another.
func (prog *program) analyzeSharing(editors map[*pkg]*determine.Package) {
	isUtility := prog.determinism.isUtility
	mayHaveState := map[string]bool{}
	for _, p := range prog.all() {
		mayHaveState[p.PkgPath] = !isUtility(p.PkgPath)
	}
	usesState := dependents(loadedOf(prog.all()), func(p *packages.Package) bool { return mayHaveState[p.PkgPath] })
	add := func(code *determine.Code, p *pkg) {
		for _, f := range p.files {
			if f.cgo == nil {
				code.Add(editors[p], f.ast, f.isOfHarness())
			}
		}
	}
	together := determine.NewCode(isUtility)
	for _, p := range prog.all() {
		switch {
		case usesState[p.PkgPath]:
			prog.couple(p)
			add(together, p)
		case !p.isRestored:
			alone := determine.NewCode(isUtility)
			add(alone, p)
			alone.Analyze()
			p.part.TypeUses = alone.TypeUses
		}
		together.TypeUses.Add(p.part.TypeUses)
	}
	together.Analyze()
}

func (prog *program) makeDeterministic(p *pkg, d *determine.Package) {
	p.placesNeed = &constraint.TagExpr{Tag: "go1.27"} // the added file imports package seeded, which needs this version
	isPeripheral := prog.determinism.distant[p.PkgPath] || prog.determinism.isUtility(p.PkgPath)
	d.CountsIterations = prog.determinism.ofNodes && !isPeripheral
	for _, f := range p.files {
		if f.cgo != nil {
			d.MarkCgo(f.forDeterminism())
			continue
		}
		language := p.TypesInfo.FileVersions[f.ast]
		needsGenerics := d.Edit(f.forDeterminism())
		if needsGenerics && version.Compare(language, genericGo) < 0 {
			f.raiseLanguage()
		}
	}
	for _, c := range d.Causes {
		// The process ID in the lines of a logger is minor, and a run that a crossing affects says so itself.
		isMinor := isPeripheral || c.Crossing
		p.part.Causes = append(p.part.Causes, Cause{
			Pos: c.Pos, Func: c.Func, What: c.What, Kind: CauseKind(c.Kind), Remedy: c.Remedy,
			Certain: !c.Doubtful && !isMinor, Crossing: c.Crossing, Own: c.Own,
		})
	}
}

func (f *file) forDeterminism() determine.File {
	return determine.File{Buffer: &f.Buffer, AST: f.ast, Tok: f.tok, IsHarness: f.isOfHarness(), Replaced: f.replaced, Quiet: f.quiet}
}

func (f *file) isOfHarness() bool {
	return isTestFile(f.name) || slices.ContainsFunc(f.ast.Imports, isForHarnesses)
}

// genericGo is the language version for an older file whose edits need generics. A later version could change the
// meaning of the file, because Go 1.22 gave each iteration of a loop its own variables.
const genericGo = "go1.21"

// raiseLanguage replaces the build constraints of a file by one that also selects genericGo.
func (f *file) raiseLanguage() {
	var all constraint.Expr = &constraint.TagExpr{Tag: genericGo}
	for _, c := range constraints(f.ast) {
		all = and(all, c)
	}
	f.header = buildLine(all)
	for _, g := range f.ast.Comments {
		for _, c := range g.List {
			if c.Pos() < f.ast.Package && (constraint.IsGoBuild(c.Text) || constraint.IsPlusBuild(c.Text)) {
				f.Replace(f.tok.Offset(c.Pos()), f.tok.Offset(c.End()), "//")
			}
		}
	}
}
