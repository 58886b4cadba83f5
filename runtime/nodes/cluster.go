//go:build go1.27

package nodes

import (
	"cmp"
	"reflect"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Node adapts one instance of a library whose messages have the type M. If it has a String method, diagrams show
// each change of the result, as in "leader, term 3".
type Node[M any] interface {
	// Receive handles a message, which the node may keep and change.
	Receive(from int, m M)
}

// NoMessages is embedded in a node that uses only connections and calls, which makes it a Node[any]; see [Env.Connect]
// and [Call].
type NoMessages struct{}

// Receive ends the run with an error, because another node has called [Env.Send].
func (NoMessages) Receive(int, any) { panic(environment.ErrNoReceive) }

// A Cluster describes the nodes of one run, their faults and their checks. Only Start is required.
type Cluster[N Node[M], M any] struct {
	// Start returns a new node. It is called again after each crash, which only the files of [Open] and [Env.Dir] survive.
	// After [Env.GaveUp] it may return nil.
	Start func(*Env[M]) N

	Nodes  int    // from 1 to 16; the default is 3
	Faults Faults // the default is all but DiskError; remove those that the protocol does not claim to survive

	// Goroutines must be set if a node starts goroutines, blocks, uses the timers of package time, or calls [Env.Dir].
	Goroutines bool

	// Timeout is how long the protocol usually waits before it suspects a peer. It is the scale of most waits and
	// faults, and of the defaults below. The default is a second.
	Timeout time.Duration

	// Latency is the most that a message takes without a fault. The default is a twentieth of Timeout, up to 100ms.
	Latency time.Duration

	// LongestFault bounds how long a fault lasts. If it is set, faults in a row count as one. The default is 600
	// timeouts, or a third of Recovery if that is set, but at least 8 timeouts. Few faults last more than 8 timeouts.
	LongestFault time.Duration

	// Recovery is how long each check of liveness may take to come true. The default is 100 timeouts, and more after
	// long faults or if the nodes set long timers.
	Recovery time.Duration

	// Tolerated is how many nodes the protocol can do without. In about half of the runs, up to that many stay away
	// until the others have recovered. If the nodes have no files, no more than that many crash in a run.
	Tolerated int

	// Member reports whether node id belongs to the cluster as n knows it, and Quorum whether the present nodes are
	// enough for n. Set them if the membership changes: liveness is demanded only of members that have a quorum.
	Member func(n N, id int) bool
	Quorum func(n N, present []int) bool

	// Copy replaces the deep copy of each message. It is an error if nodes change memory that it leaves shared.
	Copy func(M) M

	// Describe returns a message for a diagram. The default is its String method, or else its nonzero fields.
	// If M is any, it also gets the requests and responses of calls, and the []byte of each packet.
	Describe func(M) string

	// Window is how many bytes a TCP connection sends that its peer has not read. The default is 64 KiB.
	Window int

	// Shared names what all nodes and runs may share: package variables, such as "raft.cache", and functions that use
	// real files or sockets, such as "raft.(*Node).dump". Each node has its own value of most other variables, and any
	// other sharing makes a run inconclusive. In the repository, docs/reference/determinism.md has the rules.
	Shared []string

	// Mild bounds the faults that must not matter.
	Mild Mild

	// Liars is how many nodes are Byzantine. They run the library as it is, but the search changes what they send, and
	// only the other nodes are judged. They count against Tolerated, which is at least Liars. It adds the settings
	// "faulty" and "twins". In the repository, docs/reference/liars.md has the rules.
	Liars int
	Lies  Lies // the default is all but Impersonation

	// Sign renews the liar's own signatures in a message that a lie has changed, and may change m to do so. It returns
	// false if the wire format cannot carry the message. See also [Cluster.Sealed].
	Sign func(liar N, m M) (signed M, ok bool)

	// Decode and Encode let lies change the fields of messages that travel as bytes. Sign gets the result of Encode.
	Decode func(M) (any, error)
	Encode func(any) (M, error)

	spec     environment.Spec
	choose   func(course.Setting) int
	mistake  error
	finished bool // the function for Fuzz has returned

	allReturn   bool    // Returns applies to all operations
	progressOps []int   // that Progress has named
	answerOps   [][]int // that each call of Answers has named
}

// A Mild says which runs are mild: those with a few brief faults, which a correct system gets over without giving up.
// The search makes such runs if the harness sets a field, or calls [Env.Mild], [Env.GaveUp] or [Env.Stream].
type Mild struct {
	Count   int           // the most faults; the default is 3
	Longest time.Duration // for which faults are in force without a break; the default is a quarter of Cluster.Timeout
	Faults  Faults        // the default is Loss, Duplication, Reordering, Partition and Pause
}

// Faults is a set of kinds of fault. Messages can always be late. For links that keep their order, as TCP does, write
//
//	c.Faults &^= nodes.Reordering | nodes.Duplication
type Faults uint

// The faults.
const (
	Loss        = Faults(nemesis.Losses)      // without it, messages wait for the end of a partition or for a restart
	Duplication = Faults(nemesis.Duplicates)  // a message arrives twice
	Reordering  = Faults(nemesis.Reorderings) // a message overtakes another of the same sender and receiver
	Partition   = Faults(nemesis.Partitions)  // links are cut, in one direction or in both
	Pause       = Faults(nemesis.Pauses)      // a node or one of its goroutines does not run, while its clock does
	Crash       = Faults(nemesis.Crashes)     // a node loses its memory, and may lose what it has not synced
	Drift       = Faults(nemesis.Drift)       // a node's clock runs while the others stand still, which breaks leases
	DiskError   = Faults(nemesis.DiskErrors)  // writes and syncs in [Env.Dir] fail with EIO
	Reset       = Faults(nemesis.Resets)      // the TCP connections between two nodes break; see [Env.Connect]
)

// The bounds of a cluster's times. A scenario counts in milliseconds, and none of its times exceeds a day.
const (
	minTimeout = 10 * time.Millisecond
	maxTimeout = time.Hour
	minLatency = 10 * time.Microsecond

	maxFaultTimeouts = 10_000
)

// describerOf adapts the user's function to package environment, which has no type parameters.
func describerOf[N Node[M], M any](describe func(*Cluster[N, M])) environment.Describer {
	return func(choose func(course.Setting) int) (*environment.Spec, error) {
		c := &Cluster[N, M]{Nodes: 3, Faults: Faults(nemesis.DefaultFaults), Lies: Lies(nemesis.DefaultLies), Timeout: time.Second, choose: choose}
		describe(c)
		c.setDefaultTimes()
		c.validate()
		c.finishOps()
		c.finishSpec()
		c.finishLiars()
		c.chooseFirstChecks()
		c.finished = true
		return &c.spec, c.mistake
	}
}

func (c *Cluster[N, M]) setDefaultTimes() {
	c.spec.RecoveryGrows = c.Recovery == 0
	c.spec.FaultsBounded = c.LongestFault != 0
	switch {
	case c.spec.FaultsBounded:
	case c.spec.RecoveryGrows:
		c.LongestFault = min(600*c.Timeout, scenario.MaxDuration)
	default:
		c.LongestFault = min(max(c.Recovery/3, 8*c.Timeout), 600*c.Timeout, scenario.MaxDuration)
	}
	if c.spec.RecoveryGrows {
		c.Recovery = 100 * c.Timeout
	}
}

func (c *Cluster[N, M]) validate() {
	longestFault := min(maxFaultTimeouts*c.Timeout, scenario.MaxDuration)
	switch {
	case c.Start == nil:
		c.refuse("c.Start is not set (set it to a function that returns a new node)")
	case c.Nodes < 1 || c.Nodes > course.MaxNodes:
		c.refuse("c.Nodes is %d (write a number from 1 to %d)", c.Nodes, course.MaxNodes)
	case c.Tolerated < 0 || c.Tolerated >= c.Nodes:
		c.refuse("c.Tolerated is %d with %d nodes (write a number from 0 to %d)", c.Tolerated, c.Nodes, c.Nodes-1)
	case c.Timeout < minTimeout || c.Timeout > maxTimeout:
		c.refuse("c.Timeout is %v (write a duration from %v to %v, such as time.Second)", c.Timeout, minTimeout, maxTimeout)
	case c.Recovery < c.Timeout:
		c.refuse("c.Recovery is %v, which is less than c.Timeout (write, for example: 100 * c.Timeout)", c.Recovery)
	case c.Latency != 0 && (c.Latency < minLatency || c.Latency > c.Timeout):
		c.refuse("c.Latency is %v (write a duration from %v to c.Timeout, which is %v)", c.Latency, minLatency, c.Timeout)
	case c.Window < 0:
		c.refuse("c.Window is %d (write a number of bytes, such as 65536)", c.Window)
	case c.Mild.Count < 0 || c.Mild.Longest != 0 && (c.Mild.Longest < time.Millisecond || c.Mild.Longest > longestFault):
		c.refuse("c.Mild has %d faults of %v (write a positive number, and a duration from 1ms to %v)", c.Mild.Count, c.Mild.Longest, longestFault)
	case c.spec.Checks.Stop != nil && !c.Goroutines:
		c.refuse("c.Stops looks for goroutines (write c.Goroutines = true)")
	case c.spec.Checks.Returns && !c.Goroutines:
		c.refuse("c.Returns is for calls that block (write c.Goroutines = true)")
	case c.LongestFault < time.Millisecond || c.LongestFault > longestFault:
		c.refuse("c.LongestFault is %v (write a duration from 1ms to %v)", c.LongestFault, longestFault)
	}
	for _, s := range c.spec.Checks.Silences {
		if s.Within >= c.LongestFault {
			c.refuse("the check %q waits for %v, but a fault lasts at most %v (raise c.LongestFault)", s.Name, s.Within, c.LongestFault)
		}
	}
}

func (c *Cluster[N, M]) finishSpec() {
	s := &c.spec
	s.Nodes = c.Nodes
	s.Faults = nemesis.Faults(c.Faults)&^nemesis.AllLies | nemesis.Callbacks
	s.Goroutines = c.Goroutines
	s.Timeout = c.Timeout
	s.Latency = c.Latency
	s.LongestFault = c.LongestFault.Truncate(time.Millisecond)
	s.Recovery = c.Recovery
	s.Tolerated = c.Tolerated
	s.Shared = c.Shared
	s.Start = func(p *environment.Process) any {
		node := c.Start(&Env[M]{ID: p.Identity(), Nodes: s.Identities(), process: p})
		if v := reflect.ValueOf(node); p.IsExcused() && v.Kind() == reflect.Pointer && v.IsNil() {
			return nil
		}
		return node
	}
	s.Window = cmp.Or(c.Window, 64<<10)
	s.Mild = environment.Mild{
		Count:    cmp.Or(c.Mild.Count, 3),
		Longest:  cmp.Or(c.Mild.Longest, c.Timeout/4).Truncate(time.Millisecond),
		Faults:   nemesis.Faults(cmp.Or(c.Mild.Faults, Loss|Duplication|Reordering|Partition|Pause)),
		IsStated: c.Mild != Mild{},
	}
	s.IsMessage = func(m any) bool {
		_, ok := m.(M)
		return ok
	}
	s.Receive = func(n any, from int, m any) { n.(N).Receive(from, m.(M)) }
	if c.Member != nil {
		s.Member = func(n any, id int) bool { return c.Member(n.(N), id) }
	}
	if c.Quorum != nil {
		s.Quorum = func(n any, present []int) bool { return c.Quorum(n.(N), present) }
	}
	if c.Copy != nil {
		s.Copy = func(m any) any { return c.Copy(m.(M)) }
	}
	if c.Describe != nil {
		s.Describe = func(m any) string { return c.Describe(m.(M)) }
	}
}

// refuse keeps the first mistake of the user's function.
func (c *Cluster[N, M]) refuse(format string, args ...any) {
	if c.mistake == nil {
		c.mistake = environment.Mistakef(format, args...)
	}
}

// mayDeclare reports whether a method may still add to the description. If not, the run ends with a mistake.
func (c *Cluster[N, M]) mayDeclare(method string) bool {
	if c.finished && c.spec.Late == nil {
		c.spec.Late = environment.Mistakef("c.%s is called during a run (call it in the function for Fuzz, outside of c.Start)", method)
	}
	return !c.finished
}
