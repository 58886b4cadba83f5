//go:build go1.27

package control

// A Phase is a part of a run. The account of a search has the CPU time of each.
type Phase int

// The phases, in their order.
const (
	Starting   Phase = iota
	Acting           // from the first step on that does more than wait
	Recovering       // from the end of the faults on
	Viewing          // views are made, or what happens between two
	NumPhases
)
