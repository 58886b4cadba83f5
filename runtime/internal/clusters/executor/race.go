//go:build go1.27

package executor

import (
	"os"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/timeline"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Races are judged after the run, which goes on as it would without them. So a known race hides no
// later failure, and the run does not depend on which earlier accesses the detector still remembers.

const raceCheck = "no machine has a data race"

// raceOptions returns the variable that makes the detector print to the output of the run and go
// on. The user's other options, such as history_size, apply.
func raceOptions() string {
	return "GORACE=" + os.Getenv("GORACE") + " log_path=stderr halt_on_error=0"
}

// firstRace returns the first race of the run that is not known, or nil, and the output up to there.
// The rest of the run then does not count.
func (e *Executor) firstRace(output []byte) (f *run.Failure, _ []byte) {
	output = timeline.JudgeRaces(output, func(race crash.Race, r *abi.Record) (string, bool) {
		title := raceCheck + ": " + e.Roster()[r.Machine] + ": " + race.Key()
		text := title + "\n" + race.Brief()
		if e.IsKnown(text) || e.IsKnown(probe.ViolationKey(raceCheck, race.Key())) {
			e.sharedBlock().Status.Passed.Add(run.Failure{Check: raceCheck, State: race.Key(), Text: race.Brief()})
			return title, false
		}
		f = &run.Failure{Check: raceCheck, State: race.Key(), Text: text, Facts: &wire.Facts{Lead: raceCheck + ": "}}
		e.endAt(time.Duration(r.At))
		return title, true
	})
	return f, output
}

// endAt makes the run that has just ended look as if it had ended earlier.
func (e *Executor) endAt(at time.Duration) {
	e.head.Summary.Now = int64(at)
	acted := &e.sharedBlock().Status.Acted
	for i := range acted {
		if acted[i] > at {
			acted[i] = 0
		}
	}
}
