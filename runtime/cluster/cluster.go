package cluster

import (
	"fmt"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/harness"
	"github.com/ijongo/ijongo/runtime/internal/spec"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Cluster is what there is in a run: machines, clients and checks. Set its fields
// in the function for [Fuzz], if the defaults do not suit.
type Cluster struct {
	// Faults are the kinds of fault that may happen. The default is [DefaultFaults]: all but
	// Clock, Wipe, Corrupt and Downgrade. A scenario may have any. See also [Cluster.FaultsOn].
	Faults Faults

	// LongestOutage is how long the search may keep a machine down, paused or partitioned: at most
	// an hour. By default it is five minutes, or as much of an hour as it takes to outlast a timer that
	// a server has set. Runs with an outage of many seconds get a tenth of the search. From a minute on,
	// a machine may also stay down until the other faults are over. A negative value turns off both. If
	// go.mod requires the runtime of release 3756d54, the default is five minutes whatever the timers;
	// with 1b1ab79 or an earlier one it is to have no outages.
	//
	// An outage may outlast a lease, session or TTL that a harness relies on. So by default a failure
	// that clients or checks find after one of over ten seconds does not count if
	//
	//   - a client reports it, as with [Cluster.Violated];
	//   - the outage has kept clients from a server, as all do but a partition between servers;
	//   - or a run also fails in which the same time passes without the outage.
	//
	// The search counts such runs, keeps one, and ends as inconclusive. Failures of the servers themselves,
	// such as a panic, always count, and so does a lack of the progress that a workload demands. Setting a
	// limit says that the harness tolerates outages: then all failures count.
	LongestOutage time.Duration

	// MostDown is how many machines may be down, paused or without a working disk at
	// the same time. 0 is any number.
	MostDown int

	// Grace is the least time that the search leaves between SIGTERM and the kill of a Stop or an
	// Upgrade: at most a minute. By default the kill comes within a second, and interrupts many shutdowns.
	// Set it for a server whose promises hold only after a clean one. If a pause makes a shutdown miss
	// that deadline, the search does not count the run's failure, unless it may kill that machine anyway.
	// A shutdown that misses it without any other fault fails the run.
	Grace time.Duration

	// Startup is how long the servers need until they work, such as to find each other. In most
	// runs nothing fails before.
	Startup time.Duration

	// Recovery is how long after the last fault the checks of Finally may take to hold. A Stop or an
	// Upgrade is over when the machine has started again, however much of its Grace it has used.
	// The default is 30 seconds. An outage adds three times its length, as retries have backed off.
	Recovery time.Duration

	// CostLimit is how many times the scheduling steps of a usual run one run of a search may take. The
	// default is 10, and a negative number is no limit. The search reports the runs that pass it, and plays
	// them to their end while they are few. It cuts any further ones, and is then inconclusive. Raise the
	// limit for a correct system whose runs are often that long. A replay has no limit.
	CostLimit int

	// MayExit lets machines panic or exit by themselves. They are then started again
	// after a second. Otherwise that fails the run, unless the disk was broken. Such
	// failures are grouped by the panic, or by the last message that the machine printed.
	// A violated annotation ends the run all the same. See also [Cluster.MayExitOn].
	MayExit bool

	// Disks is what the disks of all machines are like. The default is as on ext4 and
	// xfs: the sync of any file makes earlier names last.
	Disks Disks

	// Orders makes interleavings guide ijongo fuzz -guided, as the values of four set annotations: which
	// two places in the code come to a lock one after the other, in different goroutines; the same
	// for a channel, and for an atomic variable in instrumented code; and which of two messages from
	// different machines arrives first, by sender and size. The same two the other way round are
	// another value.
	//
	// Deprecated: Interleavings have shown no gain as feedback. Annotate protocol states, which steer by default.
	Orders bool

	// OneProcess runs all machines, clients and checks in one process, which is much faster for
	// small systems. Each machine still has its own goroutines, timers, address, disk and clock, and a
	// crash, panic or os.Exit ends it alone. But all share their package variables, environment and
	// working directory, and finalizers do not run. The function for [Fuzz] is called once for each run, so machines
	// may keep things in its variables, such as a store that outlasts their crashes.
	OneProcess bool

	spec     spec.Spec
	env      []variable
	upgrades []variable
	volumes  []volume
	heard    map[string][]Message
	moves    []*Move
	running  *harness.Harness // in the process of machine 0

	chosen    func() scenario.Choices // the settings of the run
	described bool                    // the harness function has returned
	mistake   error                   // its first
}

// A variable is a text that belongs to a machine, such as a variable of its environment.
type variable struct{ machine, text string }

// Disks says what a sync is good for.
type Disks string

const (
	Btrfs    Disks = "names=btrfs"  // a name lasts only when its file or its directory was synced
	Strict   Disks = "names=strict" // a name lasts only when its directory was synced
	Careless Disks = "sync=never"   // nothing lasts for sure: a harness that checks writes has to fail
)

// Machines returns the names of the machines that have been added.
func (c *Cluster) Machines() []string { return c.spec.Roster()[1:] }

// Now returns the simulated time since the run began, as the timeline shows it.
func (c *Cluster) Now() time.Duration { return harness.Now() }

// Client adds a client. One operation is one call of do, which is called again and
// again, with short pauses, until the last fault is over. The pauses are longer during an
// outage. Package workload has clients and checks for common data types.
func (c *Cluster) Client(do func()) { c.spec.Clients = append(c.spec.Clients, orMisuse("Client", do)) }

// Always adds a check that has to hold all the time. It is called after each fault,
// each operation of a client and each message ([Say]), and should not wait.
func (c *Cluster) Always(name string, holds func() error) {
	c.add(&c.spec.Always, name, holds)
}

// Finally adds a check that has to hold when all faults are over and the cluster has
// recovered. It may ask the machines. It is called again until it returns nil, or until
// the time is up ([Cluster.Recovery]). All checks share that time. The first 60 pauses last 200 ms, and
// so do those of the last five seconds; the ones between grow. The last call comes when the time is up.
// A check thus gets about 100 calls, and hardly more with a longer Recovery. One that needs more, as one
// that takes a single message from a queue may, should make them in a loop of its own.
func (c *Cluster) Finally(name string, holds func() error) {
	c.add(&c.spec.Finally, name, holds)
}

// Violated ends the run: a client or a machine has noticed that something does not hold. The name
// says what should, as that of a check does. An argument may name a value: see [Lost].
func (c *Cluster) Violated(name, format string, args ...interface{}) {
	c.running.NoteViolated(name)
	harness.Fail(&c.spec, name, "", fmt.Sprintf(format, args...), args...)
}

// WithoutOne adds a check that has to hold when all other faults are over, and one machine is
// still down. It is made in every fourth run in which a machine is killed or loses its power, and
// as those of Finally are.
func (c *Cluster) WithoutOne(name string, holds func() error) {
	c.add(&c.spec.WithoutOne, name, holds)
}

// add adds a check, unless it is known to fail.
func (c *Cluster) add(list *[]spec.Check, name string, holds func() error) {
	if holds == nil {
		holds = func() error { orMisuse("the check "+name, nil)(); return nil }
	}
	if !c.spec.TurnsOff(name) {
		*list = append(*list, spec.Check{Name: name, Holds: holds})
	}
}

// A Message is what a machine has said.
type Message struct {
	Machine string
	At      time.Duration // since the run began
	Text    string
}

// Heard returns what machines have said on a topic, in order.
func (c *Cluster) Heard(topic string) []Message { return c.heard[topic] }

func (c *Cluster) hear(topic, machine string, at time.Duration, text string) {
	c.heard[topic] = append(c.heard[topic], Message{Machine: machine, At: at, Text: text})
}

// Say tells the checks what only this machine knows, such as that it leads in some
// term. No fault keeps them from hearing it. Outside of a run it does nothing.
func Say(topic string, values ...interface{}) {
	defer ijon.Hide()() // the pool of package fmt would order the server's goroutines
	text := fmt.Sprintln(values...)
	harness.Say(topic, text[:len(text)-1])
}
