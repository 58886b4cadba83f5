package cause

import (
	"slices"
	"strings"
)

// NeedsLessThan reports whether c is known not to need a kind of move, a state or a setting that the stated
// cause needs. stated is in the words of [Cause.String]. A scenario that fails with less than before may be
// failing because of another bug.
func (c *Cause) NeedsLessThan(stated string) bool {
	has := needsIn(c.String())
	return c.Known() && slices.ContainsFunc(needsIn(stated), func(need string) bool { return !slices.Contains(has, need) })
}

// needsIn parses the words of a cause. It lists each kind of move, each kind again if it needs a state or a
// time, and the settings. It leaves out the names of states, because they change with the code.
func needsIn(text string) (needs []string) {
	moves, settings, ok := strings.Cut(text, withWords)
	if ok {
		needs = strings.Split(settings, ", ")
	}
	for move := range strings.SplitSeq(strings.TrimSuffix(moves, andNoFault), ThenWords) {
		if move == "" || move == noFault {
			continue
		}
		kind, _, atState := strings.Cut(move, " when ")
		kind, timed := strings.CutSuffix(kind, atTimes)
		needs = append(needs, kind)
		if atState || timed {
			needs = append(needs, kind+atTimes)
		}
	}
	return needs
}
