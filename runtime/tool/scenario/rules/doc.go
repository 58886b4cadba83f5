//go:build go1.27

// Package rules turns the runs of a scenario into a [Verdict]: it fails, it is fixed, or it no longer applies. The
// ijongo command and plain go test both judge by these rules, so that they agree. Harnesses do not need the package.
//
// One failing run proves that a failure is there. One passing run proves nothing once the code has changed, because
// the same steps then make another run. So a scenario also runs with other seeds ([Verdict.TrySeeds]), and then with
// slightly changed steps, which each engine makes in its own way.
//
// # Steps without an effect
//
// A scenario passes only if each step has had an effect with some seed. These are the exceptions:
//
//   - A heal, start, release or resume may be needless.
//   - So may any step of a corpus entry.
//   - In a failure that is not shrunk, or of nodes and longer than 40 steps, steps are judged by their kind (wasted.go).
//   - A fault of a link or a disk has to meet a packet or a call only if its step says "was felt". But jitter and
//     "only 3rd packet" have to delay a packet if a person has written the scenario, which then has none of the lines
//     machines, ready, fails and watch.
//
// The effect "succeeded" is not recorded during a fault of a cluster, where success may be the bug.
package rules
