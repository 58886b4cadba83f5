package run

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// Nodes is a harness of nodes. Its runs are in the engine's process.
// An input is bytes or the text of a scenario.
type Nodes interface {
	// Run plays an input, and sets Failure and Workloads. The error is a mistake of the harness.
	Run(input []byte, o *Outcome) error
	// IsText reports whether an input is a scenario.
	IsText(input []byte) bool
	// Read returns the scenario of an input, and the header of a byte input with its settings. It makes no run.
	Read(input []byte) (header []byte, p *wire.Played, err error)
	// Report completes the result of Read after the run of its input.
	Report(p *wire.Played)
	// RecoveryHasAsked reports whether the latest run has got as far as a request of its recovery.
	RecoveryHasAsked() bool
	// Redraw is like Draw outside a search; see [wire.Request].Redraw.
	Redraw(input []byte, steps int, o *Outcome) error
	// TakeAccount returns what the runs since its last call have tested.
	TakeAccount() *wire.Account

	// BeginSearch comes before the following methods. The draft of a drawn run grows in the shared memory.
	BeginSearch(wire.Config, *wire.Shared)
	// LeavesOut says why the search must not run an entry of its corpus, or returns "".
	LeavesOut(input []byte) (why string, err error)
	// Hash identifies what the nodes have done in the latest run, and when.
	Hash() uint64
	// Adopt is like Run for any other entry, from which the search learns.
	Adopt(input []byte, o *Outcome) error
	// Draw is like Run for a run that the harness's own search chooses.
	Draw(o *Outcome) error
	// Drawn returns the scenario of that run.
	Drawn() []byte
	// Steering returns what the search has reached and tried.
	Steering() *wire.Steering
}
