//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A way is an action with the shape of its target. "It" is the machine of a trigger, or else a random one.
type way struct {
	verb    scenario.Verb
	action  *fault.Action
	target  scenario.TargetKind // It, Peer, Peers or All
	far     farEnd
	inbound bool // the link from the far end fails, and not the one to it
	soon    bool // a crash comes some milliseconds after its trigger, when what follows that is half done
	weight  float64
	column  string // in the cross of states
}

// A farEnd is the other end of the links that a fault acts on.
type farEnd int

const (
	nowhere farEnd = iota
	toPeers
	toOnePeer
	toClients
	toAll    // its peers and the clients
	toOthers // the near end has a second server, and the far end has the rest
)

// The weights of targets and of far ends. The machine at a state is the likeliest to be in the middle of something.
var (
	targetWeights = map[scenario.TargetKind]float64{scenario.It: 4, scenario.Peer: 2, scenario.Peers: 0.4, scenario.All: 0.4}
	farWeights    = [...]float64{nowhere: 1, toPeers: 1, toOnePeer: 0.25, toClients: 0.25, toAll: 0.25, toOthers: 0.5}

	targetNames = map[scenario.TargetKind]string{scenario.It: "it", scenario.Peer: "a peer", scenario.Peers: "its peers", scenario.All: "all"}
	farNames    = [...]string{toPeers: "the other servers", toOnePeer: "one server", toClients: "the clients", toAll: "all others", toOthers: "the majority"}
)

// waysOf returns the ways of all actions that a search may make in a cluster. The first one waits.
func waysOf(c *scope.Spec) (all []*way) {
	for v := range fault.Actions {
		m := &fault.Actions[v]
		if scenario.Verb(v) != scenario.Wait && !c.Allows(m) || m.Search.Skip != "" {
			continue
		}
		for _, target := range targetsOf(m, len(c.Machines)) {
			for _, w := range linksOf(c, m) {
				w.verb = scenario.Verb(v)
				w.action = m
				w.target = target
				w.weight = m.Search.Weight * targetWeights[target] * farWeights[w.far]
				if w.verb == scenario.Do && !c.HasWorkload() { // clients make the same requests all the time
					w.weight *= backgroundWeight
				}
				w.column = w.String()
				all = append(all, &w)
				if abrupt(m) && target == scenario.It {
					later := w
					later.soon = true
					later.weight *= soonWeight
					later.column = later.String()
					all = append(all, &later)
				}
			}
		}
	}
	return all
}

// soonWeight is that of a crash soon after a trigger, where one at the trigger has 1.
const soonWeight = 0.7

// abrupt reports whether an action ends a process at an exact instant.
func abrupt(m *fault.Action) bool { return m.Has(fault.Crashes) && !m.Has(fault.Graceful) }

func targetsOf(m *fault.Action, machines int) []scenario.TargetKind {
	all := []scenario.TargetKind{scenario.It}
	if m.Bare || m.Has(fault.OnGoroutine) || machines == 1 {
		return all
	}
	all = append(all, scenario.Peer)
	if m.Class&(fault.Wipe|fault.Corrupt) != 0 && m.Class != fault.Any { // no system survives that on all its replicas
		return all
	}
	if machines > 2 && m.Link == "" && m.Name != fault.Version && m.Name != fault.Operation {
		all = append(all, scenario.Peers)
	}
	if abrupt(m) {
		all = append(all, scenario.All)
	}
	return all
}

// linksOf returns a way for each far end and direction that suits an action.
func linksOf(c *scope.Spec, m *fault.Action) (all []way) {
	if m.Link == "" {
		return []way{{}}
	}
	machines, clients := len(c.Machines), c.Clients || len(c.Operations) > 0
	add := func(far farEnd, inbound, suits bool) {
		if suits {
			all = append(all, way{far: far, inbound: inbound})
		}
	}
	degrades := m.Search.Clients
	add(toPeers, false, machines > 1)
	add(toPeers, true, machines > 1 && m.Search.Inbound)
	add(toOnePeer, false, machines > 2 && !degrades)
	add(toOthers, false, machines > 4 && m.Has(fault.Symmetric))
	add(toAll, false, machines > 1 && clients && m.Has(fault.Symmetric))
	add(toClients, false, (clients || machines == 1))
	add(toClients, true, (clients || machines == 1) && (m.Search.Inbound || degrades))
	return all
}

