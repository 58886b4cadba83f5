package load

import (
	"cmp"
	"go/ast"
	"go/build"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
)

// Editable reports whether the user can correct a file. Nobody can correct a file in the module cache.
func (prog *Code) Editable(filename string) bool {
	return !slices.ContainsFunc(prog.Pkgs, func(p *Package) bool {
		return p.Folder == filepath.Dir(filename) && p.Module != nil && golist.InCache(p.Module)
	})
}

// LeaveOutExcluded is leaveOut for a file that this build excludes. A check in the file counts as lost only if build
// tags would include it, because the user may have forgotten them. A check for another platform could never run here.
func (prog *Code) LeaveOutExcluded(name string, tree *ast.File, placed []*annot.Placed, errs annot.Errors, why string) annot.Errors {
	errs = LeaveOut(placed, errs, why)
	for _, e := range errs {
		if !e.Check {
			continue
		}
		tags := missingTags(name, tree)
		isLost := why == NotInBuild && len(tags) > 0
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
