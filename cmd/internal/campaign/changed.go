package campaign

import (
	"slices"

	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// stampChange records in a scenario what a later build needs to know about -changed in order to replay it.
//
// Usually that is nothing, because a build finds the place of a trigger by its name. The revision is left out where
// possible: a commit may be amended, or be missing from a shallow clone, and a patch stops applying after an edit.
func (i *Info) stampChange(s *scenario.Scenario, pkgDir string) {
	// Earlier releases have numbered the changed places. Such a number has a meaning only with its revision.
	needsRevision := len(i.Aims) == 0 && hasTrigger(s, isAtNumberedPlace)
	isModuleVersion := change.Module(i.Changed) != "" // MODULE@VERSION stays available
	switch {
	case needsRevision && revision.IsPatch(i.Changed):
		s.Build.Changed = relative(pkgDir, i.Changed)
	case needsRevision || isModuleVersion:
		s.Build.Changed = i.Changed
	case len(i.ChangedFuncs) > 0 && hasTrigger(s, isAtAimedCode):
		// The names of the changed functions take the place of the revision, as if they were given with -aim.
		aims := slices.Concat(i.Aims, i.ChangedFuncs)
		slices.Sort(aims)
		s.Build.Aims = slices.Compact(aims)
	}
}

func hasTrigger(s *scenario.Scenario, matches func(*scenario.Trigger) bool) bool {
	return slices.ContainsFunc(s.Steps, func(step scenario.Step) bool { return step.When != nil && matches(step.When) })
}

func isAtNumberedPlace(t *scenario.Trigger) bool { return revision.NumberedPlace(t.Name) != "" }

func isAtAimedCode(t *scenario.Trigger) bool { return t.Kind == scenario.Aimed }

// SetChangedFuncs sets [Info.ChangedFuncs], which is known only after the build.
func (f *Folder) SetChangedFuncs(names []string) { f.info.ChangedFuncs = names }
