package repro

import "fmt"

// A RunNumber says which run of a search has failed. It is zero if that is not known, as for a stored scenario.
type RunNumber struct {
	Run    uint64 // among those of its worker, from 1; with one worker, the search with so many runs finds it again
	Worker int    `json:",omitempty"` // from 1; 0 if the search has only one
}

// String returns "run 7" or "run 7 of worker 2", or "" if the number is not known.
func (n RunNumber) String() string {
	switch {
	case n.Run == 0:
		return ""
	case n.Worker == 0:
		return fmt.Sprintf("run %d", n.Run)
	}
	return fmt.Sprintf("run %d of worker %d", n.Run, n.Worker)
}