// startsAtIt reports whether the target of the way's actions is just the machine "it".
func (w *way) startsAtIt() bool {
	return w.target == scenario.It && !w.action.Bare && !w.inbound && w.far != toOthers
}

// isTimedFault reports whether the way is a fault that needs no trigger.
func (w *way) isTimedFault() bool {
	return w.verb != scenario.Wait && w.verb != scenario.Do && w.verb != scenario.Delay && !w.soon
}

// sparesProcess reports whether the way is a timed fault that is no crash.
func sparesProcess(w *way) bool { return w.isTimedFault() && !w.action.Has(fault.Crashes) }

// String returns the name of the way's column.
func (w *way) String() string {
	near, far := targetNames[w.target], farNames[w.far]
	switch {
	case w.action.Bare:
		return w.action.Verb
	case w.verb == scenario.Do:
		return "call " + near
	case w.soon:
		return w.action.Verb + " it soon after"
	case w.far == nowhere:
		return w.action.Verb + " " + near
	case w.inbound:
		near, far = far, near
	}
	return w.action.Verb + " " + near + " " + w.action.Link + " " + far
}

// longestOrdinary is how long a fault lasts at most, unless it is an outage.
const longestOrdinary = longestFault << (tempos - 1)

// A faulter draws the faults that a run may have where it is, and logs the faults that it has had. It takes no step.
type faulter struct {
	*runState
	faultLog
}

// faultLength draws how long a fault lasts. Short faults allow more of them for the cost, and long ones let
// machines fall behind.
func (fr *faulter) faultLength() time.Duration {
	return fr.between(25*time.Millisecond, longestFault<<fr.tempo)
}

// action returns the action of a way, with random amounts. The parameter it is the index of a machine, and
// the way's peer is so many machines after the next one.
func (fr *faulter) action(w *way, it, peer int) scenario.Action {
	a := scenario.Action{Verb: w.verb, For: scenario.Open}
	if w.action.Bare {
		return a
	}
	n := len(fr.Machines)
	near := uint64(1) << uint(it)
	switch w.target {
	case scenario.Peer:
		it = (it + 1 + peer%(n-1)) % n
		near = 1 << uint(it)
	case scenario.Peers:
		near = fr.Servers() &^ near
	case scenario.All:
		near = fr.Servers()
	}
	var far uint64
	switch other := func() uint64 { return 1 << uint((it+1+fr.RNG.Intn(n-1))%n) }; w.far {
	case toPeers:
		far = fr.Servers() &^ near
	case toOnePeer:
		far = other()
	case toClients:
		far = scope.ClientsBit
	case toAll:
		far = fr.Servers()&^near | scope.ClientsBit
	case toOthers:
		near |= other()
		far = fr.Servers() &^ near
	}
	if w.inbound {
		near, far = far, near
	}
	a.Target = fr.Target(near)
	if far != 0 {
		a.Other = fr.Target(far)
	}
	fr.drawAmounts(&a, it)
	return a
}

func (fr *faulter) drawAmounts(a *scenario.Action, machine int) {
	m := &fault.Actions[a.Verb]
	if amount := m.Search.Amount.Draw(fr.RNG, m.Unit); m.Unit == fault.Share {
		a.Loss = int(amount)
	} else {
		a.By = time.Duration(amount)
	}
	if m.Lasts != "" {
		a.For = fr.faultLength()
	}
	if m.Name != fault.Version {
		return
	}
	if v, ok := fr.NextVersion(machine, fr.at.Versions[machine], fr.oneIn(2)); ok {
		a.Name = fr.Versions[machine][v]
	}
}

