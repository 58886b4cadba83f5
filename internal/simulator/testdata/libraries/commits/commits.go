// Package commits checks that machines which count their rows never lose one.
package commits

import (
	"fmt"
	"strconv"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// Say tells how many rows a machine has committed.
func Say(rows int) { cluster.Say("rows", rows) }

// Check adds the checks for some machines.
func Check(c *cluster.Cluster, names []string) {
	heard, rows := 0, map[string]int{}
	c.Always("no commit is lost", func() error {
		for _, m := range c.Heard("rows")[heard:] {
			n, err := strconv.Atoi(m.Text)
			if heard++; err != nil || n < rows[m.Machine] {
				return fmt.Errorf("%s has %s rows after %d", m.Machine, m.Text, rows[m.Machine])
			}
			rows[m.Machine] = n
		}
		return nil
	})
	c.Finally("all commit", func() error {
		for _, name := range names {
			if rows[name] < 2 {
				return fmt.Errorf("%s has %d rows", name, rows[name])
			}
		}
		return nil
	})
}
