//go:build go1.27

// Package constants has the names and the limits that the build has found in the code of the servers,
// and selects those that suit an argument of an operation. They become its rare values (operation.Arg.Rare).
//
// A name that a server uses itself, such as that of a directory, may collide with a client's name. A
// size next to a limit may be handled by code that no usual size reaches.
package constants

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// MostRare bounds the rare values of one argument.
const MostRare = 24

// A Limit is an integer that bounds a size or a count. It is an alias, as generated code has to spell it.
type Limit = struct {
	Label string // in lower case: the name of the constant, or else of what is compared with it
	Value int
	Bytes bool // it bounds a number of bytes
}

// Found is what the build has found, the most promising first. Package probe sets it when it is
// initialized, and tests may change it.
var Found struct {
	Names  []string
	Limits []Limit
}

// Names returns the strings that could be names, the most promising first.
func Names() []string { return Found.Names }

// NearLimits returns the limits that suit an argument, each followed by the integers just above and below it.
// No integer comes twice. The limits whose labels have most of some words, in lower case, come first.
func NearLimits(words []string, suits func(Limit) bool) (near []int) {
	type candidate struct{ value, shared int }
	var candidates []candidate
	for _, limit := range Found.Limits {
		if suits(limit) {
			candidates = append(candidates, candidate{limit.Value, sharedWords(limit.Label, words)})
		}
	}
	slices.SortStableFunc(candidates, func(a, b candidate) int { return b.shared - a.shared })
	seen := map[int]bool{}
	for _, c := range candidates {
		for _, n := range [...]int{c.value, c.value + 1, c.value - 1} {
			if !seen[n] {
				near, seen[n] = append(near, n), true
			}
		}
	}
	return near
}

// sharedWords counts the words that a label has. Words of one or two letters would match by chance.
func sharedWords(label string, words []string) int {
	return ordered.Count(words, func(word string) bool { return len(word) > 2 && strings.Contains(label, word) })
}

// Select returns the first n candidates that check accepts, and that are not among the usual values.
func Select(n int, candidates, usual []string, check func(string) error) (rare []string) {
	for _, value := range candidates {
		if len(rare) == n {
			break
		}
		if !slices.Contains(usual, value) && check(value) == nil {
			rare = append(rare, value)
		}
	}
	return rare
}