// permit returns an action as the cluster's limits have it, and reports whether the last step may take it.
func (fr *faulter) permit(a scenario.Action) (scenario.Action, bool) {
	if a.Verb == scenario.Delay {
		return a, fr.mayDelay(a.By)
	}
	relative := a.Target.Kind != scenario.Named && !fault.Actions[a.Verb].Bare || a.Other.Kind == scenario.It
	if relative && (fr.at.It < 0 || fr.at.Clients) { // no server is "it"
		return a, false
	}
	return fr.permitAround(a, fr.at.It)
}

// permitAround is permit for a fault whose target "it" is some machine.
func (fr *faulter) permitAround(a scenario.Action, it int) (scenario.Action, bool) {
	if fault.Actions[a.Verb].Has(fault.Crashes) && (fr.crashless || fr.crashMayKeepLock()) {
		return a, false
	}
	a, ok := fr.Permit(a, it, fr.at.State)
	near, far := fr.Ends(&a, it)
	return a, ok && fr.touches(&fault.Actions[a.Verb], near, far)
}

// touches reports whether a fault with two ends can have an effect, judged by all runs so far.
func (g *Generator) touches(m *fault.Action, near, far uint64) bool {
	return g.usage.Feels(m, near, far) || !g.uses(untouchedRule)
}

// crashMayKeepLock reports whether a crash might now end a goroutine inside a critical section, and leave its mutex
// locked. In one process the mutex may be that of a store that outlasts the crash, and the restart would then hang.
func (fr *faulter) crashMayKeepLock() bool {
	return fr.OneProcess && (fr.at.Now <= fr.lockedUntil || fr.Table.IsPlainSite(fr.last().When))
}

// noteFault takes the action of a step, which acts at some time. The parameter it is as for victims.
func (fr *faulter) noteFault(s *scenario.Step, at time.Duration, it int) {
	lasts := s.For
	switch s.Verb {
	case scenario.Delay:
		lasts = s.By
	case scenario.Jitter: // until its last packet has arrived
		lasts += s.By
	}
	if fault.Actions[s.Verb].Has(fault.Crashes) {
		fr.lastCrash = at
	}
	if lasts <= 0 {
		return
	}
	atSite := fr.Table.IsPlainSite(s.When)
	prolongsDelay := s.Verb == scenario.Pause && (atSite || at <= fr.lockedUntil)
	if s.Verb == scenario.Delay && atSite || prolongsDelay {
		fr.lockedUntil = max(fr.lockedUntil, at+lasts+harnessActs)
	}
	victims := fr.victims(&s.Action, it)
	if awayVerbs[s.Verb] > 0 && (s.Verb != scenario.Partition || victims != 0) { // other partitions leave the servers connected
		fr.absences = append(fr.absences, absence{victims, at, at + lasts})
	}
	fr.disturbed = max(fr.disturbed, at+lasts)
	if at+lasts > fr.end && !s.Outage && s.Verb != scenario.Delay {
		fr.end = at + lasts
	}
}

// mayDelay reports whether the last step may delay the goroutine of its trigger for so long.
func (fr *faulter) mayDelay(by time.Duration) bool {
	canWait := fr.at.Triggered && fr.at.Waits
	return canWait && (by <= preemption && fr.last().When.Kind == scenario.Func || fr.mayPause())
}

// preemption is the longest delay that every correct system survives. A longer one is a pause, which a
// harness may rule out.
const preemption = time.Millisecond

// mayPause reports whether the harness allows pauses on the machine of the trigger.
func (fr *faulter) mayPause() bool {
	if fr.at.Clients {
		return fr.Spec.Faults&fault.Pause != 0
	}
	a := scenario.Action{Verb: scenario.Pause, Target: fr.machine(fr.at.It)}
	possible := fr.Restrict(&a, fr.at.It)
	return possible && fr.Allows(&fault.Actions[a.Verb])
}

// maxRedraws bounds the draws of a fault that the cluster's limits allow.
const maxRedraws = 8

