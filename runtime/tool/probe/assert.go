//go:build go1.27

package probe

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync/atomic"
)

// Details are those of an assertion of the Antithesis SDK.
type Details = map[string]any

// Assert is [Always] for an assertion of the Antithesis SDK. Programs are written to go on after
// one that fails, and their tests provoke some. So it fails the run only under an engine, and
// not if it is about an error that a simulator has injected.
func Assert(id ID, ok bool, details Details) {
	if raceEnabled {
		defer Hide()()
	}
	if ok {
		Always(id, true)
	} else {
		assertionFailed(id, propertyBin[id]+1, details)
	}
}

// AssertNear is [Assert] for a condition that is at some distance from being false.
func AssertNear(id ID, distance uint64, details Details) {
	if raceEnabled {
		defer Hide()()
	}
	if distance != 0 {
		AlwaysNear(id, distance)
	} else {
		Assert(id, false, details)
	}
}

// AssertUnreachable is like [Assert] for [Unreachable].
func AssertUnreachable(id ID, details Details) {
	if raceEnabled {
		defer Hide()()
	}
	visit(VisitPlace, id, 0, 0)
	assertionFailed(id, propertyBin[id], details)
}

// Unmet returns the distance from a conjunction of which n conditions are not met.
func Unmet(n int) uint64 {
	if n == 0 {
		return 0
	}
	return uint64(n-1)*Conjunct + NoMargin
}

// warned is whether a failure of each assertion has been printed.
var warned [maxIDs]atomic.Bool

func assertionFailed(id ID, bin uint32, details Details) {
	a := describe(id)
	v := &Violation{Oracle: string(a.Verb) + " " + a.Name, Pos: a.Pos, Detail: formatDetails(details)}
	if world != nil && world.Injected(details) {
		if Tracing() {
			tracef("    ijon %s: tolerated, the error was injected: %s", v.Oracle, v.Detail)
		}
		return
	}
	if counting {
		hitBin(bin)
	}
	if on {
		fail(v)
	}
	if warned[id].CompareAndSwap(false, true) {
		fmt.Fprintln(os.Stderr, v.Error())
	}
}

// formatDetails returns one line. Like the SDK it calls no String method, which might take
// a lock that the caller holds.
func formatDetails(details Details) string {
	const longest = 200 // of a value; some are stack traces
	var list []string
	for key, value := range details {
		if err, ok := value.(error); ok {
			value = fmt.Sprint(err) // which survives a nil pointer
		}
		text, err := json.Marshal(value)
		if err != nil {
			text = fmt.Appendf(nil, "(%T)", value)
		}
		list = append(list, fmt.Sprintf("%s=%.*s", key, longest, text))
	}
	slices.Sort(list)
	return strings.Join(list, " ")
}
