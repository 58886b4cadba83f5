package campaign

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/verdict"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// pendingVerdict is the verdict of a search that has not ended, and has no failure so far.
const pendingVerdict = "pending"

// So many operations or calls cannot all have met a fault, or each other.
const (
	enoughOperations = 20
	enoughCalls      = 200
)

// addVerdict adds the verdict to a report, and what it rests on. Some doubts are defaults that the
// harness has only from a version of the runtime on.
func addVerdict(p *Progress, d *wire.Description, ended bool) {
	p.Unchecked, p.Unaccounted = d.Unchecked, p.Unexamined
	if p.Unexamined > 0 {
		p.Doubts = append(p.Doubts, fmt.Sprintf("%s may have another cause than the known ones (replay the run that was kept; search again with more -time or -shrink)",
			plural.Of(p.Unexamined, "failing run")))
	}
	if excused := p.runsOf(wire.Excused); excused > 0 && d.Has(wire.InconclusiveOutage) {
		p.Unaccounted += excused
		p.Doubts = append(p.Doubts, fmt.Sprintf("%s failed after a long outage, which a correct system may or may not have to survive (set Cluster.LongestOutage to the longest that it must, or to -1 for none)",
			plural.Of(excused, "run")))
	}
	if cut := p.runsOf(wire.Cut); cut > 0 {
		p.Unaccounted += cut
		p.Doubts = append(p.Doubts, fmt.Sprintf("the limit of cost has cut %s short of the final checks (to have such runs played to their end, raise Cluster.CostLimit)",
			plural.Of(cut, "run")))
	}
	if !d.Has(wire.UndecidedSearches) {
		p.Silent = 0
	}
	untested := untested(p, d)
	p.Untested, p.Doubts = p.Untested+len(untested), append(p.Doubts, untested...)
	account := verdict.Account{Runs: p.Runs, Silent: p.Silent, Failures: p.Failures, Unaccounted: p.Unaccounted, Untested: p.Untested}
	if account.ToldNothing() && len(p.Doubts) == 0 {
		p.Doubts = append(p.Doubts, toldNothing(p))
	}
	switch v := account.Verdict(); {
	case v == verdict.Failed:
		p.Verdict, p.Doubts = string(v), nil
	case ended:
		p.Verdict = string(v)
	default:
		p.Verdict, p.Doubts = pendingVerdict, nil
	}
}

// doubtViews counts all runs as silent if the harness relies on its views, and no view has had any data. Unlike
// something untested, silent runs do not keep the other shards of a search from passing.
func doubtViews(p *Progress) {
	if p.Account == nil || !p.Account.OnlyViews || p.Silent >= p.Runs {
		return
	}
	var why string
	switch w := p.Workloads; {
	case w == nil || w.Views == nil || w.Views.Runs == 0:
		why = "no run has got as far as a view (search longer, or remove what the account lists as excused"
	case len(w.Views.Fields) == 0:
		why = "no view has had data outside the masks (give the client a method that returns what is stored, and name it in Reads of calls.Client"
	default:
		return
	}
	p.Silent = p.Runs
	p.Doubts = append(p.Doubts, "the search has compared nothing: "+why+"; to look only for crashes and hangs, set NoViews)")
}

// hasAssertions reports whether an annotation or a call of Violated can fail a run.
func (s *search) hasAssertions() bool {
	callsViolated := s.Target.Checks != nil && len(s.Target.Checks.Checks) > 0
	return callsViolated || slices.ContainsFunc(s.desc.Annotations, func(a ijon.Annotation) bool { return slices.Contains(assertions, a.Verb) })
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

// untested returns a sentence for each kind of operation that a search has tried in vain.
func untested(p *Progress, d *wire.Description) (list []string) {
	if calls, succeeded := p.Steering.Calls(); calls >= enoughCalls && succeeded == 0 && !p.workloadSucceeds() {
		return []string{"no call of an operation has succeeded, so the search has tested nothing (fix the harness: ijongo replay shows a run, and its errors)"}
	}
	if p.Workloads == nil || !d.Has(wire.FailingOperations) {
		return nil
	}
	for _, k := range p.Workloads.Kinds {
		if k.OK == 0 && k.Total() >= enoughOperations {
			list = append(list, fmt.Sprintf("workload.%s: none of %d calls of %s has succeeded, so it is not tested; the first failed with: %s (fix that function of the harness, or set it to nil if it is optional)",
				k.Workload, k.Total(), k.Name, quote.Line(k.Error)))
		}
	}
	return list
}

// workloadSucceeds reports whether any operation of a workload has. Its steps may all have found its clients busy.
func (p *Progress) workloadSucceeds() bool {
	return p.Workloads != nil && slices.ContainsFunc(p.Workloads.Kinds, func(k wire.OpKind) bool { return k.OK > 0 })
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

// Verdict returns what the last search of the campaign has shown: passed, failed or inconclusive. It is
// empty while a search without a failure goes on, and for one that an earlier release has made.
func (s *Status) Verdict() string {
	switch p := s.Progress; {
	case p == nil, s.Running && (s.Ended || p.Verdict == pendingVerdict):
		return ""
	case p.Verdict == pendingVerdict: // it was killed
		return string(verdict.Inconclusive)
	default:
		return p.Verdict
	}
}
