package campaign

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// An Aside counts the failing runs of one class and key that a search has not reported as failures, or
// the runs that have passed the limit of cost at one place.
type Aside struct {
	Class wire.Class
	Key   string
	Why   string `json:",omitempty"` // the first of them has its class, and what to change
	Runs  uint64
	File  string `json:",omitempty"` // the scenario or input of one of them, relative to the campaign directory
}

// asideWords say what has become of the runs of each class.
var asideWords = map[wire.Class]string{
	wire.Known:      "known",
	wire.Unsought:   "not sought",
	wire.Dismissed:  "dismissed",
	wire.Costly:     "overlong",
	wire.Cut:        "cut short",
	wire.Excused:    "not counted",
	wire.Unexamined: "not examined",
}

// Title returns the class in words.
func (a Aside) Title() string { return cmp.Or(asideWords[a.Class], string(a.Class)) }

// asides are the failing runs that a search has set aside.
type asides struct {
	counts wire.Asides
	files  []string // of the examples, with the indexes of counts
}

// aside returns the count of one failing run, which is its example.
func aside(class wire.Class, why string, o wire.Outcome) wire.Aside {
	return wire.Aside{Class: class, Key: o.Key, Why: why, Runs: 1, Example: &wire.Example{Outcome: o}}
}

// setAside counts failing runs, and keeps the first example of each class and key.
func (s *search) setAside(more wire.Aside) {
	a, added := s.aside.counts.Of(more.Class, more.Key)
	if a.Runs += more.Runs; !added {
		return
	}
	a.Why = more.Why
	s.aside.files = append(s.aside.files, s.keep(more))
	if more.Class == wire.Excused { // a search without a limit would never say so
		s.Logf("a run fails: %s, %s; the search goes on", quote.Line(more.Key), quote.Line(more.Why))
	}
}

// setAsideEnded is setAside for a run that a worker has reported as failing. It has told nothing else.
func (s *search) setAsideEnded(a wire.Aside) {
	s.tally.past.Silent++
	s.setAside(a)
}

// keep writes the example of a count as a failure that is not confirmed, and returns the file to replay.
func (s *search) keep(a wire.Aside) string {
	e := a.Example
	if e == nil {
		return ""
	}
	input := e.Input
	if e.Played != nil && e.Played.Scenario != "" {
		input = []byte(e.Played.Scenario)
	}
	f := s.triage.newFailure(e.Outcome, input)
	f.Name, f.Unconfirmed = s.keptName(a.Class, a.Key), true
	if a.Class == wire.Known && a.Why == "" { // the pattern that has matched it would let its replay pass
		s.passOnly(f, e.Before)
	}
	if a.Class == wire.Cut {
		f.CutCode = s.Code
	}
	s.fail(f.save(s.Folder.kept(), s.desc))
	return relative(s.Folder.Dir, cmp.Or(f.ScenarioPath(), f.inputPath()))
}

func (s *search) keptName(class wire.Class, key string) string {
	return nameOf(s.Folder.name+"\x00"+key, string(class)+" "+key)
}

// passOnly makes the replay of a failure go past some keys, and no others.
func (s *search) passOnly(f *Failure, keys []string) {
	var patterns []string
	for _, key := range keys {
		if !strings.Contains(f.Key, key) {
			patterns = append(patterns, regexp.QuoteMeta(key))
		}
	}
	f.Passes = strings.Join(patterns, "|")
	if scenario := repro.ScenarioOf(f.Input, s.desc); scenario != nil {
		scenario.Build.Known = f.Passes
		f.setInput(scenario.Format(), s.desc)
		f.Original = f.Input
	}
}

// show adds the counts to a report, class by class.
func (all *asides) show(p *Progress) {
	for i, a := range all.counts {
		p.Aside = append(p.Aside, Aside{a.Class, a.Key, a.Why, a.Runs, all.files[i]})
		if a.Class == wire.Unexamined {
			p.Unexamined += a.Runs
		}
	}
	order := []wire.Class{wire.Known, wire.Unsought, wire.Dismissed, wire.Costly, wire.Excused, wire.Unexamined, wire.Cut}
	slices.SortStableFunc(p.Aside, func(a, b Aside) int { return slices.Index(order, a.Class) - slices.Index(order, b.Class) })
}
