//go:build go1.27

package run

import (
	"os"
	"regexp"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// KnownBy returns a function that reports whether a pattern of -known accepts a failure, as it would if the failure
// ended its run. It returns nil if the pattern is empty or invalid, which the command reports.
func KnownBy(pattern string) func(*Failure) bool {
	class, err := wire.Which{Known: pattern}.Classes()
	if pattern == "" || err != nil {
		return nil
	}
	return func(f *Failure) bool {
		key := probe.ViolationKey(f.Check, f.State)
		return class(&wire.Outcome{Key: key, Check: f.Check, Text: "violated: " + key + "\n" + f.Text + "\n"}) == wire.Known
	}
}

// PassKnownAnnotations lets this process go on when it violates an annotation that [wire.EnvKnown]
// matches. It calls passed for each such violation.
func PassKnownAnnotations(passed func(*probe.Violation)) {
	pattern := os.Getenv(wire.EnvKnown)
	if pattern == "" {
		return
	}
	known, err := regexp.Compile(pattern)
	if err != nil {
		return // the command, or cluster.Fuzz, reports that
	}
	knownAnnotations.IsKnown = func(v *probe.Violation) bool {
		defer probe.Hide()() // the pools of package regexp would order the program's goroutines
		if !known.MatchString("violated: " + v.Oracle + "\npanic: " + v.Error()) {
			return false
		}
		passed(v)
		return true
	}
	probe.Run{}.Listen(&knownAnnotations)
}

var knownAnnotations probe.Listener
