package revision

import (
	"regexp"
	"strings"
)

// Difference begins the name of the annotation that is hit when a changed condition has another result than the old
// condition. Only a build that knows the old revision has this annotation.
const Difference = "old and new differ in "

// One of these may follow the place in the name of a block's probe. The rest of the name then says why the block is open
// if no run has hit the probe.
const (
	Unreached = "; if never hit: " // for a probe that needs more than that its line runs
	Unseen    = "; never hit: "    // for a change that has no place for a probe
)

var (
	// numberedPlace matches PATH.FUNC#2, "PATH:change in FUNC" and "PATH:old and new differ in FUNC".
	// The last two forms may end with ", line 7".
	numberedPlace = regexp.MustCompile(`^(?:(\S+)#\d+|(\S+):(?:change in |` + Difference + `)([^\s,]+)(?:, line \d+)?)$`)

	// namedPlace matches the start of "PACKAGE.FUNC: CODE".
	namedPlace = regexp.MustCompile(`^[^\s.]+\.(\S+): `)
)

// NumberedPlace returns the function, with its import path, of a state such as example.com/kv.open#2. Such a name
// has a meaning only in a build with -changed or -aim. For other states it returns "".
func NumberedPlace(state string) string {
	m := numberedPlace.FindStringSubmatch(state)
	if m == nil {
		return ""
	}
	function := m[1]
	if function == "" { // the path and the function are given separately
		return strings.TrimSuffix(m[2]+"."+m[3], ".")
	}
	return function
}

// NamedPlace returns the function, without its package, of a state such as "kv.open: n++", which any build can find.
// For other states it returns "".
func NamedPlace(state string) string {
	if m := namedPlace.FindStringSubmatch(state); m != nil {
		return m[1]
	}
	return ""
}
