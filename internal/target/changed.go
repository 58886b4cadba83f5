package target

import (
	"context"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/change"
	ijon "github.com/ijongo/ijongo/runtime"
)

// forgetLostChange lets a stored scenario, failure or campaign do without a commit that is gone, or a patch that
// no longer applies. They have only guided its search.
func (t *Target) forgetLostChange(ctx context.Context) {
	changed := t.Info.Changed
	if changed == "" || changed == t.validChange || t.bundled != nil || change.Module(changed) != "" {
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

// canCompare reports whether the code in dir comes from a revision or a patch. An amended commit may still
// exist, but it is no ancestor.
func canCompare(ctx context.Context, dir, changed string) bool {
	if revision.IsPatch(changed) {
		_, err := revision.Since(ctx, dir, changed)
		return err == nil
	}
	base, err := revision.Resolve(ctx, dir, changed)
	return err == nil && (base == changed || !commitHash.MatchString(changed))
}

// changedFuncs returns the functions in which a build has places for -changed.
func changedFuncs(m *rewrite.Manifest) (names []string) {
	for _, a := range m.Annotations {
		if function := revision.NamedPlace(a.Key); a.Goal == ijon.ChangeGoal && function != "" {
			names = append(names, a.Package+"."+function)
		}
	}
	return slices.Compact(names)
}

// buildOfSearch returns the binary in which a search with -changed has found the target's scenario, or nil unless that
// is up to date. Only this binary repeats the very run, because the annotations of changes take simulated time.
func (t *Target) buildOfSearch(ctx context.Context, o build.Options, dir string) (*build.Binary, error) {
	name := strings.TrimSuffix(filepath.Base(t.Scenario.Path), judge.ScenarioExt)
	f, unknown := campaign.LoadFailure(filepath.Join(strings.Replace(t.Dir, scenarioSuffix, "", 1), "failures", name))
	if unknown != nil || f.Changed == "" || f.Scenario != string(t.Scenario.Format()) {
		return nil, nil
	}
	o.Changed = f.Changed
	o.Aims = f.Aims
	return build.Current(t.Context(ctx), t.Package, o, dir)
}
