//go:build go1.27

package rules

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Unrecorded returns the variables that a failure was found with, and whose values are not recorded. Env has
// NAME=VALUE, or NAME alone. Such a variable may have another value now, or none, so a pass proves nothing.
func Unrecorded(env []string) []string {
	return ordered.Filter(env, func(v string) bool { return !strings.Contains(v, "=") })
}

// WhyUnrecorded says why a pass proves nothing if env has [Unrecorded] variables. Otherwise it returns "".
func WhyUnrecorded(env []string) string {
	names := Unrecorded(env)
	if names == nil {
		return ""
	}
	return fmt.Sprintf("no run fails, but the failure was found with $%s, whose value is not recorded "+
		"(write env %s=VALUE; if the value is secret and all replays get it, delete env %[2]s)", strings.Join(names, " and $"), names[0])
}
