package wire

import "github.com/ijongo/ijongo/runtime/internal/common/defaults"

// The defaults on which the command acts. See [Description.Has].
const (
	FailingOperations  = string(defaults.FailingOperations)  // an operation of a workload that never succeeds is an error
	InconclusiveOutage = string(defaults.InconclusiveOutage) // a failure that an outage may explain makes a search inconclusive
	UndecidedSearches  = string(defaults.UndecidedSearches)  // a search in which no run is decided is inconclusive
	KnownCauses        = string(defaults.KnownCauses)        // a known scenario that fails with less than it states is an error
	RemovedChecks      = string(defaults.RemovedChecks)      // a scenario does not pass in a harness that has lost its clients and checks
	StatusVerdict      = string(defaults.StatusVerdict)      // ijongo status exits as the search did
	SameReplacements   = string(defaults.SameReplacements)   // replace lines that differ from the server's are an error
	WholeModules       = string(defaults.WholeModules)       // all packages of a server's module are counted
	PlainTests         = string(defaults.PlainTests)         // plain go test fails with a saved input that it cannot judge
	HarnessAnnotations = string(defaults.HarnessAnnotations) // test files are annotated, and a check without effect is an error
	Determinism        = string(defaults.Determinism)        // the code under a harness of events is made deterministic
	ShippedServers     = string(defaults.ShippedServers)     // a server is built as go build builds it in its own module
	StuckNodes         = string(defaults.StuckNodes)         // the loops of nodes count their iterations, and a known annotation ends their run
	Boundary           = string(defaults.Boundary)           // all dependencies of nodes are made deterministic, and fixed seeds stay fixed
)

// HasWith reports whether a target that requires a version of the runtime will have a default.
func HasWith(required, name string) bool { return defaults.Default(name).OnWith(required) }

// Has reports whether the target has a default. That depends on the version of the runtime that its
// go.mod requires. A target that an earlier release has built has none.
func (d *Description) Has(name string) bool {
	for _, has := range d.Defaults {
		if has == name {
			return true
		}
	}
	return false
}
