package progress

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Evaluations says of each annotated check whether some run has evaluated it. A key is the position and the name of a
// check, such as "log.go:12:2: always commitInLog".
type Evaluations map[string]bool

// Add adds those of another search.
func (e Evaluations) Add(more Evaluations) {
	for check, isEvaluated := range more {
		e[check] = e[check] || isEvaluated
	}
}

// Doubt returns why a search with these evaluations is inconclusive, or "".
func (e Evaluations) Doubt() string {
	missed := slices.DeleteFunc(slices.Sorted(maps.Keys(e)), func(check string) bool { return e[check] })
	if len(missed) == 0 {
		return ""
	}
	var others string
	if n := len(missed) - 1; n > 0 {
		others = ", nor " + plural.Of(n, "other check") + " that the summary lists"
	}
	return fmt.Sprintf("%s was never evaluated%s (search longer, or make the harness reach it; if a search may miss it, add \"; rare\" to it)",
		quote.Line(missed[0]), others)
}

// doubtChecks adds the doubts about checks that the user has declared or asked for, and that no run has made.
func doubtChecks(p *Progress, facts Facts) {
	doubtDraft(p, facts)
	if doubt := facts.Evaluations.Doubt(); doubt != "" {
		p.addUntested(doubt)
	}
	if p.Account == nil || facts.Near {
		return
	}
	if nodes := p.Account.Nodes; facts.SeeksRaces && nodes != nil && !nodes.Watched {
		p.addUntested("-race had nothing to watch: no goroutine of a node has run code outside the harness " +
			"(set c.Goroutines, and move the system out of test files and of files that import package nodes)")
	}
	for _, c := range p.Account.Checks {
		isCounted := c.Final || p.Account.Nodes != nil
		if isCounted && c.Runs == 0 && c.Name != wire.DecidedCheck {
			p.addUntested(fmt.Sprintf("the check %s had nothing to judge in any run (search longer; if that does not help, "+
				"see what the summary lists as excused or tolerated, and give the check something to compare or remove it)", strconv.Quote(c.Name)))
		}
	}
}
