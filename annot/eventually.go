package annot

import (
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Implication reports whether v is part of a bounded implication: its antecedent, its consequent,
// or a waiver. Those of one NAME are one annotation, in whatever packages they are.
func (v Verb) Implication() bool { return v == Eventually || v == Fulfill || v == Waive }

// longestWithin keeps sums of simulated times far from overflowing.
const longestWithin = 24 * time.Hour

// within parses the clause within DURATION.
func (p *parser) within(c *clauseRule, rest segment) time.Duration {
	s := trim(p.src, rest.span)
	d, err := time.ParseDuration(p.text(s))
	switch {
	case err != nil:
		p.errorf(s.lo, "write "+c.form+", such as 2s or 1m30s", "clause within needs a duration")
	case d <= 0 || d > longestWithin:
		p.errorf(s.lo, "write the time that the consequent may take", "clause within needs a duration above 0 and up to 24h, found %s", p.text(s))
	}
	return d
}

// survives parses the clause survives partition|crash.
func (p *parser) survives(c *clauseRule, rest segment) probe.Survival {
	s := trim(p.src, rest.span)
	what := probe.Survival(p.text(s))
	if what != probe.SurvivesPartition && what != probe.SurvivesCrash {
		p.errorf(s.lo, "write "+c.form+"; crash includes partition", "clause survives needs partition or crash")
	}
	return what
}
