package operation

import (
	"time"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// An Operation is what the step do calls. Package cluster documents the fields, as those of a Move.
type Operation struct {
	Name       string
	Args       []Arg
	Needs      string
	Makes      []string
	Machines   []string
	Weight     float64
	Background bool
	Details
}

// Details are what package calls knows of its moves, beyond the fields of a cluster.Move.
type Details struct {
	Implications []Implication
	Unfilled     []string // the parameters for which every call has an empty value, each with its type
}

// An Arg is a cluster.Arg.
type Arg struct {
	Name     string
	Values   []string
	Optional bool
	Check    func(value string) error

	// Rare are further values, from the constants of the servers' code, the most promising first. Check
	// accepts them all. A search should seldom draw them, or its calls no longer meet on the same objects.
	// They are there only in the process of the search, and not in those of a run.
	Rare []string
}

// MaxArgs bounds the [Size] of a call's arguments, and that of a run's settings.
const MaxArgs = 512

// Size returns the length of some choices as they are written, but for quotes.
func Size(all scenario.Choices) (n int) {
	for _, c := range all {
		n += len(c.Name) + len("= ") + len(c.Value)
	}
	return n
}

// Named returns the operation with a name, or nil.
func Named(all []*Operation, name string) *Operation {
	for _, o := range all {
		if o.Name == name {
			return o
		}
	}
	return nil
}

// IsFor reports whether the operation may be called for a server.
func (o *Operation) IsFor(machine string) bool {
	return len(o.Machines) == 0 || contains(o.Machines, machine)
}

// touches reports whether the operation needs or makes a resource, which is not "".
func (o *Operation) touches(resource string) bool {
	return resource != "" && (o.Needs == resource || contains(o.Makes, resource))
}

// Arg returns the argument with a name, or nil.
func (o *Operation) Arg(name string) *Arg {
	for i := range o.Args {
		if o.Args[i].Name == name {
			return &o.Args[i]
		}
	}
	return nil
}

// Has reports whether a value is one of those that a search draws.
func (a *Arg) Has(value string) bool { return contains(a.Values, value) }

func contains(list []string, s string) bool {
	for _, own := range list {
		if own == s {
			return true
		}
	}
	return false
}

// A Call is an operation with its arguments, and what has come of it.
type Call struct {
	Name    string
	Machine string
	Args    scenario.Choices
	Status
	Took  time.Duration // if it has succeeded
	Error string        // if it has failed
}

// A Status says how far a call has got.
type Status uint8

// The statuses.
const (
	Running Status = iota // or not begun
	Succeeded
	Failed
)

// Action returns the action of a step that makes the call.
func (c Call) Action() scenario.Action {
	return scenario.Action{Verb: scenario.Do, Name: c.Name, Args: c.Args, Target: scenario.Machines(c.Machine), For: scenario.Open}
}
