//go:build go1.26

package generate

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/monitor"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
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

	roams bool // calls go to the present servers in turn, and faults follow the leader
	holds bool // the fault lasts until the last phase is over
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
	return fault.Moves[p.Verb].Verb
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

// episodeBefore returns the last steps of an entry as an episode, or a new one if it has none.
func (r *run) episodeBefore(entry *feature.Entry) *episode {
	e := &episode{leader: r.RNG.Intn(len(r.Machines)), rest: r.drawPause()}
	for i := entry.Length - 1; i >= 0 && len(e.phases) < mostPhases && e.lengthFrom(0) < longestOrdinary; i-- {
		step := &entry.Steps[i]
		if step.When.Window() {
			continue
		}
		p := phase{Action: step.Action, when: step.When, times: 1, gap: time.Millisecond, pause: entry.After(i + 1)}
		if len(e.phases) > 0 && p.when == nil && p.Verb == scenario.Do && e.phases[0].when == nil && e.phases[0].Name == p.Name {
			e.phases[0].times++
		} else {
			e.phases = append([]phase{p}, e.phases...)
		}
	}
	if e.phases == nil {
		return r.newEpisode()
	}
	return e
}

// playEpisode takes the steps of an episode, and waits for what comes of them.
func (r *run) playEpisode(e *episode) {
	for i := range e.phases {
		p := e.phases[i]
		if p.holds && p.For > 0 {
			p.For = e.lengthFrom(i).Round(time.Millisecond) + time.Millisecond
		}
		p.For = min(p.For, longestOrdinary)
		if p.when == nil || !r.tooLong() && r.awaitTrigger(p.when) {
			r.playPhase(e, &p)
		}
	}
	if !r.isBusy() {
		r.act(nothing, e.rest)
	}
}

// isBusy reports whether the current episode has cost far more than a usual one. The servers may be in a
// livelock, which only the final checks can tell.
func (r *run) isBusy() bool {
	const times, leastEpisodes = 4, 4
	return r.episodeCost.count >= leastEpisodes && r.at.Cost-r.series.began > times*r.episodeCost.value
}

// shiftTo returns by how many servers the present leader comes after that of an episode.
func (r *run) shiftTo(e *episode) int {
	if r.leader.machine < 0 {
		return 0
	}
	return r.leader.machine + len(r.Machines) - e.leader%len(r.Machines)
}

// awaitTrigger waits a while for the state of a trigger, and reports whether it has come.
func (r *run) awaitTrigger(t *scenario.Trigger) bool {
	var w monitor.Wants
	r.Table.WatchTrigger(t, &w)
	return r.await(nothing, time.Second, w) != nil
}

func (r *run) playPhase(e *episode, p *phase) {
	o, shift := r.variant.named[p.Name], e.shift
	calls := p.Verb == scenario.Do && o != nil
	if calls && p.when == nil && (o.Needs != "" || !o.isGlobal() && !o.Background) {
		r.prepare(o, o.objectOf(p.Args, r.calls.focus), 0)
	}
	for n := 0; n < p.times && r.going() && !r.isBusy() && !r.tooLong(); n++ {
		a, wait := p.Action, p.gap
		if p.roams && !calls {
			shift = r.shiftTo(e)
		}
		a.Target, a.Other = r.shifted(a.Target, shift), r.shifted(a.Other, shift)
		if calls && p.roams {
			a.Target = r.machine(r.roamTo(o))
		}
		if calls && n > 0 {
			a.Args = o.Written(r.argumentsFor(o, o.objectOf(p.Args, r.calls.focus)))
		}
		if n == p.times-1 {
			wait += p.pause
		}
		r.act(r.repeated(a), wait)
	}
}

// shifted returns a target in which each server is replaced by the one that comes so many after it.
func (r *run) shifted(t scenario.Target, by int) scenario.Target {
	if t.Kind != scenario.Named {
		return t
	}
	var names []string
	for _, name := range t.Names {
		if i := r.indexOf(name); i >= 0 {
			names = append(names, r.Machines[(i+by)%len(r.Machines)])
		} else if name == scenario.Clients {
			names = append(names, name)
		}
	}
	if names == nil { // the episode is of a larger cluster
		return r.machine(by % len(r.Machines))
	}
	return scenario.Machines(names...)
}

// roamTo returns the server for the next call of an operation, which is not away if any is not. The load stays
// with a server until that refuses it, and other calls go to the servers in turn.
func (r *run) roamTo(o *op) int {
	machine, away := r.faults.latest%len(r.Machines), r.faults.away(r.at.Now)|r.at.Off
	for i := len(r.calls.all) - 1; i >= 0 && o.Background; i-- {
		if c := r.calls.all[i]; c.op == o && c.machine >= 0 {
			machine = (c.machine + int(oneIf(c.Status == operation.Failed))) % len(r.Machines)
			break
		}
	}
	for n := 0; n < len(r.Machines) && away>>uint(machine)&1 != 0; n++ {
		machine = (machine + 1) % len(r.Machines)
	}
	return machine
}
