package everything

import "time"

// A lease is what responses have said about one.
type lease struct {
	granted time.Time // when it was first acknowledged
	until   time.Time // it does not expire before
	revoked time.Time // when a revocation was acknowledged
}

// lease returns the lease with an ID. If a client may have granted that ID again, nothing is known of it.
func (m *model) lease(id int64) *lease {
	granted := m.asked.granted[id]
	if m.leases[id] == nil || granted > 1 || granted == 1 && id > 1<<32 { // etcd's own IDs are large
		m.leases[id] = &lease{}
	}
	return m.leases[id]
}

// leaseLives notes a grant or a renewal.
func (sent moment) leaseLives(id, ttl int64) {
	l := sent.lease(id)
	if l.granted.IsZero() {
		l.granted = time.Now()
	}
	if until := sent.time.Add(time.Duration(ttl) * time.Second); until.After(l.until) {
		l.until = until
	}
}

func (m *model) leaseIsRevoked(id int64) { m.lease(id).revoked = time.Now() }

// leaseIsSeen checks a response that says whether a lease exists.
func (sent moment) leaseIsSeen(id int64, exists bool, how string) {
	switch l := sent.lease(id); {
	case exists && !l.revoked.IsZero() && l.revoked.Before(sent.time):
		sent.fail("a revoked lease is gone", "%s finds the lease %x, %v after it was revoked", how, id, sent.time.Sub(l.revoked))
	case !exists && l.granted.Before(sent.time):
		sent.leaseIsGone(id, how+" does not find it")
	}
}

// leaseIsGone checks that a lease may have ended.
func (m *model) leaseIsGone(id int64, how string) {
	if left := time.Until(m.lease(id).until); left > 0 && !m.asked.revoked[id] {
		m.fail("a lease lasts for its TTL", "the lease %x has %v left, and %s", id, left, how)
	}
}
