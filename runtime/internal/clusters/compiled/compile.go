//go:build go1.27

package compiled

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// defaultThink is for a scenario that has no think time.
const defaultThink = 16 * time.Millisecond

// A Compiler looks up the names of a scenario in the harness and the program. It keeps the
// first error.
type Compiler struct {
	*spec.Spec
	names spec.Roster
	out   *Script
	err   *scenario.Error

	declared []declaredState // nil until a step needs them
}

// NewCompiler returns a compiler for the scenarios of a cluster.
func NewCompiler(c *spec.Spec) *Compiler { return &Compiler{Spec: c, names: c.Roster()} }

// Compile returns the script of a scenario.
func Compile(c *spec.Spec, s *scenario.Scenario) (*Script, *scenario.Error) {
	k := NewCompiler(c)
	k.out = new(Script)
	k.out.Settings = Settings{
		Seed: s.Seed, Watch: abi.Watch{Visits: s.Watch, Values: s.Watch}, Callers: s.Watch, Budgeted: s.Watch,
		NearSteps: s.NearSteps, Sticky: s.Sticky, QuietOutages: s.QuietOutages, Ready: s.Ready,
		Think: cmp.Or(s.Think, defaultThink), Until: cmp.Or(s.Until, c.Startup+scope.LeastTime), Timeout: TimeoutOf(s),
	}
	k.choices(&k.out.Chosen, c.BriefSettings(s.Set), "settings")
	if k.out.Views = ViewsOf(c, s); k.out.Views != 0 && len(c.Views) == 0 {
		k.fail(scenario.Pos{Line: 1, Col: 1}, "the line \"views\" "+needsViews)
	} else if k.out.Views&view.Leader != 0 && !c.Scope().MovesLeader {
		k.fail(scenario.Pos{Line: 1, Col: 1}, "\"views leader\" needs a method that moves the leader (name one in Neutral of calls.Client)")
	}
	k.steps(s.Steps, 0)
	k.checkRoom(s.Steps)
	return k.out, k.err
}

const needsViews = "needs a calls.Client without NoViews (add one to the harness, or delete the line)"

// ViewsOf returns the changes with which the run of a scenario ends.
func ViewsOf(c *spec.Spec, s *scenario.Scenario) (all view.Change) {
	if s.Views == nil && len(c.Views) > 0 {
		return c.Scope().Changes()
	}
	for _, word := range s.Views {
		all |= view.Named(word)
	}
	return all
}

// TimeoutOf returns how long a step of a scenario waits for its trigger.
func TimeoutOf(s *scenario.Scenario) time.Duration { return cmp.Or(s.Timeout, scenario.DefaultTimeout) }

// Rewrite replaces the steps of a script for a variant of the cluster, from one on.
func (c *Compiler) Rewrite(variant *spec.Spec, out *Script, steps []scenario.Step, from int) *scenario.Error {
	c.Spec, c.names, c.out, c.err = variant, variant.Roster(), out, nil
	c.steps(steps, from)
	return c.err
}

// CompileAction returns a step for what the harness does itself.
func CompileAction(c *spec.Spec, a *scenario.Action) (*Step, *scenario.Error) {
	k, s := NewCompiler(c), &Step{Number: -1}
	k.action(s, a, scenario.Pos{})
	return s, k.err
}

// checkRoom refuses the first step for whose faults the plan has no room.
func (c *Compiler) checkRoom(steps []scenario.Step) {
	faults := 0
	for i := range steps {
		s := &c.out.Steps[i]
		if faults += 1 + len(s.Faults(0, c.likeTarget(s.Target), 0)); faults > abi.MaxFaults { // each step also reseeds
			c.fail(steps[i].Pos, "more than %d faults in one run: a step counts as one, and its action as one more, "+
				"as two if it is a partition, or as one for each machine that it crashes (write fewer steps)", abi.MaxFaults)
			return
		}
	}
}

