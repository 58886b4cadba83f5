//go:build go1.27

package compiled

import (
	"encoding/binary"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Packed holds a scenario.Choices without pointers: each name and value follows its length.
type Packed struct {
	size int
	data [2 * operation.MaxArgs]byte
}

// pack stores choices, whose size is at most operation.MaxArgs.
func (p *Packed) pack(all scenario.Choices) {
	for _, c := range all {
		for _, text := range []string{c.Name, c.Value} {
			p.size += binary.PutUvarint(p.data[p.size:], uint64(len(text)))
			p.size += copy(p.data[p.size:], text)
		}
	}
}

// Unpack returns the choices.
func (p *Packed) Unpack() (all scenario.Choices) {
	rest := p.data[:p.size]
	next := func() string {
		size, n := binary.Uvarint(rest)
		text := rest[n : n+int(size)]
		rest = rest[n+int(size):]
		return string(text)
	}
	for len(rest) > 0 {
		all = append(all, scenario.Choice{Name: next(), Value: next()})
	}
	return all
}

// choices packs some choices, or refuses the first for which there is no room. They are in their
// brief form, so that first values take no room, and the run is the same whether they are written or not.
func (c *Compiler) choices(out *Packed, all scenario.Choices, what string) {
	for i := range all {
		if operation.Size(all[:i+1]) > operation.MaxArgs {
			c.fail(all[i].Pos, "the %s are too long (write at most %d bytes)", what, operation.MaxArgs)
			return
		}
	}
	out.pack(all)
}

// request looks up the operation of a step, and checks its arguments.
func (c *Compiler) request(out *Step, a *scenario.Action, at scenario.Pos) {
	i := c.OperationIndex(a.Name)
	if out.Amount = int64(i); i < 0 {
		c.fail(at, "no operation %q (%s; Cluster.Move adds one)", a.Name, refusal.Choices(a.Name, "the harness has", c.OperationNames()))
		return
	}
	o := &c.Operations[i].Operation
	for _, machine := range a.Target.Names {
		if !o.IsFor(machine) {
			c.fail(a.Target.Pos, "%s is not for machine %s (its Machines are %s)", o.Name, machine, strings.Join(o.Machines, ", "))
		}
	}
	for _, given := range a.Args {
		c.argument(o, given)
	}
	c.choices(&out.Args, o.Brief(a.Args), "arguments")
}

func (c *Compiler) argument(o *operation.Operation, given scenario.Choice) {
	switch arg := o.Arg(given.Name); {
	case arg == nil:
		names := make([]string, len(o.Args))
		for i := range o.Args {
			names[i] = o.Args[i].Name
		}
		c.fail(given.Pos, "%s has no argument %q (%s)", o.Name, given.Name, refusal.Choices(given.Name, "it has", names))
	case arg.Has(given.Value):
	case arg.Check == nil:
		c.fail(given.Pos, "%s has no value %q (%s)", arg.Name, given.Value, refusal.Choices(given.Value, "it has", arg.Values))
	default:
		if err := arg.Check(given.Value); err != nil {
			c.fail(given.Pos, "%s cannot be %q: %v (%s)", arg.Name, given.Value, err, refusal.Listed("write, for example, one of", arg.Values))
		}
	}
}

// Variant returns the cluster that has some settings, and checks that it has asked for each.
func Variant(v *spec.Variants, chosen scenario.Choices) (*spec.Spec, *scenario.Error) {
	s, err := v.With(chosen)
	if err != nil {
		var at scenario.Pos
		if len(chosen) > 0 {
			at = chosen[0].Pos
		}
		return nil, at.Errorf("%v", err)
	}
	for _, c := range chosen {
		switch setting := s.Setting(c.Name); {
		case setting == nil:
			names := make([]string, len(s.Settings))
			for i := range s.Settings {
				names[i] = s.Settings[i].Name
			}
			return nil, c.Pos.Errorf("no setting %q (%s; if it depends on one of those, set that too)", c.Name, refusal.Choices(c.Name, "the harness has", names))
		case setting.Value != c.Value:
			return nil, c.Pos.Errorf("%s has no value %q (%s)", c.Name, c.Value, refusal.Choices(c.Value, "it has", setting.Values))
		}
	}
	return s, nil
}
