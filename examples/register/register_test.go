package register_test

import (
	"fmt"
	"log"
	"testing"

	"github.com/ijongo/ijongo/examples/register"
	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

// FuzzRegister finds what is wrong with a register that does not repair.
func FuzzRegister(f *testing.F) { fuzz(f, false) }

// FuzzRepaired is the same with one that does: nothing is to be found.
func FuzzRepaired(f *testing.F) { fuzz(f, true) }

func fuzz(f *testing.F, repair bool) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		for _, name := range []string{"a", "b", "c"} {
			c.Machine(name, func() {
				s := register.Server{Servers: []string{"a:8080", "b:8080", "c:8080"}, File: "register", Repair: repair}
				log.Fatal(s.Serve(":8080"))
			})
		}

		// One client writes 1, 2, 3 and so on, each until it succeeds: the register is a counter.
		next := 1
		workload.Counter{
			Increment: func(machine string) error {
				_, err := do(machine, "PUT", fmt.Sprint(next))
				if err == nil {
					next++
				}
				return err
			},
			Read:    func(machine string) (int, error) { return do(machine, "GET", "") },
			Options: workload.Options{Writers: 1},
		}.Attach(c)
	})
}

// do sends a request to a server, and returns the number in the answer.
func do(machine, method, body string) (n int, err error) {
	text, err := register.Do(method, "http://"+machine+":8080/register", body)
	if err == nil {
		_, err = fmt.Sscan(text, &n)
	}
	return n, err
}
