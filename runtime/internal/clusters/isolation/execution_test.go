//go:build go1.27

package isolation

import (
	"maps"
	"math/rand"
	"strconv"
	"strings"
)

// A snapshot maps each key to its value, or to its elements with a space after each.
type snapshot map[string]string

// executable reports, by trying every order of commits, whether a database of the given level can
// have produced h. It knows nothing of dependencies.
func executable(h []Txn, level Level) bool {
	return execution{h, level, nil, []snapshot{{}}}.completes()
}

type execution struct {
	h      []Txn
	level  Level
	order  []int      // the commits so far
	states []snapshot // states[i] follows i commits
}

func (x execution) completes() bool {
	done := true
	for t, txn := range x.h {
		if txn.Outcome == Aborted || indexOf(x.order, t) >= 0 {
			continue
		}
		done = done && txn.Outcome == Indeterminate
		if x.mayCommit(t) {
			after := snapshot{}
			maps.Copy(after, x.states[len(x.order)])
			for _, op := range txn.Ops {
				after[op.Key] = apply(after[op.Key], op)
			}
			if (execution{x.h, x.level, append(x.order, t), append(x.states, after)}).completes() {
				return true
			}
		}
	}
	return done
}

func (x execution) mayCommit(t int) bool {
	txn := x.h[t]
	if x.level == ReadCommitted {
		for i := range txn.Ops {
			if !readsFrom(txn, i, x.states) {
				return false
			}
		}
		return true
	}
	earliest := 0 // of its possible starts
	for u := range x.h {
		at := indexOf(x.order, u)
		if levels[x.level].realTime && precedes(x.h[u], txn) {
			if at < 0 {
				return false
			}
		} else if x.level < Serializable && !conflict(x.h[u], txn) {
			continue
		}
		if at >= earliest {
			earliest = at + 1
		}
	}
	for start := earliest; start < len(x.states); start++ {
		ok := true
		for i := range txn.Ops {
			ok = ok && readsFrom(txn, i, x.states[start:start+1])
		}
		if ok {
			return true
		}
	}
	return false
}

// readsFrom reports whether one of the states explains operation i of txn.
func readsFrom(txn Txn, i int, states []snapshot) bool {
	op := txn.Ops[i]
	if op.Kind.writes() || txn.Outcome != Committed {
		return true
	}
	got := op.Value
	for _, element := range op.List {
		got += element + " "
	}
	for _, s := range states {
		want := s[op.Key]
		for _, earlier := range txn.Ops[:i] {
			if earlier.Key == op.Key {
				want = apply(want, earlier)
			}
		}
		if got == want {
			return true
		}
	}
	return false
}

func apply(value string, op Op) string {
	switch op.Kind {
	case Write:
		return op.Value
	case Append:
		return value + op.Value + " "
	}
	return value
}

func precedes(t, u Txn) bool { return t.Outcome == Committed && t.Return < u.Call }

func conflict(t, u Txn) bool {
	for _, op := range t.Ops {
		if op.Kind.writes() && len(written(u, op.Key)) > 0 {
			return true
		}
	}
	return false
}

func written(t Txn, key string) (values []string) {
	for _, op := range t.Ops {
		if op.Kind.writes() && op.Key == key {
			values = append(values, op.Value)
		}
	}
	return values
}

func indexOf(s []int, v int) int {
	for i := range s {
		if s[i] == v {
			return i
		}
	}
	return -1
}

// A shape is a family of small histories.
type shape struct {
	name      string
	lists     string // the keys that are lists, a letter each
	registers string
	finalRead bool // the last transaction reads every key
	noBlind   bool // a transaction reads a key before it writes it
}

