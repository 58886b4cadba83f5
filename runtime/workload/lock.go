package workload

import (
	"fmt"
	"time"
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
	for i := 0; i < d.Writers; i++ {
		d.client(l.contender())
	}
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

// contender returns a client. It holds the lock from one of its turns to the next.
func (l *lock) contender() func() {
	var c *claim
	return func() {
		if c == nil {
			l.anywhere(func(machine string) *op {
				c = l.acquire(machine)
				return c.op
			})
			if c.rejected() {
				c = nil
			}
		} else if l.anywhere(l.releaser(c)).ok() || !l.leased(c) {
			c = nil
		}
	}
}

// leased reports whether a claim cannot have expired.
func (l *lock) leased(c *claim) bool { return l.Lease == 0 || l.cluster.Now() < c.began+l.Lease }

func (l *lock) acquire(machine string) *claim {
	var token int64
	c, highest := &claim{owner: l.newValue()}, l.highest
	c.op = l.begin(machine, "acquire for "+c.owner)
	if l.perform(c.op, func() (_ string, err error) {
		token, err = l.Acquire(machine, c.owner)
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
	return func(machine string) *op {
		if l.holder == c {
			l.holder = nil
		}
		o := l.begin(machine, "release for "+c.owner)
		// An indeterminate Acquire may still arrive after its release.
		c.released = l.perform(o, func() (string, error) { return "", l.Release(machine, c.owner) }) && c.ok()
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
	return l.somewhere(func(machine string) *op { return l.acquire(machine).op })
}
