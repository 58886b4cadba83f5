package workload

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// A Lock acquires and releases one fenced lock. No two owners may hold it at once, and
// each acquisition must get a token of its own, greater than those of all that ended
// before it began. After the faults the lock must be available again.
type Lock struct {
	// Acquire tries to take the lock for an owner, which is unique to the call. It returns
	// the fencing token, or [ErrRejected] if the lock is taken.
	Acquire func(machine, owner string) (token int64, err error)

	// Release frees the lock if the owner holds it, and otherwise does nothing. It is also
	// called after an indeterminate Acquire.
	Release func(machine, owner string) error

	// Lease is how long after the call of Acquire the lock is guaranteed, or 0 if it never
	// expires. After that only the tokens protect a resource.
	Lease time.Duration

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing.
func (s Lock) Attach(c Cluster) {
	d := newDriver(c, "Lock", s.Options)
	d.require(s.Acquire != nil && s.Release != nil, "a function is missing (set Acquire and Release)")
	d.require(s.Lease >= 0, "Lease is negative (write 0 for a lock that never expires)")
	l := &lock{Lock: s, driver: d, tokens: map[int64]*op{}}
	const claimed = "a claim of a workload's lock"
	contenders := d.newTeam("writer", d.Writers, l.contend)
	contenders.offer(step{
		name: "acquire", makes: claimed,
		suits: func(c *client) bool { return c.claim == nil },
		do:    func(call cluster.Call, c *client) error { return d.at(route{c, call.Machine}, l.take).err },
	})
	contenders.offer(step{
		name: "release", needs: claimed,
		suits: func(c *client) bool { return c.claim != nil },
		do:    func(call cluster.Call, c *client) error { return d.at(route{c, call.Machine}, l.giver(c)).err },
	})
	d.finally(checkWrites, l.available)
	d.conclude()
}

// The checks of a lock take constant time, and need no budget.
type lock struct {
	Lock
	*driver
	claims          []*claim // that were not rejected
	holder, highest *claim
	tokens          map[int64]*op
}

// A claim is an acquisition.
type claim struct {
	*op
	owner    string
	token    int64
	released bool
}

// contend is the turn of a client. It holds the lock from one of its turns to the next.
func (l *lock) contend(c *client) {
	if c.claim == nil {
		l.anywhere(c, l.take)
	} else {
		l.anywhere(c, l.giver(c))
	}
}

// take gets a client a claim, unless it is rejected.
func (l *lock) take(at route) *op {
	claim := l.acquire(at)
	if !claim.rejected() {
		at.claim = claim
	}
	return claim.op
}

// giver returns the action by which a client releases its claim. It keeps one that may still hold.
func (l *lock) giver(c *client) action {
	claim := c.claim
	return func(at route) *op {
		o := l.releaser(claim)(at)
		if o.ok() || !l.leased(claim) {
			c.claim = nil
		}
		return o
	}
}

// leased reports whether a claim cannot have expired.
func (l *lock) leased(c *claim) bool { return l.Lease == 0 || l.cluster.Now() < c.began+l.Lease }

func (l *lock) acquire(at route) *claim {
	var token int64
	c, highest := &claim{owner: l.newValue()}, l.highest
	c.op = l.begin(at, "acquire for "+c.owner)
	if l.perform(c.op, func() (_ string, err error) {
		token, err = l.Acquire(at.machine, c.owner)
		return fmt.Sprint("token ", token), err
	}) {
		c.token = token
		l.granted(c, highest)
	}
	if !c.rejected() {
		l.claims = append(l.claims, c)
	}
	return c
}

// granted checks a new claim. before had the highest token when it began.
func (l *lock) granted(c, before *claim) {
	if l.leased(c) { // or it may have come and gone before the holder's
		if h := l.holder; h != nil && l.leased(h) {
			l.violated(checkExclusive, conflictOf(c.owner+" gets it before "+h.owner+" releases it", h.op, c.op))
		}
		l.holder = c
	}
	if other := l.tokens[c.token]; other != nil {
		l.violated(checkTokens, conflictOf(fmt.Sprintf("token %d is granted twice", c.token), other, c.op))
	} else if before != nil && c.token < before.token {
		l.violated(checkTokens, conflictOf(fmt.Sprintf("token %d follows %d", c.token, before.token), before.op, c.op))
	}
	if l.tokens[c.token] = c.op; l.highest == nil || c.token > l.highest.token {
		l.highest = c
	}
}

func (l *lock) releaser(c *claim) action {
	return func(at route) *op {
		if l.holder == c {
			l.holder = nil
		}
		o := l.begin(at, "release for "+c.owner)
		// An indeterminate Acquire may still arrive after its release.
		c.released = l.perform(o, func() (string, error) { return "", l.Release(at.machine, c.owner) }) && c.ok()
		return o
	}
}

// available releases all that may hold the lock, and acquires it.
func (l *lock) available() error {
	for _, c := range l.claims {
		if !c.released && l.leased(c) {
			if err := l.somewhere(l.releaser(c)); err != nil {
				return err
			}
		}
	}
	return l.somewhere(func(at route) *op { return l.acquire(at).op })
}
