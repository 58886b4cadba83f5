//go:build go1.27

package consistency

import (
	"cmp"
	"fmt"
	"math/rand"
	"slices"
	"testing"
)

// randomAccesses returns a history of concurrent clients on a register that now and then answers
// with another value than the latest. Operations are indeterminate and rejected, too.
func randomAccesses(rng *rand.Rand, n, clients, oneIn int) (all History) {
	values, state, clock := []string{""}, "", int64(0)
	running, applied := make(History, clients), map[*Access]bool{}
	for len(all) < n {
		i := rng.Intn(clients)
		clock++
		switch a := running[i]; {
		case a == nil:
			kind := rng.Intn(3)
			running[i] = &Access{Call: clock, Ack: Never, Reads: kind > 0}
			if kind < 2 {
				running[i].Value = fmt.Sprint("v", clock)
				values = append(values, running[i].Value)
			}
		case !applied[a]:
			if applied[a] = true; a.Reads {
				if a.Old = state; oneIn > 0 && rng.Intn(oneIn) == 0 {
					a.Old = values[rng.Intn(len(values))]
				}
			}
			if a.Value != "" {
				state = a.Value
			}
			all = append(all, a)
		default:
			if running[i] = nil; oneIn > 0 && rng.Intn(10*oneIn) == 0 {
				a.Rejected = true
			} else if rng.Intn(6) > 0 {
				a.Ack = clock
			}
		}
	}
	return all
}

// bruteForce tries every order, with every subset of the indeterminate writes.
func bruteForce(all History) bool { return canFollow("", all) }

func canFollow(state string, left History) bool {
	deadline := int64(Never)
	for _, a := range left {
		deadline = min(deadline, a.Ack)
	}
	if deadline == Never {
		return true
	}
	for i, a := range left {
		mayBeNext := !a.Rejected && a.Call < deadline && (!a.Reads || a.Old == state)
		if mayBeNext && canFollow(cmp.Or(a.Value, state), slices.Concat(left[:i], left[i+1:])) {
			return true
		}
	}
	return false
}

func TestLinearizableAgreesWithBruteForce(t *testing.T) {
	rng, verdicts := rand.New(rand.NewSource(1)), map[bool]int{}
	for i := range 10000 {
		all := randomAccesses(rng, 1+rng.Intn(9), 1+rng.Intn(4), 4)
		witness := all.Effective().Unlinearizable()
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

func withWritesRead(some, all History) (closure History) {
	writes, has := all.writes(), map[*Access]bool{}
	for _, a := range some {
		for ; a != nil && !has[a]; a = writes[a.Old] {
			has[a], closure = true, append(closure, a)
		}
	}
	return closure
}

func dump(all History) (text string) {
	for _, a := range all {
		text += fmt.Sprintf("\n%d to %d: reads %v %q, writes %q, rejected %v", a.Call, a.Ack, a.Reads, a.Old, a.Value, a.Rejected)
	}
	return text
}

// A search gives up on this many concurrent clients.
func TestStaleReadAmongManyClients(t *testing.T) {
	all := randomAccesses(rand.New(rand.NewSource(1)), 5000, 32, 0).Effective()
	if witness := all.Unlinearizable(); witness != nil {
		t.Fatalf("a correct history has the witness%s", dump(witness))
	}
	stale := &Access{Call: 1 << 40, Ack: 1<<40 + 1, Reads: true}
	if witness := append(all, stale).Unlinearizable(); len(witness) != 2 || witness[1] != stale {
		t.Errorf("the witness is%s", dump(witness))
	}
}

func BenchmarkLinearizable(b *testing.B) {
	all := randomAccesses(rand.New(rand.NewSource(1)), 10000, 16, 0)
	b.ReportAllocs()
	b.ResetTimer()
	for i := 0; i < b.N; i++ {
		if all.Effective().Unlinearizable() != nil {
			b.Fatal("not linearizable")
		}
	}
}
