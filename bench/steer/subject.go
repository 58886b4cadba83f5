package steer

import "path/filepath"

// A Subject is a harness with its settings. Paths are relative to the root of the repository.
type Subject struct {
	Name  string
	Set   string
	Build Build
	Test  string   // the fuzz function
	Env   []string `json:",omitempty"`
	Known string   `json:",omitempty"` // failed checks that do not end a run, so that they mask no bug
	Apart string   `json:",omitempty"` // in the failures of a check that several bugs fail; see wire.Which
	Bugs  []Bug    `json:",omitempty"` // a campaign ends when it has found all
}

// A Build is what subjects can share a binary for.
type Build struct {
	Name     string
	Dir      string
	With     []string `json:",omitempty"` // MODULE@VERSION
	Sidecars []string `json:",omitempty"` // in FrozenDir; without any, those in Dir

	Instrument []string `json:",omitempty"` // further packages
}

// Annotations returns the paths of the sidecars, or nil for those in Dir.
func (b Build) Annotations() (paths []string) {
	for _, name := range b.Sidecars {
		paths = append(paths, filepath.Join(FrozenDir, name))
	}
	return paths
}

// FrozenDir has the annotations.
const FrozenDir = "bench/steer/frozen"

// A Bug is a kind of failure. Its patterns are regular expressions.
type Bug struct {
	Name     string
	Failure  string // the text of the failure
	Evidence string `json:",omitempty"` // a line of its timeline, or with (?s) several, where the text could have another cause
	Absent   string `json:",omitempty"` // no line at the end of its timeline, likewise

	// The fixed release fails in the same way, so a find need not be this bug. It counts in no mean.
	Ambiguous bool `json:",omitempty"`
}

// The sets of subjects.
const (
	Toy     = "toy"
	Tuning  = "tuning"   // hard bugs on which the search may be tuned
	HeldOut = "held-out" // hard bugs on which it may not
	Shallow = "shallow"
	Further = "further" // hard bugs that take a campaign each, and count in no mean of the others
	Fixed   = "fixed"   // the releases that fix hard bugs: a find there is another bug with the same symptom
	API     = "api"     // failures that calls of a whole client API show
	Recent  = "recent"  // bugs that were fixed lately, in harnesses that were frozen before their fixes were read
	Extra   = "extra"   // bugs that only the benchmark of shrinking searches for
	Field   = "field"   // bugs without an upstream report, in the newest releases
	Depth   = "depth"
	Goals   = "goals"
)

var (
	lock      = Build{Name: "lock", Dir: "bench/testdata/lock"}
	register  = Build{Name: "register", Dir: "examples/register"}
	hashicorp = Build{Name: "hashicorp-raft", Dir: "examples/hashicorp-raft", Sidecars: []string{"hashicorp-raft.ijon"}}
	etcd      = Build{Name: "etcd", Dir: "examples/etcd", Sidecars: []string{"etcd.ijon", "etcd-raft.ijon"}}
	etcdTerm  = Build{Name: "etcd-term", Dir: "examples/etcd", Sidecars: []string{"term.ijon"}}
	etcdGoals = Build{Name: "etcd-goals", Dir: "examples/etcd", Sidecars: []string{"goals.ijon"}}
)

// example is a harness with the annotations that lie beside it.
func example(name string, instrument ...string) Build {
	return Build{Name: name, Dir: "examples/" + name, Instrument: instrument}
}

// lostWrite matches the checks of workload.Set that miss an acknowledged value.
const lostWrite = "reads never go back|what was written is there"

// lostBytes stands in evidence for that value, as package fmt prints a slice of bytes.
const lostBytes = "LOST"

// lostShrink matches a loss of what buntdb's Shrink has written. A transaction has under 200 bytes.
const lostShrink = `power cut (loses|tears) (write|\d+ writes to) data\.db: \d{4,} bytes`

// lightLoad fixes the load with which the subjects of FuzzEtcd were chosen.
var lightLoad = fixing("load=light")

// oldEtcd is a release of etcd 3.5, searched for the bugs of v3.5.1.
func oldEtcd(version, set string) Subject {
	b := Build{
		Name: "etcd-" + version, Dir: "examples/etcd/v3.5", Sidecars: []string{"etcd-v3.5.ijon"},
		With: []string{"go.etcd.io/etcd/server/v3@" + version, "go.etcd.io/etcd/client/v3@" + version},
	}
	const common = "watch|revoked|offset|tokens|holder|linearizable" // wrong watches, and revisions that go back
	return Subject{Name: b.Name, Set: set, Build: b, Test: "FuzzEtcd", Env: lightLoad, Known: common, Bugs: []Bug{
		{Name: "etcd 13505", Failure: `mvcc\.kvsToEvents`},
		{Name: "etcd 13766", Failure: `(?s)all replicas converge: .*(where . has "hash|is a future revision)`, Ambiguous: true},
	}}
}

// natsAt is the example of nats-server, with one of its releases.
func natsAt(version, sidecar string) Build {
	return Build{
		Name: "nats-" + version, Dir: "examples/nats", Sidecars: []string{sidecar},
		With: []string{"github.com/nats-io/nats-server/v2@" + version},
	}
}

// nats is a release of nats-server, searched for the bug of v2.11.8.
func nats(version, set string) Subject {
	b := natsAt(version, "nats.ijon")
	return Subject{Name: b.Name, Set: set, Build: b, Test: "FuzzStream", Known: "which was removed", Bugs: []Bug{
		{Name: "nats-server 7297", Failure: "agree sender"},
	}}
}

