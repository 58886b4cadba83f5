//go:build go1.27

package wire

import (
	"slices"
	"strings"
)

// EnvCalls names the environment variable with the [Calls] of a harness of nodes.
const EnvCalls = "IJONGO_CALLS"

// Calls has the names of the methods of nodes.Env to which the code of a fuzz function refers. A run cannot tell them:
// a correct node never calls Violated, and a broken one may never get to Decide.
type Calls []string

// ParseCalls reads the result of [Calls.String].
func ParseCalls(text string) Calls { return strings.Fields(text) }

func (c Calls) String() string { return strings.Join(c, " ") }

// Has reports whether the code refers to a method.
func (c Calls) Has(method string) bool { return slices.Contains(c, method) }

// ReportResults reports whether the nodes are meant to say what they have decided, answered or streamed.
func (c Calls) ReportResults() bool {
	return slices.ContainsFunc([]string{"Decide", "Agree", "Answer", "Wrote", "Read", "Stream"}, c.Has)
}
