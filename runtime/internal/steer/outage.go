package steer

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// An outage is the one fault of a run that the search has made last longer. No prefix goes
// through it: each run from there would pay for it again, or lack its machine.
type outage struct {
	begun bool
	at    time.Duration // about when, if a machine stays down
	lasts time.Duration // 0 if a machine stays down
	cost  float64       // of waiting for its end
}

const (
	// A long outage that is due takes one in prolongOneIn of the faults that can be one. A link
	// that fails one way outlasts the timers of one side only, so that is rarer.
	prolongOneIn = 3
	oneWayOneIn  = 12

	// After one crash in stayDownOneIn the machine stays down. A run has up to ten or so.
	stayDownOneIn = 32

	// warmUp is how long a new cluster has worked before a long outage, at least.
	warmUp = time.Second
)

// prolong may make the fault of the last step an outage, and reports whether that is a long one.
// Only a run that plays the recovery can tell what has come of it.
func (r *run) prolong() bool {
	s := r.last()
	if r.outage.begun || !r.recovers || r.arm == armChain || s.When.Window() || s.For < 0 || !fault.Moves[s.Verb].Has(fault.Lasting) {
		return false
	}
	if r.RNG.Intn(stayDownOneIn) == 0 && r.StayDown(s, r.at.It, r.s.Seed, r.at.State) {
		r.outage = outage{begun: s.Outage, at: r.at.Now}
		return false
	}
	oneIn := prolongOneIn
	if s.Verb == scenario.Block {
		oneIn = oneWayOneIn
	}
	if r.from == nil && r.at.Now < r.Startup+warmUp || r.RNG.Intn(oneIn) > 0 {
		return false
	}
	if lasts := r.Outages.Draw(r.RNG, r.LongestOutage); lasts > 0 {
		s.For, s.Outage, r.outage = lasts, true, outage{begun: true, lasts: lasts}
	}
	return s.Outage
}

// outlast plays until the end of the long outage that has just begun. No state claims that step, and
// the run keeps what it had left to spend, for what happens then.
func (r *run) outlast() error {
	before := r.cost
	r.open(r.outage.lasts)
	r.wantNothing()
	err := r.play()
	if r.outage.cost = r.cost - before; r.left < 1 {
		r.left = 1
	}
	return err
}

func (r *run) keepsPrefixes() bool { return !r.Blind && !r.outage.begun }

// locate is that of the archive, but a record after an outage is no state. Without a prefix it
// would only displace the levels that chains can start from.
func (r *run) locate(name, value string, s score) (c *cell, fresh bool) {
	if t := r.named[name]; r.outage.begun && t != nil && t.Ranked {
		return nil, false
	}
	return r.archive.locate(name, value, s)
}

// overdue reports whether the run has to end, so that a machine that stays down keeps to the limit
// of outages. Its last step and that step's fault take far less than the other half.
func (r *run) overdue() bool {
	return r.outage.begun && r.outage.lasts == 0 && r.at.Now-r.outage.at > r.LongestOutage/2
}
