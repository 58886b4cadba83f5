//go:build go1.27

package ijon

import "github.com/ijongo/ijongo/runtime/tool/probe"

// Tracing reports whether [Logf] has any effect, so that a harness can skip formatting.
func Tracing() bool { return probe.Tracing() }

// Logf adds a line to the timeline. In a run of nodes it is only text. For a harness with its own events,
// ijongo explain draws these forms as machines and messages:
//
//	3->1 MsgApp Term:2            a message from 3 arrives at 1
//	lost 3->1 MsgApp Term:2       or never does
//	node 1: Follower, leader 3    what 1 believes from now on
//	node 1 restarts               what it does
func Logf(format string, args ...any) { probe.Logf(format, args...) }

// ViolatedIn names the check that the harness is about to fail, so that failures are grouped by what went wrong and
// not by where it was noticed. Call it before t.Fatalf. Only the first call in a run counts.
//
// The state tells apart different ways of violating one check, and may be empty. It should be one of a few
// descriptions, such as "in a joint configuration", without terms, indexes or other values that vary between runs.
// A search reports at most sixteen states of a check.
func ViolatedIn(check, state string) { probe.ViolatedIn(check, state) }

// ViolationKey returns the key by which the violations of a check in a state are grouped.
func ViolationKey(check, state string) string { return probe.ViolationKey(check, state) }

// Offer publishes a value under a name, replacing any earlier one. A file that a sidecar adds to the system under test
// uses it to expose what is unexported, and the harness fetches it with [Offered]. Neither imports the other, so the
// harness also builds without that file.
func Offer(name string, v any) { probe.Offer(name, v) }

// Offered returns the value that was published under the name, or nil, as in a build that is not instrumented.
func Offered(name string) any { return probe.Offered(name) }
