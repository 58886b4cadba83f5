package flake

import (
	"fmt"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Spot is a statement of the tested module, as run by goroutines with the same start
// function.
type Spot struct {
	Name    uint32 // a hash of the functions and the line
	Visits  uint32 // in a run
	Changed bool   // its function has
}

// A Hold delays the goroutine that makes a given visit to a spot.
type Hold struct {
	Spot, Visit uint32
	For         time.Duration // whole microseconds
}

// String is SPOT:VISIT:LENGTH.
func (h Hold) String() string {
	return fmt.Sprintf("%d:%d:%dus", h.Spot, h.Visit, h.For.Microseconds())
}

// A Recipe lists delays to inject in addition to those of the seed.
type Recipe []Hold

// maxDelays matches the simulator's, in _std/runtime/sim_spot.go.
const maxDelays = 8

// String is the holds, separated by commas.
func (r Recipe) String() string {
	return strings.Join(ordered.Map(r, Hold.String), ",")
}

// MarshalText is String, for JSON.
func (r Recipe) MarshalText() ([]byte, error) { return []byte(r.String()), nil }

// Set reads what String has written, for a flag.
func (r *Recipe) Set(text string) error {
	for item := range strings.SplitSeq(text, ",") {
		var h Hold
		_, err := fmt.Sscanf(item, "%d:%d:%dus", &h.Spot, &h.Visit, &h.For)
		if h.For *= time.Microsecond; err != nil || h.For < 0 || h.String() != item {
			return fmt.Errorf("%q is not like 3061920443:1:512us (copy it from the line after again:)", item)
		}
		*r = append(*r, h)
	}
	if len(*r) > maxDelays {
		return fmt.Errorf("%d delays (at most %d)", len(*r), maxDelays)
	}
	return nil
}
