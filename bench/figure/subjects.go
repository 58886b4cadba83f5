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
	Toy        = "toy"
	Tuning     = "tuning"   // hard bugs, or small servers, on which the search may be tuned
	HeldOut    = "held-out" // hard bugs on which it may not
	Apart      = "apart"    // small servers that those who tune the search do not read
	Shallow    = "shallow"
	Further    = "further" // hard bugs that take a campaign each, and count in no mean of the others
	Fixed      = "fixed"   // the versions without the bugs, as a control
	API        = "api"     // failures that calls of a whole client API show
	Recent     = "recent"  // bugs that were fixed lately, in harnesses that were frozen before their fixes were read
	Extra      = "extra"   // bugs that only the benchmark of shrinking searches for
	Field      = "field"   // bugs without an upstream report, in the newest releases
	Effort     = "effort"  // servers on which a search is judged by what it has checked
	Costly     = "costly"  // servers whose runs cost much
	Depth      = "depth"
	Goals      = "goals"
	Closure    = "closure" // hashicorp/raft with two goals
	Chains     = "chains"  // bugs that need a chain of rare steps
	Edges      = "edges"
	Released   = "released"   // versions with the bugs of systems.csv
	Injected   = "injected"   // etcd/raft with a fault, or with one of its own stale reads
	Simulator  = "simulator"  // etcd/raft with a fault, in its specialized simulator
	Example    = "example"    // the same in the generic harness of nodes
	Mutants    = "mutants"    // hashicorp/raft with a mutant that only faults show
	Unmodified = "unmodified" // etcd/raft as it is
)

var (
	lock      = runner.Build{Name: "lock", Dir: "bench/testdata/lock"}
	register  = example("register")
	hashicorp = runner.Build{Name: "hashicorp-raft", Dir: "examples/hashicorp-raft", Sidecars: frozen("hashicorp-raft.ijon")}
	etcd      = runner.Build{Name: "etcd", Dir: "examples/etcd", Sidecars: frozen("etcd.ijon", "etcd-raft.ijon")}
	etcdTerm  = runner.Build{Name: "etcd-term", Dir: "examples/etcd", Sidecars: frozen("term.ijon")}
	raftGoals = runner.Build{Name: "hashicorp-goals", Dir: "examples/hashicorp-raft", Sidecars: frozen("hashicorp-goals.ijon")}
	etcdGoals = runner.Build{Name: "etcd-goals", Dir: "examples/etcd", Sidecars: frozen("goals.ijon")}

	etcdExample = runner.Build{Name: "etcd-example", Dir: "examples/etcd"}
)

// example is a harness with the annotations that lie beside it.
func example(name string, instrument ...string) runner.Build {
	return runner.Build{Name: name, Dir: "examples/" + name, Instrument: instrument}
}

// lostWrite matches the checks of workload.Set that miss an acknowledged value.
const lostWrite = "reads never go back|what was written is there"

// lostShrink matches a loss of what buntdb's Shrink has written. A transaction has under 200 bytes.
const lostShrink = `power cut (loses|tears) (write|\d+ writes to) data\.db: \d{4,} bytes`

// lightLoad fixes the load with which the subjects of FuzzEtcd were chosen.
var lightLoad = []string{"load=light"}

// oldEtcd is a release of etcd 3.5, searched for the bugs of v3.5.1.
func oldEtcd(version, set string) runner.Subject {
	b := runner.Build{
		Name: "etcd-" + version, Dir: "examples/etcd/v3.5", Sidecars: frozen("etcd-v3.5.ijon"),
		With: []string{"go.etcd.io/etcd/server/v3@" + version, "go.etcd.io/etcd/client/v3@" + version},
	}
	const common = "watch|revoked|offset|tokens|holder|linearizable" // wrong watches, and revisions that go back
	return runner.Subject{Name: b.Name, Set: set, Build: b, Test: "FuzzEtcd", Settings: lightLoad, Known: common, Bugs: []runner.Bug{
		{Name: "etcd 13505", Failure: `mvcc\.kvsToEvents`},
		{Name: "etcd 13766", Failure: `(?s)all replicas converge: .*(where . has "hash|is a future revision)`, Ambiguous: true},
	}}
}

// natsAt is the example of nats-server, with one of its releases.
func natsAt(version, sidecar string) runner.Build {
	return runner.Build{
		Name: "nats-" + version, Dir: "examples/nats", Sidecars: frozen(sidecar),
		With: []string{"github.com/nats-io/nats-server/v2@" + version},
	}
}

// nats is a release of nats-server, searched for the bug of v2.11.8.
func nats(version, set string) runner.Subject {
	b := natsAt(version, "nats.ijon")
	return runner.Subject{Name: b.Name, Set: set, Build: b, Test: "FuzzStream", Known: "which was removed", Bugs: []runner.Bug{
		{Name: "nats-server 7297", Failure: "agree sender"},
	}}
}

// The toy's bug, and the length of its combination.
const (
	lockOpens = "the lock opens"
	lockSteps = 12
)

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

