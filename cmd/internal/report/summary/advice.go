package summary

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// rules return advice, or "" if they do not apply. What keeps a search from noticing any bug comes first, then
// what keeps it from reaching some, and last what only makes it slower.
var rules = []func(*search) string{
	(*search).fixFailure,
	(*search).addChecks,
	(*search).finishEdits,
	(*search).fixOperation,
	(*search).readAllMachines,
	(*search).decideRuns,
	(*search).getAnswers,
	(*search).makeEnoughRuns,
	(*search).settleOpenGoal,
	(*search).signLies,
	(*search).reachAnnotation,
	(*search).reachMuchCode,
	(*search).outlastTimer,
	(*search).annotate,
	(*search).searchLonger,
	(*search).finishSweep,
	(*search).reachFunction,
	(*search).countCode,
}

// goalRules take the place of rules if the user has named a goal.
var goalRules = []func(*search) string{
	(*search).fixFailure,
	(*search).settleOpenGoal,
	(*search).addChecks,
	(*search).reachMoreOfGoal,
	(*search).fillHoles,
	(*search).sharpenGoal,
}

// Advice returns the one thing that would most improve the harness of a search, given its last report.
func Advice(p *progress.Progress) string {
	s := searchOf(p)
	table := rules
	if s.isForGoal() {
		table = goalRules
	}
	for _, rule := range table {
		if advice := rule(s); advice != "" {
			return advice
		}
	}
	return "run ijongo mutants, which measures whether the checks would notice a bug in the code that has run"
}

func when(applies bool, format string, args ...any) string {
	if !applies {
		return ""
	}
	return fmt.Sprintf(format, args...)
}

func (s *search) fixFailure() string {
	return when(s.Failures > 0, "fix what has failed, or accept it with -known: a run ends at its first failure, which hides any later bug")
}

func (s *search) addChecks() string {
	final := slices.ContainsFunc(s.account.Checks, func(c wire.Check) bool { return c.Final })
	if s.Unchecked {
		return "attach a workload, or add c.Client and c.Finally: nothing calls the servers or checks their answers"
	}
	return when(s.hasMachines() && !final, "add c.Finally, or attach a workload: nothing checks that the servers recover with their data")
}

// enoughTries is how often an operation has to fail before that is unlikely to be bad luck.
const enoughTries = 10

func (s *search) fixOperation() string {
	for _, k := range s.workloads.Kinds {
		if k.OK == 0 && k.Total() >= enoughTries {
			return fmt.Sprintf("make %s of the workload %s succeed; it fails with: %s", k.Name, k.Workload, shortened(wire.CauseOf(k.Error)))
		}
	}
	for _, o := range s.moves() {
		if o.Succeeded == 0 && o.Calls >= enoughTries {
			return fmt.Sprintf("give the operation %s what it needs to succeed, or leave it out; it fails with: %s", o.Name, shortened(wire.CauseOf(o.Error)))
		}
	}
	return ""
}

func (s *search) readAllMachines() string {
	unread := s.unread()
	return when(len(unread) > 0, "let a final check read %s: a server that no check reads can lose its data unnoticed", strings.Join(unread, " and "))
}

func (s *search) decideRuns() string {
	if s.account.Nodes != nil && s.Runs > 0 && s.Undecided() >= s.Runs { // the verdict has the details
		return "give the checks something to judge"
	}
	if n := s.account.Nodes; n != nil && s.Runs >= fewRuns && n.Messages == 0 && n.Alone == 0 {
		return "connect the library to env.Send or to a connection: no node has received a message"
	}
	why := s.workloads.Why // that of the first such run
	for _, n := range s.workloads.Allowed {
		if s.account.Nodes != nil && 2*n.Runs > s.Undecided() && n.Runs <= s.Undecided() {
			why = "most have left out " + n.Key
		}
	}
	return when(4*s.Undecided() > s.Runs, "the checks could not decide %d of %s: %s", s.Undecided(), plural.Of(s.Runs, "run"), why)
}

func (s *search) getAnswers() string {
	for _, k := range s.workloads.Kinds {
		if 2*k.Indeterminate > k.Total() && k.Total() >= enoughTries {
			return fmt.Sprintf("%d %% of the calls of %s have an unknown outcome, so the checks learn little from them: fix their errors, "+
				"or return workload.Rejected if a call certainly had no effect", 100*k.Indeterminate/k.Total(), k.Name)
		}
	}
	return ""
}

// fewRuns are too few to blame the harness for what they have not reached.
const fewRuns = 50

func (s *search) makeEnoughRuns() string {
	return when(s.Runs < fewRuns, "search longer: after only %s it is too early to say what the harness lacks", plural.Of(s.Runs, "run"))
}

func (s *search) reachAnnotation() string {
	for _, r := range s.tested.Readings {
		if r.Unreached() && !wire.IsGuessed(r.Pos) {
			return fmt.Sprintf("make the harness reach %s %s: an annotation that no run reaches guides nothing", r.Verb, r.Name)
		}
	}
	return ""
}

func (s *search) reachMuchCode() string {
	const manyEdges = 20 // one in so many
	t := s.tested
	if f := t.Next; f == nil || 2*t.Covered >= t.Edges && f.Edges*manyEdges < t.Edges {
		return ""
	}
	return s.reachFunction()
}

func (s *search) reachFunction() string {
	const leastEdges = 2 // a function without a branch is mostly an accessor
	f := s.tested.Next
	if f == nil || f.Edges < leastEdges {
		return ""
	}
	return fmt.Sprintf("%s %s (%s), whose %s never ran", s.style().RunMore, nameOf(*f), lineOf(f.Pos), plural.Of(f.Edges, "edge"))
}

// lineOf returns the name of a position's file, and its line.
func lineOf(pos string) string {
	return pos[strings.LastIndexByte(pos, '/')+1 : strings.LastIndexByte(pos, ':')]
}

// outlastTimer is for a timer that may well be one of the protocol. An hour is the limit of any outage.
func (s *search) outlastTimer() string {
	for _, t := range s.longTimers() {
		if t.Lasts >= s.account.OutageLimit && t.Lasts < wire.MaxOutage && !strings.HasPrefix(t.Func, "net/") {
			return fmt.Sprintf("shorten the timer of %s, or raise c.LongestOutage: every outage ends before the timer fires", timerText(t))
		}
	}
	return ""
}

func (s *search) annotate() string {
	return when(s.hasMachines() && !s.tested.Annotated && s.tested.Edges > 0,
		"annotate the servers' roles and phases of recovery, so that the search can inject faults in those states (ijongo suggest proposes annotations)")
}

func (s *search) finishSweep() string {
	return when(s.Sweep != nil && s.Sweep.Rest > 0, "search longer: the sweep is at %v, and the next search in this directory continues it", s.Sweep)
}

func (s *search) searchLonger() string {
	growing := s.LateFinds > 0
	if s.style().Shows(engine.KeptInputs) {
		growing = s.Growth != nil && s.Growth.Late > 0
	}
	return when(growing, "search longer: the last runs were still finding new coverage")
}

func (s *search) countCode() string {
	return when(s.Tested != nil && s.tested.Edges == 0,
		"name the code under test with -instrument, and keep it out of test files: otherwise ijongo cannot measure its coverage or make mutants of it")
}
