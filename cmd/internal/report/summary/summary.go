package summary

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/tested"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Of returns the account of a search, given its last report.
func Of(p *progress.Progress) doc.Sheet {
	s := searchOf(p)
	for _, add := range []func(){s.runs, s.near, s.faults, s.lies, s.states, s.strikes, s.operations, s.writes, s.errors, s.checks, s.allowed, s.code, s.annotations, s.sweep, s.goals, s.crosses, s.finds, s.timers} {
		add()
	}
	s.say("improve", Advice(p), 0, 0, 0)
	return s.rows
}

// Live returns the rows on what the runs have done, for a search that is still running.
func Live(p *progress.Progress) doc.Sheet {
	s := searchOf(p)
	for _, add := range []func(){s.near, s.faults, s.strikes, s.operations, s.errors, s.sweep} {
		add()
	}
	return s.rows
}

// OnPage is like [Of], without what the coverage page has in tables: annotations, crosses, holes and the names of functions.
// It has the answers instead.
func OnPage(p *progress.Progress) (rows doc.Sheet) {
	const mostStates = 5 // a large server has hundreds, with long names
	for _, r := range Of(p) {
		if n := len(r.Items) - mostStates; r.Label == "states" && n > 0 {
			r.Items, r.Unlisted = r.Items[:mostStates], n
		}
		if r.Label == "code" {
			r = row{Label: r.Label, Lead: strings.TrimSuffix(r.Lead, ": ")}
		}
		if r.Label != "crosses" && r.Label != "bins" && r.Label != annotationsLabel && r.Lead != nearestHoles {
			rows = append(rows, r)
		}
	}
	for _, a := range answer.Others(p.Answers) {
		rows = append(rows, row{Label: "answers", Lead: a.Headline()})
	}
	return rows
}

const nearestHoles = "nearest holes: "

type row = doc.Entry

// A search is a report in which nothing is nil, and the rows that have been made of it.
type search struct {
	*progress.Progress
	account   *wire.Account
	workloads *wire.Workloads
	tested    *tested.Summary
	rows      doc.Sheet
}

func searchOf(p *progress.Progress) *search {
	return &search{
		Progress: p, account: cmp.Or(p.Account, new(wire.Account)),
		workloads: cmp.Or(p.Workloads, new(wire.Workloads)), tested: cmp.Or(p.Tested, new(tested.Summary)),
	}
}

func (s *search) hasMachines() bool { return len(s.account.Machines) > 0 }

// isForGoal reports whether the user has named a goal. The search of changed code has one too, but answers only for blocks.
func (s *search) isForGoal() bool { return s.Goal != "" && len(answer.Others(s.Answers)) > 0 }

// say adds a row without a list.
func (s *search) say(label, text string, ranks ...int) {
	s.rows = append(s.rows, row{Label: label, Lead: text, Ranks: ranks})
}

// list adds a row, unless its list is empty.
func (s *search) list(r row, ranks ...int) {
	if len(r.Items) > 0 {
		r.Ranks = ranks
		s.rows = append(s.rows, r)
	}
}

func (s *search) runs() {
	text := fmt.Sprintf("%d in %v", s.Runs, rounded(s.Elapsed))
	if s.hasMachines() {
		text += fmt.Sprintf(", with %v of simulated time", rounded(s.account.Simulated))
	}
	if n := s.account.Nodes; n != nil {
		text += when(n.Decisions > 0, ", with %s", plural.Of(n.Decisions, "decision"))
		text += when(n.Streamed > 0, "; streams have read %s", plural.Of(n.Streamed, "byte"))
		text += when(n.Mild > 0, "; %d had only mild faults", n.Mild)
		text += when(n.Away > 0, "; %d recovered with nodes away", n.Away)
		text += when(n.Abandoned > 0, "; %d missed their suspicion, and were abandoned before the recovery", n.Abandoned)
	}
	text += when(s.Random, "; feedback has guided none of them")
	if n := s.Undecided(); n > 0 {
		text += fmt.Sprintf("; the checks could not decide %d", n)
	}
	s.say("runs", text, 0, 1)
}

