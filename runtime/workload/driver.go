//go:build go1.27

package workload

import (
	"fmt"
	"math/rand"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// Tests replace these.
var (
	printLine = fmt.Println
	intn      = rand.Intn
	sleep     = time.Sleep
)

// A driver is what all workloads share: it records the operations of their clients.
type driver struct {
	Options
	cluster Cluster
	inside  *spec.Spec // nil unless it is a *cluster.Cluster
	name    string
	steady  bool // its checks need clients that keep their pace; see addClient

	checker  *client // makes the operations of the final checks
	sessions *int    // that have begun

	ops, values int
	clock       int64
	busy        int // clients that are in an operation
	writables   writables
	verdict
	progress
}

// A route is a client, and the machine that it asks.
type route struct {
	*client
	machine string
}

// An action makes one operation, and checks its result.
type action func(at route) *op

func newDriver(c Cluster, name string, o Options) *driver {
	d := &driver{Options: o.withDefaults(), cluster: c, name: name, checker: new(client), sessions: new(int)}
	d.require(o.Writers >= 0 && o.Readers >= 0 && o.Pause >= 0 && o.Timeout >= 0 && o.Progress >= 0 && o.Budget >= 0,
		"an option is negative (write 0 for the default)")
	d.require(!o.NoReaders || o.Readers == 0, "both Readers and NoReaders are set (leave out one)")
	if c, ok := c.(*cluster.Cluster); ok {
		d.inside, _ = spec.Access(c)
		d.sessions, d.inside.Workloads = &d.inside.Sessions, true
	}
	_, hasSteps := c.(declarer)
	d.require(hasSteps || !o.OnlySteps, "OnlySteps is set, but the cluster has no steps (attach it to a *cluster.Cluster)")
	d.require(d.inside != nil || o.Progress == 0, "Progress is set, but the cluster does not report its faults (attach it to a *cluster.Cluster)")
	if o.Progress > 0 && c.(*cluster.Cluster).Choose(progressSetting, "on", "off") == "off" {
		d.Progress = 0
	}
	if d.Progress > 0 {
		d.demandProgress()
	}
	return d
}

// addClient adds a client to the cluster. A steady one keeps its pace if a scenario has the line
// "clients near steps".
func (d *driver) addClient(do func(), steady bool) {
	if !steady && d.inside != nil {
		d.inside.Paced = append(d.inside.Paced, len(d.inside.Clients))
	}
	d.cluster.Client(do)
}

// run returns the one in progress, or nil outside the simulator.
func (d *driver) run() spec.Run {
	if d.inside == nil {
		return nil
	}
	return d.inside.Run
}

// require panics if the harness has described the workload wrongly.
func (d *driver) require(holds bool, mistake string) {
	if !holds {
		panic("workload." + d.name + ": " + mistake)
	}
}

// machines is called during the run, since a harness may add machines after the workload.
func (d *driver) machines() []string {
	if len(d.Machines) > 0 {
		return d.Machines
	}
	return d.cluster.Machines()
}

func (d *driver) newValue() string {
	if d.values++; d.values == 1 && d.inside != nil {
		d.inside.ValueMakers++
	}
	return fmt.Sprint("v", d.values)
}

func (d *driver) begin(at route, what string) *op {
	d.ops++
	d.clock++
	return &op{number: d.ops, what: what, route: at, session: d.sessionOf(at.client), began: d.cluster.Now(), call: d.clock, ack: never}
}

// perform calls f, which returns its result for people, and reports whether it has
// succeeded. If not, f may still be running.
func (d *driver) perform(o *op, f func() (string, error)) bool {
	var result string
	invocation, request := player.Invoke(o.what, o.machine), player.BeginRequest(o.kind(), o.machine)
	done, timer := make(chan error, 1), time.NewTimer(o.demand.timeout(d.Timeout))
	o.client.timer = timer
	defer timer.Stop()
	go func() {
		var err error
		caller := enterSession(o.session)
		result, err = f()
		if leaveSession(caller); err == nil && o.demand != nil && !o.incidental {
			o.demand.met = d.cluster.Now() // even after the timeout
		}
		done <- err
	}()
	select {
	case o.err = <-done:
	case <-timer.C:
		o.err, o.client.session = fmt.Errorf("no answer within %v", d.waited(o)), 0
	}
	o.client.timer = nil
	if o.ended = d.cluster.Now(); o.err == nil {
		d.clock++
		o.result, o.ack = result, d.clock
		request.Answer()
	}
	printLine(o)
	d.count(o)
	invocation.Complete(o.outcome())
	return o.ok()
}

// attempt is perform for an operation that returns only an error.
func (d *driver) attempt(o *op, f func() error) bool {
	return d.perform(o, func() (string, error) { return "", f() })
}

// waited returns the timeout of an operation, which a demand may have cut short.
func (d *driver) waited(o *op) time.Duration {
	if o.demand == nil {
		return d.Timeout
	}
	return (d.cluster.Now() - o.began).Round(time.Millisecond)
}

// anywhere acts at one machine, and then at the next while they reject it.
func (d *driver) anywhere(c *client, do action) (last *op) {
	machines := d.machines()
	first := d.firstMachine(c, len(machines))
	for i := range machines {
		c.asked = (first + i) % len(machines)
		if last = do(route{c, machines[c.asked]}); !last.rejected() {
			c.redirected = last.ok() && (c.redirected || i > 0)
			break
		}
	}
	return last
}

// firstMachine returns the index of the machine at which a client begins an operation. With sticky routing that
// is mostly the one to which rejections have led it. It still asks the others, since one may wrongly answer too.
func (d *driver) firstMachine(c *client, machines int) int {
	const othersOneIn = 8
	if run := d.run(); c.redirected && run != nil && run.Sticky() && intn(othersOneIn) > 0 {
		return c.asked
	}
	return intn(machines)
}

// grace is how long a final check is retried even if earlier checks have used up the time
// to recover. Its first requests may meet an election, or a pooled connection that is broken.
const grace = 3 * time.Second

// finally adds a check that waits for the last operations of the clients.
func (d *driver) finally(name string, holds func() error) {
	d.cluster.Finally(name, d.patiently(name, holds))
}

func (d *driver) patiently(check string, holds func() error) func() error {
	var until time.Duration
	isKnown := func(err error) bool { return d.inside != nil && d.inside.IsKnown(check+": "+err.Error()) }
	return func() error {
		d.checker.isKnown = isKnown
		for d.busy > 0 {
			sleep(10 * time.Millisecond)
		}
		if until == 0 {
			until = d.cluster.Now() + grace
		}
		err := holds()
		for ; err != nil && d.cluster.Now() < until; err = holds() {
			sleep(200 * time.Millisecond)
		}
		return err
	}
}

// beforeWrites adds a check that only reads, before the last write of any workload. That write may repair a
// replica, or wake a consumer that would have slept for ever.
func (d *driver) beforeWrites(name string, holds func() error) {
	d.early(func() { d.finally(name, holds) })
}

// alsoBeforeWrites is beforeWrites for a check that is made again after the write, which may destroy data too.
func (d *driver) alsoBeforeWrites(name string, holds func() error) {
	read := d.patiently(name, holds)
	d.early(func() {
		d.cluster.Finally(name, func() error {
			err := read()
			if isUnanswered(err) && d.lastAttempt() { // a system that is down has the same report with any workload
				d.violated(checkWrites, d.somewhere(d.finalWrite))
			}
			return err
		})
	})
}

// early moves the checks that a function adds before the first check that writes.
func (d *driver) early(add func()) {
	if d.inside == nil {
		add()
		return
	}
	all, first := d.inside.Finally, 0
	for first < len(all) && all[first].Name != checkWrites {
		first++
	}
	d.inside.Finally = all[:first:first]
	add()
	d.inside.Finally = append(d.inside.Finally, all[first:]...)
}

// lastAttempt reports whether the time to recover is over, so that a final check will not be retried.
func (d *driver) lastAttempt() bool {
	run := d.run()
	return run == nil || d.cluster.Now() >= run.Deadline()
}

// finallyWrites adds the check that some machine accepts a write.
func (d *driver) finallyWrites(write action) {
	d.finalWrite = write
	d.finally(checkWrites, func() error {
		d.finalWrite = nil
		d.writables.recovering = true
		err := d.somewhere(write)
		d.writables.recovered = err == nil
		return err
	})
}

// somewhere acts at one machine after the other until that succeeds.
func (d *driver) somewhere(do action) error { return d.checker.somewhere(d.machines(), do) }

func (c *client) somewhere(machines []string, do action) error {
	var failed []*op
	for _, machine := range machines {
		o := do(route{c, machine})
		if o.ok() && !o.vain {
			return nil
		}
		failed = append(failed, o)
	}
	return conflictOf("every machine fails", failed...)
}

// everywhere reads at each machine. read returns what is wrong with an answer.
func (d *driver) everywhere(read func(at route) (*op, error)) error {
	return d.checker.everywhere(d.machines(), read)
}

func (c *client) everywhere(machines []string, read func(at route) (*op, error)) error {
	var rejected []*op
	err := checkEach(c, machines, func(machine string) error {
		switch o, err := read(route{c, machine}); {
		case o.declined():
			rejected = append(rejected, o)
			return nil
		case !o.ok():
			return &conflict{summary: machine + " does not answer", ops: []*op{o}, unanswered: true}
		default:
			return err
		}
	})
	if len(rejected) == len(machines) {
		return conflictOf("every machine rejects the read", rejected...)
	}
	return err
}

// checkEach checks machines, keys or partitions, and returns the first error. It goes on after a known error,
// which would otherwise hide the errors of the later parts.
func checkEach[T any](c *client, parts []T, check func(T) error) error {
	var known error
	for _, part := range parts {
		switch err := check(part); {
		case err == nil:
		case c.isKnown == nil || !c.isKnown(err):
			return err
		case known == nil:
			known = err
		}
	}
	return known
}

// violated fails the run if err is not nil. It returns if the failure is known.
func (d *driver) violated(check string, err error) {
	if err != nil {
		d.cluster.Violated(check, "%v", err)
	}
}
