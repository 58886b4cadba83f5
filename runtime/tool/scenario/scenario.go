//go:build go1.27

package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Version is that of the format, in the first line of a file.
const Version = 3

// Limits of a scenario.
const (
	MaxSteps     = 401
	MaxNodeSteps = 20000          // for nodes
	MaxDuration  = 24 * time.Hour // of any one time in it
	MaxSize      = 1 << 20        // of the text, in bytes
)

// DefaultTimeout is how long a step waits for its trigger, unless the scenario says otherwise.
const DefaultTimeout = 30 * time.Second

// A Scenario is all that a run of a cluster or of nodes depends on, but for the code.
type Scenario struct {
	Engine  Engine
	Without Target // the nodes that stay away in the first phase of the recovery

	// Work is the longest time that a sync or a restart of a node takes. With 0, nodes work in no time.
	Work time.Duration
	// Preempt is the percentage of locks and channels at which the goroutine of a node lets others run first.
	Preempt int
	// Everywhere extends Preempt to the other statements that a trigger can name, such as atomics and writes.
	Everywhere bool

	Test     string   // the fuzz function
	Machines []string // that the harness had when the scenario was recorded
	Seed     uint64
	Date     string        // when the simulated clock starts; "" is the simulator's fixed date
	Think    time.Duration // the mean pause between two operations of a client; 0 is the default
	Until    time.Duration // clients work at least until then
	Timeout  time.Duration // how long a step waits for its trigger; 0 is the default
	Watch    bool          // machines report all states, as in the search that wrote it, and not only those that it names

	// Ready is when the cluster was ready in the recorded run, or 0. In a run in which it is ready sooner or later,
	// all times from Ready on move by the difference.
	Ready time.Duration

	// NearSteps makes the clients work near the steps, and little in between. Together they make one
	// operation when a step acts, and a few when a fault ends. Otherwise their pauses keep doubling.
	NearSteps bool

	// Sticky lets a client that servers have rejected begin most operations at the server that has answered it last.
	Sticky bool

	// QuietOutages keeps the clients from beginning operations during an outage, so that they reset no timer.
	QuietOutages bool

	// Views are the changes across which the answers of a calls.Client are compared at the end of the run:
	// some of "machines", "leader", "rolling", "stop", "kill" and "powercut", or only "none". Nil is all
	// that the harness's faults allow.
	Views []string

	Build Build
	Set   Choices // the settings of the harness; the others have their first value
	Steps []Step

	// What happened when it was recorded.
	Expect       string // the key of the failure, or a part of its text
	Check        string // the name of the check that has failed
	Cause        string // the kinds of step and the settings that the failure needed, in words
	Fails, Seeds int    // it failed with Fails of Seeds other seeds
	Run          uint64 // the hash of the run with Seed; 0 is unknown
	Go, Tool     string // the versions of Go and ijongo
	Digest       uint64 // of the binaries, variables and steps that made that run; 0 is unknown

	// Saw has the kinds of message and the files of a failing run of nodes. Any other name may be a new one for these.
	Saw []string

	Stages Stages // that a run of nodes has passed, or zero

	// NeedsCopy says that a scenario of nodes is only known to fail in the instrumented build, so that plain
	// go test cannot judge it.
	NeedsCopy bool

	// Limit is the -timeout of the search, if the failure was a hang. Replays use it in place of the default.
	Limit time.Duration

	values   []placedValue
	isFramed bool // its text has the comments of [FileText]
}

// Stages says how many stages of a suspicion the recorded run has passed.
type Stages struct {
	Suspicion  string
	Passed, Of int
}

// IsComplete reports whether the run has passed all stages of a suspicion.
func (s Stages) IsComplete() bool { return s.Suspicion != "" && s.Passed == s.Of }

// IsForNodes reports whether the scenario is for a harness of nodes.
func (s *Scenario) IsForNodes() bool { return s.Engine == ForNodes }

// TriggerTimeout returns how long a step waits for its trigger.
func (s *Scenario) TriggerTimeout() time.Duration { return cmp.Or(s.Timeout, DefaultTimeout) }

// A placedValue is the text of a setting, and where the parser has found it.
type placedValue struct {
	Pos
	key, text string
}

// PosOf returns where the setting with a key, such as "tags", has a value. It is zero if
// no line has it. PosOf("scenario", "") is the position of the version.
func (s *Scenario) PosOf(key, value string) Pos {
	for _, v := range s.values {
		if v.key == key && v.text == value {
			return v.Pos
		}
	}
	return Pos{}
}

// Positions returns those of the lines set and without, and of the first line. Their order does not depend on
// how the scenario is written.
func (s *Scenario) Positions() (all []Pos) {
	for _, c := range s.Set {
		all = append(all, c.Pos)
	}
	return append(all, s.Without.Pos, s.PosOf("scenario", ""))
}

// Build is how the target is built and started: the flags of ijongo fuzz of the same names.
type Build struct {
	Aims        []string
	Changed     string
	With        []string
	Instrument  string
	Annotations []string // sidecars, relative to the package
	Skip        []string
	Tags        string
	Race        bool
	Known       string
	Env         []string // KEY=VALUE, or KEY alone for a variable whose value is not recorded
	Unset       []string // the names of variables that the code reads, and that a replay does not get
}

// A Step waits for something, and then takes an action.
type Step struct {
	Pos Pos

	// Without a trigger a step happens at the time At since the run began or, if it is
	// Relative, At after the step before it.
	At       time.Duration
	Relative bool
	AtOnce   bool // the step has no cue, which only nodes allow; it is also Relative

	When  *Trigger
	Delay time.Duration // from the trigger to the action

	Action
	// Outage marks a fault that may last much longer than others. While no step acts, clients slow
	// down. Timeouts of later steps begin at its end, and the recovery has three times its length more.
	Outage bool
	Seed   uint64 // mixed with that of the scenario, it seeds the cluster from here on

	Achieved Effects // in the run that failed
	Rejected bool    // the request got an error in that run, so it need not succeed in a replay
}

