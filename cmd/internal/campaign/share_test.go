package campaign

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/known"
	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/refine"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Once examining has had its share, the workers go on and the failing runs wait. Those that are left forbid a pass.
func TestExaminingShare(t *testing.T) {
	s, m := searchWith(Config{Workers: 1, Time: time.Hour}), meter.New()
	s.tally = newTally(nil, 1)
	s.Known = known.Bugs{{Cause: &cause.Cause{Evidence: otherBug{}}}}
	by := &triage.Triage{Engine: engines.Bytes, Folder: new(folder.Folder), Known: s.Known}
	by.Target.SetMeter(m)
	s.refiner = refine.New(by, refine.Config{})
	s.refiner.Start()
	searching, examining := m.Open(0, wire.TaskSearch), m.Open(0, wire.TaskExamine)
	s.aside.counts.Of(wire.Unexamined, "old") // its example has been kept
	s.aside.files = []string{"kept"}
	for i := range 4 {
		s.addRepeat(triage.Suspect{Order: i, Key: "old"})
	}
	s.jobs.waiting = s.jobs.waiting[1:] // the first with its message has been examined
	for _, test := range []struct {
		searched, examined time.Duration
		examines           bool
	}{
		{0, 0, true},
		{0, 10 * time.Second, false},
		{time.Minute, 30 * time.Second, true},
		{time.Minute, 50 * time.Second, false},
	} {
		searching.Close(test.searched)
		examining.Close(test.examined)
		s.pauseWorkers()
		if examines := s.nextJob() >= 0; examines != test.examines || s.paused.Load() != examines || len(s.jobs.waiting) != 3 {
			t.Errorf("%+v: examines %v, holds the workers %v, %d runs wait", test, examines, s.paused.Load(), len(s.jobs.waiting))
		}
	}

	s.tally.alive = 0
	s.addRepeat(triage.Suspect{Order: 4, Key: "old", Text: "another message"})
	if job := s.nextJob(); job != 3 {
		t.Fatalf("job %d is due, and not the run with a new message", job)
	}
	s.jobs.waiting = s.jobs.waiting[:3]
	job := s.nextJob()
	var p progress.Progress
	s.aside.show(&p)
	progress.AddVerdict(&p, progress.Facts{})
	if job >= 0 || len(s.jobs.waiting) > 0 || p.Unaccounted != 3 {
		t.Errorf("after the workers have ended: job %d, %d runs wait, %d are unaccounted", job, len(s.jobs.waiting), p.Unaccounted)
	}
}

// otherBug is the evidence of a cause that explains no failure of the test.
type otherBug struct{ cause.Evidence }

func (otherBug) Concerns(string) bool { return false }
