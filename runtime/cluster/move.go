//go:build go1.27

package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Move adds an operation that the search calls, with arguments that it draws:
//
//	c.Move("compact", func(call cluster.Call) error {
//		return compact(call.Machine, call.Text("table"), call.Int("keep"))
//	}, cluster.OneOf("table", "t0", "t1"), cluster.Between("keep", 0, 10))
//
// Each call is a step of the scenario, such as "do compact table=t1 keep=3 on a", so shrinking
// removes the calls that a failure does not need. The function runs on the clients' machine, in its
// own goroutine. Give its requests a timeout, because the final checks wait for it. Calls come at
// any time and may overlap, and the checks have to hold whatever the calls do.
//
// The function may return an error without failing the run. The search tries variations of the
// calls that succeed or return a new error, and reports the operations that never succeed.
func (c *Cluster) Move(name string, do func(Call) error, args ...Arg) *Move {
	if c.running != nil {
		misused(errors.New("Move during a run (call it in the function for Fuzz)"))
	}
	m := &Move{name: name, do: do, args: args}
	c.operations = append(c.operations, m)
	return m
}

// A Move is an operation of [Cluster.Move]. Its fields tell the search more about it.
type Move struct {
	// Needs and Makes put operations in order, by naming a kind of resource. For example, if "create"
	// makes "table" and "resize" needs "table", then resize is called only after create has returned
	// nil in the same run.
	//
	// A step with resize waits for the calls of create that are still running. If no call has
	// succeeded, the step has no effect, and a scenario with such a step does not pass.
	Needs string
	Makes []string

	// Machines limits the operation to these servers. The default is all servers.
	Machines []string

	// Weight says how often the search calls this operation, relative to the rest. The default is 1.
	Weight float64

	// Background says that clients already perform this operation all the time. The search then calls
	// it only between faults, and makes no runs just to explore it.
	Background bool

	// Numbered avoids a clash of names, for operations that a library adds to a harness. If the name is
	// taken, the first free number from 2 on is appended, as in "write2".
	Numbered bool

	name    string
	do      func(Call) error
	args    []Arg
	details operation.Details
	rare    func(arg int) []string // nil unless package calls has made the operation
}

// An Arg is an argument of an operation. [OneOf] and [Between] return the common kinds.
type Arg struct {
	Name string

	// Values are the values from which the search picks. Keep them few, and use the same values in all
	// operations on the same objects, so that calls often touch the same object. If a step leaves out
	// the argument, it has the first value. The scenarios that ijongo stores always write the value
	// out.
	Values []string

	// Optional allows a call to leave out the argument. Each run uses only a few of the optional
	// arguments.
	Optional bool

	// Check, if not nil, allows a scenario to give a value that is not in Values. It returns nil for a
	// valid value. If all Values are integers, the search also draws a few between them that Check
	// accepts, as it does for [Between].
	Check func(value string) error
}

// OneOf returns an argument that takes one of the given values.
func OneOf(name string, values ...string) Arg { return Arg{Name: name, Values: values} }

// Between returns an argument for the integers from least to most. Of a wide range the search draws
// the ends, and numbers of each order of magnitude. Now and then it draws a number in the range that is next
// to a limit in the code of the servers.
func Between(name string, least, most int) Arg {
	const dense = 16 // values that are all drawn
	a := Arg{Name: name, Check: func(text string) error {
		if n, err := strconv.Atoi(text); err != nil || n < least || n > most {
			return fmt.Errorf("not an integer from %d to %d", least, most)
		}
		return nil
	}}
	if least > most {
		return a
	}
	span := uint64(most) - uint64(least)
	for d := uint64(0); d < span; {
		a.Values = append(a.Values, strconv.Itoa(least+int(d)))
		switch {
		case span <= dense || d < 4:
			d++
		case d > span/2:
			d = span
		default:
			d *= 2
		}
	}
	a.Values = append(a.Values, strconv.Itoa(most))
	return a
}

// A Call holds the machine and the arguments for one call of an operation. Its methods panic if the
// operation has no argument of that name, or if the value cannot be parsed. They return the zero
// value for an optional argument that was left out.
type Call struct {
	Machine string // the server to which the operation should be sent

	operation *operation.Operation
	given     scenario.Choices
}

// Lookup returns the value of an argument, and reports whether it has one.
func (c Call) Lookup(name string) (value string, ok bool) {
	if value, ok := c.given.Lookup(name); ok {
		return value, true
	}
	a := c.operation.Arg(name)
	if a == nil {
		misused(fmt.Errorf("operation %q has no argument %q (add it to the call of Move)", c.operation.Name, name))
	}
	if a.Optional {
		return "", false
	}
	return a.Values[0], true
}

// Text returns the value of an argument.
func (c Call) Text(name string) string {
	value, _ := c.Lookup(name)
	return value
}

