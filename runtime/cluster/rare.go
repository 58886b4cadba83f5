//go:build go1.27

package cluster

import (
	"slices"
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
	var usual []int
	for _, text := range a.Values {
		n, err := strconv.Atoi(text)
		if err != nil || a.Check == nil {
			return nil
		}
		usual = append(usual, n)
	}
	least, most := slices.Min(usual), slices.Max(usual)
	var candidates []string
	for _, n := range constants.NearLimits([]string{strings.ToLower(a.Name)}, func(constants.Limit) bool { return true }) {
		if least <= n && n <= most {
			candidates = append(candidates, strconv.Itoa(n))
		}
	}
	return constants.Select(constants.MostRare, candidates, a.Values, a.Check)
}