func (s *search) faults() {
	var total uint64
	var injected, waiting, off []string
	byNumber := func(a, b wire.FaultCount) int { return cmp.Compare(b.Injected, a.Injected) }
	for _, f := range slices.SortedStableFunc(slices.Values(s.account.Faults), byNumber) {
		switch total += f.Injected; {
		case f.Injected > 0:
			injected = append(injected, fmt.Sprint(f.Name, " ", f.Injected))
		case f.Allowed:
			waiting = append(waiting, f.Name)
		default:
			off = append(off, f.Name)
		}
	}
	s.list(row{Label: "faults", Lead: fmt.Sprint(total, " in all: "), Items: injected}, 0, 2, 6)
	if len(waiting) > 0 && len(off) > 0 { // they share a line
		off[len(off)-1] += "; not injected yet: " + waiting[0]
		off, waiting = append(off, waiting[1:]...), nil
	}
	s.list(row{Label: "faults", Lead: "not enabled: ", Items: off}, 0, 5)
	s.list(row{Label: "faults", Lead: "not injected yet: ", Items: waiting}, 0, 5)
	if s.account.Nodes != nil {
		s.limits(s.account.Nodes)
	}
}

// limits says how long the faults have lasted, and where the search has held back.
func (s *search) limits(n *wire.NodesAccount) {
	if longest := s.account.LongestOutage; longest > 0 {
		s.say("faults", fmt.Sprintf("the longest lasted %v", rounded(longest))+
			when(n.LongestTimer > longest, ", less than a timer of %v (c.LongestFault is the limit)", rounded(n.LongestTimer)), 0)
	}
	if n.Spared > 0 {
		s.say("faults", "at most c.Tolerated nodes crashed in a run, because the nodes have no files", 0)
	}
	if n.Full > 0 {
		s.say("memory", fmt.Sprintf("the steps of %s ended early, because messages and records took 96 MB", plural.Of(n.Full, "run")), 0)
	}
}

func (s *search) code() {
	t := s.tested
	switch {
	case s.Tested == nil: // the search has not ended
		return
	case t.Edges == 0:
		s.say("code", "not counted: "+s.style().NotCounted, 0, 1)
		return
	}
	lead := fmt.Sprintf("%d %% ran, %d of %s%s", 100*t.Covered/t.Edges, t.Covered, plural.Of(t.Edges, "edge"), s.withEarlier())
	if s.isForGoal() { // the functions that never ran are mostly about something else
		s.say("code", lead, 0)
		return
	}
	if t.Missed == 0 {
		s.say("code", lead+"; every function ran", 0)
		return
	}
	var names []string
	for _, f := range t.Largest {
		names = append(names, fmt.Sprintf("%s (%s)", nameOf(f), plural.Of(f.Edges, "edge")))
	}
	lead += fmt.Sprintf("; %s never ran: ", plural.Of(t.Missed, "function"))
	s.list(row{Label: "code", Lead: lead, Items: names, Unlisted: t.Missed - len(names)}, 0, 1, 6)
}

// withEarlier follows a figure that includes what earlier searches in the directory have covered.
func (s *search) withEarlier() string {
	if s.Before == 0 {
		return ""
	}
	return " with earlier searches"
}

func (s *search) writes() {
	if _, succeeded := s.Steering.Calls(); succeeded > 0 && s.Steering.WritesUnseen {
		s.say("writes", fmt.Sprintf("only %d of %d successful calls were seen to write to a disk, so the search does not go by that "+
			"to tell which operations change state", s.Steering.Wrote, succeeded), 0, 1)
	}
}

func (s *search) sweep() {
	if s.Sweep == nil {
		return
	}
	var lists []string
	for _, t := range s.Sweep.Lists {
		lists = append(lists, fmt.Sprintf("%s %d of %d", t.Name, t.Hit, t.Bins)+when(t.GivenUp > 0, " (gave up on %d)", t.GivenUp))
	}
	s.list(row{Label: "sweep", Lead: fmt.Sprintf("%v%s; checked cases: ", s.Sweep, s.withEarlier()), Items: lists}, 0, 0, 3)
}

// goals says how many bins each goal has, or only that of the search.
func (s *search) goals() {
	const few = 3
	for _, g := range s.tested.Goals {
		text, rank, holesRank := fmt.Sprintf("%s: %d of %s%s", g.Name, g.Covered, plural.Of(g.Wanted, "bin"), s.withEarlier()), 2, 4
		switch {
		case g.Name == s.Goal:
			rank, holesRank = 0, 0
		case s.isForGoal():
			continue
		case len(s.tested.Goals) <= few:
			rank = 0
		}
		undecided := slices.IndexFunc(s.Answers, func(a answer.Answer) bool { return !a.Suspicion && a.Block == nil && a.Answer == verdict.Undecided })
		switch {
		case undecided >= 0:
			text += ", but " + s.Answers[undecided].Reason()
		case g.Covered == g.Wanted, g.Covered == 0:
		case g.Late > 0:
			text += fmt.Sprintf(", still gaining (%d recently)", g.Late)
		default:
			text += fmt.Sprintf(", none new for %v", rounded(g.Idle))
		}
		s.say("goals", text, rank, rank+2)
		s.list(row{Label: "goals", Lead: nearestHoles, Items: g.Labels}, holesRank, 8)
	}
}

