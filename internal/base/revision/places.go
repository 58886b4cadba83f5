package revision

import (
	"regexp"
	"strings"
)

// Difference begins the name of the annotation that tells an old condition from the new one. Only a build that
// knows the revision has it.
const Difference = "old and new differ in "

var (
	numberedPlace = regexp.MustCompile(`^(?:(\S+)#\d+|(\S+):(?:change in |` + Difference + `)([^\s,]+)(?:, line \d+)?)$`)
	namedPlace    = regexp.MustCompile(`^[^\s.]+\.(\S+): `)
)

// NumberedPlace returns the function, with its import path, of a state such as example.com/kv.open#2. Such a name
// has a meaning only together with a change or an aim. For other states it returns "".
func NumberedPlace(state string) string {
	m := numberedPlace.FindStringSubmatch(state)
	if m == nil {
		return ""
	}
	return strings.TrimSuffix(m[1]+m[2]+"."+m[3], ".")
}

// NamedPlace returns the function, without its package, of a state such as "kv.open: n++", which any build can find.
// For other states it returns "".
func NamedPlace(state string) string {
	if m := namedPlace.FindStringSubmatch(state); m != nil {
		return m[1]
	}
	return ""
}
