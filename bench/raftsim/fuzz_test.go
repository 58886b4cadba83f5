package etcdraft

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/sim"
)

// FuzzRaft plays a schedule on a simulated cluster of etcd/raft.
func FuzzRaft(f *testing.F) { sim.Fuzz(f, &format, newCluster()) }
