//go:build go1.27

package wire

import "strings"

// GuessedFile and a number take the place of a file in the position of an annotation that ijongo has guessed.
const GuessedFile = "suggestion "

// IsGuessed reports whether a position is that of a guessed annotation.
func IsGuessed(pos string) bool { return strings.HasPrefix(pos, GuessedFile) }

// A SteerMode says what protocol states mean to the search of a simulated cluster, or of nodes.
type SteerMode string

// The modes. The zero value is SteerOff.
const (
	SteerOn    SteerMode = "on"    // faults and calls come at them, and the search goes on from the rare ones
	SteerCheck SteerMode = "check" // as SteerOn, and each drawn run is compared with its replay; for tests
	SteerOff   SteerMode = "off"   // nothing: each run draws its steps at random times
)

// Steering is what the search of a cluster or of nodes has reached and tried.
type Steering struct {
	Nodes SteerMode `json:",omitempty"` // the mode of a search of nodes; "" for a cluster

	States  int    `sum:"max"` // known ones
	Struck  int    `sum:"max"` // those at which a fault was injected
	Strikes uint64 // such faults

	Branches uint64 // runs that went on from a snapshot
	Replays  uint64 // runs that played the way to their state again, in whole or in part
	Adopted  uint64 // scenarios of other workers, shards or campaigns that it has gone on from

	Topics []Topic `json:",omitempty"`            // by name
	Note   string  `json:",omitempty" sum:"last"` // why there are no snapshots, or why the latest was refused

	Sites       int    `json:",omitempty" sum:"max"` // statements that runs have visited, and at which a goroutine can be delayed
	Preempted   int    `json:",omitempty" sum:"max"` // those that were tried
	Preemptions uint64 `json:",omitempty"`           // such tries

	Operations []Operation `json:",omitempty"` // a campaign fills in the Calls of its Account
	Settings   []Setting   `json:",omitempty"` // that a drawn run has had

	Near *Near `json:",omitempty"` // if it has edited scenarios of the user's

	// Wrote counts the successful calls for which a server was seen to write to its disk. WritesUnseen says
	// that those are too few to tell which operations change state, although the servers use their disks.
	Wrote        uint64 `json:",omitempty"`
	WritesUnseen bool   `json:",omitempty"`

	Runs     uint64 // that the search has drawn; the others are of stored inputs
	Compared uint64 // drawn runs that were compared with their replay
	Differed uint64 // those that were not equal to it
	Differs  string `json:",omitempty"` // the scenario of the first one, with a comment on how
}

// OfNodes reports whether the search has drawn the runs of nodes. s may be nil.
func (s *Steering) OfNodes() bool { return s != nil && s.Nodes != "" }

// IgnoresStates reports whether the search is one of nodes that never strikes at a state. s may be nil.
func (s *Steering) IgnoresStates() bool { return s != nil && s.Nodes == SteerOff }

// Calls returns the calls of all operations, and how many of them have succeeded. s may be nil.
func (s *Steering) Calls() (calls, succeeded uint64) {
	if s == nil {
		return 0, 0
	}
	return CountCalls(s.Operations)
}

// CountCalls returns the calls of some operations, and how many of them have succeeded.
func CountCalls(operations []Operation) (calls, succeeded uint64) {
	for _, o := range operations {
		calls, succeeded = calls+o.Calls, succeeded+o.Succeeded
	}
	return calls, succeeded
}

// An Operation is a move of a harness, and what has come of its calls.
type Operation struct {
	Name      string `sum:"key"`
	Calls     uint64 // that have returned
	Succeeded uint64
	Error     string `json:",omitempty" sum:"last"` // the latest, if none has succeeded

	OfWorkload bool `json:",omitempty"` // it is a step of a workload, which also counts it
	OfClient   bool `json:",omitempty"` // package calls has made it of a method of a client
}

// A Setting is a value of a harness's setting.
type Setting struct {
	Name, Value string `sum:"key"`
	Runs        uint64 // that began a new cluster with it
}

// UnstableSteering is in Stats.Unstable if a drawn run has differed from its replay.
const UnstableSteering = "a steered run and its replay"

// A Topic is an annotation, item or system call whose values are states.
type Topic struct {
	Name    string `sum:"key"`
	States  int    `sum:"max"`
	Struck  int    `sum:"max"`
	Strikes uint64
	Led     uint64 `json:",omitempty"` // new states that have come after those
	Cost    uint64 `json:",omitempty"` // of nodes: the steps that were drawn after strikes at it, up to the next strike

	// Of max and its like:
	Best    string `json:",omitempty" sum:"ranked"` // the record of all runs, drawn or stored
	Rank    uint64 `json:",omitempty" sum:"rank"`   // a better record has a higher one
	Steps   int    `json:",omitempty" sum:"ranked"` // of a scenario that ends at it, if the search has one
	Retired bool   `json:",omitempty"`              // the condition of its until has been true
}
