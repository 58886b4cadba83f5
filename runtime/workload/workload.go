//go:build go1.27

package workload

import (
	"cmp"
	"errors"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Cluster is what a workload is attached to: a *cluster.Cluster.
type Cluster interface {
	Machines() []string
	Now() time.Duration
	Client(do func())
	Finally(name string, holds func() error)
	Violated(name, format string, args ...any)
}

// Options are the settings that all workloads have. The zero value suits most systems.
type Options struct {
	// Machines are the servers to which operations are sent. The default is all. If the client library
	// picks the server, give one name that stands for them, such as "etcd".
	Machines []string

	// Writers and Readers are the numbers of concurrent clients. The default is 2 of each.
	// A queue's readers dequeue. [Lock] and [Convergence] have only writers.
	Writers, Readers int

	// NoReaders leaves out the readers, so that nothing is read until the faults are over. Readers must be 0.
	NoReaders bool

	// OnlySteps lets the clients do nothing but the steps of the scenario, until the final checks. A
	// failure then shrinks to the operations that matter. Runs have far fewer operations, which suits
	// bugs that need a certain order, but not bugs that need load.
	OnlySteps bool

	// Pause is added to the short pause that a cluster makes between a client's operations.
	Pause time.Duration

	// Timeout is how long a client waits for an operation. After that the outcome is
	// indeterminate, and the function keeps running. The default is 5 seconds.
	Timeout time.Duration

	// Progress, if not 0, is how long writes or reads may all fail while a majority of Machines is up
	// and connected. The package documentation has the details.
	Progress time.Duration

	// Budget bounds the work of the checks in one run, in comparisons. The default is 20 million.
	Budget int

	// MustDecide fails a run whose check is not decided.
	MustDecide bool
}

func (o Options) withDefaults() Options {
	o.Writers = cmp.Or(o.Writers, 2)
	o.Readers = cmp.Or(o.Readers, 2)
	o.Budget = cmp.Or(o.Budget, 20_000_000)
	o.Timeout = cmp.Or(o.Timeout, 5*time.Second)
	if o.NoReaders {
		o.Readers = 0
	}
	return o
}

// ErrRejected is the error of an operation that certainly has no effect.
var ErrRejected = errors.New("rejected")

// Rejected marks err as the error of an operation that certainly has no effect, such as a
// request to a server that is not the leader. The result has the text of err, and
// matches both it and [ErrRejected]. Rejected(nil) is nil.
func Rejected(err error) error {
	if err == nil {
		return nil
	}
	return rejection{err}
}

type rejection struct{ error }

func (r rejection) Unwrap() error        { return r.error }
func (r rejection) Is(target error) bool { return target == ErrRejected }

// The names of the checks, by which failures are grouped and -known selects them.
const (
	checkWrites    = "writes succeed after the faults"
	checkDecided   = wire.DecidedCheck
	checkWritten   = "only what was written is read"
	checkOnce      = "no value appears twice"
	checkFresh     = "reads never go back"
	checkDurable   = "what was written is there"
	checkOrder     = "all reads agree on the order"
	checkRealTime  = "values keep the order of their writes"
	checkLinear    = "the history is linearizable"
	checkTotal     = "the total of all accounts is constant"
	checkOverdraft = "no account is overdrawn"
	checkBalance   = "balances follow from the transfers"
	checkDelivered = "every value is delivered"
	checkExclusive = "the lock has one holder"
	checkTokens    = "fencing tokens increase"
	checkOwnWrites = "a session reads its writes"
	checkMonotonic = "a session's reads never go back"
	checkUnique    = "ids are unique"
	checkRising    = "ids increase"
	checkLeader    = "there is one leader at a time"
	checkTerm      = "a term has one leader"
	checkElected   = "a leader is elected"
	checkConverged = "all replicas converge"
)