// The toy's bug, and the length of its combination.
const (
	lockOpens = "the lock opens"
	lockSteps = 12
)

// Subjects are all that is measured.
var Subjects = append([]Subject{
	{Name: "lock", Set: Toy, Build: lock, Test: "FuzzLock", Env: []string{"STEPS=12"}, Bugs: []Bug{
		{Name: lockOpens, Failure: "the lock stays shut"},
	}},

	{Name: "raft-operator", Set: Tuning, Build: hashicorp, Test: "FuzzServers", Env: []string{"KV=nosnapshots,operator"}, Apart: "no server leads", Bugs: []Bug{
		{Name: "hashicorp/raft 661", Failure: "always votesForTheNewest"},
		{Name: "hashicorp/raft 695", Failure: "agree author"},
		{Name: "hashicorp/raft 696", Failure: "no server leads.*leadership transfer in progress"},
		// A candidate that campaigns in vain is a shallower bug: the leader of two voters has demoted itself.
		{Name: "hashicorp/raft, sole voter", Failure: "no server leads(, [abc]: [^,]*not the leader){3}", Absent: "entering candidate state"},
	}},

	{Name: "raft-wal", Set: HeldOut, Build: hashicorp, Test: "FuzzServers", Env: []string{"KV=wal,nosnapshots"}, Bugs: []Bug{
		{Name: "raft-wal, full file", Failure: "all servers catch up|what was written", Evidence: "segment is sealed"},
	}},
	{Name: "etcd-crowd", Set: HeldOut, Build: etcd, Test: "FuzzCrowd", Known: "revoked", Bugs: []Bug{
		{Name: "etcd 18055", Failure: "failed to open snapshot backend"},
		{Name: "etcd 22442", Failure: "always termsRise"},
	}},
	oldEtcd("v3.5.1", HeldOut),

	{Name: "register", Set: Shallow, Build: register, Test: "FuzzRegister", Bugs: []Bug{
		{Name: "register, no repair", Failure: "reads never go back"},
	}},
	{Name: "raft-snapshots", Set: Shallow, Build: hashicorp, Test: "FuzzServers", Env: []string{"KV="}, Bugs: []Bug{
		{Name: "hashicorp/raft 697", Failure: "restored again and again"},
	}},
	{Name: "etcd-lease", Set: Shallow, Build: etcd, Test: "FuzzEtcd", Env: lightLoad, Bugs: []Bug{
		{Name: "etcd, renewed lease", Failure: "a lease that was revoked is gone"},
	}},
	{Name: "etcd-first-start", Set: Shallow, Build: etcd, Test: "FuzzAlone", Bugs: []Bug{
		{Name: "etcd, first start", Failure: `writes succeed after the faults: .*\n.*context deadline exceeded`},
	}},

	{Name: "etcd-database", Set: Further, Build: etcd, Test: "FuzzAlone", Known: "writes succeed|what was written", Bugs: []Bug{
		{Name: "etcd, half-initialized database", Failure: "failed to open database|Page expected|invalid freelist page"},
	}},
	nats("v2.11.8", Further),

	oldEtcd("v3.5.3", Fixed),
	nats("v2.11.10", Fixed),

	{Name: "nats-api", Set: API, Build: natsAt("v2.12.7", "nats-states.ijon"), Test: "FuzzAPI", Bugs: []Bug{
		{Name: "nats-server, a consumer's update during a shutdown", Failure: `(?s)nil pointer dereference.*jsClusteredConsumerRequest`},
		{Name: "nats-server, clustered state is reset", Failure: "Reset clustered state"},
	}},

	{Name: "prometheus", Set: Extra, Build: example("prometheus"), Test: "FuzzSamples", Bugs: []Bug{
		{Name: "Prometheus, out-of-order sample", Failure: lostWrite},
	}},
	{Name: "mochi-mqtt", Set: Extra, Build: example("mochi-mqtt"), Test: "FuzzClient", Apart: "lacks", Bugs: []Bug{
		{Name: "mochi-mqtt, unsent PUBACK", Failure: lostWrite, Evidence: `error processing packet" error="write .*Payload:` + lostBytes},
	}},
	{Name: "buntdb", Set: Extra, Build: example("buntdb"), Test: "FuzzCluster", Apart: "violated", Bugs: []Bug{
		{Name: "buntdb 71", Failure: "open: unexpected EOF", Evidence: `power cut tears write data\.db: \d{1,3} bytes|no space left`, Absent: lostShrink},
		{Name: "buntdb 72", Failure: "open: invalid database", Evidence: "no space left", Absent: "power cut (loses|tears)"},
		{Name: "buntdb, unsynced shrink", Failure: lostWrite, Evidence: lostShrink},
	}},
	{Name: "memberlist", Set: Extra, Build: example("memberlist"), Test: "FuzzSeed", Bugs: []Bug{
		{Name: "memberlist, unseen member", Failure: "the machines have not agreed", Evidence: `Marking \w as failed`},
	}},

	recentNATS,
	recentEtcd,

	{Name: "etcd-term", Set: Depth, Build: etcdTerm, Test: "FuzzEtcd", Env: lightLoad, Known: "revoked"},
	{Name: "etcd-members", Set: Goals, Build: etcdGoals, Test: "FuzzMembers"},
}, field...)
