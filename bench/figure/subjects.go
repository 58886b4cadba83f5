package figure

import (
	"path"
	"slices"

	"github.com/ijongo/ijongo/cmd/bench/runner"
)

// frozen returns the paths of some frozen sidecars.
func frozen(names ...string) (paths []string) {
	for _, name := range names {
		paths = append(paths, path.Join("bench/steer/frozen", name))
	}
	return paths
}

// stagesOf returns the path of a file of stages, which are frozen too.
func stagesOf(bug string) string { return frozen("stages/" + bug + ".ijon")[0] }

// The sets of subjects.
const (
	Tuning     = "tuning"     // hard bugs on which the search may be tuned
	Shallow    = "shallow"    // bugs that any search finds soon
	Fixed      = "fixed"      // harnesses without their bugs
	Recent     = "recent"     // bugs that were fixed lately, in harnesses that were frozen before their fixes were read
	Field      = "field"      // bugs without an upstream report, in the newest releases
	Effort     = "effort"     // servers on which a search is judged by what it has checked
	Closure    = "closure"    // hashicorp/raft with two goals
	Untuned    = "untuned"    // the same with two others, on which the search was not tuned
	Released   = "released"   // the bugs of a release of relab/hotstuff
	Injected   = "injected"   // planted bugs
	Simulator  = "simulator"  // etcd/raft with a fault, in its specialized simulator
	Example    = "example"    // the same in the generic harness of nodes
	Unmodified = "unmodified" // etcd/raft as it is
)

var hashicorp = runner.Build{Name: "hashicorp-raft", Dir: "examples/hashicorp-raft", Sidecars: frozen("hashicorp-raft.ijon")}

// raftGoals is hashicorp/raft with the goals of a frozen sidecar.
func raftGoals(set, name string) runner.Subject {
	build := runner.Build{Name: name, Dir: hashicorp.Dir, Sidecars: frozen(name + ".ijon")}
	return runner.Subject{Name: name, Set: set, Build: build, Test: "FuzzServers", Env: []string{"KV=operator"}, Known: ".", Bins: true}
}

// example is a harness with the annotations that lie beside it.
func example(name string, instrument ...string) runner.Build {
	return runner.Build{Name: name, Dir: "examples/" + name, Instrument: instrument}
}

// lostWrite matches the checks of workload.Set that miss an acknowledged value.
const lostWrite = "reads never go back|what was written is there"

// natsAt is the example of nats-server, with one of its releases.
func natsAt(version string) runner.Build {
	return runner.Build{
		Name: "nats-" + version, Dir: "examples/nats", Sidecars: frozen("nats-states.ijon"),
		With: []string{"github.com/nats-io/nats-server/v2@" + version},
	}
}

// The bugs of hashicorp/raft that need an operator, and the bug of its log raft-wal.
var (
	operatorBugs = []runner.Bug{
		{Name: "hashicorp/raft 661", Failure: "always votesForTheNewest"},
		{Name: "hashicorp/raft 695", Failure: "agree author"},
		{Name: "hashicorp/raft 696", Failure: "no server leads.*leadership transfer in progress"},
		// A candidate that campaigns in vain is a shallower bug: the leader of two voters has demoted itself.
		{Name: "hashicorp/raft, sole voter", Failure: "no server leads(, [abc]: [^,]*not the leader){3}", Absent: "entering candidate state"},
	}
	fullFile = runner.Bug{Name: "raft-wal, full file", Failure: "all servers catch up|what was written", Evidence: "segment is sealed"}
)

// Subjects are the real servers of the figures.
var Subjects = slices.Concat(field, effort, []runner.Subject{
	recentNATS,
	recentEtcd,
	raftGoals(Closure, "hashicorp-goals"),
	raftGoals(Untuned, "hashicorp-untuned"),
})
