//go:build go1.27

// Package run is the contract between the worker and what makes its runs: a request goes in, and an outcome comes out.
// An executor makes the runs of a cluster in other processes, and [Nodes] run in that of the worker.
package run

import (
	"encoding/json"
	"fmt"
	"os"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// ReadConfig returns what a campaign wants of this process. Outside a campaign it is zero.
func ReadConfig() (config wire.Config, err error) {
	if text, ok := os.LookupEnv(wire.EnvConfig); ok {
		if err := json.Unmarshal([]byte(text), &config); err != nil {
			return config, fmt.Errorf("%s: %v", wire.EnvConfig, err)
		}
	}
	return config, nil
}

// An Executor makes one run at a time. When Run returns, the feedback of the run is that of the
// calling process. An error is a fault of ijongo or of the host, never of the code under test.
type Executor interface {
	Run(*Request) (Outcome, error)
	// Read returns the scenario of an input, its machines and its values, without a run. It may return nil.
	Read(input []byte) *wire.Played
	// Config returns the configuration that the executor was made for.
	Config() wire.Config
	// Searcher returns the executor's own search. It has one only in mode search.
	Searcher() Searcher
	// CPU returns the time used by child processes that have not been reaped.
	CPU() time.Duration
}

// A Searcher is a search that decides during a run how the run goes on. The worker then makes no inputs, and
// only runs those of the corpus that the searcher does not adopt.
type Searcher interface {
	// Adopt offers an entry of the corpus. If it reports true, the entry is not run.
	Adopt(input []byte) bool
	// Describe adds to a report.
	Describe(*wire.Stats)
	// Crosses returns the crosses that nobody has written.
	Crosses() []wire.Cross
}

// A Request asks for one run.
type Request struct {
	wire.Request
	Drawn bool // the Searcher draws the input

	// Usual is the work of a usual run of the search, from which an executor derives a limit. It is 0
	// outside a search, and in its first runs.
	Usual float64
	// Reported has the checks for which the search has failed already, whatever its further runs show.
	Reported []string

	// Alive restarts the timeout of the run. An input that is not nil is now that of the run.
	Alive func(input []byte)
	// Update is like Alive, but the timeout goes on.
	Update func(input []byte)
	// Stopped says that a machine waits for a debugger, as Stop has asked.
	Stopped func(wire.Stopped)
}

// An Outcome is the result of one run.
type Outcome struct {
	Failure     *Failure
	Played      *wire.Played
	Timeline    []wire.Record   // if the request has Trace
	Unstable    string          // what differed when the executor repeated the run
	Passed      []Failure       // the known failures that it has gone past, one of each key
	Withdrawn   *Withdrawal     // it has ended with a failure that does not count
	LeftOut     string          // why the input, a stored scenario, was not run
	Unsimulated string          // what a machine has asked for in vain: a system call of C, or a variable of the host
	Workloads   *wire.Workloads // nil if the cluster has none

	// Of nodes:
	NoWork bool // no node has accepted a call, or one has given up as it may
	Waived bool // the harness has excused the nodes from checks that it has declared

	// In a search:
	Cost    wire.Cost     // the executor sets the limit, and the kind of a drawn run
	Overrun *Overrun      // it has passed that limit
	Account *wire.Account // its phases, calls and faults, and its comparison with a replay
	Traits  []wire.Trait  // each once; the next run may reuse the list
	Faults  *probe.Faults // likewise; nil for bytes
	Origin  uint64        // the seed of its scenario, which it shares with the runs that it varies

	// In a program with goals:
	Chronicle  *wire.Chronicle   // the next run may reuse it
	KeepAsBase func() trial.Base // valid until the next run; nil if no trial can repeat this one

	Mutants []probe.MutantUse // by number

	Steps, Idle uint64 // that a search has drawn and the run has taken; those without an effect

	// Of a drawn run:
	Input []byte // replays it
	Finds []Find // belong in the corpus
}

// A Failure is a check that does not hold.
type Failure struct {
	Check, State string      // group failures
	Former       string      // the key that earlier releases gave it, if that is another
	Text         string      // the details; the executor adds the check, and any traceback
	Facts        *wire.Facts // nil if only the text is known
}

// A Withdrawal is a failure that a correct system may have too.
type Withdrawal struct {
	Failure
	Class wire.Class
	Why   string // and what to change
}

// An Overrun is a run that has passed its limit of work.
type Overrun struct {
	Place string // what it was doing then, such as "during the faults"
	Cut   bool   // it has ended there, without its checks
}

// A Find is an input that reaches something new.
type Find struct {
	For   string // the state that it reaches, or what has made it
	Input []byte
}