// Int returns the value of an argument as a decimal integer.
func (c Call) Int(name string) (n int) {
	c.parse(name, func(text string) (err error) { n, err = strconv.Atoi(text); return err })
	return n
}

// Bool returns the value of an argument as [strconv.ParseBool] reads it.
func (c Call) Bool(name string) (b bool) {
	c.parse(name, func(text string) (err error) { b, err = strconv.ParseBool(text); return err })
	return b
}

// Duration returns the value of an argument as [time.ParseDuration] reads it.
func (c Call) Duration(name string) (d time.Duration) {
	c.parse(name, func(text string) (err error) { d, err = time.ParseDuration(text); return err })
	return d
}

func (c Call) parse(name string, parse func(text string) error) {
	if text, ok := c.Lookup(name); ok {
		if err := parse(text); err != nil {
			misused(fmt.Errorf("argument %q of operation %q: %v (give it values of that type)", name, c.operation.Name, err))
		}
	}
}

// Setup adds a function that has to succeed before clients and operations begin, for example to
// connect or to create a table. It is called when the machines are ready (see [Cluster.Ready]). A
// fault may already be in progress, so the function is retried until it returns nil. The run fails
// if it has not succeeded by the end of the recovery.
func (c *Cluster) Setup(do func() error) {
	if do == nil {
		do = func() error { orMisuse("Setup", nil)(); return nil }
	}
	c.spec.Setup = append(c.spec.Setup, do)
}

// addOperations checks the operations of Move, and adds them to the spec.
func (c *Cluster) addOperations() error {
	if machine, _ := player.Machine(); machine > 0 {
		return nil // a server calls none, and package calls has left out its own
	}
	made, taken := map[string]bool{"": true}, map[string]bool{}
	for _, o := range c.spec.Operations {
		taken[o.Name] = true
	}
	for _, m := range c.operations {
		for _, resource := range m.Makes {
			made[resource] = true
		}
	}
	sort.SliceStable(c.operations, func(i, j int) bool { return !c.operations[i].Numbered && c.operations[j].Numbered })
	for _, m := range c.operations {
		for n, stem := 2, m.name; m.Numbered && taken[m.name]; n++ {
			m.name = stem + strconv.Itoa(n)
		}
		err := m.check(c.spec.Roster()[1:])
		switch {
		case taken[m.name]:
			err = errors.New("the name is taken (give each operation its own)")
		case !made[m.Needs]:
			err = fmt.Errorf("no operation makes %q, which it needs (add that to the Makes of one)", m.Needs)
		}
		if err != nil {
			return fmt.Errorf("operation %q: %v", m.name, err)
		}
		c.spec.Operations, taken[m.name] = append(c.spec.Operations, m.operation()), true
	}
	return nil
}

func (m *Move) check(servers []string) error {
	for _, machine := range m.Machines {
		if !slices.Contains(servers, machine) {
			return fmt.Errorf("there is no server %q (write one of %s in its Machines)", machine, strings.Join(servers, ", "))
		}
	}
	switch {
	case m.name == "" || len(m.name) > spec.MaxText:
		return fmt.Errorf("a name of %d bytes (write 1 to %d)", len(m.name), spec.MaxText)
	case m.do == nil:
		return errors.New("its function is nil (pass one)")
	case !(m.Weight >= 0):
		return fmt.Errorf("the weight %v (write a positive one)", m.Weight)
	}
	seen := make(map[string]bool, len(m.args))
	for _, a := range m.args {
		if a.Name == "" || seen[a.Name] {
			return fmt.Errorf("argument %q (give each its own name)", a.Name)
		}
		if seen[a.Name] = true; len(a.Values) == 0 {
			return fmt.Errorf("argument %q has no values (give it one at least)", a.Name)
		}
		for _, value := range a.Values {
			if operation.Size(scenario.Choices{{Name: a.Name, Value: value}}) > operation.MaxArgs {
				return fmt.Errorf("argument %q has a value of %d bytes (the arguments of a call have at most %d: pass a size or a name)", a.Name, len(value), operation.MaxArgs)
			}
		}
	}
	return nil
}

func (m *Move) operation() spec.Operation {
	o := operation.Operation{Name: m.name, Needs: m.Needs, Makes: m.Makes, Machines: m.Machines, Weight: cmp.Or(m.Weight, 1), Background: m.Background, Details: m.details}
	o.Args = make([]operation.Arg, len(m.args))
	for i, a := range m.args {
		o.Args[i] = operation.Arg{Name: a.Name, Values: a.Values, Optional: a.Optional, Check: a.Check, Rare: m.rareValues(i)}
	}
	return spec.Operation{Operation: o, Searched: true, Do: func(machine string, args scenario.Choices) error {
		return m.do(Call{Machine: machine, operation: &o, given: args})
	}}
}
