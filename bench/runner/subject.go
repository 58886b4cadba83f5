package runner

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Subject is a harness with its settings.
type Subject struct {
	Name     string
	Set      string // of subjects that a report sums up
	Build    Build
	Test     string   // the fuzz function
	Env      []string // NAME=VALUE, for the harness
	Settings []string // NAME=VALUE, as for -set
	Known    string   // as for -known: failed checks that do not end a run, so that they mask no bug
	Apart    string   // in the failures of a check that several bugs fail; see wire.Which
	Bugs     []Bug    // a campaign ends when it has found all

	// Control is the harness without the bugs, or nil. An input that violates the same check there is no find.
	Control *Build

	// ControlEnv turns the bugs off, if it is not nil. The control is then the same build, with it in place of Env.
	ControlEnv []string

	// Specialized is the subject in a simulator that was written for its library, or nil.
	Specialized *Subject
	// Shared is a subject that has other bugs beside this one's, or nil. One campaign on it then serves all of them.
	Shared *Subject
	// Aimed is the subject with a suspicion about its bug, or nil. That suspicion is its Goal.
	Aimed *Subject
	Goal  string
	// Refining is the CPU time, in seconds, of the searches for earlier wordings of the goal. Each campaign is charged it.
	Refining float64

	Plain  bool // go test -fuzz can search it
	Others bool // failures that are none of the bugs are recorded too; else the search skips them
	Bins   bool // the first hit of each bin of a covergroup is recorded
	Effort bool // a campaign goes on until its limit, and records what it has checked
}

// control returns the subject without its bugs, or nil.
func (s *Subject) control() *Subject {
	switch {
	case s.ControlEnv != nil:
		return &Subject{Name: s.Build.Name, Build: s.Build, Test: s.Test, Env: s.ControlEnv}
	case s.Control != nil:
		return &Subject{Name: s.Control.Name, Build: *s.Control, Test: s.Test, Env: s.Env}
	}
	return nil
}

// Has reports whether a record is of a campaign that has sought the subject's bugs.
func (s *Subject) Has(r *Record) bool {
	return r.Subject == s.Name || s.Shared != nil && r.Subject == s.Shared.Name
}

// A Build is the code of a subject.
type Build struct {
	Name       string // of its directory
	Dir        string
	With       []string // MODULE@VERSION
	Sidecars   []string // without any, those in Dir
	Further    []string // sidecars beside those
	Instrument []string // further packages
}

// A Bug is a kind of failure. Its patterns are regular expressions.
type Bug struct {
	Name     string
	Failure  string // the text of the failure
	Evidence string // a line of its timeline, or with (?s) several, where the text could have another cause
	Absent   string // no line at the end of its timeline, likewise

	// Env turns the subject's other bugs off, if it is not nil. A find has to replay with it.
	Env []string

	Change string // the rows of the cross of changes that it needs one of, or ""
	Stages string // the file of its stages, or ""
}

// which selects the failures that a worker reports.
func (s *Subject) which() wire.Which {
	if s.Others { // every failing run, since another bug may have the key of one that is sought
		return wire.Which{Known: s.Known, AllApart: true}
	}
	var patterns []string
	for _, b := range s.Bugs {
		patterns = append(patterns, b.Failure)
	}
	const nothing = `[^\s\S]`
	return wire.Which{Known: s.Known, Sought: cmp.Or(strings.Join(patterns, "|"), nothing), Apart: s.Apart, AllApart: s.Effort}
}

// Matches reports whether a run has the failure of the bug, whatever its cause.
func (b *Bug) Matches(o *wire.Outcome) bool {
	return o.Ending != wire.OK && regexp.MustCompile(b.Failure).MatchString(o.Text)
}

// lastLines is the end of a timeline.
const lastLines = 100

// notReplayed is the doubt about a replay that lacks the failure of the bug.
const notReplayed = "did not replay"

// Doubt says why a replay does not show the bug, or is empty if it does.
func (b *Bug) Doubt(o *wire.Outcome) string {
	has := func(lines []string, pattern string) bool {
		return regexp.MustCompile(pattern).MatchString(strings.Join(lines, "\n"))
	}
	switch {
	case !b.Matches(o):
		return notReplayed
	case b.Evidence != "" && !has(o.Timeline, b.Evidence):
		return "lacked its evidence"
	case b.Absent != "" && has(o.Timeline[max(0, len(o.Timeline)-lastLines):], b.Absent):
		return fmt.Sprintf("ended with %q", b.Absent)
	}
	return ""
}
