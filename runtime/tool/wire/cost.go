//go:build go1.27

package wire

import "time"

const (
	// DefaultCostLimit is how many times the usual turns a run of a cluster may take in a search.
	DefaultCostLimit = 10

	// CostlyTurns are those of a run that takes a second or so. No limit of cost is lower.
	CostlyTurns = 200_000
)

// A Cost is what a run of a cluster has cost its search.
type Cost struct {
	Kind  string `json:",omitempty"` // of the run, as in Account.Kinds
	CPU   time.Duration
	Turns uint64
	Limit uint64 `json:",omitempty"` // in turns; 0 if the run had none
}
