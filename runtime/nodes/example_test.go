//go:build go1.27

package nodes_test

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A replica copies the log of node 0.
type replica struct {
	env *nodes.Env[[]uint64]
	wal *nodes.File[uint64]
	log []uint64
}

func startReplica(env *nodes.Env[[]uint64]) *replica {
	r := &replica{env: env, wal: nodes.Open[uint64](env, "wal")}
	r.wal.Sync() // a process that was killed may have left records that are not synced
	for _, value := range r.wal.Records() {
		r.apply(value)
	}
	if env.ID == 0 {
		env.Every(time.Second, func() { env.Broadcast(r.log) })
	}
	return r
}

func (r *replica) Receive(_ int, log []uint64) {
	for len(r.log) < len(log) {
		r.apply(log[len(r.log)])
	}
}

func (r *replica) write(req nodes.Request) {
	if r.env.ID != 0 {
		r.env.Reject(req.ID)
		return
	}
	r.wal.Append(req.ID)
	r.wal.Sync() // without this line, the search finds that a power cut loses a decision
	r.apply(req.ID)
	r.env.Answer(req.ID, uint64(len(r.log)))
}

func (r *replica) apply(value uint64) {
	r.log = append(r.log, value)
	r.env.Decide(uint64(len(r.log)), value)
}

func describeLog(c *nodes.Cluster[*replica, []uint64]) {
	c.Nodes = c.ChooseInt("nodes", 2, 3)
	c.Start = startReplica
	c.Op("write", (*replica).write)
	c.Progress("write")
	c.Answers("write")
	c.Durable()
}

func fuzzLog(f *testing.F) { nodes.Fuzz(f, describeLog) }

// A harness is a fuzz test. Copy this code to a test file, rename fuzzLog to FuzzLog, and run
//
//	ijongo fuzz .
func Example() {
	_ = fuzzLog
}
