//go:build go1.27

package cluster

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Cluster holds the machines, clients and checks of a harness. To change a default, set the field
// in the function that you pass to [Fuzz].
type Cluster struct {
	// Faults are the kinds of fault that the search may inject. The field starts as [DefaultFaults]: all
	// but Clock, Wipe, Corrupt and Downgrade. It does not restrict a scenario that you write. See also
	// [Cluster.FaultsOn].
	Faults Faults

	// NoJitter takes jitter out of the fault Slow. Jitter gives each packet a delay of its own, near the
	// servers' timeouts and of at most six seconds. Set NoJitter if the system relies on a bound for
	// the delay of a message.
	NoJitter bool

	// LongestOutage is how long the search may keep a machine down, paused or partitioned. It can be at
	// most an hour. The default is five minutes, extended up to an hour if that outlasts a timer that a
	// server has set. Runs with an outage of many seconds get a tenth of the search. If the limit is a
	// minute or more, a machine may also stay down until all other faults are over. A negative value
	// turns off both kinds of outage.
	//
	// A long outage can make a correct system fail, because a lease, session or TTL that the harness
	// relies on expires. So while LongestOutage is 0, a failure that clients or checks find after an
	// outage of over ten seconds is not reported in these cases:
	//
	//   - A client has found it, for example with [Cluster.Violated].
	//   - The outage has kept clients from a server. Every outage does, except a partition between
	//     servers.
	//   - The run also fails if the same time passes without the outage.
	//
	// The search counts such runs, saves an example, and ends as inconclusive. It always reports a
	// failure of a server itself, such as a panic, and a lack of the progress that a workload demands.
	// By setting a limit you say that the harness tolerates outages of that length, and then all
	// failures are reported.
	LongestOutage time.Duration

	// MostDown is how many machines may be down, paused or without a working disk at the same time. The
	// default, 0, means no limit.
	MostDown int

	// Grace is how long a server gets at least to shut down in a Stop or an Upgrade, between SIGTERM
	// and the kill. It can be at most a minute. By default the kill comes within a second, which
	// interrupts many shutdowns. Set Grace if the server's promises hold only after a clean shutdown.
	//
	// If Grace is set, a shutdown that takes longer without any other fault fails the run. If a pause
	// has made the shutdown late, the search does not report the run's failure, unless the faults allow
	// it to kill that machine anyway.
	Grace time.Duration

	// Startup is how long the servers need before they can serve clients, for example to elect a
	// leader. Most runs inject no fault before then.
	Startup time.Duration

	// Recovery is how long the checks of [Cluster.Finally] may take to hold after the last fault. The
	// default is 30 seconds. A long outage extends it by three times the outage's length, because the
	// servers' retries have backed off. After a Stop or an Upgrade, the time counts from when the
	// machine has started again.
	Recovery time.Duration

	// CostLimit keeps a few very long runs from using up a search. It limits how often a run may
	// schedule a goroutine, as a multiple of a usual run. The default is 10, and a negative number
	// means no limit. A replay has no limit.
	//
	// The search reports the runs that exceed the limit, and lets them finish as long as they are few.
	// If there are many, it cuts them short and ends as inconclusive. Raise the limit for a correct
	// system whose runs are often that long.
	CostLimit int

	// MayExit allows machines to panic or exit by themselves, and restarts them after a second. A
	// violated annotation still fails the run, and so does a server that has listened or been ready,
	// and no longer stays up for five seconds after the faults. See also [Cluster.MayExitOn].
	//
	// Without MayExit, a panic or an exit fails the run, unless a fault has broken the machine's disk.
	// Such failures are grouped by the panic, or by the last message that the machine printed.
	MayExit bool

	// Disks says what an fsync makes durable, on all machines. The default behaves like ext4 and xfs:
	// an fsync of any file also makes the earlier directory entries of its volume durable.
	Disks Disks

	// OneProcess runs all machines, clients and checks in one process, which is much faster for small
	// systems. Each machine still has its own goroutines, timers, address, disk and clock, and a crash,
	// panic or os.Exit ends only that machine. But the machines share package variables, the
	// environment and the working directory, and finalizers do not run.
	//
	// The function that you pass to [Fuzz] is called once for each run. So its local variables can hold
	// what should survive a crash, such as an in-memory store.
	OneProcess bool

	spec       spec.Spec
	env        []variable
	upgrades   []variable
	volumes    []volume
	heard      map[string][]Message
	operations []*Move
	running    *player.Harness // in the process of machine 0

	chosen    func() scenario.Choices // the settings of the run
	described bool                    // the harness function has returned
	mistake   error                   // its first
}

