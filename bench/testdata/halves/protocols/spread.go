package protocols

import (
	"fmt"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A spreader sends each new value to its peers. The bug is that it never sends it again.
type spreader struct {
	retry
	env    *nodes.Env[news]
	values map[uint64]bool
	open   []*delivery
}

// A retry says how hard a spreader tries. It sends a value again as long as both limits allow.
type retry struct {
	copies   int // of the first message
	times    int
	deadline time.Duration
}

type news struct {
	Kind  string
	Value uint64
}

type delivery struct {
	to      int
	value   uint64
	began   time.Time
	retries int
	isAcked bool
}

func fuzzSpread(f *testing.F, d *draw) {
	r := retry{copies: 1, times: 1 << 30, deadline: 1000 * time.Hour}
	switch {
	case stage == withBug:
		r.times = 0
	case d.has("more-copies"):
		r.times = 0
		r.copies = d.between(2, 5)
	case d.has("more-retries"):
		r.times = d.between(1, 12)
	case d.has("longer-deadline"):
		r.deadline = d.limit()
	case d.longest > 0: // that is enough for the faults of this harness
		r.deadline = 2 * d.longest
	}
	nodes.Fuzz(f, func(c *nodes.Cluster[*spreader, news]) {
		configure(c, d)
		c.Faults &^= nodes.Crash
		c.Start = func(env *nodes.Env[news]) *spreader {
			s := &spreader{retry: r, env: env, values: map[uint64]bool{}}
			env.Every(d.period, s.tick)
			return s
		}
		c.Op("add", (*spreader).add)
		c.Converge(func(s *spreader) string { return fmt.Sprint(s.values) })
	})
}

func (s *spreader) add(r nodes.Request) {
	s.values[r.ID] = true
	for to := range s.env.Nodes {
		if to == s.env.ID {
			continue
		}
		s.open = append(s.open, &delivery{to: to, value: r.ID, began: s.env.Now()})
		for range s.copies {
			s.env.Send(to, news{"value", r.ID})
		}
	}
}

func (s *spreader) tick() {
	var open []*delivery
	for _, d := range s.open {
		if !d.isAcked && d.retries < s.times && s.env.Now().Sub(d.began) < s.deadline {
			d.retries++
			s.env.Send(d.to, news{"value", d.value})
			open = append(open, d)
		}
	}
	s.open = open
}

func (s *spreader) Receive(from int, m news) {
	if m.Kind == "value" {
		s.values[m.Value] = true
		s.env.Send(from, news{"ack", m.Value})
		return
	}
	for _, d := range s.open {
		d.isAcked = d.isAcked || d.to == from && d.value == m.Value
	}
}
