package rewrite

import (
	"cmp"
	"go/ast"
	"go/build"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A check is an annotation that can fail a run, such as //ijon:always. If a build left one out, the tests would pass
// without evaluating it. This file makes sure that each check is either built or reported as an error.

// isInstrumentable reports whether p is outside the standard library and ijongo's runtime.
func isInstrumentable(p *packages.Package) bool { return mayInstrument(p) == nil }

// addAnnotated selects the imported packages that have checks. If a harness of nodes imports a package, any annotation
// is enough. When a selected package is in a dependency, the other imported packages of that module are selected too,
// because any of them may write a watched field.
func (prog *program) addAnnotated(sel *selection, loaded []*packages.Package) {
	var rest []*packages.Package
	inNodes := linkedWithNodes(loaded)
	annotatedDependencies := map[string]bool{} // by module path
	for p := range packages.Postorder(loaded) {
		if isTestOnly(p) || !isInstrumentable(p) || sel.has(p.PkgPath) {
			continue
		}
		isNeeded := slices.ContainsFunc(p.GoFiles, hasCheck)
		if !isNeeded && inNodes[p] {
			isNeeded = slices.ContainsFunc(p.GoFiles, hasDirective)
		}
		if !isNeeded {
			rest = append(rest, p)
			continue
		}
		sel.add(p.PkgPath)
		if p.Module.Path != prog.Main.Path {
			annotatedDependencies[p.Module.Path] = true
		}
	}
	for _, p := range rest {
		if annotatedDependencies[p.Module.Path] {
			sel.add(p.PkgPath)
		}
	}
}

// linkedWithNodes returns the packages in the test binaries whose tests use package nodes, and not package cluster.
func linkedWithNodes(loaded []*packages.Package) map[*packages.Package]bool {
	testsUse := func(path, name string) bool {
		return slices.ContainsFunc(loaded, func(p *packages.Package) bool {
			return p.ForTest == path && p.Imports[module.Runtime+"/"+name] != nil
		})
	}
	var tests []*packages.Package
	for _, p := range loaded {
		if p.ForTest != "" && testsUse(p.ForTest, "nodes") && !testsUse(p.ForTest, "cluster") {
			tests = append(tests, p)
		}
	}
	linked := map[*packages.Package]bool{}
	for p := range packages.Postorder(tests) {
		linked[p] = true
	}
	return linked
}

// refuseLostChecks turns the warnings about checks into errors, because a pass would claim that the checks hold.
func (prog *program) refuseLostChecks() {
	for _, e := range prog.faults {
		if e.Warning && e.Check && prog.editable(e.Pos.Filename) {
			e.Warning = false
			e.Hint = cmp.Or(e.Hint, "a check has to take effect: include its code, or delete the check")
		}
	}
}

// editable reports whether the user can correct a file. Nobody can correct a file in the module cache.
func (prog *program) editable(filename string) bool {
	return !slices.ContainsFunc(prog.pkgs, func(p *pkg) bool {
		return p.Folder == filepath.Dir(filename) && p.Module != nil && golist.InCache(p.Module)
	})
}

// onlyEventsReach reports whether the user's directive can only run under a harness of events: such a harness is
// being built, and no test below the main module's directory uses a cluster. The search includes nested modules,
// because the harness of a cluster is often a separate module inside the server's directory.
func (prog *program) onlyEventsReach(d *annot.Directive) bool {
	buildsEvents := prog.cfg.Harness && prog.hasEvents
	buildsCluster := len(prog.harness) > 0
	if !buildsEvents || buildsCluster || !prog.editable(d.Pos.Filename) {
		return false
	}
	prog.cfg.lookedBeyond = true
	hasCluster := false
	err := filepath.WalkDir(prog.Main.Dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		isHidden := name != prog.Main.Dir && modfiles.IsHidden(entry.Name())
		if entry.IsDir() && isHidden {
			return fs.SkipDir // as the go command does
		}
		if !hasCluster && isTestFile(name) {
			hasCluster = mentions(name, module.Runtime+`/cluster"`)
		}
		return nil
	})
	return err == nil && !hasCluster // copying the module reports the error
}

// markIfCheck sets Check in the faults of a directive if the directive is a check, and returns the faults.
func markIfCheck(d *annot.Directive, faults annot.Errors) annot.Errors {
	for _, e := range faults {
		e.Check = e.Check || d.IsCheck()
	}
	return faults
}

// leaveOutExcluded is leaveOut for a file that this build excludes. A check in the file counts as lost only if build
// tags would include it, because the user may have forgotten them. A check for another platform could never run here.
func (prog *program) leaveOutExcluded(name string, tree *ast.File, placed []*annot.Placed, errs annot.Errors, why string) annot.Errors {
	errs = leaveOut(placed, errs, why)
	for _, e := range errs {
		if !e.Check {
			continue
		}
		tags := missingTags(name, tree)
		isLost := why == notInBuild && len(tags) > 0
		if !isLost {
			e.Check = false // so that refuseLostChecks leaves it a warning
			continue
		}
		e.Hint = cmp.Or(e.Hint, "a check has to take effect: set GOFLAGS=-tags="+strings.Join(tags, ","))
	}
	return errs
}

// builtinTags are set by the go command and its flags, apart from ignore, which is never set.
var builtinTags = slices.Concat(knownOS, knownArch, strings.Fields("unix cgo gc gccgo race msan asan boringcrypto ignore"))

// missingTags returns the user's own tags if they would make an excluded file a part of the build.
func missingTags(name string, tree *ast.File) []string {
	tagged := build.Default
	tagged.BuildTags = nil
	for _, tag := range tagsOf(tree) {
		isVersion := strings.Contains(tag, ".") // go1.30, amd64.v3 or goexperiment.arenas
		if !isVersion && !slices.Contains(builtinTags, tag) {
			tagged.BuildTags = append(tagged.BuildTags, tag)
		}
	}
	isBuilt, _ := tagged.MatchFile(filepath.Split(name)) // the file has already been read and parsed without an error
	if !isBuilt {
		return nil
	}
	return tagged.BuildTags
}
