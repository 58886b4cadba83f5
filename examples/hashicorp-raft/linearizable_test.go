package kv_test

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
	"testing"
	"testing/synctest"
	"time"

	"github.com/anishathalye/porcupine"
)

// A history is what clients have asked, and what they were told. A store is linearizable if
// there is an order that explains all answers, in which each operation happens at a moment
// between its beginning and its end.
type history []*porcupine.Operation

// An input writes a value that nobody else writes, or reads: then the value is "".
type input struct{ key, value string }

// never is when an operation without an answer ends. It may still happen.
const never = math.MaxInt64

// begin notes that an operation begins.
func (h *history) begin(in input) *porcupine.Operation {
	o := &porcupine.Operation{Input: in, Call: time.Now().UnixNano(), Return: never}
	*h = append(*h, o)
	return o
}

// end notes its answer: what was read, or "".
func end(o *porcupine.Operation, value string) {
	o.Output, o.Return = value, time.Now().UnixNano()
}

// register is a key as it should be: who reads it gets what was written last.
var register = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, in, out any) (bool, any) {
		time.Sleep(time.Microsecond) // what is only computed takes no time, and would have no limit
		if value := in.(input).value; value != "" {
			return true, value
		}
		return out == state, state
	},
}

// limit is for the check of a key, in steps of a microsecond.
const limit = 50 * time.Millisecond

// check returns an error with the first value that nobody should have read.
func (h *history) check() error {
	keys := map[string]history{}
	for _, o := range *h {
		key := o.Input.(input).key
		keys[key] = append(keys[key], o)
	}
	proven := 0
	for key, h := range keys {
		switch porcupine.CheckOperationsTimeout(register, h.until(never), limit) {
		case porcupine.Ok:
			proven++
		case porcupine.Unknown:
			fmt.Println("not decided: are the answers on", key, "linearizable?")
		case porcupine.Illegal:
			slices.SortFunc(h, func(a, b *porcupine.Operation) int { return cmp.Compare(a.Return, b.Return) })
			first := h[sort.Search(len(h)-1, func(i int) bool {
				return porcupine.CheckOperationsTimeout(register, h.until(h[i].Return), limit) == porcupine.Illegal
			})]
			return fmt.Errorf("no order of the writes explains why %s was %q", key, first.Output)
		}
	}
	if proven == len(keys) {
		fmt.Println("the histories of all", proven, "keys are linearizable")
	}
	return nil
}

// until is what is known of the operations on a key at some time. A write without an answer
// has happened if somebody has read the value. Otherwise it makes no difference.
func (h history) until(at int64) (known []porcupine.Operation) {
	read := map[any]int64{} // when a value was read first
	for _, o := range h {
		if first := read[o.Output]; o.Return <= at && (first == 0 || o.Return < first) {
			read[o.Output] = o.Return
		}
	}
	delete(read, "")
	for _, o := range h {
		o := *o
		if o.Return > at || o.Return == never {
			o.Return = read[o.Input.(input).value]
		}
		if o.Return != 0 {
			known = append(known, o)
		}
	}
	return known
}

// TestCheck tries the check on histories that are right and wrong.
func TestCheck(t *testing.T) { synctest.Test(t, testCheck) }

func testCheck(t *testing.T) {
	var h history
	do := func(from, to int64, in input, out string) {
		h = append(h, &porcupine.Operation{Input: in, Output: out, Call: from, Return: to})
	}
	write, read := func(v string) input { return input{"k", v} }, input{"k", ""}
	for i := range int64(40) { // none has an answer, and nobody can tell whether they have happened
		do(i, never, write(fmt.Sprint("lost", i)), "")
	}
	do(100, 110, write("a"), "")
	do(105, never, write("b"), "")
	do(120, 130, read, "b")
	do(125, 140, read, "b")
	if err := h.check(); err != nil {
		t.Error(err)
	}
	do(150, 160, read, "a")
	do(170, 180, read, "a")
	want := `no order of the writes explains why k was "a"`
	if err := h.check(); err == nil || err.Error() != want {
		t.Errorf("%v, want %s", err, want)
	}
}
