//go:build go1.27

package workload

import (
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// progress is the state of the demands of [Options.Progress].
type progress struct {
	demands []*demand
	asked   time.Duration // when a check after the faults began to wait for them, or 0
	watched bool
	over    bool // the final checks have begun, or a known failure has ended the demands
}

// A demand is something that has to succeed again and again while there is a majority.
type demand struct {
	lacks string // for the report: "no write has succeeded"

	// try makes an attempt at some machines, and returns the operations that have failed.
	try func(machines []string) error

	met         time.Duration // when it has last succeeded
	exemptUntil time.Duration // until when it need not, or 0
	hurry       time.Duration // the timeout of its operations while it is overdue, or 0
}

// timeout returns that of an operation.
func (m *demand) timeout(usual time.Duration) time.Duration {
	if m != nil && 0 < m.hurry && m.hurry < usual {
		return m.hurry
	}
	return usual
}

// postponedBy returns an action after which the demand has to be met again, and has all of its time.
func (m *demand) postponedBy(do action, c Cluster) action {
	postpone := func() { m.met, m.exemptUntil = 0, max(m.exemptUntil, c.Now()) }
	return func(at route) *op {
		postpone()
		defer postpone()
		return do(at)
	}
}

// progressSetting lets the search make some runs without the demands. Their writes may repair a replica that would
// never have caught up by itself, which the first final reads are there to find.
const progressSetting = "workload-progress"

// The fractions of Progress.
const (
	probeFrom    = 2  // clients are directed at the majority
	probeTimeout = 10 // and wait this long
	probePause   = 20
)

// demandProgress adds the client that watches the demands, and the checks that wait for them. Those
// come before all others, which must not meet its operations.
func (d *driver) demandProgress() {
	if d.inside.TurnsOff(spec.ProgressCheck) {
		return
	}
	d.addClient(func() { d.watchDemands(); sleep(time.Second) }, true) // it makes no operation, so it must not take another client's place
	last := func() error {
		err := d.awaitDemands()
		d.over = true
		return err
	}
	d.inside.WithoutOne = append([]spec.Check{{Name: spec.ProgressCheck, Holds: d.awaitDemands}}, d.inside.WithoutOne...)
	d.inside.Finally = append([]spec.Check{{Name: spec.ProgressCheck, Holds: last}}, d.inside.Finally...)
}

// watchDemands starts a goroutine for each. Unlike a client, that keeps its pace during an outage, and
// goes on while the machines get ready after the faults.
func (d *driver) watchDemands() {
	if d.watched {
		return
	}
	d.watched = true
	*d.inside.Recovery = max(*d.inside.Recovery, d.Progress) // or the harness would seem stuck
	for _, m := range d.demands {
		m.exemptUntil = max(d.cluster.Now(), d.inside.Startup)
		go func() {
			for ; !d.over; sleep(d.Progress / probePause) {
				d.pursue(m)
			}
		}()
	}
}

// awaitDemands returns when each has been met again, unless there is no majority.
func (d *driver) awaitDemands() error {
	d.watchDemands()
	d.asked = d.cluster.Now()
	for _, m := range d.demands {
		for m.hurry > 0 || !d.over && m.met < d.asked && d.majority().machines != nil {
			sleep(10 * time.Millisecond)
		}
	}
	d.asked = 0
	return nil
}

// A majority is machines of the workload that are up and connected.
type majority struct {
	machines []string // to ask; nil if there is no majority
	servers  string
	since    time.Duration
}

func (d *driver) majority() majority {
	roster, of := d.inside.Roster(), spec.Set(0)
	for _, name := range d.machines() {
		if m := roster.Number(name); m > 0 {
			of |= spec.Only(m)
		}
	}
	byLibrary := of == 0
	if byLibrary {
		of = roster.Servers()
	}
	members, since := d.run().Majority(of)
	q := majority{roster.Of(members), strings.Join(roster.Of(members), ", "), since}
	if byLibrary && members != 0 {
		q.machines = d.machines()
	}
	return q
}

// pursue makes attempts at a demand that is due, until it is met or the majority changes. It fails
// only for an attempt that began after the deadline, so a system that recovers in time always passes.
func (d *driver) pursue(m *demand) {
	q, now := d.majority(), d.cluster.Now()
	from := max(q.since, m.met, m.exemptUntil)
	due := now >= from+d.Progress/probeFrom
	if d.asked > 0 {
		due = m.met < d.asked
	}
	if q.machines == nil || !due {
		return
	}
	// The first attempts may meet broken connections, however long nothing has been asked.
	deadline, met := max(from+d.Progress, now+d.Progress/probeFrom), m.met
	m.hurry = max(d.Progress/probeTimeout, 1)
	defer func() { m.hurry = 0 }()
	for ; !d.over; sleep(d.Progress / probePause) {
		began := d.cluster.Now()
		err := m.try(q.machines)
		if err == nil {
			m.met = d.cluster.Now()
		}
		if again := d.majority(); err == nil || m.met != met || m.exemptUntil > from || again.since != q.since || again.servers != q.servers {
			return
		}
		if began >= deadline {
			const format = "%s in %v, from %.3fs to %.3fs, with %s up and connected; in the last attempt %v"
			d.cluster.Violated(spec.ProgressCheck, format, m.lacks, d.Progress, from.Seconds(), began.Seconds(), q.servers, err)
			d.over = true
		}
	}
}

// demanding demands that the team's operations succeed, if the options say so. When they are overdue,
// one of its clients makes the probe at each machine of the majority.
func (t *team) demanding(lacks string, probe action) *team {
	if t.probe = probe; t.Progress == 0 || len(t.clients) == 0 {
		return t
	}
	m := &demand{lacks: lacks}
	m.try = func(machines []string) error {
		c := t.preempt(m.hurry)
		defer t.rest(c)
		return c.somewhere(machines, t.probe)
	}
	for _, c := range t.clients {
		c.demand = m
	}
	t.demands = append(t.demands, m)
	return t
}

// preempt borrows any client. If none is free in time, their operations time out: they may be
// waiting for the minority.
func (t *team) preempt(within time.Duration) *client {
	for {
		if c := t.borrow(anyClient, within); c != nil {
			return c
		}
		for _, c := range t.clients {
			if c.timer != nil {
				c.timer.Reset(0)
			}
		}
	}
}
