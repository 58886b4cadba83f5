//go:build go1.27

package probe

import "github.com/ijongo/ijongo/runtime/tool/afl"

// A tool of AFL++ is served before anything else of the program begins. Only
// an instrumented program is a target: this package is also in the mutator
// that afl-fuzz loads.
func init() {
	if counterSize == 1 && injected.Module != "" {
		afl.Start(afl.Program{Cov: covBytes(), First: CovBase, Counters: injected.Counters, Words: injected.Dictionary,
			Plain: !injected.Declares && !injected.annotated()})
	}
}
