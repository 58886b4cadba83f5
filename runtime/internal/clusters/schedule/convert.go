//go:build go1.27

package schedule

import (
	"cmp"
	"encoding/binary"
	"math"
	"math/bits"
	"os"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

const (
	rareOneIn = 4 // crashes of an aimed search still waits for a rare operation

	never = time.Duration(math.MaxInt64)
)

// Convert returns the scenario that an input of bytes stands for. Any bytes are an input. The function eventAt returns
// the index of the input's event that is current at some time of the run.
func Convert(variants *spec.Variants, input []byte) (s *scenario.Scenario, eventAt func(time.Duration) int, err error) {
	c, err := variants.Draw(settingsOf(input))
	if err != nil {
		return nil, nil, err
	}
	s, eventAt = Decode(c.Scope(), input)
	s.Date = os.Getenv(abi.EnvDate)
	if len(c.Views) > 0 { // bytes have no word for them
		s.Views = []string{view.None}
	}
	return s, eventAt, nil
}

// Decode is Convert for a cluster whose settings are chosen. The scenario has no date and no views.
func Decode(c *scope.Spec, input []byte) (s *scenario.Scenario, eventAt func(time.Duration) int) {
	decoded := decode(c, input)
	return decoded.Scenario(), decoded.eventAt
}

// plainByte is the highest of the seed.
const plainByte = 7

// settingsOf returns the function that chooses the settings of an input, by its seed. Each is
// independent of the others, so that a new setting changes no more than it has to. A seed whose
// highest byte is 0, as that of the empty input, chooses the first values.
func settingsOf(input []byte) func(scope.Setting) string {
	var header [8]byte
	copy(header[:], input)
	seed := binary.LittleEndian.Uint64(header[:])
	return func(s scope.Setting) string {
		if header[plainByte] == 0 {
			return s.Values[0]
		}
		return s.Values[probe.HashString(seed, s.Name)>>32%uint64(len(s.Values))]
	}
}

// A converter makes a step of each event, within the limits of the cluster.
type converter struct {
	*scope.Spec
	seed     uint64
	aimed    bool                             // windows wait for aimed code
	begun    bool                             // there is a step before this one
	lose     bool                             // the next machine that crashes stays down, for WithoutOne
	outage   bool                             // the run has had its outage
	up       [scope.MaxMachines]time.Duration // when each machine works again
	versions [scope.MaxMachines]int           // that each runs
	requests requests
}

// newConverter returns one for the first event of the schedule.
func (s *schedule) newConverter() converter {
	return converter{Spec: s.spec, seed: s.seed, aimed: s.spec.Aimed, lose: s.spec.LosesOne(s.seed)}
}

// converter returns one for the event that comes after those of the schedule.
func (s *schedule) converter() converter {
	c := s.newConverter()
	for _, e := range s.events {
		c.step(e)
	}
	return c
}

// Scenario returns the scenario that the schedule stands for.
func (s *schedule) Scenario() *scenario.Scenario {
	out := &scenario.Scenario{Seed: s.seed, Think: s.think, Until: s.begin + scope.LeastTime, Machines: s.spec.Machines, Set: s.spec.Chosen()}
	c := s.newConverter()
	// The last step is what another event would begin with: up to there the run is the same with one.
	for _, e := range append(s.events, event{kind: &kinds[0], at: s.next}) {
		out.Steps = append(out.Steps, c.step(e))
		end := e.at + e.lasts
		if e.Span == fault.Long {
			end += scope.LeastTime // clients see what comes of its end
		}
		out.Until = max(out.Until, end)
	}
	c.widen(out)
	return out
}

// step returns the step of an event. It only waits if the cluster's limits forbid the event.
func (c *converter) step(e event) scenario.Step {
	m, wait := e.action, scenario.Step{At: e.at, Seed: e.seed}
	late := m.Has(fault.AtStart) && c.begun
	c.begun = true
	if e.verb == scenario.Wait || !c.Allows(e.kind.action) || late || e.Span == fault.Long && (c.outage || e.lasts == 0) {
		return wait
	}
	s := wait
	if e.verb == scenario.Do {
		s.Action = c.request(e)
		return s
	}
	c.requests.last = c.Machines[e.machine]
	s.Action = scenario.Action{Verb: e.verb, Target: scenario.Machines(c.Machines[e.machine]), For: e.lasts}
	switch {
	case e.crashesSoon():
		s.Delay = time.Duration(e.amount)
	case m.Unit == fault.Share:
		s.Loss = int(e.amount)
	default:
		s.By = time.Duration(e.amount)
	}
	if m.Link != "" && !c.link(&s.Action, e) || !c.Restrict(&s.Action, e.machine) || m.Has(fault.Stops) && !c.takeDown(&s, e) {
		return wait
	}
	s.Outage = s.Outage || e.Span == fault.Long
	c.outage = c.outage || s.Outage
	if e.Shape == fault.Soon {
		c.window(&s, e)
	}
	return s
}

// downAt returns the machines that do no work at some time.
func (c *converter) downAt(at time.Duration) (down uint64) {
	for m, until := range c.up {
		if until > at {
			down |= 1 << uint(m)
		}
	}
	return down
}

// mayStop reports whether the event's machine works, and enough others do.
func (c *converter) mayStop(e event) bool {
	return c.up[e.machine] <= e.at && (c.MostDown == 0 || bits.OnesCount64(c.downAt(e.at)) < c.MostDown)
}

// takeDown notes that the event's machine does no work for a while, and what it runs then. It
// reports false if the machine is down already, too many others are, or it has no other version.
func (c *converter) takeDown(s *scenario.Step, e event) bool {
	if !c.mayStop(e) {
		return false
	}
	if e.action.Name == fault.Version {
		v, ok := c.NextVersion(e.machine, c.versions[e.machine], e.choice%2 == 1)
		if !ok {
			return false
		}
		s.Name, c.versions[e.machine] = c.Versions[e.machine][v], v
	}
	// The longest that the process outlives the event.
	exiting := cmp.Or(time.Duration(e.amount), e.action.Deadline)
	if e.action.Has(fault.Graceful) && c.Grace > exiting && c.MostDown > 0 { // only to keep that limit: most exit much sooner
		exiting = c.Grace
	}
	c.up[e.machine] = e.at + e.lasts + exiting
	switch lost := c.downAt(never-1) != 0; {
	case !e.action.Has(fault.Permanent) || e.Shape == fault.Soon || e.Span == fault.Long:
	case c.lose:
		c.lose, s.For, c.up[e.machine] = false, scenario.Ever, never
	case e.Span == fault.Rest && c.MayStayDown() && !c.outage && !lost:
		s.For, s.Outage, c.up[e.machine] = scenario.Open, true, never
	}
	return true
}

// link gives an action on the event's machine the two ends of its shape. It reports whether
// both have a machine.
func (c *converter) link(a *scenario.Action, e event) bool {
	own := uint64(1) << uint(e.machine)
	near, far := own, uint64(0)
	switch e.Shape {
	case fault.ToServers:
		far = c.Servers()
	case fault.ToOne:
		far = 1 << uint(e.choice%len(c.Machines))
		if far == own {
			far = scope.ClientsBit
		}
	case fault.ToOneOrAll:
		far = scope.ClientsBit
		if e.choice%(1+len(c.Machines)) > 0 {
			far = 1 << uint(e.choice%(1+len(c.Machines))-1)
		}
		if far == own {
			far = scope.ClientsBit | c.Servers()&^own
		}
	case fault.Isolate:
		far = c.Servers() &^ own
		if e.choice/directions%2 == 1 {
			far |= scope.ClientsBit
		}
		if e.choice%directions != bothWays {
			a.Verb = scenario.Block
		}
		if e.choice%directions == inbound {
			near, far = far, near
		}
	case fault.Halves:
		near, far = c.Servers()&uint64(e.choice), c.Servers()&^uint64(e.choice)
	case fault.ToClients:
		far = scope.ClientsBit
		if e.choice%2 == inbound {
			near, far = far, near
		}
	}
	a.Target, a.Other = c.Target(near), c.Target(far)
	return near != 0 && far != 0
}

// The directions in which a machine is isolated. The third is outbound.
const (
	bothWays   = 0
	inbound    = 1
	directions = 3
)

// window makes a step wait for a rare operation, or for aimed code, while the event lasts.
func (c *converter) window(s *scenario.Step, e event) {
	s.When = &scenario.Trigger{Kind: scenario.Rare, On: s.Target, Nth: 1, Until: e.at + e.lasts}
	if c.aimed && (!e.crashesSoon() || probe.HashUint(c.seed, e.seed)%rareOneIn != 0) {
		s.When.Kind = scenario.Aimed
	}
	s.Target, s.For = scenario.Target{Kind: scenario.It}, scenario.Open
}

// widen keeps a window for aimed code open until the next one of its kind on the machine, or
// the end: the code may seldom run. The first step waits from the start on, for what a machine
// does only then. If the machines that are down are limited, a crash keeps to its own time.
func (c *converter) widen(in *scenario.Scenario) {
	type key struct {
		machine string
		stops   bool
	}
	next := map[key]time.Duration{}
	for i := len(in.Steps) - 1; i >= 0; i-- {
		s := &in.Steps[i]
		stops := fault.Actions[s.Verb].Has(fault.Stops)
		if s.When == nil || s.When.Kind != scenario.Aimed || stops && c.MostDown > 0 {
			continue
		}
		k := key{s.When.On.Names[0], stops}
		until, known := next[k]
		if !known {
			until = in.Until
		}
		s.For, s.When.Until, next[k] = s.When.Until-s.At, until, s.At
		if i == 0 {
			s.At = 0
		}
	}
}
