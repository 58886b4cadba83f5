//go:build go1.27

package operation

import (
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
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

// Details are what packages calls and workload know of their operations, beyond the fields of a cluster.Move.
type Details struct {
	OfWorkload   bool     // its workload counts its requests, with those that the clients make by themselves
	OfClient     bool     // package calls has made it of a method of a client
	Servers      []string // the only machines that its workload uses, or nil; a request on another machine goes to one of these
	Implications []Implication
	Unfilled     []string // the parameters for which every request has an empty value, each with its type
}

// An Arg is a cluster.Arg.
type Arg struct {
	Name     string
	Values   []string
	Optional bool
	Check    func(value string) error

	// Rare are further values, from the constants of the servers' code, the most promising first. Check
	// accepts them all. A search should seldom draw them, or its requests no longer meet on the same objects.
	// They are there only in the process of the search, and not in those of a run.
	Rare []string
}

// MaxArgs bounds the [Size] of a request's arguments, and that of a run's settings.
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
	return len(o.Machines) == 0 || slices.Contains(o.Machines, machine)
}

// IsServedBy reports whether a request that names a server also goes to that server.
func (o *Operation) IsServedBy(machine string) bool {
	return len(o.Servers) == 0 || slices.Contains(o.Servers, machine)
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

// Has reports whether a value is one of the argument's Values.
func (a *Arg) Has(value string) bool { return slices.Contains(a.Values, value) }

// Draws reports whether a search draws a value, which may be a rare one.
func (a *Arg) Draws(value string) bool { return a.Has(value) || slices.Contains(a.Rare, value) }

// A Status says how far a request has got.
type Status uint8

// The statuses.
const (
	Running Status = iota // or not begun
	Succeeded
	Failed
)

// Written returns some arguments in the order of their declaration, as far as a step has room for them.
func (o *Operation) Written(args scenario.Choices) (sorted scenario.Choices) {
	for i := range o.Args {
		if value, ok := args.Lookup(o.Args[i].Name); ok {
			if more := append(sorted, scenario.Choice{Name: o.Args[i].Name, Value: value}); Size(more) <= MaxArgs {
				sorted = more
			}
		}
	}
	return sorted
}

// IsName reports whether a value may name an object, unlike a number or a duration.
func IsName(value string) bool {
	if _, err := strconv.ParseBool(value); err == nil || value == "" {
		return false
	}
	return value[0] != '-' && (value[0] < '0' || value[0] > '9')
}
