//go:build go1.27

package nemesis

// Faults is a set of the kinds of fault and of lie that a harness can allow. Package nodes documents them.
type Faults uint

// The kinds of fault.
const (
	Losses Faults = 1 << iota
	Duplicates
	Reorderings
	Partitions
	Pauses
	Crashes
	Drift
	DiskErrors

	// Callbacks is always allowed. A harness asks for these faults at each callback.
	Callbacks

	Resets

	DefaultFaults = Drift<<1 - 1 | Resets
)

// The kinds of lie.
const (
	OffByOne Faults = 1 << (16 + iota)
	Zero
	Limit
	EarlierValue
	MissingPart
	DroppedElement
	RepeatedElement
	Silence
	Replays
	Forwarding
	Twins
	OtherAuthor
	Impersonation

	DefaultLies = Impersonation - OffByOne
	AllLies     = DefaultLies | Impersonation
)

// Name returns the name that a single kind has in package nodes.
func (f Faults) Name() string { return names[f] }

var names = map[Faults]string{
	Losses: "Loss", Duplicates: "Duplication", Reorderings: "Reordering", Partitions: "Partition",
	Pauses: "Pause", Crashes: "Crash", Drift: "Drift", DiskErrors: "DiskError", Resets: "Reset",

	OffByOne: "OffByOne", Zero: "Zero", Limit: "Limit", EarlierValue: "EarlierValue", MissingPart: "MissingPart",
	DroppedElement: "DroppedElement", RepeatedElement: "RepeatedElement", Silence: "Silence", Replays: "Replay",
	Forwarding: "Forwarding", Impersonation: "Impersonation",
}
