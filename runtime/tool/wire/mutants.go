//go:build go1.27

package wire

// A MutantReach is a run that has passed, and some of the mutants that it reaches. A search reports the
// first runs that reach each mutant, and fewer and fewer of the later ones.
type MutantReach struct {
	Input   []byte
	Work    uint64 // scheduling steps of a cluster, and 0 for other targets
	Mutants []ReachedMutant
}

// A ReachedMutant is one whose code a run has executed.
type ReachedMutant struct {
	Number  int
	Differs bool `json:",omitempty"` // it would have made a difference there
	Step    int  `json:",omitempty"` // of a scenario, whose cue was awaited when that first happened
}
