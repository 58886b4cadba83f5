//go:build go1.27

package workload_test

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/workload"
)

// A harness passes its *cluster.Cluster to Attach. The examples use this fake, which
// has one machine and no faults, and gives each client one turn.
type cluster struct{ failed bool }

func (*cluster) Machines() []string { return []string{"a"} }
func (*cluster) Now() time.Duration { return 0 }
func (*cluster) Client(do func())   { do() }

func (c *cluster) Finally(name string, holds func() error) {
	if !c.failed {
		if err := holds(); err != nil {
			c.Violated(name, "%v", err)
		}
	}
}

func (c *cluster) Violated(name, format string, args ...any) {
	c.failed = true
	fmt.Printf("FAIL: "+name+": "+format+"\n", args...)
}

// This store never updates a key once it has a value, so its history is not linearizable.
func ExampleRegister() {
	values := map[string]string{}
	workload.Register{
		Write: func(machine, key, value string) error {
			if values[key] == "" {
				values[key] = value
			}
			return nil
		},
		Read:    func(machine, key string) (string, error) { return values[key], nil },
		Keys:    1,
		Options: workload.Options{Readers: 1},
	}.Attach(new(cluster))
	// Output:
	// #1 write key0 = v1 at a: ok (0.000s to 0.000s)
	// #2 write key0 = v2 at a: ok (0.000s to 0.000s)
	// #3 read key0 at a: "v1" (0.000s to 0.000s)
	// #4 read key0 at a: "v1" (0.000s to 0.000s)
	// #5 write key0 = v3 at a: ok (0.000s to 0.000s)
	// FAIL: the history is linearizable: no order explains these operations on key0
	// #1 write key0 = v1 at a: ok (0.000s to 0.000s)
	// #2 write key0 = v2 at a: ok (0.000s to 0.000s)
	// #4 read key0 at a: "v1" (0.000s to 0.000s)
}

// This store acknowledges every value, and keeps only the last.
func ExampleSet() {
	var last string
	workload.Set{
		Add:     func(machine, value string) error { last = value; return nil },
		Read:    func(machine string) ([]string, error) { return []string{last}, nil },
		Options: workload.Options{Readers: 1},
	}.Attach(new(cluster))
	// Output:
	// #1 add v1 at a: ok (0.000s to 0.000s)
	// #2 add v2 at a: ok (0.000s to 0.000s)
	// #3 read at a: 1 value (0.000s to 0.000s)
	// FAIL: reads never go back: #3 lacks v1
	// #1 add v1 at a: ok (0.000s to 0.000s)
	// #3 read at a: 1 value (0.000s to 0.000s)
}

// An increment that fails may have happened or not, so the counter may be 2 or 3 in the end.
func ExampleCounter() {
	n := 0
	workload.Counter{
		Increment: func(machine string) error {
			if n++; n == 2 {
				return fmt.Errorf("connection reset")
			}
			return nil
		},
		Read:    func(machine string) (int, error) { return n, nil },
		Options: workload.Options{Readers: 1},
	}.Attach(new(cluster))
	// Output:
	// #1 increment at a: ok (0.000s to 0.000s)
	// #2 increment at a: indeterminate: connection reset (0.000s to 0.000s)
	// #3 read at a: 2 (0.000s to 0.000s)
	// #4 read at a: 2 (0.000s to 0.000s)
	// #5 increment at a: ok (0.000s to 0.000s)
	// #6 read at a: 3 (0.000s to 0.000s)
	// Counter: increment 2 ok, 1 indeterminate; read 3 ok
	// Counter: no contradiction in 6 operations
}

// This lock is exclusive, but gives every holder the same token.
func ExampleLock() {
	holder := ""
	workload.Lock{
		Acquire: func(machine, owner string) (int64, error) {
			if holder != "" {
				return 0, workload.ErrRejected
			}
			holder = owner
			return 7, nil
		},
		Release: func(machine, owner string) error {
			if holder == owner {
				holder = ""
			}
			return nil
		},
	}.Attach(new(cluster))
	// Output:
	// #1 acquire for v1 at a: token 7 (0.000s to 0.000s)
	// #2 acquire for v2 at a: rejected (0.000s to 0.000s)
	// #3 release for v1 at a: ok (0.000s to 0.000s)
	// #4 acquire for v3 at a: token 7 (0.000s to 0.000s)
	// FAIL: fencing tokens increase: token 7 is granted twice
	// #1 acquire for v1 at a: token 7 (0.000s to 0.000s)
	// #4 acquire for v3 at a: token 7 (0.000s to 0.000s)
}
