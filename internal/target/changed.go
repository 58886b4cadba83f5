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

// canCompare reports whether the code in dir can be compared with changed, which is a revision or a patch. A
// commit hash must be an ancestor of the checkout. It is not enough that it exists, as a commit still does after
// it was amended.
func canCompare(ctx context.Context, dir, changed string) bool {
	if revision.IsPatch(changed) {
		_, err := revision.Since(ctx, dir, changed)
		return err == nil
	}
	base, err := revision.Resolve(ctx, dir, changed)
	return err == nil && (base == changed || !commitHash.MatchString(changed))
}

// changedFuncs returns the functions that a build has annotated because of -changed.
func changedFuncs(m *rewrite.Manifest) (names []string) {
	for _, a := range m.Annotations {
		function := revision.NamedPlace(a.Key)
		if a.Goal == ijon.ChangeGoal && function != "" {
			names = append(names, a.Package+"."+function)
		}
	}
	return slices.Compact(names)
}

// buildOfSearch returns the binary with which a search with -changed has found the target's scenario. It returns nil if
// there is no such binary, or if it is out of date. Only this binary repeats the run exactly, because the annotations
// that -changed adds take simulated time.
func (t *Target) buildOfSearch(ctx context.Context, o build.Options, dir string) (*build.Binary, error) {
	name := strings.TrimSuffix(filepath.Base(t.Scenario.Path), judge.ScenarioExt)
	campaignDir := strings.Replace(t.Dir, scenarioSuffix, "", 1)
	f, err := campaign.LoadFailure(filepath.Join(campaignDir, "failures", name))
	isFromSearch := err == nil && f.Changed != "" && f.Scenario == string(t.Scenario.Format())
	if !isFromSearch {
		return nil, nil
	}
	o.Changed = f.Changed
	o.Aims = f.Aims
	return build.Current(t.Context(ctx), t.Package, o, dir)
}