// history returns what a careless database makes of up to seven random transactions.
func (s shape) history(r *rand.Rand) []Txn {
	h := s.transactions(r)
	// Each key has an order of its own, and each transaction a snapshot of its own.
	lag := make([]int, len(h))
	for t, stale := 0, r.Intn(5); t < len(h); t++ {
		lag[t] = r.Intn(stale + 1)
	}
	if s.finalRead {
		lag[len(h)-1] = 0
	}
	for k := range strings.SplitSeq(s.lists+s.registers, "") {
		order := make([]int, len(h))
		for t := range order {
			order[t] = t
		}
		if t := r.Intn(8 * len(h)); t < len(h)-2 {
			order[t], order[t+1] = order[t+1], order[t]
		}
		states := []string{""}
		for at, t := range order {
			if at -= lag[t]; at < 0 {
				at = 0
			}
			s.answer(r, &h[t], k, states, at)
			state := states[len(states)-1]
			if h[t].Outcome == Committed || h[t].Outcome == Indeterminate && t%2 == 0 || r.Intn(30) == 0 {
				for _, op := range h[t].Ops {
					if op.Key == k {
						state = apply(state, op)
					}
				}
			}
			states = append(states, state)
		}
	}
	if r.Intn(8) == 0 {
		corrupt(r, h)
	}
	r.Shuffle(len(h), func(i, j int) { h[i], h[j] = h[j], h[i] })
	return h
}

func (s shape) transactions(r *rand.Rand) []Txn {
	h := make([]Txn, 2+r.Intn(5))
	keys, spread, ops, values := s.lists+s.registers, 1+r.Int63n(8), 2+r.Intn(3), 0
	for t := range h {
		txn := &h[t]
		*txn = Txn{Number: t, Call: 2*int64(t) - r.Int63n(spread), Return: 2*int64(t) + r.Int63n(spread)}
		if o := Outcome(r.Intn(10)); o <= Indeterminate {
			txn.Outcome = o
		}
		for n := 1 + r.Intn(ops); n > 0; n-- {
			read, write := s.operations(keys[r.Intn(len(keys))])
			writes := r.Intn(2) == 0
			if !writes || s.noBlind {
				txn.Ops = append(txn.Ops, read)
			}
			if writes {
				values++
				write.Value = strconv.Itoa(values)
				txn.Ops = append(txn.Ops, write)
			}
		}
		if s.noBlind && txn.Outcome == Indeterminate { // its writes would be blind to the checker
			txn.Outcome = Committed
		}
	}
	if s.finalRead {
		final := Txn{Number: len(h), Call: 100, Return: 100}
		for i := range keys {
			read, _ := s.operations(keys[i])
			final.Ops = append(final.Ops, read)
		}
		h = append(h, final)
	}
	return h
}

func (s shape) operations(key byte) (read, write Op) {
	if strings.IndexByte(s.lists, key) >= 0 {
		return Op{Kind: ReadList, Key: string(key)}, Op{Kind: Append, Key: string(key)}
	}
	return Op{Kind: Read, Key: string(key)}, Op{Kind: Write, Key: string(key)}
}

// answer fills in txn's reads of key from states[at], or rarely from another state.
func (s shape) answer(r *rand.Rand, txn *Txn, key string, states []string, at int) {
	for i := range txn.Ops {
		op := &txn.Ops[i]
		if op.Key != key || op.Kind.writes() {
			continue
		}
		value := states[at]
		if r.Intn(20) == 0 && txn.Call != 100 {
			value = states[r.Intn(len(states))]
		}
		for _, earlier := range txn.Ops[:i] {
			if earlier.Key == key {
				value = apply(value, earlier)
			}
		}
		if op.Kind == Read {
			op.Value = value
		} else {
			op.List = strings.Fields(value)
		}
	}
}

// corrupt changes the result of a random operation, if that is a read.
func corrupt(r *rand.Rand, h []Txn) {
	txn := h[r.Intn(len(h))]
	op := &txn.Ops[r.Intn(len(txn.Ops))]
	values := append(written(h[r.Intn(len(h))], op.Key), "garbage")
	value, n := values[r.Intn(len(values))], len(op.List)
	switch how := r.Intn(3); {
	case op.Kind == Read:
		op.Value = value
	case op.Kind != ReadList:
	case how == 0 && n > 0:
		i := r.Intn(n)
		op.List = append(op.List[:i], op.List[i+1:]...)
	case how == 1 && n > 1:
		i := r.Intn(n - 1)
		op.List[i], op.List[i+1] = op.List[i+1], op.List[i]
	default:
		op.List = append(op.List, value)
	}
}
