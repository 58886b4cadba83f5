//go:build go1.27

package nodes_test

import (
	"fmt"
	"log"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/nodes"
)

// replay plays the steps of a scenario and the recovery, and prints the result.
func replay[N nodes.Node[M], M any](describe func(*nodes.Cluster[N, M]), steps string) {
	h, err := nodes.NewHarness(describe)
	if err != nil {
		log.Fatal(err)
	}
	var outcome run.Outcome
	err = runner.New("FuzzLog", environment.New(h)).Run([]byte("ijongo scenario 3 for nodes\n"+steps), &outcome)
	switch {
	case err != nil:
		log.Fatal(err)
	case outcome.Failure != nil:
		fmt.Printf("FAIL: %s: %s\n", outcome.Failure.Check, outcome.Failure.Text)
	default:
		fmt.Println("ok")
	}
}

// The log of the package example survives a power cut. If its write does not sync, node a forgets
// the first slot, and fills it with another value.
//
// The helper replay plays one scenario, as "ijongo replay" does. "ijongo fuzz" searches for such scenarios.
func ExampleEnv_Decide() {
	withoutSync := func(c *nodes.Cluster[*replica, []uint64]) {
		c.Start = startReplica
		c.Op("write", func(r *replica, req nodes.Request) {
			r.wal.Append(req.ID)
			r.log = append(r.log, req.ID)
			r.env.Decide(uint64(len(r.log)), req.ID)
		})
	}
	const scenario = `
		do write on a
		powercut a
		start a
		do write on a`

	replay(describeLog, scenario)
	replay(withoutSync, scenario)
	// Output:
	// ok
	// FAIL: all nodes decide the same: in slot 1, a decides 2, but a has decided 1
}

// This adds a read to the log of the package example. Every replica answers from its own copy, so a
// read at node b is stale until the broadcast of node a has arrived.
//
// The helper replay plays one scenario, as "ijongo replay" does. "ijongo fuzz" searches for such scenarios.
func ExampleEnv_Answer() {
	withReads := func(c *nodes.Cluster[*replica, []uint64]) {
		describeLog(c)
		c.Op("read", func(r *replica, req nodes.Request) {
			r.env.Answer(req.ID, uint64(len(r.log)))
		})
	}
	replay(withReads, `
		do write on a
		after 2s: do read on b`)
	replay(withReads, `
		do write on a
		do read on b`)
	// Output:
	// ok
	// FAIL: reads never go back: b answers read #2 as of slot 0, but write #1 was answered as of slot 1 before that request was made
}

// The replicas of the package example converge, because node a repeats its broadcast every second.
// Here it broadcasts each write only once, so a replica that is down never catches up.
//
// The helper replay plays one scenario, as "ijongo replay" does. "ijongo fuzz" searches for such scenarios.
func ExampleCluster_Converge() {
	sendsOnce := func(c *nodes.Cluster[*replica, []uint64]) {
		c.Start = func(env *nodes.Env[[]uint64]) *replica { return &replica{env: env} }
		c.Op("write", func(r *replica, req nodes.Request) {
			r.apply(req.ID)
			r.env.Broadcast(r.log)
		})
		c.Converge(func(r *replica) string {
			if len(r.log) == 0 {
				return ""
			}
			return fmt.Sprint(r.log)
		})
	}
	replay(sendsOnce, `do write on a`)
	replay(sendsOnce, `
		kill c
		do write on a
		after 1s: start c`)
	// Output:
	// ok
	// FAIL: all replicas converge: a has "[1]" where c has "", after 1m40s without faults
}
