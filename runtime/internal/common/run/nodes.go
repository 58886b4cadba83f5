//go:build go1.27

package run

import (
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Nodes is what the worker needs of a harness of nodes. Unlike a cluster, such a harness runs in the worker's own
// process. An input is either bytes or the text of a scenario.
type Nodes interface {
	// Run plays an input, and sets Failure and Workloads. The error is a mistake of the harness.
	Run(input []byte, o *Outcome) error
	// IsText reports whether an input is a scenario.
	IsText(input []byte) bool
	// Read converts an input to a scenario without running it. It also returns the input's settings, encoded as the
	// header of a byte input.
	Read(input []byte) (header []byte, p *wire.Played, err error)
	// Report completes the result of Read after the run of its input.
	Report(p *wire.Played)
	// RecoveryHasAsked reports whether the latest run has made a request in its recovery, the phase after the faults.
	RecoveryHasAsked() bool
	// Redraw draws a run that is based on the scenario in input, outside a search; see [wire.Request].Redraw.
	Redraw(input []byte, steps int, o *Outcome) error
	// Seek is like Redraw for a search for a goal; see [wire.Request].Seek.
	Seek(input []byte, goal string, o *Outcome) error
	// SetExperiment says how the next calls of Run differ from their input, or with nil that they do not.
	SetExperiment(x *wire.Experiment)
	// SetPatience applies [wire.Request].Patience to the input that Read has accepted.
	SetPatience(map[int]time.Duration)
	// KeepChronicles gives each further outcome a Chronicle. The result has to be called at the first hit of each bin.
	KeepChronicles() (noteBin func(bin uint32))
	// TakeAccount returns what the runs since its last call have tested.
	TakeAccount() *wire.Account

	// Only a search calls the methods below.

	// Adopt is like Run for an entry of the corpus, and lets the search learn from that run.
	Adopt(input []byte, o *Outcome) error
	// Draw is like Run for a run that the harness's own search chooses.
	Draw(o *Outcome) error
	// Drawn returns the scenario of the latest run, which must come from Draw, Redraw or Seek.
	Drawn() []byte
}
