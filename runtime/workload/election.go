//go:build go1.27

package workload

import (
	"fmt"
	"slices"
)

// An Election asks machines whether they are the leader. No two may lead in the same term, which is
// their fencing token, and the terms of a machine must not decrease. After the faults some machine
// must lead. For a lease that clients hold, see [Lock].
//
// The workload sees only what machines answer, so it misses a term that lasts less than a round
// trip. To check every term, use the annotation agree. A run in which only one of several machines
// answers is not decided.
type Election struct {
	// Leads returns the term in which a machine considers itself the leader, or 0 if it does not.
	Leads func(machine string) (term int64, err error)

	// Exclusive is for leaders that hold a lease. Once a new leader has said that it leads, the old
	// leader must no longer say so. Without Exclusive a deposed leader may still believe that it leads,
	// as in Raft.
	Exclusive bool

	// NoTokens is for leaders without a common sequence of terms, and implies Exclusive. Leads
	// then returns any number that is new each time the machine becomes the leader, also after a
	// restart, such as the time of its election.
	NoTokens bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if Leads is missing.
func (s Election) Attach(c Cluster) {
	d := newDriver(c, "Election", s.Options)
	d.require(s.Leads != nil, "a function is missing (set Leads)")
	e := &election{Election: s, driver: d, first: map[tenure]*op{}, answered: map[string]bool{}}
	askers := d.newTeam("reader", d.Readers, func(c *client) { d.anywhere(c, e.ask) })
	askers.demanding("no leader has answered", e.ask).offer(d.stepOf("ask", e.ask))
	d.finally(checkElected, func() error { return d.somewhere(e.ask) })
	d.finally(checkDecided, e.decide)
	d.declareIf(!s.NoTokens, checkTerm, checkTokens)
	d.declareIf(s.NoTokens || s.Exclusive, checkLeader)
	d.conclude()
}

// The checks of an election take constant time, and need no budget.
type election struct {
	Election
	*driver
	first  map[tenure]*op // answer
	latest []leadership   // one of each machine: with its highest term, or without tokens its last call

	answered map[string]bool // by machine
}

// A tenure is one time as the leader. Its machine is "" if terms are common to all.
type tenure struct {
	machine string
	term    int64
}

// A leadership is the answer of a machine that leads.
type leadership struct {
	*op
	term int64
}

func (e *election) ask(at route) *op {
	var term int64
	o, before := e.begin(at, "ask"), slices.Clone(e.latest)
	if e.perform(o, func() (_ string, err error) {
		term, err = e.Leads(at.machine)
		o.vain = term == 0
		if o.incidental = o.vain || e.inMinority(at.machine); o.vain {
			return "does not lead", err
		}
		return fmt.Sprint("leads in term ", term), err
	}) {
		e.answered[at.machine] = true
	}
	if o.ok() && term != 0 {
		e.check(leadership{o, term}, before)
		e.note(leadership{o, term})
	}
	return o
}

// decide asks the machines that have not answered yet: without readers, all after the leader.
// It leaves the run undecided if there were no answers to compare.
func (e *election) decide() error {
	for _, machine := range e.machines() {
		if !e.answered[machine] {
			e.ask(route{e.checker, machine})
		}
	}
	if len(e.latest) == 0 {
		e.cannotDecide("no machine has said that it leads (check Leads)")
	}
	e.needTwo(len(e.answered))
	return nil
}

// inMinority reports whether progress is demanded of other machines.
func (e *election) inMinority(machine string) bool {
	if e.Progress == 0 {
		return false
	}
	majority := e.majority().machines
	return majority != nil && !slices.Contains(majority, machine)
}

// check compares an answer with the first of its tenure, and with some that had ended when it began.
func (e *election) check(l leadership, before []leadership) {
	t := tenure{term: l.term}
	if e.NoTokens {
		t.machine = l.machine
	}
	if e.first[t] == nil {
		e.first[t] = l.op
	}
	first := e.first[t]
	if first.machine != l.machine {
		e.violated(checkTerm, conflictOf(fmt.Sprintf("%s and %s lead in term %d", first.machine, l.machine, l.term), first, l.op))
	}
	for _, p := range before {
		switch own := p.machine == l.machine; {
		case e.NoTokens && !own && first.precedes(p.op):
			e.violated(checkLeader, conflictOf(fmt.Sprintf("%s leads while %s does", p.machine, l.machine), first, p.op, l.op))
		case e.NoTokens || p.term <= l.term:
		case own:
			e.violated(checkTokens, conflictOf(fmt.Sprintf("%s leads in term %d after term %d", l.machine, l.term, p.term), p.op, l.op))
		case e.Exclusive:
			summary := fmt.Sprintf("%s leads in term %d after %s in term %d", l.machine, l.term, p.machine, p.term)
			e.violated(checkLeader, conflictOf(summary, p.op, l.op))
		}
	}
}

func (e *election) note(l leadership) {
	for i, p := range e.latest {
		if p.machine == l.machine {
			if e.NoTokens && l.call > p.call || !e.NoTokens && l.term > p.term {
				e.latest[i] = l
			}
			return
		}
	}
	e.latest = append(e.latest, l)
}
