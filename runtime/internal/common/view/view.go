package view

import "time"

// A Change is what happens between two views.
type Change uint

// The changes. The restarts go from the mildest to the hardest.
const (
	Machines Change = 1 << iota // nothing: the views are through different machines
	Leader                      // the methods that move the leadership are called
	Rolling                     // each machine restarts in turn
	Stop                        // all machines get SIGTERM, and start again
	Kill
	PowerCut

	Steps // those of a scenario, after its step "view"
	Time  // nothing: the views are through one machine

	Restarts = Rolling | Stop | Kill | PowerCut
)

// Connect is the field of a view that has not got as far as a call.
const Connect = "Connect()"

// None is the word by which a scenario asks for no views.
const None = "none"

// Words has the names of the changes, by their bits. A scenario may name those before Steps.
var Words = []string{"machines", "leader", "rolling", "stop", "kill", "powercut", "steps", "time"}

// Named returns the change that a scenario means by a word, or 0.
func Named(word string) Change {
	for c, i := Machines, 0; c < Steps; c, i = c<<1, i+1 {
		if Words[i] == word {
			return c
		}
	}
	return 0
}

// Names returns the words for a set of changes.
func (c Change) Names() (words []string) {
	for i, word := range Words {
		if c>>uint(i)&1 != 0 {
			words = append(words, word)
		}
	}
	return words
}

// A Client makes the views of one calls.Client.
type Client interface {
	// Quiet ends the calls of the run, and closes their connections. It returns how long the durations
	// that they have sent, such as TTLs, still last.
	Quiet() time.Duration
	// Read adds the answers through a machine to a view. It stops at the first call without an answer,
	// unless the order is to learn.
	Read(into *Node, machine string, o *Order)
	// HangUp closes the connection that views have made to a machine.
	HangUp(machine string)

	// MovesLeader reports whether the client has methods for that, and MoveLeader calls them through a
	// machine, with arguments from a view. It returns the calls that have succeeded.
	MovesLeader() bool
	MoveLeader(machine string, known *Node, o *Order) []Move

	// Allows reports whether the harness lets a view differ so from another one, by some change.
	Allows(c Change, before *Node, d Difference) bool
	// Sources returns the arguments, as "Method.name", with which the latest calls about the object of a place
	// have sent a value.
	Sources(place, value string) []string
	// HasSent reports whether any call that may have changed the object of a place has sent a value.
	HasSent(place, value string) bool
	// Writes returns the calls that are likely to succeed again.
	Writes(o *Order) []Write

	// Guess says what the name of a method suggests, if it returns data and is not known to read.
	Guess(method string) Guess
	// Methods returns their names, and Spots the parts of their results, as far as their types say.
	Methods() (all, withData []string)
	Spots() []Spot
}

// A Guess says whether a method may only read.
type Guess int

// The guesses.
const (
	NoRead   Guess = iota // or it is known to read
	Likely                // its name says nothing
	Unlikely              // it is named like a method that changes something
)

// A Spot is a part of a method's result.
type Spot struct{ Path, Field string }

// A Move is a call that should only have moved the leader.
type Move struct {
	Method, Text string
	Sent         []string // its arguments, as views have them
}

// A Write is a call of the run that has succeeded more than once.
type Write struct {
	Method, Text string
	Repeat       func() error // through each machine, until it succeeds
}

// An Order tells a run how to make its views.
type Order struct {
	Masks
	File    string   // that has the masks, for messages
	Expired []string `json:",omitempty"` // the places that time alone changes in this run
	Unsure  bool     `json:",omitempty"` // the masks could not be learnt, so only what is never noise counts
	Learn   bool     `json:",omitempty"` // the run reports what differs, and does not fail
	Empty   bool     `json:",omitempty"` // it has no calls, and only reports its [PartialErrors] as Refusals
	Partial []string `json:",omitempty"` // those errors
	Doubted []string `json:",omitempty"` // of Reads, those that a view calls last, since they may change something
	Twin    *Moment  `json:",omitempty"` // the run makes no change, and only reports what differs by then
}

// A Moment is when a run has made a view that differs, and through which machine.
type Moment struct {
	At        time.Duration
	Machine   string
	AfterStep bool // the view is compared with that of a step
	Writes    bool `json:",omitempty"` // no view has differed, but writes have failed
}

// A Report is what the views of a run have shown.
type Report struct {
	Made    Change   // the changes across which views were compared
	Methods []string // that have answered
	Fields  []string // that were compared

	// Of a run that learns:
	Filled   []Spot   `json:",omitempty"` // that had another value than zero
	Unset    []string `json:",omitempty"` // the paths of the bools that some named object had as false in all views
	Refusals []string `json:",omitempty"`
	Writers  []string `json:",omitempty"` // the methods that should have moved the leader, and have stored their arguments

	Noise  []Noise `json:",omitempty"` // of a run that learns, or of a twin
	Failed *Moment `json:",omitempty"` // if the run has failed for what time may have done
}

// Noise is a difference that has not failed a run.
type Noise struct {
	Difference
	By      Change
	Sources []string `json:",omitempty"` // that have sent the value which was lost
	Scalars []Scalar `json:",omitempty"` // see [Difference.Lost]
}
