package annot

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// hardware is what verbs and clauses are called in SystemVerilog.
var hardware = map[string]string{
	"covergroup": "group", "coverpoint": "point", "sequence": "seq", "transition": "trans",
	"iff": "if", "ignore_bins": "ignore", "illegal_bins": "never", "default": "other", "at_least": "atleast",
}

// didYouMean is the hint for an unknown word out of a list.
func didYouMean(word, kind string, candidates []string) string {
	list := kind + ": " + strings.Join(candidates, ", ")
	if n := hardware[word]; slices.Contains(candidates, n) {
		word = n
	}
	return spell.Hint(word, candidates) + list
}
