//go:build go1.27 && ijongo_counts

package probe

// A Counter counts how often an edge was taken; it does not wrap in practice.
type Counter = uint32

// CovBase is the index in Cov of counter 0. The 16 KiB before and after
// the counters let a file be mapped over the whole pages in between without
// touching a neighbour.
const CovBase = 4096

// Counters returns no counters: those of this copy measure coverage and do not guide
// an engine.
func Counters() []byte { return nil }

const counterSize = 4 // bytes
