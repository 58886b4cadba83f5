//go:build go1.27

package calls_test

import (
	"fmt"
	"log"
	"maps"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/calls"
)

// printOperations lists the operations of a workload, with the values of their arguments.
func printOperations(w calls.Client) {
	operations, err := calls.Operations(w)
	if err != nil {
		log.Fatal(err)
	}
	for _, name := range slices.Sorted(maps.Keys(operations)) {
		fmt.Println(name)
		for _, arg := range operations[name] {
			if arg.Optional {
				fmt.Printf("  %s %q, optional\n", arg.Name, arg.Values)
			} else {
				fmt.Printf("  %s %q\n", arg.Name, arg.Values)
			}
		}
	}
}

// Each method becomes an operation, and each field an argument. A Table is a handle, so its methods
// are operations too.
//
// The helper printOperations lists what Attach would add to a cluster of three machines.
func ExampleClient() {
	type Config struct {
		Name     string
		Replicas int
		TTL      time.Duration
	}
	type Row struct{ Key, Value string }
	type Table interface{ Put(row Row) error }
	type Database interface {
		CreateTable(config Config) (Table, error)
	}
	printOperations(calls.Client{
		Connect: func(machine string) (Database, error) { panic("only a run connects") },
	})
	// Output:
	// CreateTable
	//   config.Name ["n0" "n1"]
	//   config.Replicas ["3" "2" "1"]
	//   config.TTL ["1s" "200ms" "5s"], optional
	// Table.Put
	//   table ["n0" "n1" "previous" "first"], optional
	//   row.Key ["n0" "n1"]
	//   row.Value ["v0" "v1" "x*5000" ""]
}

// Patterns leave out methods and fields, and supply the values that a server accepts.
//
// The helper printOperations lists what Attach would add to a cluster of three machines.
func ExampleClient_patterns() {
	type Bucket struct{ Name, Region, Comment string }
	type Store interface {
		Create(bucket Bucket) error
		ImportFile(path string) error
		ImportURL(url string) error
	}
	printOperations(calls.Client{
		Connect: func(machine string) (Store, error) { panic("only a run connects") },
		Skip:    []string{"Import*", "Bucket.Comment"},
		Values:  map[string][]string{"Region": {"east", "west"}},
		Require: []string{"Region"},
	})
	// Output:
	// Create
	//   bucket.Name ["n0" "n1"]
	//   bucket.Region ["east" "west"]
}
