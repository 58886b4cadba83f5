package run

import (
	"os"
	"regexp"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// EndsAtKnown turns [PassKnownAnnotations] off for the next runs. A known violation is then a failure that the
// engine sets aside.
var EndsAtKnown bool

// PassKnownAnnotations lets this process go on when it violates an annotation that [wire.EnvKnown]
// matches. It calls passed for each such violation.
func PassKnownAnnotations(passed func(*ijon.Violation)) {
	pattern := os.Getenv(wire.EnvKnown)
	if pattern == "" {
		return
	}
	known, err := regexp.Compile(pattern)
	if err != nil {
		return // the command, or cluster.Fuzz, reports that
	}
	ijon.Run{}.OnViolation(func(v *ijon.Violation) bool {
		defer ijon.Hide()() // the pools of package regexp would order the program's goroutines
		if EndsAtKnown || !known.MatchString("violated: "+v.Oracle+"\npanic: "+v.Error()) {
			return false
		}
		passed(v)
		return true
	})
}