// A Trigger is the nth visit of a state after the step before.
type Trigger struct {
	State
	Becomes bool   // only visits that change the value count
	On      Target // the machines whose visits count; the zero value is all
	Nth     int    // from 1

	// A trigger for Rare or Aimed has a window, from the step's At until Until. It does not
	// hold up later steps, and need not come.
	Until time.Duration
}

// Window reports whether the trigger has a window.
func (t *Trigger) Window() bool { return t != nil && (t.Kind == Rare || t.Kind == Aimed) }

// A State is something that a machine can visit.
type State struct {
	Pos   Pos
	Kind  StateKind
	Name  string
	Value string // "" is any; for a Func the statement after which it is visited, "" is its entry; for a Syscall its callers
}

// A StateKind says what a state's name refers to.
type StateKind int

// The kinds of state.
const (
	Annotation StateKind = iota // an annotation, or a point, cross, transition or sequence
	Func                        // a function, as IMPORTPATH.F or IMPORTPATH.(*T).M
	Syscall                     // a system call, such as rename: a rare one, or any with certain callers
	Rare                        // any rare system call, or annotation not visited for a second
	Aimed                       // some of the places that the search is aimed at, by the seed
	Code                        // of nodes: "callback NAME", or an operation in a function, such as "lock in kv.(*Log).Append"
)

// An Action is a fault, or what an operator does.
type Action struct {
	Verb   Verb
	Target Target
	Other  Target        // the other end of a link
	Name   string        // the version of Upgrade, the operation of Do, the callback of Stall and Fail, the file pattern of Corrupt
	Args   Choices       // of Do
	By     time.Duration // a delay, skew or deadline
	Loss   int           // of Drop: packets of 256
	For    time.Duration // how long it lasts, or Open or Ever

	// Packet limits Slow to one packet of each link, counted from 1 when the step acts. With 0 all are delayed.
	Packet int

	// Losing is what a PowerCut loses: "writes", "all", "names", "tail" or "head". With "" the seed decides.
	// For nodes it is "writes", "tail" or "some", and "" loses all.
	// LosingOf limits the loss to the files of one name, in which digits do not count.
	Losing, LosingOf string

	// Only for nodes:
	Everything bool   // Deliver and Lose take all messages that wait, and not only the first of each link
	Every      string // Lose and Postpone take every message of this kind, for as long as they last
	Before     Call   // for which a crash waits, while later steps go on
	Lie        Lie    // of a verb that is one

	// Met is the kind of message on which the step has acted in a failing run, or the kind or file of the call Before.
	// Unlike the effects it takes part in the run, because the messages ahead of that kind arrive first.
	Met string
}

// Faults that have no duration.
const (
	Open time.Duration = -1 // until Heal or Start, or the end of the scenario
	Ever time.Duration = -2 // until the checks of cluster.WithoutOne have been made
)

// A Target is some machines.
type Target struct {
	Pos   Pos
	Kind  TargetKind
	Names []string // of Named
	State State    // of Holder
}

// A TargetKind says how machines are chosen.
type TargetKind int

// The kinds of target.
const (
	None   TargetKind = iota
	Named             // by name; Clients is the machine of the harness
	It                // the machine of the latest trigger
	Peers             // all servers but It; as the other end of a link, all but the first end
	Peer              // one of these, by the seed
	All               // all servers
	Holder            // the machine that took a state last and still has it
)

// Clients names the machine on which the clients and checks of a harness run.
const Clients = "harness"

// Machines returns the target for machines with these names.
func Machines(names ...string) Target { return Target{Kind: Named, Names: names} }

// A Pos is a place in the text of a scenario. It is zero in one that was not parsed.
type Pos struct{ Line, Col int }

// Positions returns those of the step and of its parts, in an order that does not depend on how
// the step is written.
func (s Step) Positions() []Pos {
	all := []Pos{s.Pos, s.Target.Pos, s.Target.State.Pos, s.Other.Pos, s.Other.State.Pos}
	if t := s.When; t != nil {
		all = append(all, t.Pos, t.On.Pos, t.On.State.Pos)
	}
	for _, a := range s.Args {
		all = append(all, a.Pos)
	}
	return all
}

// An Error is a mistake in a scenario.
type Error struct {
	Pos
	Msg string
}

// Error returns line:col: message. The caller knows the name of the file.
func (e *Error) Error() string { return fmt.Sprintf("%d:%d: %s", e.Line, e.Col, e.Msg) }

// Errorf returns an *Error at p.
func (p Pos) Errorf(format string, args ...any) *Error {
	return &Error{p, fmt.Sprintf(format, args...)}
}

// Clone returns a copy whose steps and triggers can be changed. It shares the [Choices].
func (s *Scenario) Clone() *Scenario {
	c := *s
	c.Steps = slices.Clone(s.Steps)
	for i := range c.Steps {
		if t := c.Steps[i].When; t != nil {
			copied := *t
			c.Steps[i].When = &copied
		}
	}
	return &c
}

// States returns the states that the steps name, in order.
func (s *Scenario) States() (all []State) {
	for _, step := range s.Steps {
		targets := []Target{step.Target, step.Other}
		if t := step.When; t != nil {
			all = append(all, t.State)
			targets = append(targets, t.On)
		}
		for _, t := range targets {
			if t.Kind == Holder {
				all = append(all, t.State)
			}
		}
	}
	return all
}
