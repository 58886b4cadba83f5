package campaign

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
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

// asideClasses are all classes, in the order in which reports list them.
var asideClasses = []wire.Class{wire.Known, wire.Unsought, wire.Dismissed, wire.Costly, wire.Excused, wire.Unexamined, wire.Cut}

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
	a.Runs += more.Runs
	if !added {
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
	s.tally.past.Count(verdict.Untold, true)
	s.setAside(a)
}

// show adds the counts to a report, class by class.
func (all *asides) show(p *Progress) {
	for i, a := range all.counts {
		p.Aside = append(p.Aside, Aside{a.Class, a.Key, a.Why, a.Runs, all.files[i]})
		if a.Class == wire.Unexamined {
			p.Unexamined += a.Runs
		}
	}
	slices.SortStableFunc(p.Aside, func(a, b Aside) int {
		return slices.Index(asideClasses, a.Class) - slices.Index(asideClasses, b.Class)
	})
}
