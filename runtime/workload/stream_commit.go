//go:build go1.27

package workload

import "fmt"

func (s *stream) addGroup() {
	if s.Commit != nil && !s.NoReaders {
		s.perPartition("commit", s.resume)
	}
}

// resume is the turn of a group's consumer: it reads on from the committed offset, and commits.
// As it is the only one of its partition, a commit overlaps no other unless it is indeterminate.
func (s *stream) resume(at route, p *partition) *op {
	o, from, stale := s.fetchCommitted(at, p)
	if !o.ok() {
		return o
	}
	if !s.Eventual {
		s.violated(checkCommitted, stale)
	}
	t := s.anyTerm()
	t.lasts = terms[0]
	c := s.read(at, s.anySource(), p, from, t)
	if c.messages == 0 || c.next <= p.offered {
		return c.op
	}
	return s.commit(at, p, c.next)
}

func (s *stream) commit(at route, p *partition, next int64) *op {
	o := s.beginIn(p, at, fmt.Sprint("commit offset ", next))
	p.commits[next] = o
	if s.attempt(o, func() error { return s.Commit(at.machine, p.number, next) }) {
		p.committed, p.witness = next, o
	}
	if !o.rejected() {
		p.offered = next
	}
	return o
}

// fetchCommitted calls Committed. stale reports an answer that is older than an earlier one.
func (s *stream) fetchCommitted(at route, p *partition) (o *op, next int64, stale error) {
	var answer int64
	o = s.beginIn(p, at, "fetch the committed offset")
	if !s.perform(o, func() (_ string, err error) {
		answer, err = s.Committed(at.machine, p.number)
		return fmt.Sprint(answer), err
	}) {
		return o, 0, nil
	}
	switch commit := p.commits[answer]; {
	case answer != 0 && (commit == nil || commit.rejected()):
		s.violated(checkWritten, conflictOf(fmt.Sprintf("#%d has offset %d, which no client committed", o.number, answer), commit, o))
	case answer > p.committed:
		p.committed, p.witness = answer, o
	case answer < p.committed && (commit == nil || commit.ok()):
		stale = conflictOf(fmt.Sprintf("#%d has offset %d after %d", o.number, answer, p.committed), commit, p.commits[p.committed], p.witness, o)
	}
	return o, answer, stale
}

func (s *stream) finalCommits(p *partition) error {
	return s.everywhere(func(at route) (*op, error) {
		o, _, stale := s.fetchCommitted(at, p)
		return o, stale
	})
}
