package campaign

import (
	"slices"

	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// stampChange writes what the steps of s need of -changed. A commit is lost with an amend or in a shallow clone,
// and a patch no longer applies after an edit, so s names neither. A build finds the place of a trigger by its name.
func (i *Info) stampChange(s *scenario.Scenario, pkgDir string) {
	hasTrigger := func(is func(*scenario.Trigger) bool) bool {
		return slices.ContainsFunc(s.Steps, func(step scenario.Step) bool { return step.When != nil && is(step.When) })
	}
	isOfEarlierRelease := len(i.Aims) == 0 && hasTrigger(func(t *scenario.Trigger) bool { return revision.NumberedPlace(t.Name) != "" })
	switch {
	case isOfEarlierRelease && revision.IsPatch(i.Changed):
		s.Build.Changed = relative(pkgDir, i.Changed)
	case isOfEarlierRelease || change.Module(i.Changed) != "":
		s.Build.Changed = i.Changed
	case len(i.ChangedFuncs) > 0 && hasTrigger(func(t *scenario.Trigger) bool { return t.Kind == scenario.Aimed }):
		s.Build.Aims = slices.Compact(slices.Sorted(slices.Values(slices.Concat(i.Aims, i.ChangedFuncs))))
	}
}

// SetChangedFuncs sets [Info.ChangedFuncs], which only the build tells.
func (f *Folder) SetChangedFuncs(names []string) { f.info.ChangedFuncs = names }
