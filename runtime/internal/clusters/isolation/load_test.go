//go:build go1.27

package isolation

import (
	"math/rand"
	"slices"
	"strconv"
	"testing"
)

// A load makes long histories.
type load struct {
	name    string
	history func(write Kind, n int) []Txn
	levels  []Level // that they violate
}

func (l load) violates(level Level) bool {
	return slices.Contains(l.levels, level)
}

var kindNames = map[Kind]string{Append: "lists", Write: "registers"}

var loads = []load{
	{"valid", store{clients: 10, keys: 10}.history, nil},
	{"concurrent", store{clients: 5000, keys: 1000}.history, nil},
	{"skew", store{clients: 1000, keys: 1000, snapshots: true}.history, []Level{Serializable, StrictSerializable}},
	{"stale", store{clients: 10, keys: 10, lag: 30}.history, []Level{StrongSnapshotIsolation, StrictSerializable}},
	{"ring", ring, allLevels[1:]},
	{"ladder", ladder, allLevels[1:]},
}

func TestLongHistories(t *testing.T) {
	for _, load := range loads {
		for _, kind := range []Kind{Append, Write} {
			h := load.history(kind, 2000)
			for _, level := range allLevels {
				c := newChecker(h)
				c.budget.fixed = 0
				if a := c.check(level); (a != nil) != load.violates(level) {
					t.Errorf("%s, %s, %v: got %s", load.name, kindNames[kind], level, text(a))
				}
			}
		}
	}
}

// A store commits one transaction of up to eight operations at each tick.
type store struct {
	clients   int  // transactions at a time, on average
	keys      int  // in use at a time
	snapshots bool // transactions read as of their call, and the first committer wins
	lag       int  // read-only transactions read this many ticks in the past
}

// A list is replaced by a new key at this length. Registers stay in use.
const longestList = 100

// A cell is all that was committed to a key.
type cell struct {
	name   string
	values []string
	ticks  []int
}

func (c *cell) asOf(tick int) []string {
	n := len(c.values)
	for n > 0 && c.ticks[n-1] >= tick {
		n--
	}
	return c.values[:n:n]
}

func (s store) history(write Kind, n int) []Txn {
	r := rand.New(rand.NewSource(1))
	h, cells := make([]Txn, n), make([]*cell, s.keys)
	for t := range h {
		h[t] = Txn{Number: t, Call: int64(t - r.Intn(s.clients)), Return: int64(t + r.Intn(s.clients))}
		touched, readOnly := make([]*cell, 1+r.Intn(8)), true
		for i := range touched {
			slot := r.Intn(s.keys)
			if cells[slot] == nil || write == Append && len(cells[slot].values) >= longestList {
				cells[slot] = &cell{name: "k" + strconv.Itoa(8*t+i)}
			}
			touched[i] = cells[slot]
			op := Op{Kind: write - 1, Key: touched[i].name}
			if r.Intn(2) == 0 {
				op.Kind, op.Value, readOnly = write, strconv.Itoa(8*t+i), false
			}
			h[t].Ops = append(h[t].Ops, op)
		}
		start := t
		if s.snapshots {
			start = int(h[t].Call)
		} else if readOnly {
			start -= s.lag
		}
		if execute(&h[t], touched, start) && r.Intn(50) == 0 {
			h[t].Outcome = Indeterminate
		}
	}
	return h
}

// execute runs txn, whose operations touch the given cells, and reports whether it commits.
func execute(txn *Txn, cells []*cell, start int) bool {
	for i, c := range cells {
		op, values := &txn.Ops[i], c.asOf(start)
		if op.Kind.writes() {
			if len(values) < len(c.values) {
				txn.Outcome = Aborted
				return false
			}
			continue
		}
		if op.Kind == Read && len(values) > 1 {
			values = values[len(values)-1:] // append would copy all of a register's past
		}
		values = append(values, written(Txn{Ops: txn.Ops[:i]}, op.Key)...)
		*op = reading(op.Kind, op.Key, values)
	}
	for i, c := range cells {
		if op := txn.Ops[i]; op.Kind.writes() {
			c.values, c.ticks = append(c.values, op.Value), append(c.ticks, txn.Number)
		}
	}
	return true
}

func reading(kind Kind, key string, values []string) Op {
	if kind == ReadList || len(values) == 0 {
		return Op{Kind: kind, Key: key, List: values}
	}
	return Op{Kind: kind, Key: key, Value: values[len(values)-1]}
}

// connect adds a wr or rw edge, on a key of its own.
func connect(h []Txn, write Kind, from, to int, kind relation) {
	key := strconv.Itoa(from) + "-" + strconv.Itoa(to)
	writer, reader, values := &h[from], &h[to], []string{"v"}
	if kind == rw {
		writer, reader, values = reader, writer, nil
	}
	writer.Ops = append(writer.Ops, Op{Kind: write, Key: key, Value: "v"})
	reader.Ops = append(reader.Ops, reading(write-1, key, values))
}

// ring is one cycle of G-nonadjacent through all transactions.
func ring(write Kind, n int) []Txn {
	h := make([]Txn, n)
	for t := range h {
		connect(h, write, t, (t+1)%n, []relation{wr, rw}[t%2])
	}
	return h
}

// ladder is the worst case of the search for the shortest cycle. It has two paths of wr edges, and rw
// edges from each far back into the other: one component with many long cycles, none of them G-single.
func ladder(write Kind, n int) []Txn {
	h := make([]Txn, n)
	for t := 2; t < n; t++ {
		connect(h, write, t-2, t, wr)
		if t > n/2+1 {
			connect(h, write, t, (t-n/2-2)^1, rw)
		}
	}
	return h
}