// likeTarget returns as many machines as a target will have.
func (c *Compiler) likeTarget(t Target) spec.Set {
	switch t.Kind {
	case scenario.Named:
		return t.Machines
	case scenario.All:
		return c.names.Servers()
	case scenario.Peers:
		return c.names.Servers() &^ spec.Only(1)
	}
	return spec.Only(1)
}

// steps compiles a scenario's steps from one on.
func (c *Compiler) steps(steps []scenario.Step, from int) {
	for i := from; i < len(steps); i++ {
		c.out.Steps[i] = Step{Number: i, Seed: probe.HashUint(c.out.Seed, steps[i].Seed)}
		c.step(&c.out.Steps[i], &steps[i])
		c.out.Steps[i].Pause = steps[i].When != nil && !steps[i].When.Window() // a long chain is no hang
	}
	c.out.Length = len(steps)
}

func (c *Compiler) fail(at scenario.Pos, format string, args ...any) {
	if c.err == nil {
		c.err = at.Errorf(format, args...)
	}
}

func (c *Compiler) step(out *Step, s *scenario.Step) {
	out.At, out.Relative, out.Delay, out.Outage = s.At, s.Relative, s.Delay, s.Outage
	out.Achieved = s.Achieved
	if t := s.When; t != nil {
		if out.On, out.Nth, out.Closes = c.target(t.On), t.Nth, t.Until; t.Window() || t.Kind == scenario.Syscall {
			out.On = c.servers(t.On)
		}
		switch t.Kind {
		case scenario.Rare:
			out.Cue = RareWindow
		case scenario.Aimed:
			if out.Cue = AimedWindow; len(spec.Aims()) == 0 {
				c.fail(t.Pos, "no code is aimed at (add a line: aim IMPORTPATH.FUNCTION)")
			}
		default:
			out.Cue, out.Trigger = Triggered, c.state(t.State, t.Becomes)
			out.Trigger.Becomes, out.Sites = t.Becomes, SitesOf(t.State)
			if t.Kind == scenario.Syscall {
				out.Callers.Set(t.Value)
			}
		}
	}
	c.action(out, &s.Action, s.Pos)
}

func (c *Compiler) action(out *Step, a *scenario.Action, at scenario.Pos) {
	m := &fault.Actions[a.Verb]
	out.Verb, out.Lasts, out.Amount = a.Verb, a.For, int64(cmp.Or(a.By, m.Deadline))
	if m.Unit == fault.Share {
		out.Amount = int64(a.Loss)
	} else if m.Has(fault.Seeded) && a.Losing != "" {
		out.Amount = int64(abi.Loss(slices.Index(fault.Losses[:], a.Losing)).Seed(a.LosingOf))
	} else if m.Arg != 0 {
		out.Amount = m.Arg
	} else if a.Verb == scenario.Upgrade && c.Grace > m.Deadline { // its step cannot name a deadline
		out.Amount = int64(c.Grace)
	}
	out.Packet = uint16(a.Packet)
	if a.Other.Kind == scenario.None {
		out.Target = c.servers(a.Target)
	} else {
		out.Target, out.Other = c.target(a.Target), c.target(a.Other)
	}
	if copy(out.name[:], a.Name) < len(a.Name) {
		c.fail(at, "%.20q… is too long (write at most %d bytes)", a.Name, MaxText)
	}
	if a.Verb == scenario.View && len(c.Views) == 0 {
		c.fail(at, "the step \"view\" "+needsViews)
	}
	switch m.Name {
	case fault.FilePattern:
		if _, err := path.Match(a.Name, ""); err != nil {
			c.fail(at, "file %q: %v (write a pattern such as *.wal)", a.Name, err)
		}
	case fault.Version:
		c.version(a.Name, out.Target, at)
	case fault.Operation:
		c.request(out, a, at)
	}
}

// version checks that each machine that the target may be has the version.
func (c *Compiler) version(name string, t Target, at scenario.Pos) {
	if t.Kind != scenario.Named {
		t.Machines = c.names.Servers()
	}
	for _, n := range t.Machines.Numbers() {
		if m := &c.Machines[n-1]; m.Version(name) < 0 {
			c.fail(at, "machine %s has no version %q (%s; Cluster.Upgrade adds one)", m.Name, name, refusal.Choices(name, "it has", m.VersionNames()))
		}
	}
}

