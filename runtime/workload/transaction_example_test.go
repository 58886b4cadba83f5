//go:build go1.27

package workload_test

import (
	"sync"

	"github.com/ijongo/ijongo/runtime/workload"
)

// seeded returns a cluster whose clients make the same transactions each time, as in the simulator.
func seeded() *cluster {
	workload.Seed(3)
	return new(cluster)
}

// This store keeps each list in one value, and runs one transaction at a time.
func ExampleTransactions() {
	var mu sync.Mutex
	lists := map[string]string{}
	workload.Transactions{
		Level: workload.StrictSerializable,
		Transact: func(machine string, ops []*workload.MicroOp) error {
			mu.Lock()
			defer mu.Unlock()
			for _, op := range ops {
				switch op.Kind {
				case workload.OpRead:
					op.Value = lists[op.Key]
				case workload.OpAppend:
					lists[op.Key] += " " + op.Value
				}
			}
			return nil
		},
		Keys: 2,
	}.Attach(seeded())
	// Output:
	// #1 read-write (read list0, append v1 to list0) at a: list0=[] (0.000s to 0.000s)
	// #2 write-only (append v2 to list0, append v3 to list1) at a: ok (0.000s to 0.000s)
	// #3 read-only (read list0, read list1, read list0, read list0) at a: list0=[v1 v2] list1=[v3] list0=[v1 v2] list0=[v1 v2] (0.000s to 0.000s)
	// #4 read-only (read list1, read list1, read list1) at a: list1=[v3] list1=[v3] list1=[v3] (0.000s to 0.000s)
	// #5 read-only (read list0, read list1, read list2) at a: list0=[v1 v2] list1=[v3] list2=[] (0.000s to 0.000s)
	// #6 write-only (append v4 to list2) at a: ok (0.000s to 0.000s)
	// #7 read-only (read list0, read list1, read list2) at a: list0=[v1 v2] list1=[v3] list2=[v4] (0.000s to 0.000s)
	// Transactions: read-write 1 ok; write-only 2 ok; read-only 4 ok
	// Transactions: no contradiction in 7 operations
}
