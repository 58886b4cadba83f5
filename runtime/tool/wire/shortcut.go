//go:build go1.27

package wire

import "time"

// DefaultSnapshotMemory is how many bytes the snapshots of a simulated cluster take at most, in
// each process of a campaign.
const DefaultSnapshotMemory = 1 << 30

// A Shortcut lets a simulated cluster continue a run from the snapshot of an earlier one that
// began alike. Without Cut and Recovery, the outcome is that of a run from the start.
type Shortcut struct {
	// Shared is how many steps later runs may share with this one, counting a step of which they
	// share only the cue. Snapshots are taken there.
	Shared int `json:",omitempty"`

	Cut    bool `json:",omitempty"` // the run ends at the cue of its last step, without the recovery
	Always bool `json:",omitempty"` // take a snapshot at each shared step, even where that does not pay

	// Recovery bounds the harness's time to recover, unless it is 0. A correct cluster may then fail.
	Recovery time.Duration `json:",omitempty"`
}

// A Digest tells apart two runs of a simulated cluster that have the same hash.
type Digest struct {
	Length int64  // in simulated nanoseconds
	Turns  uint64 // scheduling steps
	Output uint32 // the CRC-32 of all that the machines have printed
}

// MaxSnapshotProcesses is how many processes the snapshots of a worker have at most.
const MaxSnapshotProcesses = 512
