package target

import (
	"context"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// forgetLostChange clears the recorded flag -changed if its commit is gone, or its patch no longer applies. The
// flag has only guided a search, so a stored scenario, failure or campaign still works without it.
func (t *Target) forgetLostChange(ctx context.Context) {
	changed := t.Info.Changed
	if changed == "" || changed == t.validChange {
		return
	}
	if t.bundled != nil || change.Module(changed) != "" { // a bundle and a MODULE@VERSION need no history
		return
	}
	if canCompare(t.Context(ctx), t.Package.Dir, changed) {
		t.validChange = changed
		return
	}
	t.Logf("building without the recorded -changed %s, which is not in this checkout's history", quote.Line(changed))
	t.Info.Changed = ""
}

var commitHash = regexp.MustCompile(`^[0-9a-f]{40,}$`)

// canCompare reports whether the code in dir can be compared with changed, which is a patch, a commit hash, or a name
// such as "main".
func canCompare(ctx context.Context, dir, changed string) bool {
	if revision.IsPatch(changed) {
		_, err := revision.Since(ctx, dir, changed)
		return err == nil
	}
	commonAncestor, err := revision.Resolve(ctx, dir, changed) // git merge-base HEAD changed
	if err != nil {
		return false
	}
	if commitHash.MatchString(changed) {
		// The commit must be an ancestor of HEAD. That it exists is not enough: an amended commit still does.
		return commonAncestor == changed
	}
	return true // a branch may have moved on, so any common ancestor will do
}

// changedFuncs returns the functions that a build has annotated because of -changed.
func changedFuncs(m *manifest.Manifest) (names []string) {
	for _, a := range m.Annotations {
		// A probe names a function and a statement, as in "kv.open: n++". NamedPlace extracts the function, "open".
		isOfStatement := a.IsProbe() && !strings.Contains(a.Name, a.Doc+revision.Unreached) // and not of a limit or a type
		if function := revision.NamedPlace(a.Doc); isOfStatement && function != "" {
			names = append(names, a.Package+"."+function)
		}
	}
	return slices.Compact(names)
}

// buildOfSearch returns the binary of the search that found the target's scenario, if that search used -changed. Only
// this binary repeats the run exactly, because the annotations that -changed adds take simulated time.
//
// It looks in the user's cache, or in buildDir if the cache is unusable. It returns nil if there is no such binary, or
// if the binary is out of date.
func (t *Target) buildOfSearch(ctx context.Context, o build.Options, buildDir string) (*build.Binary, error) {
	f := t.failureOfScenario()
	if f == nil || f.Changed == "" {
		return nil, nil
	}
	o.Changed = f.Changed
	o.Aims = f.Aims
	return build.Current(t.Context(ctx), t.Package, o, buildDir)
}

// failureOfScenario returns the campaign's failure that has the same name and text as the target's scenario. It returns
// nil if no such failure can be loaded, as for a scenario that the user has written or edited.
func (t *Target) failureOfScenario() *folder.Failure {
	// Versions may follow scenarioSuffix: if t.Dir ends in FuzzKV+scenario+v1.2, the campaign is in FuzzKV+v1.2.
	campaignDir := strings.Replace(t.Dir, scenarioSuffix, "", 1)
	name := strings.TrimSuffix(filepath.Base(t.Scenario.Path), judge.ScenarioExt)
	f, err := folder.LoadFailure(filepath.Join(campaignDir, "failures", name))
	if err != nil || f.Scenario != string(t.Scenario.Format()) {
		return nil
	}
	return f
}

// OnBase returns the target as it was before its change, aimed at the functions that have changed since. Dir is the
// directory of its package in a copy of that code. If the change is that of a dependency, it is the package's own.
func (t *Target) OnBase(ctx context.Context, dir string) (*Target, error) {
	pkg, err := build.Find(withTags(ctx, t.Info.Tags), dir)
	if err != nil {
		return nil, err
	}
	base := *t
	base.Package, base.Info, base.isBase = pkg, t.Info.Moved(pkg.Dir), true
	base.Info.Changed, base.Info.Aims = "", ordered.Distinct(slices.Concat(t.Info.Aims, t.Info.ChangedFuncs))
	if change.Module(t.Info.Changed) != "" {
		base.Info.With = append(slices.Clone(t.Info.With), t.Info.Changed)
	}
	base.Logf = func(string, ...any) {} // the user knows what it would say from the target itself
	return &base, base.setEnv(ctx)
}
