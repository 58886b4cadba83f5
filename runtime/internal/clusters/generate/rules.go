//go:build go1.27

package generate

// A Rule is a set of ways in which a generator uses what earlier runs have shown. Each has a name, so that
// "-x without=NAME" can measure what it contributes.
type Rule uint

const (
	recipesRule     Rule = 1 << iota // an operation follows the requests after which it has succeeded
	examplesRule                     // arguments vary those of a request that has succeeded
	valuesRule                       // untried and successful values are preferred
	readersRule                      // an operation that only reads gets less effort
	balanceRule                      // operations get equal numbers of successes, and not of requests
	annotationsRule                  // operations that reach annotations are preferred
	removersRule                     // results, and not only names, tell which operations remove their object
	expiriesRule                     // delays and calls wait for a timer that a request has set
	untouchedRule                    // no fault is drawn for a disk or a link that has never been used
	leanRule                         // most runs have little load and short waits
	shortRule                        // most runs of a costly cluster are short, and begin at a snapshot
	checksRule                       // a run that has reached something new gets all checks
	neighborsRule                    // most episodes are edits of one that has reached a bin next to a hole
	leversRule                       // an edit is preferred if it has moved the point in which the hole differs

	// feedbackRules are those that a blind generator lacks.
	feedbackRules = removersRule - 1
)

// RuleNames has the name of each rule, by the number of its bit.
var RuleNames = []string{
	"recipes", "examples", "values", "readers", "balance", "annotations",
	"removers", "expiries", "untouched", "lean", "short", "checks", "neighbors", "levers",
}

func (g *Generator) uses(r Rule) bool { return g.Without&r == 0 }
