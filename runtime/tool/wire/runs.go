//go:build go1.27

package wire

// Runs counts some runs of a search. A run that continues a snapshot is one run, and has reached all
// that the run of the snapshot had reached.
type Runs struct {
	All uint64

	// Reached has, by the name of each cover with the clause observe, the runs that have reached it.
	Reached map[string]uint64 `json:",omitempty"`
}
