//go:build go1.26

package workload

import (
	"fmt"
	"math/rand"
	"testing"
)

// randomAccesses returns a history of concurrent clients on a register that now and then answers
// with another value than the latest. Operations are indeterminate and rejected, too.
func randomAccesses(rng *rand.Rand, n, clients, oneIn int) (all accesses) {
	values, state, clock := []string{""}, "", int64(0)
	running, applied := make(accesses, clients), map[*access]bool{}
	for len(all) < n {
		i := rng.Intn(clients)
		clock++
		switch a := running[i]; {
		case a == nil:
			kind := rng.Intn(3)
			running[i] = &access{op: &op{call: clock, ack: never}, reads: kind > 0}
			if kind < 2 {
				running[i].value = fmt.Sprint("v", clock)
				values = append(values, running[i].value)
			}
		case !applied[a]:
			if applied[a] = true; a.reads {
				if a.old = state; oneIn > 0 && rng.Intn(oneIn) == 0 {
					a.old = values[rng.Intn(len(values))]
				}
			}
			if a.value != "" {
				state = a.value
			}
			all = append(all, a)
		default:
			if running[i] = nil; oneIn > 0 && rng.Intn(10*oneIn) == 0 {
				a.err = ErrRejected
			} else if rng.Intn(6) > 0 {
				a.ack = clock
			}
		}
	}
	return all
}

// bruteForce tries every order, with every subset of the indeterminate writes.
func bruteForce(all accesses) bool {
	var ops []Operation
	for _, a := range all {
		switch {
		case a.ok():
			ops = append(ops, Operation{Call: a.call, Return: a.ack, Apply: a.apply})
		case a.value != "" && !a.rejected(): // it may come last, when it has no effect on others
			ops = append(ops, Operation{Call: a.call, Return: never, Apply: func(state any) (any, bool) {
				next, _ := a.apply(state)
				return next, true
			}})
		}
	}
	ok, _ := exhaustive("", ops, 1<<30)
	return ok
}

func TestLinearizableAgreesWithBruteForce(t *testing.T) {
	rng, verdicts := rand.New(rand.NewSource(1)), map[bool]int{}
	for i := range 10000 {
		all := randomAccesses(rng, 1+rng.Intn(9), 1+rng.Intn(4), 4)
		witness := all.effective().unlinearizable()
		if verdicts[witness == nil]++; (witness == nil) != bruteForce(all) {
			t.Fatalf("history %d: the witness is %v in%s", i, witness, dump(all))
		}
		if witness != nil && bruteForce(withWritesRead(witness, all)) {
			t.Fatalf("history %d: an order explains the witness%s\nof%s", i, dump(witness), dump(all))
		}
	}
	if verdicts[true] < 2000 || verdicts[false] < 2000 {
		t.Errorf("linearizable or not: %v", verdicts)
	}
}

func withWritesRead(some, all accesses) (closure accesses) {
	writes, has := all.writes(), map[*access]bool{}
	for _, a := range some {
		for ; a != nil && !has[a]; a = writes[a.old] {
			has[a], closure = true, append(closure, a)
		}
	}
	return closure
}

func dump(all accesses) (text string) {
	for _, a := range all {
		text += fmt.Sprintf("\n%d to %d: reads %v %q, writes %q, %v", a.call, a.ack, a.reads, a.old, a.value, a.err)
	}
	return text
}

// A search gives up on this many concurrent clients.
func TestStaleReadAmongManyClients(t *testing.T) {
	all := randomAccesses(rand.New(rand.NewSource(1)), 5000, 32, 0).effective()
	if witness := all.unlinearizable(); witness != nil {
		t.Fatalf("a correct history has the witness%s", dump(witness))
	}
	stale := &access{op: &op{call: 1 << 40, ack: 1<<40 + 1}, reads: true}
	if witness := append(all, stale).unlinearizable(); len(witness) != 2 || witness[1] != stale {
		t.Errorf("the witness is%s", dump(witness))
	}
}

// A Checker of the harness's own has the last word.
func TestOwnChecker(t *testing.T) {
	for want, check := range map[bool]Checker{
		true:  exhaustive,
		false: func(any, []Operation, int) (ok, decided bool) { return true, true },
	} {
		f := newFake(t, 1, "stale")
		r := registers(f, patient, false).(Register)
		r.Check = check
		if r.Attach(f); (f.run(40) != "") != want {
			t.Errorf("failure %q, want one: %v", f.failure, want)
		}
	}
}

func BenchmarkLinearizable(b *testing.B) {
	all := randomAccesses(rand.New(rand.NewSource(1)), 10000, 16, 0)
	b.ReportAllocs()
	b.ResetTimer()
	for i := 0; i < b.N; i++ {
		if all.effective().unlinearizable() != nil {
			b.Fatal("not linearizable")
		}
	}
}

// exhaustive is a Checker after Wing and Gong.
func exhaustive(initial any, history []Operation, steps int) (ok, decided bool) {
	done, tried := make([]byte, len(history)), map[[2]any]bool{}
	var search func(state any, left int) bool
	search = func(state any, left int) bool {
		key, deadline := [2]any{string(done), state}, int64(never)
		if left == 0 || tried[key] {
			return left == 0
		}
		tried[key] = true
		for i, o := range history {
			if done[i] == 0 && o.Return < deadline {
				deadline = o.Return
			}
		}
		for i, o := range history {
			if done[i] != 0 || o.Call > deadline {
				continue
			}
			if steps--; steps < 0 {
				return false
			}
			if next, ok := o.Apply(state); ok {
				if done[i] = 1; search(next, left-1) {
					return true
				}
				done[i] = 0
			}
		}
		return false
	}
	ok = search(initial, len(history))
	return ok, steps >= 0
}
