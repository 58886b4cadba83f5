package progress

import (
	"fmt"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Pending is the verdict of a search that has not ended, and has no failure so far.
const Pending = "pending"

// Facts are what the verdict of a search depends on, besides the counts in its [Progress].
type Facts struct {
	Unchecked     bool        // the cluster has no clients and no checks
	Ended         bool        // the search has ended without an error
	Near          bool        // the search tries only edits of the user's scenario
	SharesGoals   bool        // the caller judges the answers, together with those of other fuzz functions
	HasAssertions bool        // an annotation or a call of Violated can fail a run
	Draft         Draft       // the parts of the harness that are not filled in
	Unrepeated    bool        // a stored failure has not repeated, although the code is the same
	Unreadable    int         // the number of scenarios in testdata that cannot be read
	Stale         []string    // for each scenario in testdata that neither fails nor passes, its position and the reason
	Evaluations   Evaluations // of the annotated checks that this search has to reach
	SeeksRaces    bool        // the user has asked for the race detector
	Stalled       bool        // a run made no progress when the search ended, and there is no timeout
	NotRechecked  int         // the number of earlier failures that an interrupt has kept from running again
}

// AddVerdict decides the verdict of a search, and adds it to a report. It also adds the doubts, each of which tells
// the user why the search cannot pass and what to change. It reads nothing but its arguments.
func AddVerdict(p *Progress, facts Facts) {
	p.Unchecked = facts.Unchecked
	doubtScenarios(p, facts)
	doubtViews(p, facts)
	doubtMasks(p)
	doubtRunsSetAside(p, facts)
	doubtOperations(p, facts)
	// What keeps most runs from their checks also explains a check that was never made, so only that is said.
	switch runs := p.account(); {
	case runs.ToldNothing():
		if len(p.Doubts) == 0 {
			p.Doubts = append(p.Doubts, toldNothing(p))
		}
	case runs.MostlyUnfinished():
		p.Doubts = append(p.Doubts, mostlyUnfinished(p))
	default:
		doubtChecks(p, facts)
	}
	account := p.account()
	if doubt := answer.Doubt(p.Answers); doubt != "" && !facts.SharesGoals {
		account.Goals, p.Doubts = answer.Goals(p.Answers), append(p.Doubts, doubt)
	}
	switch v := account.Verdict(); {
	case v == verdict.Failed:
		p.Verdict = string(v)
		p.Doubts = nil
	case facts.Ended:
		p.Verdict = string(v)
	default:
		p.Verdict = Pending
		p.Doubts = nil
	}
}

// VerdictWith returns the verdict of a search that has ended, if goals has the counts of all its shards.
func (p *Progress) VerdictWith(goals verdict.Goals) verdict.Verdict {
	account := p.account()
	account.Goals = goals
	return account.Verdict()
}

// account returns the counts that decide the verdict, but for the goals.
func (p *Progress) account() verdict.Account {
	return verdict.Account{Runs: p.Runs, Gaps: p.Gaps, Failures: p.Failures, Unaccounted: p.Unaccounted, Untested: p.Untested}
}

// addUntested adds a doubt about something that the search was to test, and has not tested.
func (p *Progress) addUntested(doubt string) {
	p.Untested++
	p.Doubts = append(p.Doubts, doubt)
}

// addUnaccounted adds a doubt about runs that may have failed, and are neither reported nor accepted.
func (p *Progress) addUnaccounted(runs uint64, doubt string) {
	p.Unaccounted += runs
	p.Doubts = append(p.Doubts, doubt)
}

// doubtScenarios adds the doubts about stored failures and scenarios that have tested nothing.
func doubtScenarios(p *Progress, facts Facts) {
	if facts.NotRechecked > 0 {
		p.addUntested("the interrupt has kept " + plural.Of(facts.NotRechecked, "earlier failure") + " from running again (let a search end by -time or -execs)")
	}
	if facts.Unrepeated {
		p.addUntested("an earlier failure did not repeat, although the code is the same (replay its scenario, and do what that says)")
	}
	if facts.Unreadable > 0 {
		p.addUntested(plural.Of(facts.Unreadable, "scenario") + " in testdata cannot be read (correct the line that ijongo test names, or delete the file)")
	}
	hasEdits := p.Steering != nil && p.Steering.Near != nil
	if facts.Near && hasEdits && p.Steering.Near.Whole == 0 {
		p.addUntested("no edit has passed with all steps of the scenario (correct a step that never comes or has no effect, or search longer)")
	}
	for _, reason := range facts.Stale {
		p.addUntested(reason)
	}
}

// doubtViews counts all runs as silent if the harness relies on its views, and no view has had any data. Unlike
// something untested, silent runs do not keep the other shards of a search from passing.
func doubtViews(p *Progress, facts Facts) {
	if facts.Near { // the user's scenario says whether its edits have views
		return
	}
	reliesOnViews := p.Account != nil && p.Account.OnlyViews && !facts.HasAssertions
	allSilent := p.Silent >= p.Runs
	if !reliesOnViews || allSilent {
		return
	}
	var why, advice string
	switch w := p.Workloads; {
	case w == nil || w.Views == nil || w.Views.Runs == 0:
		why = "no run has got as far as a view"
		advice = "search longer, or remove what the summary lists as tolerated"
	case len(w.Views.Fields) == 0:
		why = "no view has had data outside the masks"
		advice = "give the client a method that returns what is stored, and name it in Reads of calls.Client"
	default:
		return
	}
	p.Gaps = verdict.Gaps{Silent: p.Runs}
	p.Doubts = append(p.Doubts, fmt.Sprintf("the search has compared nothing: %s (%s; to look only for crashes and hangs, set NoViews)", why, advice))
}

// doubtRunsSetAside adds a doubt for each class of runs that were set aside and may hide a bug.
func doubtRunsSetAside(p *Progress, facts Facts) {
	if facts.Stalled {
		p.addUnaccounted(1, "a run had stopped making progress when the search ended (set -timeout, so that a hang fails)")
	}
	if p.Unexamined > 0 {
		p.addUnaccounted(p.Unexamined, fmt.Sprintf("%s may have another cause than the known ones (replay the run that was kept; raise -time or -shrink, or avoid a frequent known bug with -set)",
			plural.Of(p.Unexamined, "failing run")))
	}
	if afterOutage := p.runsOf(wire.AfterOutage); afterOutage > 0 {
		p.addUnaccounted(afterOutage, fmt.Sprintf("%s failed after a long outage, which a correct system may or may not have to survive (set Cluster.LongestOutage to the longest that it must, or to -1 for none)",
			plural.Of(afterOutage, "run")))
	}
	if cut := p.runsOf(wire.Cut); cut > 0 {
		p.addUnaccounted(cut, fmt.Sprintf("the limit of cost has cut %s short of the final checks (to have such runs played to their end, raise Cluster.CostLimit)",
			plural.Of(cut, "run")))
	}
}

// runsOf returns the number of failing runs of a class.
func (p *Progress) runsOf(class wire.Class) (n uint64) {
	for _, a := range p.Aside {
		if a.Class == class {
			n += a.Runs
		}
	}
	return n
}

// toldNothing says why no run of a search has got through its checks.
func toldNothing(p *Progress) string {
	switch runs := plural.Of(p.Runs, "run"); {
	case p.Runs == 0:
		return "the search has made no run (give it more -time)"
	case p.Undecided() > 0:
		return fmt.Sprintf("none of %s was decided: %s", runs, quote.Line(p.Workloads.Why))
	case len(p.Aside) > 0:
		return fmt.Sprintf("none of %s got through its checks: each was skipped, or ended with a failure that is set aside (fix that failure first)", runs)
	default:
		return fmt.Sprintf("none of %s got through its checks: each was skipped, or had not ended with the search (add an input that is not skipped with f.Add, or give it more -time)", runs)
	}
}

// mostlyUnfinished says why most of the runs that did some work have not got through their checks.
func mostlyUnfinished(p *Progress) string {
	// These are the reasons for which a run may be unfinished. The commonest one is named.
	most := p.Undecided()
	var why string
	if most > 0 {
		why = quote.Line(p.Workloads.Why)
	}
	if p.Account != nil && p.Account.Nodes != nil && p.Workloads != nil {
		for _, note := range p.Workloads.Allowed {
			if note.Runs > most && note.Key != wire.ExcusedRecovery+wire.GaveUp {
				most, why = note.Runs, "they left out "+quote.Line(note.Key)+" (make that rarer; if an operation ends the session on purpose, give it nodes.AtMost(1))"
			}
		}
	}
	if p.Unfinished > 2*most {
		why = "they ended with a failure that is known or set aside (fix it, or avoid it with -set or in the harness)"
	}
	return fmt.Sprintf("%d of the %s that did some work have not got through their checks: %s", p.Unfinished, plural.Of(p.account().Worked(), "run"), why)
}
