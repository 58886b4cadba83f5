package cluster

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Cluster is what there is in a run: machines, clients and checks. Set its fields
// in the function for [Fuzz], if the defaults do not suit.
type Cluster struct {
	// Faults are the kinds of fault that may happen. The default is [DefaultFaults]: all but
	// Clock, Wipe, Corrupt and Downgrade. A scenario may have any.
	Faults Faults

	// MostDown is how many machines may be down, paused or without a working disk at
	// the same time. 0 is any number.
	MostDown int

	// Startup is how long the servers need until they work, such as to find each other. In most
	// runs nothing fails before.
	Startup time.Duration

	// Recovery is how long after the last fault the checks of Finally may take to hold.
	// The default is 30 seconds.
	Recovery time.Duration

	// MayExit lets machines panic or exit by themselves. They are then started again
	// after a second. Otherwise that fails the run, unless the disk was broken. Such
	// failures are grouped by the panic, or by the last message that the machine printed.
	// A violated annotation always ends the run.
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

	machines []machine
	env      []variable
	clients  []func()
	always   []check
	without  []check
	finally  []check
	heard    map[string][]Message
	known    *regexp.Regexp // failures that do not end the run
	running  *harness       // in the process of the harness

	defaultFaults  bool // the harness names none
	provisions     []provision
	signs          []sign
	protocols      []protocol
	upgrades       []variable
	operations     []func(machine string)
	operationNames []string
}

type machine struct {
	name string
	abi.Program
	versions  []string // of a Program: its path, and those of Upgrade
	readiness []string // what it prints when it is ready
}

// A variable is a text that belongs to a machine, such as a variable of its environment.
type variable struct{ machine, text string }

type check struct {
	name  string
	holds func() error
}

// Disks says what a sync is good for.
type Disks string

const (
	Btrfs    Disks = "names=btrfs"  // a name lasts only when its file or its folder was synced
	Strict   Disks = "names=strict" // a name lasts only when its folder was synced
	Careless Disks = "sync=never"   // nothing lasts for sure: a harness that checks writes has to fail
)

// Machine adds a machine. Others reach it by its name, which has up to 31 letters,
// digits and hyphens. main is what main would be in a program for it. It is called
// again after each crash, in a new process unless there is only one ([Cluster.OneProcess]).
func (c *Cluster) Machine(name string, main func()) {
	main = orMisuse("Machine", main)
	c.machines = append(c.machines, machine{name: name, Program: abi.Program{Main: func() {
		main()
		fmt.Fprintln(os.Stderr, mainReturns)
	}}})
}

const mainReturns = "main returns"

// Program adds a machine that runs another program than this test: the main package with an
// import path, such as example.com/kv/cmd/server, and arguments. The path has to be a
// string literal, as ijongo fuzz builds the program before the harness runs. With @VERSION after
// it the program is built at that version of its module, and is not instrumented.
func (c *Cluster) Program(name, path string, arguments ...string) {
	c.machines = append(c.machines, machine{name: name, Program: abi.Program{File: path, Args: arguments}, versions: []string{path}})
}

// Setenv sets a variable in the environment of a machine, which is there before its program
// begins.
func (c *Cluster) Setenv(machine, key, value string) {
	c.env = append(c.env, variable{machine, key + "=" + value})
}

// Machines returns the names of the machines that have been added.
func (c *Cluster) Machines() []string { return c.roster()[1:] }

// Now returns the simulated time since the run began, as the timeline shows it.
func (c *Cluster) Now() time.Duration { return now() }

// Client adds a client. One operation is one call of do, which is called again and
// again, with short pauses, until the last fault is over. Package workload has clients
// and checks for common data types.
func (c *Cluster) Client(do func()) { c.clients = append(c.clients, orMisuse("Client", do)) }

// Always adds a check that has to hold all the time. It is called after each fault,
// each operation of a client and each message ([Say]), and should not wait.
func (c *Cluster) Always(name string, holds func() error) {
	c.add(&c.always, name, holds)
}

// Finally adds a check that has to hold when all faults are over and the cluster has
// recovered. It may ask the machines. It is called again until it returns nil, or until
// the time is up ([Cluster.Recovery]).
func (c *Cluster) Finally(name string, holds func() error) {
	c.add(&c.finally, name, holds)
}

// Violated ends the run: a client or a machine has noticed that something does not hold. The name
// says what should, as that of a check does.
func (c *Cluster) Violated(name, format string, args ...interface{}) {
	c.fail(name, fmt.Sprintf(format, args...))
}

// WithoutOne adds a check that has to hold when all other faults are over, and one machine is
// still down. It is made in every fourth run in which a machine is killed or loses its power, and
// as those of Finally are.
func (c *Cluster) WithoutOne(name string, holds func() error) {
	c.add(&c.without, name, holds)
}

// add adds a check, unless it is known to fail.
func (c *Cluster) add(list *[]check, name string, holds func() error) {
	if holds == nil {
		holds = func() error { orMisuse("the check "+name, nil)(); return nil }
	}
	if !c.passes(name) {
		*list = append(*list, check{name, holds})
	}
}

// passes reports whether a failure is known, and does not end the run.
func (c *Cluster) passes(failure string) bool { return c.known != nil && c.known.MatchString(failure) }

// A Message is what a machine has said.
type Message struct {
	Machine string
	At      time.Duration // since the run began
	Text    string
}

// Heard returns what machines have said on a topic, in order.
func (c *Cluster) Heard(topic string) []Message { return c.heard[topic] }