// Subjects are the real servers and the toy.
var Subjects = slices.Concat([]runner.Subject{
	{Name: "lock", Set: Toy, Build: lock, Test: "FuzzLock", Env: []string{"STEPS=12"}, Maxima: true, Bugs: []runner.Bug{
		{Name: lockOpens, Failure: "the lock stays shut"},
	}},

	{Name: "raft-operator", Set: Tuning, Build: hashicorp, Test: "FuzzServers", Env: []string{"KV=nosnapshots,operator"}, Apart: "no server leads", Bugs: operatorBugs},

	{Name: "raft-wal", Set: HeldOut, Build: hashicorp, Test: "FuzzServers", Env: []string{"KV=wal,nosnapshots"}, Bugs: []runner.Bug{fullFile}},
	{Name: "etcd-crowd", Set: HeldOut, Build: etcd, Test: "FuzzCrowd", Known: "revoked", Bugs: []runner.Bug{
		{Name: "etcd 18055", Failure: "failed to open snapshot backend"},
		{Name: "etcd 22442", Failure: "always termsRise"},
	}},
	oldEtcd("v3.5.1", HeldOut),

	{Name: "register", Set: Shallow, Build: register, Test: "FuzzRegister", Bugs: []runner.Bug{
		{Name: "register, no repair", Failure: "reads never go back"},
	}},
	{Name: "raft-snapshots", Set: Shallow, Build: hashicorp, Test: "FuzzServers", Env: []string{"KV="}, Bugs: []runner.Bug{
		{Name: "hashicorp/raft 697", Failure: "restored again and again"},
	}},
	{Name: "etcd-lease", Set: Shallow, Build: etcd, Test: "FuzzEtcd", Settings: lightLoad, Bugs: []runner.Bug{
		{Name: "etcd, renewed lease", Failure: "a lease that was revoked is gone"},
	}},
	{Name: "etcd-first-start", Set: Shallow, Build: etcd, Test: "FuzzAlone", Bugs: []runner.Bug{
		{Name: "etcd, first start", Failure: `writes succeed after the faults: .*\n.*context deadline exceeded`},
	}},

	{Name: "etcd-database", Set: Further, Build: etcd, Test: "FuzzAlone", Known: "writes succeed|what was written", Bugs: []runner.Bug{
		{Name: "etcd, half-initialized database", Failure: "failed to open database|Page expected|invalid freelist page"},
	}},
	nats("v2.11.8", Further),

	oldEtcd("v3.5.3", Fixed),
	nats("v2.11.10", Fixed),

	{Name: "nats-api", Set: API, Build: natsAt("v2.12.7", "nats-states.ijon"), Test: "FuzzAPI", Bugs: []runner.Bug{
		{Name: "nats-server, a consumer's update during a shutdown", Failure: `(?s)nil pointer dereference.*jsClusteredConsumerRequest`},
		{Name: "nats-server, clustered state is reset", Failure: "Reset clustered state"},
	}},

	{Name: "prometheus", Set: Extra, Build: example("prometheus"), Test: "FuzzSamples", Bugs: []runner.Bug{
		{Name: "Prometheus, out-of-order sample", Failure: lostWrite},
	}},
	{Name: "mochi-mqtt", Set: Extra, Build: example("mochi-mqtt"), Test: "FuzzClient", Apart: "lacks", Bugs: []runner.Bug{
		{Name: "mochi-mqtt, unsent PUBACK", Failure: lostWrite, Evidence: `error processing packet" error="write .*Payload:` + runner.LostBytes},
	}},
	{Name: "buntdb", Set: Extra, Build: example("buntdb"), Test: "FuzzCluster", Apart: "violated", Bugs: []runner.Bug{
		{Name: "buntdb 71", Failure: "open: unexpected EOF", Evidence: `power cut tears write data\.db: \d{1,3} bytes|no space left`, Absent: lostShrink},
		{Name: "buntdb 72", Failure: "open: invalid database", Evidence: "no space left", Absent: "power cut (loses|tears)"},
		{Name: "buntdb, unsynced shrink", Failure: lostWrite, Evidence: lostShrink},
	}},
	{Name: "memberlist", Set: Extra, Build: example("memberlist"), Test: "FuzzSeed", Bugs: []runner.Bug{
		{Name: "memberlist, unseen member", Failure: "the machines have not agreed", Evidence: `Marking \w as failed`},
	}},

	recentNATS,
	recentEtcd,

	{Name: "etcd-cost", Set: Costly, Effort: true, Build: etcdExample, Test: "FuzzEtcd", Known: "revoked"},
	{Name: "etcd-term", Set: Depth, Build: etcdTerm, Test: "FuzzEtcd", Settings: lightLoad, Known: "revoked", Maxima: true},
	{Name: "etcd-members", Set: Goals, Build: etcdGoals, Test: "FuzzMembers", Bins: true},
	{Name: "raft-goals", Set: Closure, Build: raftGoals, Test: "FuzzServers", Env: []string{"KV=operator"}, Known: ".", Bins: true},
	{Name: "etcd-edges", Set: Edges, Build: newestEtcd, Test: "FuzzEverything", Known: newestEtcdKnown, Edges: true},
}, field, effort)

// newestEtcdKnown matches the known failures of newestEtcd.
const newestEtcdKnown = "corrupt|v3compactor|a progress notification|consistent_index"
