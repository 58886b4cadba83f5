//go:build go1.27

package generate

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// An episode is a few steps that a run can repeat, such as an absence, some writes and a snapshot. It does not
// depend on the run in which it was found: its machines are relative to the leader, and its faults end with it.
type episode struct {
	phases []phase
	leader int           // the server that the targets take for the leader
	shift  int           // by so many servers the run moves all targets
	rest   time.Duration // from the end of its faults to the next episode
	cost   float64       // of its latest play
}

// A phase is one action of an episode, some times in a row.
type phase struct {
	scenario.Action
	when  *scenario.Trigger // that it waits for, or nil
	times int
	gap   time.Duration // after each time
	pause time.Duration // after the last time

	roams   bool // calls go to the present servers in turn, and faults follow the leader
	holds   bool // the fault lasts until the last phase is over
	network bool // the fault is one of a bad network
}

// Limits of an episode.
const (
	mostPhases = 10
	mostTimes  = 48
)

// subject returns the operation or the kind of fault.
func (p *phase) subject() string {
	if p.Verb == scenario.Do {
		return p.Name
	}
	return fault.Actions[p.Verb].Verb
}

func (p *phase) length() time.Duration { return time.Duration(p.times)*p.gap + p.pause }

func (e *episode) clone() *episode {
	c := *e
	c.phases = slices.Clone(e.phases)
	return &c
}

// lengthFrom returns the time from the beginning of a phase to the end of the last one.
func (e *episode) lengthFrom(first int) (sum time.Duration) {
	for i := first; i < len(e.phases); i++ {
		sum += e.phases[i].length()
	}
	return sum
}

// playEpisode takes the steps of an episode, and waits for what comes of them.
func (s *series) playEpisode(e *episode) {
	for i := range e.phases {
		p := e.phases[i]
		if p.holds && p.For > 0 {
			p.For = e.lengthFrom(i).Round(time.Millisecond) + time.Millisecond
		}
		p.For = min(p.For, longestOrdinary)
		if p.when == nil || !s.run.tooLong() && s.awaitTrigger(p.when) {
			s.playPhase(e, &p)
		}
	}
	if !s.isBusy() {
		s.run.act(nothing, e.rest)
	}
}

// isBusy reports whether the current episode has cost far more than a usual one. The servers may be in a
// livelock, which only the final checks can tell.
func (s *series) isBusy() bool {
	const times, leastEpisodes = 4, 4
	return s.episodeCost.count >= leastEpisodes && s.at.Cost-s.began > times*s.episodeCost.value
}

// shiftTo returns by how many servers the present leader comes after that of an episode.
func (s *series) shiftTo(e *episode) int {
	if s.run.leader.machine < 0 {
		return 0
	}
	return s.run.leader.machine + len(s.Machines) - e.leader%len(s.Machines)
}

// awaitTrigger waits a while for the state of a trigger, and reports whether it has come.
func (s *series) awaitTrigger(t *scenario.Trigger) bool {
	var w monitor.Wants
	s.Table.WatchTrigger(t, &w)
	return s.run.await(nothing, time.Second, w) != nil
}

func (s *series) playPhase(e *episode, p *phase) {
	o, shift := s.variant.named[p.Name], e.shift
	calls := p.Verb == scenario.Do && o != nil
	if calls && p.when == nil && (o.Needs != "" || !o.isGlobal() && !o.Background) {
		s.caller.prepare(o, o.objectOf(p.Args, s.run.requests.focus), 0)
	}
	for n := 0; n < p.times && s.run.going() && !s.isBusy() && !s.run.tooLong(); n++ {
		a, wait := p.Action, p.gap
		if p.roams && !calls {
			shift = s.shiftTo(e)
		}
		a.Target, a.Other = s.shifted(a.Target, shift), s.shifted(a.Other, shift)
		if calls && p.roams {
			a.Target = s.machine(s.roamTo(o))
		}
		if calls && n > 0 {
			a.Args = o.Written(s.caller.args.draw(o, o.objectOf(p.Args, s.run.requests.focus)))
		}
		if n == p.times-1 {
			wait += p.pause
		}
		s.run.act(s.run.faults.repeated(a), wait)
	}
}

// shifted returns a target in which each server is replaced by the one that comes so many after it.
func (v *variant) shifted(t scenario.Target, by int) scenario.Target {
	if t.Kind != scenario.Named {
		return t
	}
	var names []string
	for _, name := range t.Names {
		if i := v.indexOf(name); i >= 0 {
			names = append(names, v.Machines[(i+by)%len(v.Machines)])
		} else if name == scenario.Clients {
			names = append(names, name)
		}
	}
	if names == nil { // the episode is of a larger cluster
		return v.machine(by % len(v.Machines))
	}
	return scenario.Machines(names...)
}

// roamTo returns the server for the next request of an operation, which is not away if any is not. The load stays
// with a server until that refuses it, and other requests go to the servers in turn.
func (s *series) roamTo(o *op) int {
	machine := s.run.faults.latest % len(s.Machines)
	away := s.run.faults.away(s.at.Now) | s.at.Off
	for i := len(s.run.requests.all) - 1; i >= 0 && o.Background; i-- {
		if c := s.run.requests.all[i]; c.op == o && c.machine >= 0 {
			machine = (c.machine + int(oneIf(c.Status == operation.Failed))) % len(s.Machines)
			break
		}
	}
	for n := 0; n < len(s.Machines) && away>>uint(machine)&1 != 0; n++ {
		machine = (machine + 1) % len(s.Machines)
	}
	return machine
}

// awaitService calls the servers of a new cluster in turn until one of them answers, or until some elections have
// passed. That one is taken for the leader, unless the packets show one.
func (s *series) awaitService() {
	o := s.composer.loadOp()
	for n, until := 0, s.at.Now+3*s.composer.electionTime(); o != nil && s.run.going() && s.at.Now < until; n++ {
		step, machine := len(s.s.Steps)-1, n%len(s.Machines)
		s.run.act(s.caller.requestOf(o, s.caller.args.draw(o, s.run.requests.focus), machine), 2*o.latency()+time.Millisecond)
		if c := s.run.requests.byStep[step]; c != nil && c.Status == operation.Succeeded {
			s.firstAnswer.add(float64(s.at.Now))
			if s.run.leader.machine < 0 {
				s.run.leader.machine = machine
			}
			return
		}
		if machine == len(s.Machines)-1 {
			s.run.act(nothing, (s.composer.electionTime() / 4).Round(time.Millisecond))
		}
	}
}