// Say tells the checks what only this machine knows, such as that it leads in some
// term. No fault keeps them from hearing it. Outside of a run it does nothing.
func Say(topic string, values ...interface{}) {
	text := fmt.Sprintln(values...)
	tell(topic + "\x00" + text[:len(text)-1])
}

// Fuzz searches for schedules of faults with which a check does not hold. The function
// describe adds the machines, clients and checks. It is called in each process of a
// run, so it should do nothing else.
func Fuzz(f *testing.F, describe func(c *Cluster)) {
	f.Helper()
	c, err := newCluster(describe)
	if err != nil {
		f.Fatalf("cluster.Fuzz: %v", err)
	}
	switch number, simulated := who(); {
	case !simulated:
		c.search(f)
	case simulatorVersion() != abi.Version:
		f.Fatal(errVersion)
	case c.OneProcess:
		repeat(describe)
	case number == 0:
		c.lead()
	default:
		c.serve(number)
	}
}

// errVersion is for a program that was built with the overlay of another release.
const errVersion = "cluster.Fuzz: module runtime and the overlay of ijongo are of different versions " +
	"(run it with ijongo fuzz, or go get github.com/ijongo/ijongo/runtime at the version that ijongo version prints)"

func newCluster(describe func(c *Cluster)) (*Cluster, error) {
	c := &Cluster{heard: make(map[string][]Message)}
	if known := os.Getenv(wire.EnvKnown); known != "" {
		var err error
		if c.known, err = regexp.Compile(known); err != nil {
			return nil, fmt.Errorf("%s: %v", wire.EnvKnown, err)
		}
	}
	describe(c)
	return c, c.complete()
}

const (
	maxMachines = schedule.MaxMachines
	maxName     = abi.NameSize - 1
)

// complete sets what was left open, and says what is wrong.
func (c *Cluster) complete() error {
	c.defaultFaults, c.Faults = c.Faults == 0, c.Faults.meant()
	if c.Recovery == 0 {
		c.Recovery = 30 * time.Second
	}
	if d, err := time.ParseDuration(os.Getenv(abi.EnvRecovery)); err == nil && d < c.Recovery { // while a schedule is made smaller
		c.Recovery = d
	}
	switch c.Disks {
	case "", Btrfs, Strict, Careless:
	default:
		return fmt.Errorf("disks %q (write cluster.Btrfs, Strict or Careless, or nothing)", string(c.Disks))
	}
	if len(c.machines) == 0 {
		return errors.New("no machine (call c.Machine)")
	}
	if n := len(c.machines); n > maxMachines {
		return fmt.Errorf("%d machines (at most %d)", n, maxMachines)
	}
	there := map[string]bool{harnessName: true}
	for _, m := range c.machines {
		if !isName(m.name) {
			return fmt.Errorf("machine %q (a name has 1 to %d letters, digits and hyphens)", m.name, maxName)
		}
		if there[m.name] {
			return fmt.Errorf("machine %q: the name is taken (give each machine its own)", m.name)
		}
		there[m.name] = true
	}
	if what := c.needsProcesses(); c.OneProcess && what != "" {
		return fmt.Errorf("%s needs a process for each machine (leave out OneProcess)", what)
	}
	if err := c.addVersions(); err != nil {
		return err
	}
	for _, p := range c.provisions {
		if err := c.checkProvision(p); err != nil {
			return err
		}
	}
	if err := c.postSigns(); err != nil {
		return err
	}
	return c.environ()
}

func (c *Cluster) addVersions() error {
	for _, u := range c.upgrades {
		k := c.roster().number(u.machine)
		if k < 1 || c.machines[k-1].File == "" {
			return fmt.Errorf("an upgrade for machine %q, which is not there or runs no program (name one that Program has added)", u.machine)
		}
		m := &c.machines[k-1]
		if m.version(versionOf(u.text)) >= 0 {
			return fmt.Errorf("machine %q has version %s twice (add each once)", u.machine, versionOf(u.text))
		}
		m.versions = append(m.versions, u.text)
	}
	return nil
}

// needsProcesses names something that the harness uses, and that machines in one process cannot have.
func (c *Cluster) needsProcesses() string {
	for _, m := range c.machines {
		if m.Main == nil {
			return "Program"
		}
	}
	switch {
	case len(c.env) > 0:
		return "Setenv"
	case c.Orders:
		return "Orders"
	}
	return ""
}

// environ gives each machine what its environment has more than that of the harness.
func (c *Cluster) environ() error {
	there := map[string]*abi.Program{}
	for i := range c.machines {
		m := &c.machines[i]
		there[m.name] = &m.Program
		if c.Disks != "" {
			m.Env = append(m.Env, abi.EnvDisk+"="+string(c.Disks))
		}
		if c.Orders {
			m.Env = append(m.Env, declareOrders())
		}
		if m.File != "" {
			m.File = built(m.File)
			m.Env = append(m.Env, abi.EnvProgram+"=1")
		}
	}
	for _, v := range c.env {
		p := there[v.machine]
		if p == nil {
			return fmt.Errorf("a variable for machine %q, which is not there (name one that was added)", v.machine)
		}
		p.Env = append(p.Env, v.text)
	}
	return nil
}

// harnessName is the name of the machine on which clients and checks run.
const harnessName = scenario.Clients

func isName(s string) bool {
	for _, r := range s {
		if !('a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9' || r == '-') {
			return false
		}
	}
	return 0 < len(s) && len(s) <= maxName
}
