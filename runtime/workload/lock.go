//go:build go1.27

package workload

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// A Lock acquires and releases one lock or lease. No two owners may hold it at once, and each
// acquisition must get a unique fencing token, greater than the token of every acquisition that
// ended before it began. After the faults the lock must be available again. A run in which no owner
// was ever sure to hold the lock, because its lease was over, is not decided.
type Lock struct {
	// Acquire tries to take the lock for an owner, which is unique to the call. It returns
	// the fencing token, or [ErrRejected] if the lock is taken.
	Acquire func(machine, owner string) (token int64, err error)

	// Release frees the lock if the owner holds it, and otherwise does nothing. It is also called after
	// an indeterminate Acquire, and may be called in a different session than Acquire.
	Release func(machine, owner string) error

	// Lease is how long after the call of Acquire the lock is guaranteed, or 0 if it never
	// expires. After that only the tokens protect a resource.
	Lease time.Duration

	// Renew, if not nil, guarantees the lock for another Lease from its call on. It returns
	// [ErrRejected] if the owner has lost the lock, even if it could take it again. Renew may be called
	// after the lease is over. It is not called after Release, unless Release was rejected.
	Renew func(machine, owner string) error

	// Validity, if not nil, is for a system that says how long it guarantees the lock. It is called when
	// Acquire or Renew has succeeded, and returns the time that is left. That counts in place of Lease.
	Validity func(owner string) time.Duration

	// NoTokens is for a lock without fencing. What Acquire returns for a token is ignored.
	NoTokens bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing.
func (s Lock) Attach(c Cluster) {
	d := newDriver(c, "Lock", s.Options)
	d.require(s.Acquire != nil && s.Release != nil, "a function is missing (set Acquire and Release)")
	d.require(s.Lease >= 0, "Lease is negative (write 0 for a lock that never expires)")
	d.require(s.Renew == nil || s.Lease > 0, "Renew is set, but the lock never expires (set Lease)")
	d.require(s.Validity == nil || s.Lease > 0, "Validity is set, but the lock never expires (set Lease)")
	d.steady = s.Renew != nil // or the lease would be over before its renewal
	l := &lock{Lock: s, driver: d, tokens: map[int64]*op{}}
	const claimed = "a claim of a workload's lock"
	contenders := d.newTeam("writer", d.Writers, l.contend).demanding("no acquire has succeeded", l.probe)
	contenders.offer(step{
		name: "acquire", makes: claimed,
		suits:  func(c *client) bool { return c.claim == nil },
		choose: func(cluster.Call, *client) action { return l.take },
	})
	contenders.offer(step{
		name: "release", needs: claimed,
		suits:  func(c *client) bool { return c.claim != nil },
		choose: func(_ cluster.Call, c *client) action { return l.giver(c) },
	})
	if s.Renew != nil {
		contenders.offer(step{
			name: "renew", needs: claimed,
			suits:  func(c *client) bool { return c.claim != nil && c.claim.renewable() },
			choose: func(_ cluster.Call, c *client) action { return l.renewer(c.claim) },
		})
	}
	d.finally(checkWrites, l.available)
	d.finallyTries("release", func(at route) *op { return l.releaser(l.claims[len(l.claims)-1])(at) })
	d.finally(checkDecided, func() error {
		switch {
		case l.holder != nil:
		case s.Validity != nil:
			d.cannotDecide("nobody was sure to hold the lock (let Validity return the time that is left)")
		case s.Lease > 0:
			d.cannotDecide(fmt.Sprintf("nobody was sure to hold the lock: no Acquire has succeeded within the Lease of %v (write how long the system guarantees it, such as 30*time.Second)", s.Lease))
		default:
			d.cannotDecide("nobody was sure to hold the lock (check Acquire)")
		}
		return nil
	})
	d.declare(checkExclusive)
	d.declareIf(!s.NoTokens, checkTokens)
	d.conclude()
}

// The checks of a lock take constant time, and need no budget.
type lock struct {
	Lock
	*driver
	claims          []*claim // that were not rejected
	doubtful        []*claim // that are indeterminate
	holder, highest *claim   // the holder may have released it since
	tokens          map[int64]*op
}

// A claim is an acquisition.
type claim struct {
	*op
	owner    string
	token    int64
	since    *op // the acquisition, or its latest renewal
	refusal  *op // its latest release that was rejected
	releases int // that were not rejected
	released bool
	expires  time.Duration
}

func (c *claim) renewable() bool { return c.ok() && c.releases == 0 }

// contend is the turn of a client. It holds the lock from one of its turns to the next.
func (l *lock) contend(c *client) {
	switch {
	case c.claim == nil && l.Lease == 0 && len(l.doubtful) > 0 && intn(4) == 0:
		l.anywhere(c, l.releaser(l.doubtful[intn(len(l.doubtful))])) // or a late Acquire would end all contention
	case c.claim == nil:
		l.anywhere(c, l.take)
	case l.Renew != nil && c.claim.renewable() && intn(2) == 0:
		l.anywhere(c, l.renewer(c.claim))
	default:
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
func (l *lock) leased(c *claim) bool { return l.Lease == 0 || l.cluster.Now() < c.expires }

// lease begins that of a claim, with an acquisition or renewal that has returned.
func (l *lock) lease(c *claim, o *op) {
	c.since, c.expires = o, o.began+l.Lease
	if l.Validity != nil && o.ok() {
		c.expires = l.cluster.Now() + l.Validity(c.owner)
	}
}

func (l *lock) acquire(at route) *claim {
	var token int64
	c, highest := &claim{owner: l.newValue()}, l.highest
	c.op = l.begin(at, "acquire for "+c.owner)
	acquired := l.perform(c.op, func() (_ string, err error) {
		if token, err = l.Acquire(at.machine, c.owner); l.NoTokens {
			return "", err
		}
		return fmt.Sprint("token ", token), err
	})
	if l.lease(c, c.op); acquired {
		if l.hold(c); !l.NoTokens {
			c.token = token
			l.fence(c, highest)
		}
	}
	if !c.rejected() {
		l.claims = append(l.claims, c)
	}
	if !c.rejected() && !c.ok() {
		l.doubtful = append(l.doubtful, c)
	}
	return c
}

// hold makes a claim the holder, if it is certain that it has the lock now.
func (l *lock) hold(c *claim) {
	if !c.ok() || c.releases > 0 || !l.leased(c) { // it may have come and gone before the holder's
		return
	}
	if h := l.holder; h != nil && h != c && (h.releases == 0 && l.leased(h) || c.ack < h.ack) {
		what := c.owner + " gets it before " + h.owner + " releases it"
		if c.ack < h.ack {
			what = h.owner + " gets it before " + c.owner + " releases it"
			if c.since.ack > h.ack {
				what += ", and " + c.owner + " still renews it"
			}
		}
		l.violated(checkExclusive, conflictOf(what, h.op, h.since, c.op, c.since, c.refusal))
	}
	l.holder = c
}

// fence checks the token of a new claim. before had the highest when it began.
func (l *lock) fence(c, before *claim) {
	if other := l.tokens[c.token]; other != nil {
		l.violated(checkTokens, conflictOf(fmt.Sprintf("token %d is granted twice", c.token), other, c.op))
	} else if before != nil && c.token < before.token {
		l.violated(checkTokens, conflictOf(fmt.Sprintf("token %d follows %d", c.token, before.token), before.op, c.op))
	}
	if l.tokens[c.token] = c.op; l.highest == nil || c.token > l.highest.token {
		l.highest = c
	}
}

func (l *lock) renewer(c *claim) action {
	return func(at route) *op {
		o := l.begin(at, "renew for "+c.owner)
		o.incidental = true
		if l.attempt(o, func() error { return l.Renew(at.machine, c.owner) }) {
			l.lease(c, o)
			l.hold(c)
		}
		return o
	}
}

func (l *lock) releaser(c *claim) action {
	return func(at route) *op {
		c.releases++
		o := l.begin(at, "release for "+c.owner)
		o.incidental = true
		if l.attempt(o, func() error { return l.Release(at.machine, c.owner) }) {
			c.released = c.ok() // an indeterminate Acquire may still arrive after its release
		} else if o.rejected() {
			c.releases, c.refusal = c.releases-1, o
			l.hold(c)
		}
		return o
	}
}

// probe releases all that may hold the lock, and takes it. A lease that seems expired may have begun late.
func (l *lock) probe(at route) *op {
	for _, c := range l.claims {
		if c.released {
			continue
		}
		if o := l.releaser(c)(at); !o.ok() {
			return o
		}
	}
	return l.take(at)
}

// available is the final check: a probe with each operation at any machine.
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
