package folder

import (
	"context"
	"runtime/debug"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Version returns that of this program, as scenarios record it.
func Version() string {
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Version != "" {
		return info.Main.Version
	}
	return "(devel)"
}

// Scenario returns the scenario of a byte input of the target that i describes, whose
// package is in pkgDir, and the outcome of its run.
func (i *Info) Scenario(ctx context.Context, r *process.Runner, pkgDir string, input []byte) (*scenario.Scenario, wire.Outcome, error) {
	s, o, err := engines.Convert(ctx, r, input)
	if err != nil {
		return nil, o, err
	}
	i.Stamp(s, pkgDir, o)
	return s, o, nil
}

// Stamp writes into s how the target that i describes is built, and what came of its run o. That
// includes the settings and arguments that s has left out.
func (i *Info) Stamp(s *scenario.Scenario, pkgDir string, o wire.Outcome) {
	s.Test = i.Target
	b := i.BuildFlags(pkgDir)
	s.Build = scenario.Build{Aims: i.Aims, Known: i.Passes, Env: i.Env, Unset: i.Unset, Annotations: b.Annotations, Instrument: b.Instrument, Skip: b.Skip, Tags: b.Tags, With: b.With, Race: b.Race}
	i.stampChange(s, pkgDir)
	if o.Ending != wire.OK {
		engines.Expect(s, o)
	}
	if o.Ending == wire.Hang {
		s.Limit = i.Timeout
	}
	if o.Played == nil {
		return
	}
	repro.Complete(s, o.Played)
	s.Go = o.Played.Go
	s.Tool = Version()
	engines.For(s).Stamp(s, o.Played)
	if o.Ending != wire.OK {
		engines.For(s).Record(s, o.Played)
		s.Run, s.Digest = o.Played.Hash, repro.Digest(s, o.Played)
	}
}

// Use makes i describe the target that a scenario needs. Its package is in pkgDir.
func (i *Info) Use(s *scenario.Scenario, pkgDir string) {
	b := s.Build
	i.Setting = Setting{Changed: b.Changed, Aims: b.Aims, Passes: b.Known, Date: s.Date, Env: b.Env, Unset: b.Unset}
	if revision.IsPatch(b.Changed) {
		i.Changed = modfiles.Resolve(pkgDir, b.Changed)
	}
	i.UseBuildFlags(&BuildFlags{b.Annotations, b.Instrument, b.Skip, b.Tags, b.With, b.Race}, pkgDir)
}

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
		s.Build.Changed = Relative(pkgDir, i.Changed)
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
