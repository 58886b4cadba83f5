//go:build go1.26

package cluster

import (
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/common/constants"
)

// rareValues returns the values from the servers' constants for the operation's argument with some index. Only
// a search needs them, so the processes of a run do not spend time on them.
func (m *Move) rareValues(i int) []string {
	if machine, _ := player.Machine(); machine >= 0 {
		return nil
	}
	if m.rare != nil {
		return m.rare(i)
	}
	return limitsWithin(m.args[i])
}

// limitsWithin returns the integers next to the servers' limits for an argument such as that of Between.
// They lie between its least and its greatest value, so the search keeps to the range that the harness has chosen.
func limitsWithin(a Arg) []string {
	least, most, ok := rangeOf(a.Values)
	if !ok || a.Check == nil {
		return nil
	}
	var candidates []string
	for _, n := range constants.NearLimits([]string{strings.ToLower(a.Name)}, func(constants.Limit) bool { return true }) {
		if least <= n && n <= most {
			candidates = append(candidates, strconv.Itoa(n))
		}
	}
	return constants.Select(constants.MostRare, candidates, a.Values, a.Check)
}

// rangeOf returns the least and the greatest of some values, and reports whether all are integers.
func rangeOf(values []string) (least, most int, ok bool) {
	for i, text := range values {
		n, err := strconv.Atoi(text)
		if err != nil {
			return 0, 0, false
		}
		if i == 0 || n < least {
			least = n
		}
		if i == 0 || n > most {
			most = n
		}
	}
	return least, most, true
}
