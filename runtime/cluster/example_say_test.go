//go:build go1.27

package cluster_test

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// A server tells the checks which term it leads, and a check compares the claims.
// Outside a simulated run Say does nothing, so the call can stay in the server.
func ExampleSay() {
	var c cluster.Cluster // in a harness, the argument of the function passed to Fuzz

	onElected := func(term int) { cluster.Say("leader", term) }
	oneLeaderPerTerm := func() error {
		leaders := map[string]string{}
		for _, m := range c.Heard("leader") {
			if other, ok := leaders[m.Text]; ok && other != m.Machine {
				return fmt.Errorf("%s and %s both lead term %s", other, m.Machine, m.Text)
			}
			leaders[m.Text] = m.Machine
		}
		return nil
	}
	c.Always("one leader per term", oneLeaderPerTerm)

	onElected(1)
	fmt.Println(len(c.Heard("leader")), oneLeaderPerTerm())
	// Output:
	// 0 <nil>
}
