//go:build go1.27

package workload

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// writables are the objects that have accepted a write in the run, and so must accept another after the faults.
// They use no maps, because a map draws a random number, which would change the runs of stored scenarios.
type writables struct {
	all []*writable // in the order of their first successes
	gateways

	recovering bool // the first write after the faults has begun
	recovered  bool // the check of that write has passed

	// control repeats the latest write that has succeeded after the faults. Like the control of an experiment, it shows
	// whether a failed write is the fault of its object, or whether no write works any more.
	control          func() *op
	controlSucceeded bool // control has succeeded after another write has failed
}

// A writable is a key, a partition, an account, or the one collection of a workload.
type writable struct {
	name        string
	again       action   // writes to it once more
	latest      *op      // the latest successful write
	accepted    []*op    // the first success at each machine
	rewrittenAt []string // the machines that have accepted a write after the faults
	retired     bool     // the workload has stopped using it after a success
}

// gateways finds the machines that accept writes whoever leads, as in a system that forwards writes to its leader. Only
// such a gateway must accept writes again. Any other machine may rightly refuse them after losing the leadership.
type gateways struct {
	streak []string // the machines of the successes since the latest failure, without immediate repetitions
	proven []string // the machines that are known to be gateways
}

// leastStreak is the length at which a streak proves that its machines are gateways. Neither elections nor lucky
// choices of a shard's owner explain so many changes of the machine without a failure.
const leastStreak = 13

func (g *gateways) observe(write *op) {
	n := len(g.streak)
	switch {
	case !write.ok():
		g.streak = g.streak[:0]
	case n == 0 || g.streak[n-1] != write.machine:
		g.streak = append(g.streak, write.machine)
	}
	if len(g.streak) == leastStreak {
		for _, machine := range g.streak {
			if !slices.Contains(g.proven, machine) {
				g.proven = append(g.proven, machine)
			}
		}
		g.streak = g.streak[:0]
	}
}

// named returns the writable with a name, which it adds if there is none.
func (ws *writables) named(name string) *writable {
	for _, w := range slices.Backward(ws.all) {
		if w.name == name {
			return w
		}
	}
	w := &writable{name: name}
	ws.all = append(ws.all, w)
	return w
}

// acceptedAt returns the first success at a machine, or nil.
func (w *writable) acceptedAt(machine string) *op {
	for _, o := range w.accepted {
		if o.machine == machine {
			return o
		}
	}
	return nil
}

// note takes a write that has ended, the name of what it has written, and an action that writes the same again.
func (ws *writables) note(write *op, name string, again action) {
	if !ws.recovering {
		ws.observe(write)
	}
	if !write.ok() {
		return
	}
	w := ws.named(name)
	w.again = again
	w.latest = write
	if w.acceptedAt(write.machine) == nil {
		w.accepted = append(w.accepted, write)
	}
	if ws.recovering {
		w.rewrittenAt = append(w.rewrittenAt, write.machine)
		ws.control = func() *op { return again(write.route) }
	}
}

// finallyRewrites adds the check that all that was writable is writable again. In a cluster it follows all other
// final checks, because its writes would erase their evidence.
func (d *driver) finallyRewrites() {
	if d.finalWrite == nil {
		return
	}
	inCluster := d.inside != nil
	if !inCluster {
		d.finally(checkWrites, d.rewriteAll)
	} else if !d.inside.TurnsOff(checkWrites) {
		check := spec.Check{Name: checkWrites, Holds: d.patiently(checkWrites, d.rewriteAll)}
		d.inside.Rewrites = append(d.inside.Rewrites, check)
	}
}

// rewriteAll writes to every writable again. A failed write counts only if the control write succeeds. If no write
// succeeds any more, the cause is probably harmless: a bounded queue is full, or a final check has closed the client.
func (d *driver) rewriteAll() error {
	ws := &d.writables
	if !ws.recovered { // the first write after the faults has already failed, as a known failure
		return nil
	}
	err := checkEach(d.checker, ws.all, d.rewrite)
	if err == nil {
		return nil
	}
	// A failing check is retried. Once the control has succeeded, only the last attempt needs to repeat it.
	if ws.controlSucceeded && !d.lastAttempt() {
		return err
	}
	ws.controlSucceeded = ws.control().ok()
	if ws.controlSucceeded {
		return err
	}
	if run := d.run(); run != nil {
		run.Tolerate("no further writes, since none succeeds after the final checks")
	}
	return nil
}

// rewrite checks that w can be written again. Each gateway that has accepted a write to w must accept another. The other
// machines may refuse, and are tried only until one machine has accepted. A success adds its machine to w.rewrittenAt,
// because w.again calls [writables.note].
func (d *driver) rewrite(w *writable) error {
	if w.retired {
		return nil
	}
	var failed []*op
	err := checkEach(d.checker, d.machines(), func(machine string) error {
		earlier := w.acceptedAt(machine)
		isGateway := slices.Contains(d.writables.proven, machine)
		isDone := slices.Contains(w.rewrittenAt, machine)
		mustAccept := isGateway && earlier != nil && !isDone
		if !mustAccept && len(w.rewrittenAt) > 0 {
			return nil
		}
		o := w.again(route{d.checker, machine})
		if o.ok() {
			return nil
		}
		failed = append(failed, o)
		if mustAccept && !o.declined() {
			return conflictOf(machine+" no longer accepts a write that has succeeded before", earlier, o)
		}
		return nil
	})
	if err == nil && len(w.rewrittenAt) == 0 {
		return conflictOf("no machine accepts a write that has succeeded before", append(failed, w.latest)...)
	}
	return err
}
