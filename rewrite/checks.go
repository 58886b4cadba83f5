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
	"github.com/ijongo/ijongo/internal/base/golist"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// enforcesChecks reports whether every check has to take effect, in test files too. That follows go.mod.
func (prog *program) enforcesChecks() bool {
	return wire.HasWith(prog.Main.Runtime, wire.HarnessAnnotations)
}

// addAnnotated selects the imported packages that have checks, which would else pass in silence. For a harness of nodes
// any annotation is enough. As for a sidecar, it selects all imported packages of such a dependency: any of them may
// write a watched field.
func (prog *program) addAnnotated(sel *selection, loaded []*packages.Package) {
	if !prog.enforcesChecks() {
		return
	}
	var rest []*packages.Package
	inNodes := linkedWithNodes(loaded)
	annotated := map[string]bool{} // by the path of a dependency
	for p := range packages.Postorder(loaded) {
		switch {
		case isTestOnly(p) || mayInstrument(p) != nil || sel.has(p.PkgPath):
		case slices.ContainsFunc(p.GoFiles, hasCheck), inNodes[p] && slices.ContainsFunc(p.GoFiles, hasDirective):
			sel.add(p.PkgPath)
			annotated[p.Module.Path] = p.Module.Path != prog.Main.Path
		default:
			rest = append(rest, p)
		}
	}
	for _, p := range rest {
		if annotated[p.Module.Path] {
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
	if !prog.enforcesChecks() {
		return
	}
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

// onlyEventsReach reports whether the user's directive is built for a harness of events, and there is no cluster for
// which it may be meant. The harness of a cluster is often a module of its own, below that of its server.
func (prog *program) onlyEventsReach(d *annot.Directive) bool {
	if !prog.cfg.Harness || !prog.hasEvents || len(prog.harness) > 0 || !prog.editable(d.Pos.Filename) {
		return false
	}
	hasCluster := false
	err := filepath.WalkDir(prog.Main.Dir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && name != prog.Main.Dir && strings.ContainsAny(entry.Name()[:1], "._") {
			return fs.SkipDir // as the go command does
		}
		hasCluster = hasCluster || isTestFile(name) && mentions(name, module.Runtime+`/cluster"`)
		return err
	})
	return err == nil && !hasCluster // copying the module reports the error
}

// about marks the faults of a sidecar's line if that is a check.
func about(d *annot.Directive, faults annot.Errors) annot.Errors {
	for _, e := range faults {
		e.Check = e.Check || d.IsCheck()
	}
	return faults
}

// leaveOutExcluded is leaveOut for a file that this build excludes. A check for another platform is
// not lost, as no build here can run its code. A check behind a tag is: the user may have forgotten the tag.
func (prog *program) leaveOutExcluded(name string, tree *ast.File, placed []*annot.Placed, errs annot.Errors, why string) annot.Errors {
	errs = leaveOut(placed, errs, why)
	for _, e := range errs {
		if !e.Check {
			continue
		}
		tags := missingTags(name, tree)
		e.Check = why == notInBuild && len(tags) > 0
		if e.Check && prog.enforcesChecks() {
			e.Hint = cmp.Or(e.Hint, "a check has to take effect: set GOFLAGS=-tags="+strings.Join(tags, ","))
		}
	}
	return errs
}

// builtinTags are set by the go command and its flags, apart from ignore, which is never set.
var builtinTags = slices.Concat(knownOS, knownArch, strings.Fields("unix cgo gc gccgo race msan asan boringcrypto ignore"))

// missingTags returns the user's own tags if they would make an excluded file a part of the build.
func missingTags(name string, tree *ast.File) []string {
	with := build.Default
	with.BuildTags = nil
	for _, x := range constraints(tree) {
		x.Eval(func(tag string) bool {
			isVersion := strings.Contains(tag, ".") // go1.30, amd64.v3 or goexperiment.arenas
			if !isVersion && !slices.Contains(builtinTags, tag) {
				with.BuildTags = append(with.BuildTags, tag)
			}
			return true
		})
	}
	if ok, _ := with.MatchFile(filepath.Split(name)); !ok { // the file has been read and parsed before
		return nil
	}
	return with.BuildTags
}
