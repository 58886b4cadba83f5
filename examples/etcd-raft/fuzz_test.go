// Package etcdraft tests the unmodified library go.etcd.io/raft/v3. Read this file first, and then node_test.go.
package etcdraft

import (
	"fmt"
	"io"
	"log"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A harness declares the settings, the operations and the checks of one run.
type harness = nodes.Cluster[*node, *pb.Message]

// A cluster is what the nodes of one run have in common.
type cluster struct {
	config  raft.Config
	voters  []uint64 // at the start; the other nodes wait to be added
	careful bool     // avoid the known problems that README.md lists
	nodes   []*node  // for checks; a node that has crashed stays until it starts again
}

func FuzzRaft(f *testing.F) {
	nodes.Fuzz(f, func(c *harness) {
		c.Nodes = c.ChooseInt("nodes", 3, 4, 5)
		run := &cluster{
			voters:  chooseVoters(c),
			config:  chooseConfig(c),
			careful: c.Option("careful", "yes", "no") == "yes",
			nodes:   make([]*node, c.Nodes),
		}
		c.Start = run.start
		c.Describe = describe
		declareOperations(c)
		declareLiveness(c, run)
		if run.config.CheckQuorum { // a leader looks for its quorum once in an election timeout
			c.WhileIsolated("an isolated leader steps down", 2*time.Duration(run.config.ElectionTick)*tick, (*node).needNotStepDown)
		}
	})
}

func chooseVoters(c *harness) []uint64 {
	count := min(c.ChooseInt("voters", 2, 3, 5), c.Nodes)
	voters := make([]uint64, count)
	for i := range voters {
		voters[i] = raftID(i)
	}
	return voters
}

// chooseConfig lets the search vary raft's options. The limits are small, so that short runs reach them.
func chooseConfig(c *harness) raft.Config {
	messageSize := uint64(c.ChooseInt("bytes", 1000, 40, 1))
	return raft.Config{
		ElectionTick:              5,
		HeartbeatTick:             2,
		StepDownOnRemoval:         c.Choose("stepdown", "off", "on") == "on",
		PreVote:                   c.ChooseBool("prevote"),
		CheckQuorum:               c.ChooseBool("checkquorum"),
		AsyncStorageWrites:        c.ChooseBool("async"),
		MaxInflightMsgs:           c.ChooseInt("inflight", 16, 2),
		MaxUncommittedEntriesSize: uint64(c.ChooseInt("uncommitted", 0, 100, 20)),
		MaxSizePerMsg:             messageSize,
		MaxInflightBytes:          10 * messageSize,
		Logger:                    &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}
}

// declareOperations declares what clients and operators can ask of a node. The functions are in operations_test.go.
func declareOperations(c *harness) {
	peer := nodes.AnyNode("node")
	c.Op("write", (*node).write, nodes.OneOf("padding", "0", "30"), nodes.Between("times", 1, 3))
	c.Op("read", (*node).read)
	c.Op("add", changeMember(pb.ConfChangeAddNode), peer)
	c.Op("remove", changeMember(pb.ConfChangeRemoveNode), peer)
	c.Op("learner", changeMember(pb.ConfChangeAddLearnerNode), peer)
	c.Op("joint", (*node).enterJoint,
		nodes.AnyNode("learner"), nodes.AnyNode("remove"), nodes.AnyNode("add"),
		nodes.OneOf("leave", "auto", "manual"))
	c.Op("leave", (*node).leaveJoint)
	c.Op("compact", (*node).compact)
	c.Op("transfer", (*node).transfer, peer)
	c.Op("campaign", (*node).campaign)
	c.Op("forget", (*node).forgetLeader)
	c.Op("reconnect", (*node).reconnect)
}

// declareLiveness declares what the cluster has to do once the faults have ended.
func declareLiveness(c *harness, run *cluster) {
	c.Tolerated = (c.Nodes - 1) / 2
	c.Member = func(n *node, id int) bool { return n.isMember(raftID(id)) }
	c.Quorum = (*node).canRecover

	// Without these two options, a node that is no longer a voter can stop the others for ever.
	survivesRemovals := run.config.PreVote && run.config.StepDownOnRemoval
	if survivesRemovals || !run.careful {
		c.Progress("write", "leave")
		c.Answers("read")
		c.Durable()
		c.Converge(func(n *node) string { return fmt.Sprint("index ", n.applied) })
	}
}

// describe gives a message its text in diagrams.
func describe(m *pb.Message) string {
	return fmt.Sprintf("%v term=%d index=%d commit=%d", m.GetType(), m.GetTerm(), m.GetIndex(), m.GetCommit())
}

// must and check panic at an error, which fails the run.
func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
