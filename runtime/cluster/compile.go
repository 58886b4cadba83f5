package cluster

import (
	"path"
	"sort"
	"strconv"
	"strings"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// defaultThink is for a scenario that has no think time.
const defaultThink = 16 * time.Millisecond

// A compiler looks up the names of a scenario in the harness and the program. It keeps the
// first error.
type compiler struct {
	*Cluster
	names roster
	out   *script
	err   *scenario.Error

	declared []declaredState // nil until a step needs them
}

func (c *Cluster) compile(s *scenario.Scenario) (*script, *scenario.Error) {
	k := &compiler{Cluster: c, names: c.roster(), out: new(script)}
	k.out.settings = settings{
		seed: s.Seed, watch: abi.Watch{Visits: s.Watch, Values: s.Watch},
		think: or(s.Think, defaultThink), until: or(s.Until, c.Startup+schedule.LeastTime), timeout: or(s.Timeout, scenario.DefaultTimeout),
	}
	k.steps(s.Steps, 0)
	k.checkRoom(s.Steps)
	return k.out, k.err
}

// checkRoom refuses the first step for whose faults the plan has no room.
func (k *compiler) checkRoom(steps []scenario.Step) {
	faults := 0
	for i := range steps {
		s := &k.out.steps[i]
		if faults += 1 + len(s.faults(0, k.likeTarget(s.target), 0)); faults > abi.MaxFaults { // each step also reseeds
			k.fail(steps[i].Pos, "more than %d faults in one run: a step counts as one, and its action as one more, "+
				"as two if it is a partition, or as one for each machine that it crashes (write fewer steps)", abi.MaxFaults)
			return
		}
	}
}

// likeTarget returns as many machines as a target will have.
func (k *compiler) likeTarget(t target) set {
	switch t.kind {
	case scenario.Named:
		return t.machines
	case scenario.All:
		return k.names.servers()
	case scenario.Peers:
		return k.names.servers() &^ only(1)
	}
	return only(1)
}

// steps compiles a scenario's steps from one on.
func (k *compiler) steps(steps []scenario.Step, from int) {
	for i := from; i < len(steps); i++ {
		k.out.steps[i] = step{number: i, seed: stepSeed(k.out.seed, steps[i].Seed)}
		k.step(&k.out.steps[i], &steps[i])
		k.out.steps[i].pause = steps[i].When != nil && !steps[i].When.Window() // a long chain is no hang
	}
	k.out.length = len(steps)
}

func or(d, otherwise time.Duration) time.Duration {
	if d == 0 {
		return otherwise
	}
	return d
}

func (k *compiler) fail(at scenario.Pos, format string, args ...interface{}) {
	if k.err == nil {
		k.err = at.Errorf(format, args...)
	}
}

func (k *compiler) step(out *step, s *scenario.Step) {
	out.at, out.relative, out.delay = s.At, s.Relative, s.Delay
	if t := s.When; t != nil {
		out.on, out.nth, out.closes = k.servers(t.On), t.Nth, t.Until
		switch t.Kind {
		case scenario.Rare:
			out.cue = rareWindow
		case scenario.Aimed:
			if out.cue = aimedWindow; len(aims()) == 0 {
				k.fail(t.Pos, "no code is aimed at (add a line: aim IMPORTPATH.FUNCTION)")
			}
		default:
			out.cue, out.trigger = triggered, k.state(t.State, t.Becomes)
			out.trigger.Becomes, out.function = t.Becomes, 1+functionOf(t.State)
		}
	}
	k.action(out, &s.Action, s.Pos)
}

func (k *compiler) action(out *step, a *scenario.Action, at scenario.Pos) {
	m := &fault.Moves[a.Verb]
	out.verb, out.lasts, out.amount = a.Verb, a.For, int64(or(a.By, m.Deadline))
	if m.Unit == fault.Share {
		out.amount = int64(a.Loss)
	}
	if a.Other.Kind == scenario.None {
		out.target = k.servers(a.Target)
	} else {
		out.target, out.other = k.target(a.Target), k.target(a.Other)
	}
	if copy(out.name[:], a.Name) < len(a.Name) {
		k.fail(at, "%.20q… is too long (write at most %d bytes)", a.Name, maxText)
	}
	switch m.Name {
	case fault.FilePattern:
		if _, err := path.Match(a.Name, ""); err != nil {
			k.fail(at, "file %q: %v (write a pattern such as *.wal)", a.Name, err)
		}
	case fault.Version:
		k.version(a.Name, out.target, at)
	case fault.Operation:
		if out.amount = int64(index(k.operationNames, a.Name)); out.amount < 0 {
			k.fail(at, "no operation %q (%s; Cluster.Operation adds one)", a.Name, choices(a.Name, "the harness has", k.operationNames))
		}
	}
}

// version checks that each machine that the target may be has the version.
func (k *compiler) version(name string, t target, at scenario.Pos) {
	if t.kind != scenario.Named {
		t.machines = k.names.servers()
	}
	for _, n := range t.machines.numbers() {
		if m := &k.machines[n-1]; m.version(name) < 0 {
			k.fail(at, "machine %s has no version %q (%s; Cluster.Upgrade adds one)", m.name, name, choices(name, "it has", m.versionNames()))
		}
	}
}

// servers is target for faults that the machine of the harness never has.
func (k *compiler) servers(t scenario.Target) target {
	out := k.target(t)
	if out.machines.has(0) {
		k.fail(t.Pos, "only the links of %s can fail (write another machine)", harnessName)
		out.machines &^= clients
	}
	return out
}

func (k *compiler) target(t scenario.Target) target {
	out := target{kind: t.Kind}
	for _, name := range t.Names {
		if n := k.names.number(name); n >= 0 {
			out.machines |= only(n)
		} else {
			k.fail(t.Pos, "no machine %q (%s)", name, choices(name, "the harness has", k.names[1:]))
		}
	}
	if t.Kind == scenario.Holder {
		held := k.state(t.State, true)
		out.name, out.value = held.Name, held.Value
		k.track(held.Name, t.Pos)
	}
	return out
}

// track makes the machines report each change of a state.
func (k *compiler) track(name uint64, at scenario.Pos) {
	for i, tracked := range k.out.watch.Tracked {
		if tracked == 0 || tracked == name {
			k.out.watch.Tracked[i] = name
			return
		}
	}
	k.fail(at, "too many records and states after whoever (write at most %d different ones)", len(k.out.watch.Tracked))
}

// state looks up a state. If it is held, it has to be one that lasts.
func (k *compiler) state(s scenario.State, held bool) abi.Trigger {
	if s.Kind == scenario.Syscall {
		n := index(abi.RareCalls[:], s.Name)
		if n < 0 {
			k.fail(s.Pos, "no rare system call %q (%s)", s.Name, choices(s.Name, "write one of", abi.RareCalls[:]))
		}
		return abi.Trigger{Call: uint32(1 + n)}
	}
	k.out.watch.Visits = true
	if f := functionOf(s); f >= 0 && !held {
		return abi.Trigger{Name: keyOf(ijon.Functions()[f])}
	}
	name, value := s.Name, s.Value
	if s.Kind == scenario.Func {
		name, value = s.Place(), ""
	}
	if k.declared == nil {
		k.declared = declaredStates()
	}
	all := k.declared
	found := lookUp(all, name)
	if len(found) == 0 {
		k.fail(s.Pos, "no annotation for %v (%s%s)", s, hint(name, spellings(all)), listed("the program has", namesOf(all)))
		return abi.Trigger{}
	}
	if titles := namesOf(found); len(titles) > 1 {
		k.fail(s.Pos, "%s is ambiguous (%s)", name, listed("write one of", titles))
	}
	var bins []string
	for _, d := range found {
		if held && !d.holds {
			continue
		}
		if bins = append(bins, d.bins...); value == "" || d.anyValue || index(d.bins, value) >= 0 {
			k.out.watch.Values = k.out.watch.Values || d.hashed && value != ""
			k.out.names = k.out.names || d.anyValue && mayName(value)
			if d.ranked && value == "" { // the harness has to know the records before the step
				k.track(keyOf(d.name), s.Pos)
			}
			return abi.Trigger{Name: keyOf(d.name), Value: keyOf(value), Group: d.group}
		}
	}
	if len(bins) == 0 {
		k.fail(s.Pos, "%s has no value that a machine holds (write it alone, or name a point, set, state or max)", name)
	}
	k.fail(s.Pos, "%s has no bin %q (%s)", name, value, choices(value, "it has", bins))
	return abi.Trigger{}
}

// mayName reports whether a value has a part that may be the name of an enum. Looking names up
// allocates, which the replay of a steered run must not do for the numbers and booleans of a search.
func mayName(value string) bool {
	for _, part := range strings.Split(value, ", ") {
		if _, err := strconv.ParseFloat(part, 64); err != nil && part != "" && part != "true" && part != "false" {
			return true
		}
	}
	return false
}

// A declaredState is an annotation or item that a scenario can name.
type declaredState struct {
	name, short string
	bins        []string
	anyValue    bool   // its values are not known in advance
	hashed      bool   // they are known as text only on request
	holds       bool   // a machine keeps its value
	ranked      bool   // its values are records
	near        bool   // they are near misses of a property
	group       uint64 // if it crosses two machines
	ijon.Clauses
}

func declaredStates() (all []declaredState) {
	for _, a := range ijon.Annotations() {
		if near := a.NearName(); near != "" {
			all = append(all, declaredState{name: near, anyValue: true, holds: true, ranked: true, near: true, Clauses: a.Clauses})
		}
		d := declaredState{name: a.StateName(), Clauses: a.Clauses}
		switch a.Verb {
		case ijon.VerbAction, ijon.VerbCtx, ijon.VerbXor, ijon.VerbAgree:
			continue
		case ijon.VerbSet, ijon.VerbInc, ijon.VerbState:
			d.hashed = a.Goal != ijon.ChangeGoal
			d.anyValue, d.holds = d.hashed, d.hashed
		case ijon.VerbCover, ijon.VerbReachable, ijon.VerbUnreachable, ijon.VerbAlways, ijon.VerbSometimes, ijon.VerbMaybe:
		case ijon.VerbPlace, ijon.VerbBuggify:
		default:
			d.anyValue, d.holds, d.ranked = true, true, true
		}
		all = append(all, d)
	}
	for _, item := range ijon.Items() {
		if item.Group == "" {
			continue
		}
		d := declaredState{name: item.Title(), short: item.Name, holds: item.Kind == "point", group: item.Meets(), Clauses: item.Clauses}
		for _, bin := range item.Bins {
			if bin.Kind != ijon.Info {
				d.bins = append(d.bins, bin.Name)
			}
		}
		all = append(all, d)
	}
	return all
}

// lookUp returns the states with a name. A member of a group may go without its group.
func lookUp(all []declaredState, name string) []declaredState {
	var exact, short []declaredState
	for _, d := range all {
		if d.name == name {
			exact = append(exact, d)
		} else if d.short == name {
			short = append(short, d)
		}
	}
	if exact != nil {
		return exact
	}
	return short
}

// spellings returns all names by which the states can be looked up.
func spellings(states []declaredState) []string {
	names := namesOf(states)
	for _, d := range states {
		if d.short != "" {
			names = append(names, d.short)
		}
	}
	return names
}

func namesOf(states []declaredState) (names []string) {
	seen := map[string]bool{}
	for _, d := range states {
		if !seen[d.name] {
			seen[d.name], names = true, append(names, d.name)
		}
	}
	sort.Strings(names)
	return names
}
