package steer

import (
	"strconv"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A model is a Cluster without processes. Its time passes in ticks of 10 ms. In each it visits
// "often", and in every hundredth "seldom". It has a lock: "ready" begins it, and the right
// fault at each record of "step" sets the next record some ticks later.
type model struct {
	secret    []scenario.Verb
	snapshots map[string]*world // nil: it cannot fork
	until     int               // the step from which its until is true, or 0

	crowd int // so many further states, "crowd 0" and so on, take most of the ticks of "often"
	sites int // so many sites are visited in turn, one in each tick

	now    *world
	opened bool
	work   float64
}

// A world is the state of a run.
type world struct {
	monitor Monitor
	counts  [modelSites]uint8
	paused  int // at this step
	tick    int
	step    int    // of the lock
	due     int    // the tick of the next record, or 0
	at      string // the name of the latest trigger
}

const tick = 10 * time.Millisecond

var modelTopics = []Topic{{Name: "often", Weight: 1}, {Name: "seldom", Weight: 1}, {Name: "step", Weight: 1, Ranked: true, Valued: true}}

func (m *model) Applies(*scenario.Scenario) bool { return true }
func (m *model) Drop(key string)                 { delete(m.snapshots, key) }

func (m *model) Branch(key string) (bool, error) {
	if s := m.snapshots[key]; s != nil {
		copied := *s
		m.now = &copied
	}
	return m.now != nil, nil
}

func (m *model) Snapshot(key string) (bool, error) {
	if m.snapshots != nil {
		copied := *m.now
		m.snapshots[key] = &copied
	}
	return m.snapshots != nil, nil
}

func (m *model) Play(s *scenario.Scenario, wants *Wants) (Stop, error) {
	if m.now == nil {
		m.now = &world{paused: -1}
	}
	w, stop := m.now, Stop{}
	w.monitor.Want(wants)
	w.counts = [modelSites]uint8{}
	stop.Sites = w.counts[:m.sites]
	for last := len(s.Steps) - 1; w.paused < last; {
		if w.paused >= 0 {
			m.act(&s.Steps[w.paused])
		}
		w.paused++
		stop.Triggered = m.await(&s.Steps[w.paused], w.paused == last)
		stop.Waits = stop.Triggered
		stop.Claimed = stop.Triggered && s.Steps[w.paused].When == nil
	}
	stop.Cost, stop.Monitor, stop.Now = float64(100*w.tick), &w.monitor, time.Duration(w.tick)*tick
	return stop, nil
}

func (m *model) End(_ *scenario.Scenario, wants *Wants, _ bool) (Stop, error) {
	w := m.now
	w.monitor.Want(wants)
	m.now = nil
	return Stop{Over: true, Cost: float64(100 * w.tick), Monitor: &w.monitor}, nil
}

func (m *model) act(s *scenario.Step) {
	w := m.now
	if s.When == nil || s.When.Window() {
		return
	}
	if w.at == "step" && w.step <= len(m.secret) && s.Verb == m.secret[w.step-1] && s.Target.Kind == scenario.It && s.Delay == 0 {
		w.due = w.tick + 5
	}
}

// await lets time pass until a step's cue, and reports whether that was a trigger.
func (m *model) await(s *scenario.Step, open bool) bool {
	w, ticks := m.now, int(s.At/tick)
	switch {
	case s.When.Window(): // no rare operation comes
		s = &scenario.Step{}
		fallthrough
	case s.When == nil && !s.Relative:
		ticks -= w.tick
	case s.When != nil:
		ticks = int(prefixTimeout / tick)
	}
	for ; ticks > 0; ticks-- {
		seen := m.next()
		if m.sites > 0 && m.reach(w.tick%m.sites, s.When == nil && open) {
			return true
		}
		v := abi.Visit{Name: Key(seen.Name), Value: Key(seen.Value)}
		wanted := w.monitor.See(&v, &seen, Moment{Step: w.paused})
		if s.When == nil && open && wanted {
			w.monitor.Claim(new(abi.Trigger), &v, &seen, Moment{})
		} else if s.When == nil || s.When.Name != seen.Name || s.When.Value != seen.Value {
			continue
		}
		w.at = seen.Name
		return true
	}
	return false
}

// next returns the visit of the next tick.
func (m *model) next() ijon.Visit {
	w := m.now
	m.work++
	switch w.tick++; {
	case w.tick == 50 || w.tick == w.due:
		w.step++
		m.opened = m.opened || w.step > len(m.secret)
		return ijon.Visit{Name: "step", Value: strconv.Itoa(w.step), Rank: uint64(w.step), Retired: m.until > 0 && w.step >= m.until}
	case w.tick%100 == 0:
		return ijon.Visit{Name: "seldom"}
	}
	if m.crowd > 0 && w.tick%8 != 0 {
		return ijon.Visit{Name: "crowd " + strconv.Itoa(w.tick%m.crowd)}
	}
	return ijon.Visit{Name: "often"}
}

const modelSites = 200

// reach visits a site, and reports whether that has claimed the step.
func (m *model) reach(site int, open bool) bool {
	var t abi.Trigger
	m.now.counts[site]++
	m.now.monitor.SeeSite(&t, open, site, Moment{Step: m.now.paused}, nil)
	return t.Name != 0
}
