package campaign

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Progress is reported once a second. To keep stats.jsonl small, not every report is written to it. These constants
// count reports.
const (
	statsDense   = 60 // this many reports at the start are all written
	statsEvery   = 5  // after that, one report in this many is written
	methodsEvery = 60 // one report in this many lists each method and state, and so does the last report
	whyFirst     = 60 // the annotations are reported after this many, and again after each further quarter
)

// A line is one line of stats.jsonl.
type line struct {
	Type     string    // start, progress, failure, why or end
	Start    *Start    `json:",omitempty"`
	Progress *Progress `json:",omitempty"`
	Failure  *Failure  `json:",omitempty"`
	Why      *Why      `json:",omitempty"`

	Interrupted bool `json:",omitempty"` // of an end

	Format int
}

// A Start is how a campaign began.
type Start struct {
	Time     time.Time
	Engine   string `json:",omitempty"` // empty for the target's own
	Seed     uint64
	Workers  int
	Feedback []string
	Goal     string   `json:",omitempty"`
	Defaults []string `json:",omitempty"` // see [wire.Description.Has]
}

// report sums up the search so far, and passes the result to stats.jsonl and to [Config.Progress].
func (s *search) report() Progress {
	p := s.tally.progress()
	if status := s.refiner.status.Load(); status != nil {
		p.Minimising = status.Size
		p.Shrinking = status.String()
	}
	s.jobs.show(&p)
	s.aside.show(&p)
	s.growth.show(&p)
	if s.AFL == nil { // afl-fuzz starts its targets itself
		p.Account = s.Target.meter.account()
	}
	if p.Steering != nil && s.Near == nil { // the calls of a user's scenario may be meant to fail
		p.Steering.Operations = p.Account.Calls
	}
	s.cover.show(&p) // this also updates the hits that facts reads
	addVerdict(&p, s.facts())
	if s.last {
		p.Tested = testedOf(s.cover.profile, s.desc, s.Dependencies, s.Source)
	}
	p.Goal = s.Goal
	sweeps := s.Goal == "" && s.Near == nil && s.Steer != wire.SteerOff && s.Steer != wire.SteerBlind
	if sweeps {
		p.Sweep = sweepOf(s.cover.past.totals, p.Crosses, p.Elapsed, s.Shards)
	}
	s.locate(p.Unstable)
	p.setDeprecated()
	s.writeProgress(p)
	s.Progress(p)
	return p
}

// writeProgress counts a report, and writes to stats.jsonl what is due with it.
func (s *search) writeProgress(p Progress) {
	isDue := s.reports < statsDense || s.reports%statsEvery == 0 || s.tally.alive == 0
	if isDue {
		withLists := s.reports%methodsEvery == statsEvery || s.last
		s.write(line{Type: "progress", Progress: p.brief(withLists)})
	}
	s.reports++
	if s.reports >= max(whyFirst, s.nextWhy) {
		s.nextWhy = s.reports + s.reports/4
		s.writeWhy()
	}
}

// writeWhy writes the report on the annotations. It returns nil with AFL++, which does
// not say why it keeps an input.
func (s *search) writeWhy() *Why {
	if s.AFL != nil {
		return nil
	}
	why := s.tally.sumWhy()
	why.noteGoal(s.desc, s.Goal)
	why.creditNeeds(s.needs)
	why.setDeprecated()
	s.write(line{Type: "why", Why: why})
	return why
}

// locate replaces numbers of counters by their positions in the source.
func (s *search) locate(names []string) {
	for i, name := range names {
		var n int
		if k, _ := fmt.Sscanf(name, "counter %d", &n); k == 1 && n < len(s.Edges) {
			names[i] = "counter at " + s.Edges[n].Pos
		}
	}
}

// write appends a line to stats.jsonl.
func (s *search) write(l line) {
	l.Format = statsFormat
	text, err := json.Marshal(l)
	if err == nil {
		_, err = s.log.Write(append(text, '\n'))
	}
	s.fail(err)
}
