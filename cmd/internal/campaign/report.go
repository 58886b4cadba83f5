package campaign

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Progress is reported once a second. To keep stats.jsonl small, not every report is written to it. These constants
// count reports.
const (
	earlyReports = 60 // this many reports at the start are all written
	statsEvery   = 5  // after that, one report in this many is written
	listsEvery   = 60 // one report in this many lists each method and state, and so does the last report
	whyFirst     = 60 // a [advice.Why] is written after this many, and whenever their number has grown by a quarter
)

// report sums up the search so far, and passes the result to stats.jsonl and to [Config.Progress].
func (s *search) report() progress.Progress {
	p := s.tally.progress()
	p.Failures = len(s.found)
	if status := s.refiner.Status(); status != nil {
		p.Shrinking = status.String()
	}
	if s.confirming != nil {
		p.Confirming = s.confirming.Title()
	}
	s.jobs.show(&p)
	s.aside.show(&p)
	if s.AFL == nil { // afl-fuzz starts its processes itself, so the meter does not see them
		p.Account = s.Target.Meter().Account()
	}
	if p.Steering != nil && s.Near == nil { // with -near the user has chosen the calls, which may be meant to fail
		p.Steering.Operations = p.Account.Calls
	}
	s.cover.Show(&p) // this also updates the hits, which the evaluations need
	if s.last {
		s.evaluations = s.cover.Evaluations(s.goals.questions)
	}
	p.Answers = s.answers(p.Account)
	progress.AddVerdict(&p, s.facts())
	if s.last {
		p.Unmatched = s.unmatchedPatterns(&p)
		p.Tested = s.cover.Summary(p.Runs, s.Dependencies, s.Source)
	}
	p.Goal = s.Goal
	if s.hasSweep() {
		p.Sweep = s.cover.Sweep(&p, s.Shards)
	}
	s.locate(p.Unstable)
	s.writeProgress(p)
	s.Progress(p)
	return p
}

// hasSweep reports whether the search works through a [progress.Sweep]. An aimed or unguided search does not.
func (s *search) hasSweep() bool {
	isAimed := s.Goal != "" || s.Near != nil
	return !isAimed && s.Steer != wire.SteerOff
}

// writeProgress counts a report, and writes to stats.jsonl what is due with it.
func (s *search) writeProgress(p progress.Progress) {
	isDue := s.reports < earlyReports || s.reports%statsEvery == 0 || s.tally.alive == 0
	if isDue {
		// Reports 5, 65, 125 and so on have the lists. These numbers are multiples of statsEvery, and so are due.
		withLists := s.reports%listsEvery == statsEvery || s.last
		s.write(folder.Line{Type: "progress", Progress: p.Brief(withLists)})
	}
	s.reports++
	if s.reports >= max(whyFirst, s.nextWhy) {
		s.nextWhy = s.reports + s.reports/4
		s.writeWhy()
	}
}

// writeWhy writes the report on the annotations. It returns nil with AFL++, which does
// not say why it keeps an input.
func (s *search) writeWhy() *advice.Why {
	if s.AFL != nil {
		return nil
	}
	_, all := s.tally.sums()
	why := advice.Of(all.Why, advice.Search{Description: s.desc, Goal: s.Goal, Random: s.tally.random(), Steering: all.Steering, Needs: s.needs})
	s.write(folder.Line{Type: "why", Why: why})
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
func (s *search) write(l folder.Line) { s.fail(l.AppendTo(s.log)) }

// facts collects what the search has recorded for its verdict.
func (s *search) facts() progress.Facts {
	facts := progress.Facts{
		Unchecked:     s.desc.Unchecked,
		Ended:         s.ended,
		Near:          s.Near != nil,
		SharesGoals:   s.SharesChecks,
		HasAssertions: s.hasAssertions(),
		Draft:         s.draft(),
		Unrepeated:    s.unrepeated,
		Unreadable:    len(s.unread),
		Stale:         s.stale,
		SeeksRaces:    s.Folder.Info.Race,
		Stalled:       s.stalled,
		NotRechecked:  s.notRechecked,
	}
	if s.ended && !s.SharesChecks && s.Near == nil {
		facts.Evaluations = s.evaluations
	}
	return facts
}

// draft returns the parts of the harness that are not filled in. Nodes that report results are no draft, and may have
// an empty operation on purpose.
func (s *search) draft() progress.Draft {
	code := s.Target.Checks
	if code == nil || code.Calls.ReportResults() {
		return progress.Draft{}
	}
	return progress.Draft{EmptyOps: code.EmptyOps, Unattached: code.Unattached}
}

// hasAssertions reports whether an annotation or a call of Violated can fail a run.
func (s *search) hasAssertions() bool {
	callsViolated := s.Target.Checks != nil && len(s.Target.Checks.Checks) > 0
	isNever := func(i probe.Item) bool { return i.IsSuspicion() && probe.HasNever(i.Bins) }
	return callsViolated || slices.ContainsFunc(s.desc.Items, isNever) ||
		slices.ContainsFunc(s.desc.Annotations, func(a probe.Annotation) bool { return a.Verb.Asserts() })
}

// unmatchedPatterns returns the patterns that have neither matched a failure nor turned a check off.
func (s *search) unmatchedPatterns(p *progress.Progress) []string {
	u := s.triage.Unmatched
	if p.Account != nil {
		for _, check := range p.Account.TurnedOff {
			u.RemoveCheck(check)
		}
	}
	if s.AFL != nil { // its runs go past known annotations, and do not report that
		for _, item := range s.desc.Items {
			u.RemoveCheck(item.Kind + " " + item.Name)
			if item.IsSuspicion() {
				u.RemoveCheck("never " + item.Name)
			}
		}
	}
	return u.Texts()
}