func (s *search) crosses() {
	if s.style().Shows(engine.BinCount) && s.Wanted > 0 {
		s.say("bins", fmt.Sprintf("%d of %d covered%s", s.Bins, s.Wanted, s.withEarlier()), 0)
		return
	}
	var parts []string
	if s.Wanted > 0 {
		parts = append(parts, fmt.Sprintf("%d of %s", s.Bins, plural.Of(s.Wanted, "annotated case")))
	}
	if len(s.Crosses) > 0 {
		t := cover.SumTotals(s.Crosses)
		parts = append(parts, fmt.Sprintf("%d of %s", t.Hit, plural.Of(t.Bins, "automatic combination"))+when(t.GivenUp > 0, " (gave up on %d)", t.GivenUp))
	}
	s.list(row{Label: "crosses", Lead: "reached ", Items: parts}, 0, 4)
}

func (s *search) finds() {
	coverage := "coverage" + when(s.Goal != "", " of the goal %s", s.Goal)
	switch edits, _ := s.singleEdits(); {
	case s.hasMachines() && slices.ContainsFunc(s.tested.Goals, func(g tested.Goal) bool { return g.Name == s.Goal && g.Covered < g.Wanted }):
		// The row of the goal says whether it gains. A shorter way to a bin is a find too, and would seem to contradict that.
	case edits > 0: // such a search keeps no corpus
	case s.Growth != nil:
		s.say("new", s.growth(coverage), 0, 1)
	case s.style().Shows(engine.KeptInputs):
		s.say("new", s.keptInputs(), 0)
	case s.Steering == nil:
		s.say("new", "not counted, since the search is random", 0)
	case s.LastFindRun == 0:
		s.say("new", "no run has found new "+coverage, 0)
	case s.LateFinds > 0:
		s.say("new", fmt.Sprintf("%s grew %s in the last quarter of the runs, last in run %d", coverage, plural.Of(s.LateFinds, "time"), s.LastFindRun), 0)
	default:
		s.say("new", fmt.Sprintf("no new %s since run %d", coverage, s.LastFindRun)+when(s.Goal != "", "; other coverage may still grow"), 0)
	}
}

func (s *search) timers() {
	names := ordered.Map(s.longTimers(), timerText)
	lead := fmt.Sprintf("outages took up to %v, and none outlasted: ", s.account.LongestOutage.Truncate(time.Millisecond))
	s.list(row{Label: "timers", Lead: lead, Items: names}, 0, 4)
}

// longTimers returns the timers of the servers that no outage has outlasted, the shortest first.
func (s *search) longTimers() []wire.Timer {
	return slices.DeleteFunc(slices.Clone(s.account.Timers), func(t wire.Timer) bool { return t.Lasts < s.account.LongestOutage })
}

func timerText(t wire.Timer) string { return fmt.Sprintf("%v in %s", t.Lasts, withoutPath(t.Func)) }

func nameOf(f cover.Function) string { return withoutPath(f.Package + "." + f.Name) }

// majorVersion matches the last element of an import path that is not the name of its package.
var majorVersion = regexp.MustCompile(`/v[0-9]+\.`)

// withoutPath leaves the name of a function's package, without the rest of its import path.
func withoutPath(function string) string {
	return path.Base(majorVersion.ReplaceAllString(strings.ReplaceAll(function, "[...]", ""), "."))
}

// rounded returns a duration in whole seconds, unless it is short.
func rounded(d time.Duration) time.Duration {
	if d < 10*time.Second {
		return d.Round(100 * time.Millisecond)
	}
	return d.Round(time.Second)
}

// style returns that of the engine of the search. A report need not have an account, which lists the machines.
func (s *search) style() engine.Style {
	return engines.OfSummary(s.Steering, s.hasMachines() || len(s.Crosses) > 0).Style()
}
