package campaign

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// resumeKept replays the kept runs that have made an earlier search inconclusive. Otherwise this search could pass
// only because it does not come across those runs again.
func (s *search) resumeKept(ctx context.Context) error {
	defer s.triage.Runner.Fresh()
	entries, err := os.ReadDir(s.Folder.KeptDir())
	if err != nil {
		return wholefile.IgnoreMissing(err)
	}
	for _, e := range entries {
		f, err := folder.LoadFailure(filepath.Join(s.Folder.KeptDir(), e.Name()))
		if err != nil {
			continue // not every directory holds a run: kept/near does not
		}
		isReplayable := f.Steps && len(f.Damaged) == 0 && s.sameTarget(f)
		if !isReplayable {
			continue
		}
		switch s.Folder.KeptClass(f) {
		case wire.Cut:
			err = s.resumeCut(ctx, f)
		case wire.AfterOutage:
			err = s.resumeAfterOutage(ctx, f)
		case wire.Unexamined:
			err = s.resumeUnexamined(ctx, f)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// resumeCut replays in full a run that was cut short at the limit of cost. The run is only one example of the runs
// that were cut, so even if it passes, it is set aside again until the source changes, for example to raise the limit.
func (s *search) resumeCut(ctx context.Context, f *folder.Failure) error {
	o, err := s.replayAndRemove(ctx, f)
	if err != nil {
		return err
	}
	if o.Ending != wire.OK {
		s.addSuspect(triage.Suspect{Outcome: o}, compareByCause)
	}
	isSameCode := f.CutCode != "" && f.CutCode == s.Code
	if isSameCode {
		s.setAside(triage.AsideOf(wire.Cut, "in an earlier search", wire.Outcome{Key: f.Key, Text: f.Text, Input: f.Input}))
	}
	return nil
}

// resumeAfterOutage replays a run that has failed after a long outage. The outage explains it until the harness says
// how long an outage it tolerates. From then on it is a suspect if its outage is within that limit, and is dropped if
// not.
func (s *search) resumeAfterOutage(ctx context.Context, f *folder.Failure) error {
	o, err := s.replayAndRemove(ctx, f)
	if err != nil || !s.stillFails(f, o) {
		return err
	}
	tolerated := o.Played.LongestOutage
	switch {
	case tolerated == 0: // the harness has not set a limit
		s.examineOrSetAside(triage.AsideOf(wire.AfterOutage, "after a long outage, as in an earlier search (set Cluster.LongestOutage to the longest that the harness tolerates)", o))
	case outageLength(f.Parsed) <= tolerated:
		s.addSuspect(triage.Suspect{Outcome: o}, compareByCause)
	}
	return nil
}

// resumeUnexamined replays a run whose cause was not found, and queues it to be compared with the known scenarios
// of its key. If there is no such scenario, the run stays in kept/.
func (s *search) resumeUnexamined(ctx context.Context, f *folder.Failure) error {
	if len(s.Known.Causes(f.Key)) == 0 {
		return nil
	}
	o, err := s.replayAndRemove(ctx, f)
	if err != nil || !s.stillFails(f, o) {
		return err
	}
	s.addRepeat(triage.Suspect{Outcome: o})
	return nil
}

// replayAndRemove replays a kept run, and removes it from kept/. The run is kept again if it is set aside again.
func (s *search) replayAndRemove(ctx context.Context, f *folder.Failure) (wire.Outcome, error) {
	o, err := s.triage.Runner.Run(ctx, f.Input, false)
	if err != nil {
		return o, err
	}
	return o, os.RemoveAll(f.Dir)
}

// stillFails reports whether the replay of a kept run has failed as before, and this search looks for that failure.
func (s *search) stillFails(f *folder.Failure, replay wire.Outcome) bool {
	return replay.FailsWith(f.Key) && replay.Played != nil && s.triage.Selects(&replay)
}

// outageLength returns how long the outage of a scenario lasts. An outage that lasts until the recovery counts as
// a minute, which is the lowest LongestOutage with which a search makes such outages.
func outageLength(s *scenario.Scenario) time.Duration {
	for _, step := range s.Steps {
		if step.Outage && step.For > 0 {
			return step.For
		}
	}
	return time.Minute
}
