package workload

import "sort"

// An access is an operation on a register: a read, a write, or both.
type access struct {
	*op
	reads      bool
	old, value string // what it has read, and what it writes unless that is ""
}

func (a *access) apply(state interface{}) (next interface{}, ok bool) {
	if a.reads && state != a.old {
		return state, false
	}
	if a.value == "" {
		return state, true
	}
	return a.value, true
}

type accesses []*access

func (all accesses) acknowledged() (some accesses) {
	for _, a := range all {
		if a.ok() {
			some = append(some, a)
		}
	}
	return some
}

// A search checks parts of the history of one key.
//
// Values are unique, so a linearizable history stays so without any of its reads, and
// without a write that no remaining operation has read. That disposes of most
// indeterminate writes, each of which would double the search, and makes shrinking sound.
type search struct {
	check  Checker
	writes map[string]*access // by value
	steps  int                // that are left
}

func newSearch(check Checker, history accesses, steps int) *search {
	s := &search{check: check, writes: map[string]*access{}, steps: steps}
	for _, a := range history {
		if a.value != "" {
			s.writes[a.value] = a
		}
	}
	return s
}

// closure adds the writes that some accesses have read, and sorts them by their calls.
func (s *search) closure(some accesses) accesses {
	has := make(map[*access]bool, len(some))
	for _, a := range some {
		has[a] = true
	}
	for i := 0; i < len(some); i++ {
		if w := s.writes[some[i].old]; w != nil && !has[w] && !w.rejected() {
			has[w], some = true, append(some, w)
		}
	}
	sort.Slice(some, func(i, j int) bool { return some[i].call < some[j].call })
	return some
}

func (s *search) linearizable(history accesses) (ok, decided bool) {
	ops, steps := make([]Operation, len(history)), s.steps
	for i, a := range history {
		a := a
		ops[i] = Operation{Call: a.call, Return: a.ack, Apply: func(state interface{}) (interface{}, bool) {
			s.steps--
			return a.apply(state)
		}}
	}
	return s.check("", ops, steps)
}

// shrink removes ever smaller chunks from a history while it stays not linearizable. It
// begins at the end, so the earliest contradiction remains.
func (s *search) shrink(history accesses) accesses {
	for size := (len(history) + 1) / 2; s.steps > 0; size = (size + 1) / 2 {
		before := len(history)
		for end := before; end > 0 && s.steps > 0; end -= size {
			from := end - size
			if from < 0 {
				from = 0
			}
			smaller := s.closure(append(append(accesses(nil), history[:from]...), history[end:]...))
			if s.steps -= 1 + len(history)/stepCost; len(smaller) == len(history) {
				continue
			}
			if ok, decided := s.linearizable(smaller); decided && !ok {
				history = smaller
			}
		}
		if size == 1 && len(history) == before {
			break
		}
	}
	return history
}

// involved returns the operations of a history, and the rejected writes that it has read.
func (s *search) involved(history accesses) (ops []*op) {
	for _, a := range history {
		if ops = append(ops, a.op); s.writes[a.old] != nil {
			ops = append(ops, s.writes[a.old].op)
		}
	}
	return ops
}
