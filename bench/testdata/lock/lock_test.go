package lock_test

import (
	"cmp"
	"fmt"
	"log"
	"os"
	"strconv"
	"testing"

	"example.com/lock"
	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzLock fails when the lock opens. STEPS is the length of the combination, 12 by default.
func FuzzLock(f *testing.F) {
	setting := cmp.Or(os.Getenv("STEPS"), strconv.Itoa(lock.MaxSteps))
	steps, err := strconv.Atoi(setting)
	if err != nil || steps < 1 || steps > lock.MaxSteps {
		f.Fatalf("STEPS=%s (write a number from 1 to %d)", setting, lock.MaxSteps)
	}
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		for _, name := range lock.Names {
			c.Machine(name, func() {
				s := lock.Server{Name: name, Steps: steps, Opened: func() {
					c.Violated("the lock stays shut", "it opened after %d steps", steps)
				}}
				log.Fatal(s.Serve())
			})
		}
		// This keeps the run going until the last fault has had its effect.
		c.Finally("a new attempt begins", func() error {
			step, report := lock.Ask("a", "step"), lock.Ask("a", "report")
			if step != "1" || report != "well" {
				return fmt.Errorf("a is %q at step %q", report, step)
			}
			return nil
		})
	})
}
