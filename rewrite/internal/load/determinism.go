package load

import (
	"bytes"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/stdreads"
	"github.com/ijongo/ijongo/rewrite/module"
)

// CommandModule is the path of ijongo's main module, whose packages are never made deterministic.
var CommandModule = path.Dir(module.Runtime)

// determinism says which packages are made deterministic; see package determine.
type determinism struct {
	On        map[string]bool              // by import path; the entry of a package also applies to its tests
	imported  map[string]*packages.Package // all packages of the program that could be edited
	RealClock bool                         // the harness uses testing/synctest, which has a clock of its own
	Reads     stdreads.Table               // the functions of the standard library that read the clock or randomness

	OfNodes bool            // the harness uses package nodes
	Distant map[string]bool // the packages that are on only because of what they use

	random    map[*packages.Package]bool // what drawsRandom has found
	utilities map[string]bool            // what isUtility has found
}

// selectDeterministic decides which packages are made deterministic. It returns the chosen packages that are not in
// sel, and so still have to be loaded.
//
// A harness of events is a fuzz function whose input is a list of events, as with the packages nodes and sim. For such
// a harness, the default is the instrumented packages, the local modules and the libraries under test. Nodes also
// get every dependency that uses the clock or the like. For any other harness, only a sidecar turns determinism on.
func (ld *loader) selectDeterministic(sel *selection) (more []string) {
	d := &ld.Determinism
	d.On = map[string]bool{}
	d.random = map[*packages.Package]bool{}
	d.utilities = map[string]bool{}
	d.imported = map[string]*packages.Package{}
	for p := range packages.Postorder(sel.Listed) {
		if !IsInstrumentable(p) || p.Module.Path == CommandModule {
			continue
		}
		ld.HasEvents = ld.HasEvents || ld.playsEvents(p)
		d.OfNodes = d.OfNodes || p.Imports[module.Runtime+"/nodes"] != nil && !ld.Config.Sites
		if !d.RealClock && p.Imports["testing/synctest"] != nil {
			d.RealClock = slices.ContainsFunc(p.GoFiles, harnessUsesSynctest)
		}
		if !IsTestOnly(p) {
			d.imported[p.PkgPath] = p
		}
	}
	if ld.HasEvents {
		libraries := libraryModules(sel.matched)
		for path, p := range d.imported {
			hasOnlyGo := len(p.OtherFiles) == 0 // C would take long to compile again
			isGoLibrary := libraries[p.Module.Path] && hasOnlyGo
			d.On[path] = sel.Has(path) || isLocal(p.Module) || isGoLibrary
		}
	}
	if d.OfNodes {
		d.addDistant(sel.matched)
	}
	ld.applyDeterministicLines()
	for path, on := range d.On {
		isSelected := sel.Has(path) || slices.Contains(sel.sited, path)
		if on && !isSelected {
			more = append(more, path)
		}
	}
	slices.Sort(more)
	return more
}

// applyDeterministicLines lets the sidecars override the default.
func (ld *loader) applyDeterministicLines() {
	earlier := map[string]*annot.Deterministic{}
	for _, sp := range ld.sidecarPackages() {
		line := sp.Deterministic
		if line == nil {
			continue
		}
		other := earlier[sp.Path]
		switch {
		case ld.Determinism.imported[sp.Path] == nil:
			ld.Faults = append(ld.Faults, annot.ErrorAt(line.Pos, "name an imported package outside the standard library",
				"package %s is not among the packages that can be rewritten", sp.Path))
		case other != nil && other.On != line.On:
			ld.Faults = append(ld.Faults, annot.ErrorAt(line.Pos, "leave one line out",
				"%s says the opposite", ld.At(other.Pos)))
		default:
			earlier[sp.Path] = line
			ld.Determinism.On[sp.Path] = line.On
		}
	}
}

// playsEvents reports whether a package has a harness of events that is deterministic by default.
func (ld *loader) playsEvents(p *packages.Package) bool {
	// Look at the imports first, so that the files of most packages need not be read.
	for imported := range p.Imports {
		if imported == module.Runtime || imported == module.Runtime+"/nodes" || imported == module.Runtime+"/sim" {
			return slices.ContainsFunc(p.GoFiles, filePlaysEvents)
		}
	}
	return false
}

// testsPlayEvents is like playsEvents for the tests of a package, which are not listed yet.
func (ld *loader) testsPlayEvents(p *packages.Package) bool {
	names, _ := module.Sources(p.Dir, "_test.go") // copying the directory reports the error
	return p.Module.Main && slices.ContainsFunc(names, filePlaysEvents)
}

// filePlaysEvents reports whether a file imports package nodes or sim, or declares events itself.
func filePlaysEvents(name string) bool {
	importsSim := Mentions(name, module.Runtime+`/sim"`)
	importsNodes := Mentions(name, module.Runtime+`/nodes"`)
	declaresEvents := Mentions(name, module.Runtime+`"`, ".Schedule(")
	return importsSim || importsNodes || declaresEvents
}

// harnessUsesSynctest reports whether a file uses testing/synctest, and is not just an ordinary test beside the harness.
func harnessUsesSynctest(name string) bool {
	isOrdinaryTest := Mentions(name, "\nfunc Test") && !Mentions(name, "\nfunc Fuzz") && !filePlaysEvents(name)
	return Mentions(name, `"testing/synctest"`) && !isOrdinaryTest
}

// Mentions reports whether a file contains all of the texts.
func Mentions(name string, texts ...string) bool {
	src, _ := os.ReadFile(name) // compiling it reports the error
	for _, text := range texts {
		if !bytes.Contains(src, []byte(text)) {
			return false
		}
	}
	return true
}

// AnyMentions reports whether one of the files contains one of the texts. In a file with a dot import, a text such as
// ".Now" needs no dot.
func AnyMentions(files, texts []string) bool {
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

// IsRandom reports whether a package imports a source of random numbers, and is not made deterministic.
func (d *determinism) IsRandom(path string) bool {
	p := d.imported[path]
	if p == nil || d.On[path] {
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
		is = is || Streams[path].Name != ""
		words = append(words, d.Reads.RandomIn(path)...)
	}
	d.random[p] = is || AnyMentions(p.GoFiles, words)
	return d.random[p]
}
