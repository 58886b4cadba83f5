package summary

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// operations counts those of the workloads and the moves by their outcomes.
func (s *search) operations() {
	if s.account.Nodes != nil {
		s.requests()
		return
	}
	counts := Workloads(s.workloads)
	var failing, uncalled []string
	moves := s.moves()
	for _, o := range moves {
		if o.Calls == 0 {
			uncalled = append(uncalled, o.Name)
		} else if o.Succeeded == 0 {
			failing = append(failing, fmt.Sprintf("%s in %s, last with: %s", o.Name, plural.Of(o.Calls, "call"), shortened(wire.CauseOf(o.Error))))
		}
	}
	if calls, succeeded := wire.CountCalls(moves); calls > 0 {
		counts = append(counts, fmt.Sprintf("%s of %s, of which %d succeeded", plural.Of(calls, "call"), plural.Of(len(moves)-len(uncalled), "operation"), succeeded))
	}
	for i, text := range counts {
		s.say("operations", text, 2*(i/2), 3+i) // many workloads must leave room for the other rows
	}
	s.list(row{Label: "operations", Lead: "never succeeded: ", Items: failing, Sep: "; "}, 1, 4)
	s.list(row{Label: "operations", Lead: "not called yet: ", Items: uncalled}, 3)
}

// requests counts the operations of nodes.
func (s *search) requests() {
	var called, uncalled []string
	for _, r := range s.account.Nodes.Requests {
		text := fmt.Sprint(r.Name, " ", r.Called)
		if r.Answered+r.Rejected > 0 {
			text += fmt.Sprintf(" (%d answered%s)", r.Answered, when(r.Rejected > 0, ", %d rejected", r.Rejected))
		}
		if r.Called > 0 {
			called = append(called, text)
		} else {
			uncalled = append(uncalled, r.Name)
		}
	}
	s.list(row{Label: "operations", Items: called}, 0, 1, 4)
	s.list(row{Label: "operations", Lead: "not called yet: ", Items: uncalled}, 1)
}

// Workloads counts the operations of each workload by kind and outcome. w may be nil.
func Workloads(w *wire.Workloads) (lines []string) {
	if w == nil {
		return nil
	}
	var names []string
	for _, k := range w.Kinds {
		if !slices.Contains(names, k.Workload) {
			names, lines = append(names, k.Workload), append(lines, k.Workload+": "+w.Summary(k.Workload))
		}
	}
	return lines
}

// moves returns the calls of the harness's own moves. The steps of a workload are among its operations.
func (s *search) moves() []wire.Operation {
	return slices.DeleteFunc(slices.Clone(s.account.Calls), func(o wire.Operation) bool { return o.OfWorkload })
}

// ofFaults matches the errors that faults cause in any system. They would bury those that say something about this one.
var ofFaults = regexp.MustCompile(`(?i)timeout|timed out|deadline exceeded|^no answer within|EOF$|connection (refused|reset)|broken pipe|` +
	`no route to host|is unreachable|closed (network|idle) connection`)

// errors lists the causes of errors, the commonest first.
func (s *search) errors() {
	var own, usual []string
	for _, e := range s.account.Errors {
		text := fmt.Sprintf("%s (%d)", shortened(e.Cause), e.Count)
		if ofFaults.MatchString(e.Cause) {
			usual = append(usual, text)
		} else {
			own = append(own, text)
		}
	}
	s.list(row{Label: "errors", Items: own, Sep: "; "}, 0, 1, 4)
	s.list(row{Label: "errors", Lead: "network and timeouts: ", Items: usual, Sep: "; "}, 1, 6)
}

// shortened keeps one error from taking the room of the others.
func shortened(cause string) string { return quote.Cut(cause, 70) }
