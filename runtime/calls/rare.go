//go:build go1.27

package calls

import (
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/common/constants"
)

// This file has the rare values of arguments, which come from the constants of the servers' code.

// The highest limits that are tried, so that a call stays cheap.
const (
	longestName    = 1 << 16
	longestPayload = 2 << 20
	highestCount   = 10000 // a server may make as many objects
)

// nameLengths is how many of the rare values of a name are long names. They are next to two limits.
const nameLengths = 6

// transporting has the words for what holds a payload. Its limit is often the only one that the payload has.
var transporting = vocabulary{"request", "message", "msg", "entry", "record"}

// rareValues returns those of an operation's argument with some index. Its usual values tell whether it is a name,
// a payload, a size or a count. It has none if the harness has given it its values, as those may be all that
// the harness allows.
func (c *catalog) rareValues(m *op, arg int) []string {
	a := m.args[arg]
	if a.Check == nil || slices.Contains(m.given, a.Name) {
		return nil
	}
	words := c.wordsOf(nameAfterDot(a.Name))
	accepted := func(n int, candidates []string) []string { return constants.Select(n, candidates, a.Values, a.Check) }
	switch {
	case slices.Contains(a.Values, names[0]):
		lengths := accepted(nameLengths, nearLimits("x*", union(words, "name", "key"), true, longestName))
		return append(accepted(constants.MostRare-len(lengths), constants.Names()), lengths...)
	case slices.Contains(a.Values, longPayload):
		return accepted(constants.MostRare, nearLimits("x*", union(union(words, carrying...), transporting...), true, longestPayload))
	case slices.Contains(a.Values, largeSize):
		return accepted(constants.MostRare, nearLimits("", words, true, longestPayload))
	case slices.Contains(a.Values, largeNumber):
		return accepted(constants.MostRare, nearLimits("", words, false, highestCount))
	}
	return nil
}

// nearLimits returns the integers next to the limits of bytes or of counts up to some value, each after a prefix.
func nearLimits(prefix string, words []string, bytes bool, most int) (values []string) {
	suits := func(limit constants.Limit) bool { return limit.Bytes == bytes && limit.Value <= most }
	for _, n := range constants.NearLimits(words, suits) {
		values = append(values, prefix+strconv.Itoa(n))
	}
	return values
}