// timedFault draws a fault for a step without a trigger, around a machine. A function returns a factor for
// the weight of each way. The step only waits if no fault is allowed.
func (fr *faulter) timedFault(it int, factor func(*way) float64) scenario.Action {
	for range maxRedraws {
		drawn := feature.Draw(fr.RNG, fr.ways, func(w *way) float64 {
			if !w.isTimedFault() {
				return 0
			}
			return w.weight * factor(w)
		})
		if drawn == nil {
			break
		}
		if a, ok := fr.permitAround(fr.action(drawn, it, fr.RNG.Intn(len(fr.Machines))), it); ok {
			return a
		}
	}
	return nothing
}

// randomFault draws any fault that the run does not omit. Half of them are around the machine of the
// latest step that has one.
func (fr *faulter) randomFault() scenario.Action {
	it := fr.latest - 1
	if it < 0 || fr.oneIn(2) {
		it = fr.RNG.Intn(len(fr.Machines))
	}
	return fr.timedFault(it, func(w *way) float64 {
		if fr.omitted>>uint(w.verb)&1 != 0 {
			return 0.01 // in case it omits all that the cluster has
		}
		return 1
	})
}

// victims returns the servers that an action takes away from the others, a bit for each index. The
// parameter it is the machine of the latest trigger, or -1 if that is not known.
func (v *variant) victims(a *scenario.Action, it int) uint64 {
	if awayVerbs[a.Verb] == 0 || (a.Target.Kind != scenario.Named || a.Other.Kind == scenario.It) && it < 0 {
		return 0
	}
	it = max(it, 0) // the action does not refer to it
	near, far := v.Ends(a, it)
	if a.Verb == scenario.Partition && near|far&v.Servers() != v.Servers() {
		return 0
	}
	return near & v.Servers()
}

// A faultLog is what a run knows of its own faults.
type faultLog struct {
	absences  []absence
	lastCrash time.Duration
	end       time.Duration // when all are over, but for an outage
	disturbed time.Duration // when all faults and delays are over
	settled   time.Duration // the end that the run has waited for
	latest    int           // 1 + the index of a server of the latest absence or call, or 0

	lockedUntil time.Duration // a goroutine may be delayed inside a critical section

	outage     bool // the run has had its one outage
	staysDown  bool // that lasts until the other faults are over
	outageStep int
	outageAt   time.Duration
	outageCost float64
}

// An absence is a time in which some servers are down, paused or partitioned from the others.
type absence struct {
	servers     uint64 // 0 if they are not known
	from, until time.Duration
}

// undisturbedSince reports whether no fault or delay has been in force since shortly before some time.
func (l *faultLog) undisturbedSince(at time.Duration) bool {
	return l.disturbed == 0 || at > l.disturbed+catchUpTime
}

func (l *faultLog) beginOutage(step int, at time.Duration) {
	l.outage = true
	l.outageStep = step
	l.outageAt = at
}

// away returns the servers that are known to be away at some time.
func (l *faultLog) away(at time.Duration) (servers uint64) {
	for _, a := range l.absences {
		if a.from <= at && at < a.until {
			servers |= a.servers
		}
	}
	return servers
}

// repeated returns an action that was drawn earlier as the run can take it now, which may be not at all.
func (fr *faulter) repeated(a scenario.Action) scenario.Action {
	if !fr.mayRepeat(&a) {
		return nothing
	}
	a, permitted := fr.permit(a)
	if !permitted {
		return nothing
	}
	return a
}

// mayRepeat reports whether the run can take an action of another run. A request may be of a variant with other
// arguments. A machine that has started cannot join, since it would not have started in the replay.
func (v *variant) mayRepeat(a *scenario.Action) bool {
	if a.Verb != scenario.Do {
		return !fault.Actions[a.Verb].Has(fault.AtStart)
	}
	o := v.named[a.Name]
	if o == nil {
		return false
	}
	for _, given := range a.Args {
		arg := o.Arg(given.Name)
		if arg == nil || !arg.Draws(given.Value) && (arg.Check == nil || arg.Check(given.Value) != nil) {
			return false
		}
	}
	return true
}