// A variable is a text that belongs to a machine, such as a variable of its environment.
type variable struct{ machine, text string }

// Disks is a model of what survives a power cut. See [Cluster.Disks].
type Disks string

const (
	Btrfs    Disks = "names=btrfs"  // a new file name is durable only after an fsync of the file or its directory
	Strict   Disks = "names=strict" // a new file name is durable only after an fsync of its directory
	Careless Disks = "sync=never"   // fsync does nothing, so a harness that checks for lost writes should fail
)

// Machines returns the names of the machines that have been added.
func (c *Cluster) Machines() []string { return c.spec.Roster()[1:] }

// Now returns the simulated time since the run began, as the timeline shows it.
func (c *Cluster) Now() time.Duration { return player.Now() }

// Client adds a client that calls do repeatedly, with short pauses, until the last fault is over.
// Each call should perform one operation, with a timeout. The pauses are longer during an outage.
// Package workload has clients and checks for common data types.
func (c *Cluster) Client(do func()) { c.spec.Clients = append(c.spec.Clients, orMisuse("Client", do)) }

// Always adds a check that has to hold all the time. It is called after each fault, each operation
// of a client and each message ([Say]), and should not block. An error fails the run.
func (c *Cluster) Always(name string, holds func() error) {
	c.add(&c.spec.Always, name, holds)
}

// Finally adds a check that has to hold when all faults are over and the cluster has recovered. The
// check may send requests to the machines. It is retried until it returns nil, and the run fails if
// [Cluster.Recovery] is over first. All final checks share that time.
//
// The pause between attempts is 200 ms for the first 60 attempts and in the last five seconds, and
// grows in between. The last attempt comes when the time is up. So a check gets about 100 attempts,
// even with a longer Recovery. If it needs more, for example to drain a queue message by message,
// write a loop in the check.
func (c *Cluster) Finally(name string, holds func() error) {
	c.add(&c.spec.Finally, name, holds)
}

// Violated ends the run as a failure. A client or a machine calls it when it sees something wrong.
// Like the name of a check, name says what should hold, such as "reads never go back", and groups
// the failures. The message is formatted as by [fmt.Sprintf]. To let "ijongo explain" trace a
// value, pass the result of [Lost] as an argument.
func (c *Cluster) Violated(name, format string, args ...any) {
	c.running.NoteViolated(name)
	player.Fail(&c.spec, name, "", fmt.Sprintf(format, args...), args...)
}

// WithoutOne adds a check of availability: it has to hold while one machine is still down and all
// other faults are over. It applies to a quarter of the runs in which a machine is killed or loses
// its power, and is retried like a check of [Cluster.Finally].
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

// A Message is the record of one call of [Say].
type Message struct {
	Machine string
	At      time.Duration // since the run began
	Text    string
}

// Heard returns the messages that machines have passed to [Say] for a topic, in order.
func (c *Cluster) Heard(topic string) []Message { return c.heard[topic] }

func (c *Cluster) hear(topic, machine string, at time.Duration, text string) {
	c.heard[topic] = append(c.heard[topic], Message{Machine: machine, At: at, Text: text})
}

// Say lets a server pass internal state to the checks, for example that it is the leader of some
// term. The checks read it with [Cluster.Heard]. No fault can lose the message. Outside a run, Say
// does nothing.
func Say(topic string, values ...any) {
	defer probe.Hide()() // the pool of package fmt would order the server's goroutines
	text := fmt.Sprintln(values...)
	player.Say(topic, text[:len(text)-1])
}
