package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// checks names the checks, and the machines that each has read.
func (s *search) checks() {
	var reading, occasional, idle, others []string
	for _, c := range s.account.Checks {
		switch name, read := strconv.Quote(c.Name), s.readBy(c); {
		case c.Name == wire.DecidedCheck: // it only concludes the other checks of its workload
		case len(read) > 0:
			reading = append(reading, name+" reads "+strings.Join(read, " "))
		case c.Occasional:
			occasional = append(occasional, name+" in "+plural.Of(c.Runs, "run"))
		case c.Final && c.Runs == 0:
			others = append(others, name+" never ran")
		case s.account.Nodes != nil && c.Runs == 0:
			idle = append(idle, name)
		default:
			others = append(others, name)
		}
	}
	if s.account.Nodes != nil {
		others = append(others, "panics and hangs")
	} else if s.style().Shows(engine.OwnChecks) {
		others = append(others, "the harness's own, which ijongo cannot count", "panics and hangs")
	}
	if n := s.tested.Assertions; n > 0 {
		others = append(others, plural.Of(n, "annotation"))
	}
	all, lead := slices.Concat(reading, others), ""
	if unread := s.unread(); len(unread) > 0 {
		lead = fmt.Sprintf("no check reads %s; ", strings.Join(unread, " or "))
	}
	if len(all) == 0 && s.hasMachines() {
		s.say("checks", "none declared: a run fails on "+s.builtIn(), 0)
	}
	s.list(row{Label: "checks", Lead: lead, Items: all, Sep: "; "}, 0, 1, 3)
	s.list(row{Label: "checks", Lead: "applied: ", Items: occasional, Sep: "; "}, 0, 1, 2)
	s.list(row{Label: "checks", Lead: "nothing to judge: ", Items: idle, Sep: "; "}, 2)
	s.list(row{Label: "checks", Lead: "never evaluated: ", Items: s.tested.Vacuous}, 2)
}

// builtIn lists what fails a run without a declared check.
func (s *search) builtIn() string {
	const report = "a client's report"
	if len(s.account.BuiltIn) == 0 {
		return report
	}
	return strings.Join(s.account.BuiltIn, ", ") + " or " + report
}

// allowed counts what would have failed a run, or was not checked, and why.
func (s *search) allowed() {
	var items []string
	byRuns := func(a, b wire.Note) int { return cmp.Compare(b.Runs, a.Runs) }
	for _, n := range slices.SortedStableFunc(slices.Values(s.workloads.Allowed), byRuns) {
		items = append(items, fmt.Sprintf("%s (%s)", n.Key, plural.Of(n.Runs, "run")))
	}
	if v := s.workloads.Views; v != nil && len(v.Masks) > 0 {
		items = append(items, "the fields of "+plural.Of(len(v.Masks), "mask"))
	}
	label := "tolerated"
	if s.account.Nodes != nil {
		label = "excused"
	}
	s.list(row{Label: label, Items: items, Sep: "; "}, 0, 2, 5)
}

// readBy returns the machines from which a check has heard.
func (s *search) readBy(c wire.Check) []string {
	return ordered.Filter(s.account.Machines, c.Reads)
}

// unread returns the machines from which no check has heard. If that goes for all, it returns none: the checks
// may read their memory, or what they say.
func (s *search) unread() []string {
	unread := slices.Clone(s.account.Machines)
	for _, c := range s.account.Checks {
		unread = slices.DeleteFunc(unread, c.Reads)
	}
	if len(unread) == len(s.account.Machines) {
		return nil
	}
	return unread
}
