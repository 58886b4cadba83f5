package campaign

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Progress is reported once a second. To keep stats.jsonl small, not every report is written to it. These constants
// count reports.
const (
	earlyReports = 60 // this many reports at the start are all written
	statsEvery   = 5  // after that, one report in this many is written
	listsEvery   = 60 // one report in this many lists each method and state, and so does the last report
	whyFirst     = 60 // a [Why] is written after this many, and whenever their number has grown by a quarter
)

// A line is one line of stats.jsonl.
type line struct {
	Type     string    // preparing, start, progress, failure, why or end
	Start    *Start    `json:",omitempty"`
	Progress *Progress `json:",omitempty"`
	Failure  *Failure  `json:",omitempty"`
	Why      *Why      `json:",omitempty"`

	Interrupted bool `json:",omitempty"` // only for the type end

	Format int
}

// preparing is the type of the line that a search writes before it builds its target.
const preparing = "preparing"

// OpenForSearch is like [Open], and notes that a search is being prepared. If that dies before it reports, the
// verdict of the search before it is not taken for its own.
func OpenForSearch(dir, name string, info Info) (*Folder, error) {
	f, err := Open(dir, name, info)
	if err != nil {
		return nil, err
	}
	log, err := openLog(f.statistics())
	if err == nil {
		err = errors.Join(line{Type: preparing}.writeTo(log), log.Close())
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// A Start is how a campaign began.
type Start struct {
	Time     time.Time
	Engine   string `json:",omitempty"` // empty for ijongo's own engine
	Seed     uint64
	Workers  int
	Feedback []string
	Goal     string `json:",omitempty"`
}

// report sums up the search so far, and passes the result to stats.jsonl and to [Config.Progress].
func (s *search) report() Progress {
	p := s.tally.progress()
	if status := s.refiner.status.Load(); status != nil {
		p.Minimising = status.Size
		p.Shrinking = status.String()
	}
	p.Confirming = s.confirming
	s.jobs.show(&p)
	s.aside.show(&p)
	s.growth.show(&p)
	if s.AFL == nil { // afl-fuzz starts its processes itself, so the meter does not see them
		p.Account = s.Target.meter.account()
	}
	if p.Steering != nil && s.Near == nil { // with -near the user has chosen the calls, which may be meant to fail
		p.Steering.Operations = p.Account.Calls
	}
	s.cover.show(&p) // this also updates the hits that facts reads
	addVerdict(&p, s.facts())
	if s.last {
		p.Unmatched = s.unmatchedPatterns(&p)
		p.Tested = testedOf(s.cover.profile, s.desc, s.Dependencies, s.Source)
		p.Tested.Goals = goalsOf(s.cover.profile, s.cover.lateBins(&s.growth, p.Runs))
	}
	p.Goal = s.Goal
	if s.hasSweep() {
		p.Sweep = sweepOf(s.cover.past.totals, p.Crosses, p.Elapsed, s.Shards)
	}
	s.locate(p.Unstable)
	p.setDeprecated()
	s.writeProgress(p)
	s.Progress(p)
	return p
}

// hasSweep reports whether the search works through a [Sweep]. An aimed or unguided search does not.
func (s *search) hasSweep() bool {
	isAimed := s.Goal != "" || s.Near != nil
	return !isAimed && s.Steer != wire.SteerOff
}

// writeProgress counts a report, and writes to stats.jsonl what is due with it.
func (s *search) writeProgress(p Progress) {
	isDue := s.reports < earlyReports || s.reports%statsEvery == 0 || s.tally.alive == 0
	if isDue {
		// Reports 5, 65, 125 and so on have the lists. These numbers are multiples of statsEvery, and so are due.
		withLists := s.reports%listsEvery == statsEvery || s.last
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
		_, err := fmt.Sscanf(name, "counter %d", &n)
		if err == nil && n < len(s.Edges) {
			names[i] = "counter at " + s.Edges[n].Pos
		}
	}
}

// write appends a line to stats.jsonl.
func (s *search) write(l line) { s.fail(l.writeTo(s.log)) }

func (l line) writeTo(w io.Writer) error {
	l.Format = statsFormat
	return json.NewEncoder(w).Encode(l)
}
