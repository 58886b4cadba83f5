//go:build go1.27

package calls

// This file has the calls that change the members of the cluster. Only the harness can say which those are:
// DeleteNode may as well be about a node of a tree.

// findMembership marks the operations that the harness names.
func (c *catalog) findMembership() {
	for _, m := range c.ops {
		m.reshapes = c.membership.match(m.name) != nil
	}
}

func (m *op) seemsToRemove() bool {
	return m.last().isRemote() && (members.in(m.words) && removing.in(m.words) || departing.in(m.words))
}

func (m *op) seemsToReshape() bool {
	return m.seemsToRemove() || members.in(m.words) && reshaping.in(m.words)
}

// allowLeaving lets the servers exit before such a call: one may do so before it has answered. If only its name
// suggests that, a failure of the run says what the harness can do.
func (s *session) allowLeaving(m *op) {
	for i := 0; m.reshapes && i < len(s.machines); i++ {
		s.mayLeave(s.machines[i])
	}
	if !m.reshapes && len(s.machines) > 1 && m.seemsToReshape() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.cluster.Hint = "\n(if " + m.name + " changes the members of the cluster, name it in Membership of calls.Client)"
	}
}

// noteReshaping notes a call that may have had an effect. A correct server need not answer after it: it may have
// been removed, or wait for a member that does not exist.
func (s *session) noteReshaping(m *op) {
	if m.reshapes {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.cluster.Reshaped = m.name
	}
}
