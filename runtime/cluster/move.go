package cluster

import (
	"errors"
	"fmt"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/harness"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/spec"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Move adds an operation that the search calls, with arguments that it draws:
//
//	c.Move("compact", func(call cluster.Call) error {
//		return compact(call.Machine, call.Text("table"), call.Int("keep"))
//	}, cluster.OneOf("table", "t0", "t1"), cluster.Between("keep", 0, 10))
//
// Each call is a step of the scenario, "do compact table=t1 keep=3 on a", so it shrinks like a
// fault. It runs on the machine of the clients, in a goroutine of its own, and needs a timeout.
// Calls come at any time and overlap, and the checks have to hold whatever they do. The final
// checks wait for them.
//
// An error does not fail the run. The search varies the calls that succeed or return a new error,
// and reports the moves that never succeed.
func (c *Cluster) Move(name string, do func(Call) error, args ...Arg) *Move {
	if c.running != nil {
		misused(errors.New("Move during a run (call it in the function for Fuzz)"))
	}
	m := &Move{name: name, do: do, args: args}
	c.moves = append(c.moves, m)
	return m
}

// A Move is an operation of [Cluster.Move]. Its fields tell the search more about it.
type Move struct {
	// Needs names a kind of resource, such as "table". The move's function is called only
	// after one that Makes it has returned nil in the same run. It waits for those that are still running.
	// If none has, its step has no effect, and a scenario with such a step does not pass.
	Needs string
	Makes []string

	// Machines are the servers for which it is called. The default is all.
	Machines []string

	// Weight is its share of the calls. The default is 1.
	Weight float64

	// Background says that clients do the same all the time. The search then calls it only
	// among its faults, and makes no runs for its sake.
	Background bool

	// Numbered is for moves that a library adds, which cannot know the harness's names. If another
	// operation has its name, the move appends the first free number from 2 on: write2.
	Numbered bool

	name    string
	do      func(Call) error
	args    []Arg
	details operation.Details
	rare    func(arg int) []string // nil unless package calls has made the move
}

// An Arg is an argument of a move.
type Arg struct {
	Name string

	// Values are those that the search draws. Calls meet if there are few, and if arguments
	// that name the same objects have the same ones. A step that leaves out the argument means the first,
	// but the scenarios that ijongo stores write it out.
	Values []string

	// Optional lets a call have no value for it. Each run uses a few of these arguments.
	Optional bool

	// Check lets a scenario give other values, for which it returns nil. It may be nil. If all Values
	// are integers, the search also draws a few between them that Check accepts, as it does for [Between].
	Check func(value string) error
}

// OneOf returns an argument with some values.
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

// A Call is one call of a move. Its methods panic if the move has no argument of that name, or if
// the value is not of their type. They return the zero value for an optional argument that has none.
type Call struct {
	Machine string // that the step names

	move  *operation.Operation
	given scenario.Choices
}

// Lookup returns the value of an argument, and reports whether it has one.
func (c Call) Lookup(name string) (value string, ok bool) {
	if value, ok := c.given.Lookup(name); ok {
		return value, true
	}
	a := c.move.Arg(name)
	if a == nil {
		misused(fmt.Errorf("move %q has no argument %q (add it to the call of Move)", c.move.Name, name))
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
			misused(fmt.Errorf("argument %q of move %q: %v (give it values of that type)", name, c.move.Name, err))
		}
	}
}

// Setup adds what has to be done once before clients and moves begin, such as to connect or to
// create a table. It is called when the machines are [Cluster.Ready], perhaps during a fault, and
// again until it returns nil. The run fails if it has not by the end of the recovery.
func (c *Cluster) Setup(do func() error) {
	if do == nil {
		do = func() error { orMisuse("Setup", nil)(); return nil }
	}
	c.spec.Setup = append(c.spec.Setup, do)
}

// addMoves checks the moves, and adds them to the operations.
func (c *Cluster) addMoves() error {
	if machine, _ := harness.Machine(); machine > 0 {
		return nil // a server calls none, and package calls has left out its own
	}
	made, taken := map[string]bool{"": true}, map[string]bool{}
	for _, o := range c.spec.Operations {
		taken[o.Name] = true
	}
	for _, m := range c.moves {
		for _, resource := range m.Makes {
			made[resource] = true
		}
	}
	sort.SliceStable(c.moves, func(i, j int) bool { return !c.moves[i].Numbered && c.moves[j].Numbered })
	for _, m := range c.moves {
		for n, stem := 2, m.name; m.Numbered && taken[m.name]; n++ {
			m.name = stem + strconv.Itoa(n)
		}
		err := m.check(c.spec.Roster()[1:])
		switch {
		case taken[m.name]:
			err = errors.New("the name is taken (give each operation its own)")
		case !made[m.Needs]:
			err = fmt.Errorf("no move makes %q, which it needs (add that to the Makes of one)", m.Needs)
		}
		if err != nil {
			return fmt.Errorf("move %q: %v", m.name, err)
		}
		c.spec.Operations, taken[m.name] = append(c.spec.Operations, m.operation()), true
	}
	return nil
}

func (m *Move) check(servers []string) error {
	for _, machine := range m.Machines {
		if spec.Index(servers, machine) < 0 {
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
	o := operation.Operation{Name: m.name, Needs: m.Needs, Makes: m.Makes, Machines: m.Machines, Weight: m.Weight, Background: m.Background, Details: m.details}
	if o.Weight == 0 {
		o.Weight = 1
	}
	o.Args = make([]operation.Arg, len(m.args))
	for i, a := range m.args {
		o.Args[i] = operation.Arg{Name: a.Name, Values: a.Values, Optional: a.Optional, Check: a.Check, Rare: m.rareValues(i)}
	}
	return spec.Operation{Operation: o, Searched: true, Do: func(machine string, args scenario.Choices) error {
		return m.do(Call{Machine: machine, move: &o, given: args})
	}}
}
