package replay

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// A Trial is a run that may continue from a snapshot.
type Trial struct {
	Input []byte
	wire.Shortcut
	Group int // trials of one group share a process, and so its snapshots
}