// servers is target for faults that the machine of the harness never has.
func (c *Compiler) servers(t scenario.Target) Target {
	out := c.target(t)
	if out.Machines.Has(0) {
		c.fail(t.Pos, "only the links of %s can fail (write another machine)", spec.HarnessName)
		out.Machines &^= spec.Clients
	}
	return out
}

func (c *Compiler) target(t scenario.Target) Target {
	out := Target{Kind: t.Kind}
	for _, name := range t.Names {
		if n := c.names.Number(name); n >= 0 {
			out.Machines |= spec.Only(n)
		} else {
			c.fail(t.Pos, "no machine %q (%s)", name, refusal.Choices(name, "the harness has", c.names[1:]))
		}
	}
	if t.Kind == scenario.Holder {
		held := c.state(t.State, true)
		out.Name, out.Value = held.Name, held.Value
		c.track(held.Name, t.Pos)
	}
	return out
}

// track makes the machines report each change of a state.
func (c *Compiler) track(name uint64, at scenario.Pos) {
	for i, tracked := range c.out.Watch.Tracked {
		if tracked == 0 || tracked == name {
			c.out.Watch.Tracked[i] = name
			return
		}
	}
	c.fail(at, "too many records and states after whoever (write at most %d different ones)", len(c.out.Watch.Tracked))
}

// state looks up a state. If it is held, it has to be one that lasts.
func (c *Compiler) state(s scenario.State, held bool) abi.Trigger {
	if s.Kind == scenario.Syscall {
		return c.systemCall(s)
	}
	c.out.Watch.Visits = true
	if sites := SitesOf(s); sites.To > 0 && !held {
		return abi.Trigger{Name: monitor.SiteKey(sites.From)}
	}
	if s.Kind == scenario.Func {
		c.fail(s.Pos, "this build has no site for %v (ijongo replay adds one, in a checkout of the source)", s)
		return abi.Trigger{}
	}
	name, value := s.Name, s.Value
	if c.declared == nil {
		c.declared = DeclaredStates()
	}
	all := c.declared
	found := lookUp(all, name)
	if len(found) == 0 {
		c.fail(s.Pos, "no annotation for %v (%s%s)", s, refusal.Hint(name, spellings(all)), refusal.Listed("the program has", namesOf(all)))
		return abi.Trigger{}
	}
	if titles := namesOf(found); len(titles) > 1 {
		c.fail(s.Pos, "%s is ambiguous (%s)", name, refusal.Listed("write one of", titles))
	}
	var bins []string
	for _, d := range found {
		if held && !d.Holds {
			continue
		}
		if bins = append(bins, d.Bins...); value == "" || d.AnyValue || slices.Contains(d.Bins, value) {
			c.out.Watch.Values = c.out.Watch.Values || d.Hashed && value != ""
			c.out.Names = c.out.Names || d.AnyValue && mayName(value)
			if d.Ranked && value == "" { // the harness has to know the records before the step
				c.track(monitor.Key(d.Name), s.Pos)
			}
			return abi.Trigger{Name: monitor.Key(d.Name), Value: monitor.Key(value), Group: d.Group}
		}
	}
	if len(bins) == 0 {
		c.fail(s.Pos, "%s has no value that a machine holds (write it alone, or name a point, set, state or max)", name)
	}
	c.fail(s.Pos, "%s has no bin %q (%s)", name, value, refusal.Choices(value, "it has", bins))
	return abi.Trigger{}
}

// mayName reports whether a value has a part that may be the name of an enum. Looking names up
// allocates, which the replay of a steered run must not do for the numbers and booleans of a search.
func mayName(value string) bool {
	for part := range strings.SplitSeq(value, ", ") {
		if _, err := strconv.ParseFloat(part, 64); err != nil && part != "" && part != "true" && part != "false" {
			return true
		}
	}
	return false
}
