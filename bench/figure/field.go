package figure

import "github.com/ijongo/ijongo/cmd/bench/runner"

var (
	alertmanager = example("alertmanager", "github.com/prometheus/alertmanager/silence")
	bleve        = example("bleve", "github.com/blevesearch/bleve/v2/index/scorch")
	nsq          = example("nsq", "github.com/nsqio/nsq/nsqd", "github.com/nsqio/go-diskqueue")
	paho         = example("paho", "github.com/eclipse/paho.golang/...")
	pebble       = example("pebble", "github.com/cockroachdb/pebble/v2", "github.com/cockroachdb/pebble/v2/wal")
	pogreb       = example("pogreb", "github.com/akrylysov/pogreb")
	redsync      = example("redsync", "github.com/go-redsync/redsync/v4")
	seaweedRaft  = example("seaweedfs-raft", "github.com/seaweedfs/raft")
	versitygw    = example("versitygw", "github.com/versity/versitygw/backend/posix")

	newestEtcd = runner.Build{
		Name: "etcd-v3.7.5", Dir: "examples/etcd/everything",
		With: []string{"go.etcd.io/etcd/server/v3@v3.7.5", "go.etcd.io/etcd/client/v3@v3.7.5", "go.etcd.io/etcd/api/v3@v3.7.5"},
	}
)

// field has the bugs that the field trial has found, named as their folders in docs/found. Where two
// bugs fail one check, fixed settings keep them apart, in all arms alike.
var field = []runner.Subject{
	{Name: "alertmanager", Set: Field, Build: alertmanager, Test: "FuzzSilences", Bugs: []runner.Bug{
		{Name: "alertmanager-late-extension", Failure: "an active silence does not mute"},
		{Name: "alertmanager-failed-snapshot", Failure: "what was written is there", Evidence: "write silences.*no space"},
	}},
	{Name: "badger", Set: Field, Build: example("badger"), Test: "FuzzAllFaults", Settings: []string{"registers=true"}, Bugs: []runner.Bug{
		{Name: "badger-log-hole", Failure: "anomaly|lacks", Evidence: "curlf sync"},
	}},
	{Name: "bleve", Set: Field, Build: bleve, Test: "FuzzBleve", Bugs: []runner.Bug{
		{Name: "bleve-closed-segment", Failure: "assignment to entry in nil map"},
		{Name: "bleve-unsynced-metadata", Failure: "metadata corrupt"},
		{Name: "bleve-removed-segment", Failure: "error parsing mapping JSON"},
	}},
	{Name: "etcd-newest", Set: Field, Build: newestEtcd, Test: "FuzzEverything", Bugs: []runner.Bug{
		{Name: "etcd-cached-hash", Failure: "reported as corrupt|corrupt cluster", Evidence: `hashkv HTTP/1.1 \{\}`}, // revision 0
		{Name: "etcd-early-progress", Failure: "a progress notification follows"},
	}},
	{Name: "kubernetes", Set: Field, Build: example("kubernetes"), Test: "FuzzClient", Settings: []string{"finalizer=false", "unstructured=false"}, Bugs: []runner.Bug{
		{Name: "kubernetes-crd-not-established", Failure: "no matches for"},
		{Name: "kubernetes-missed-delete", Failure: "waiting to observe deletes"},
		{Name: "kubernetes-second-delete", Failure: "which was removed"},
	}},
	{Name: "kubernetes-unstructured", Set: Field, Build: example("kubernetes"), Test: "FuzzClient", Bugs: []runner.Bug{
		{Name: "kubernetes-unstructured", Failure: `never go back: #\d+ lacks`},
	}},
	{Name: "nats-everything", Set: Field, Build: example("nats"), Test: "FuzzEverything", Bugs: []runner.Bug{
		{Name: "nats-wrong-last-id", Failure: "last msgid mismatch"},
		{Name: "nats-removed-filter", Failure: "messages pending, and", Evidence: "UpdateConsumer"},
	}},
	{Name: "nsq-kills", Set: Field, Build: nsq, Test: "FuzzNSQ", Settings: []string{"kills=true", "power=false", "first=finish"}, Apart: "what was written", Bugs: []runner.Bug{
		{Name: "nsq-no-metadata", Failure: "what was written is there", Evidence: `(?m)^[01]\.\d+ .*a is down$`}, // it first syncs after 2s
	}},
	{Name: "nsq-clean", Set: Field, Build: nsq, Test: "FuzzNSQ", Settings: []string{"kills=false", "power=false"}, Apart: "what was written", Bugs: []runner.Bug{
		{Name: "nsq-created-during-exit", Failure: "restarts keep each|WaitGroup is reused"},
		{Name: "nsq-stalled-consumer", Failure: "what was written is there", Evidence: "backoff timeout expired"},
		{Name: "nsq-dead-connection", Failure: "what was written is there", Evidence: `when func \S*ConnectToNSQD`},
	}},
	{Name: "nsq-finishing", Set: Field, Build: nsq, Test: "FuzzNSQ", Settings: []string{"kills=false", "power=false", "first=finish"}, Apart: "what was written", Bugs: []runner.Bug{
		{Name: "nsq-taken-message", Failure: `(?m)what was written is there: #\d+ lacks v\d+$`},
	}},
	{Name: "paho", Set: Field, Build: paho, Test: "FuzzPaho", Bugs: []runner.Bug{
		{Name: "paho-queued-twice", Failure: "no value appears twice"},
		{Name: "paho-handled-twice", Failure: "handled twice"},
	}},
	{Name: "pebble", Set: Field, Build: pebble, Test: "FuzzPebble", Bugs: []runner.Bug{
		{Name: "pebble-stuck-failover", Failure: "writes succeed after the faults"},
		{Name: "pebble-empty-manifest", Failure: "malformed manifest file"},
	}},
	{Name: "pogreb", Set: Field, Build: pogreb, Test: "FuzzPogreb", Apart: "reads never go back", Bugs: []runner.Bug{
		{Name: "pogreb-duplicate-key", Failure: "keys are unique"},
		{Name: "pogreb-unsynced-close", Failure: "opening index|db meta"},
		{Name: "pogreb-unsynced-compaction", Failure: lostWrite, Evidence: `power fails after unlink \S+\.psg`},
	}},
	{Name: "pogreb-padded", Set: Field, Build: pogreb, Test: "FuzzPogreb", Settings: []string{"keys=3", "compact=0s"}, Bugs: []runner.Bug{
		{Name: "pogreb-torn-record", Failure: lostWrite + "|linearizable", Evidence: "truncated segment"},
	}},
	{Name: "prometheus-operations", Set: Field, Build: example("prometheus"), Test: "FuzzOperations", Bugs: []runner.Bug{
		{Name: "prometheus-undeleted-samples", Failure: "which was removed"},
	}},
	{Name: "redsync", Set: Field, Build: redsync, Test: "FuzzRedsync", Bugs: []runner.Bug{
		{Name: "redsync-late-release", Failure: "the lock has one holder"},
	}},
	{Name: "seaweedfs-raft", Set: Field, Build: seaweedRaft, Test: "FuzzList", Bugs: []runner.Bug{
		{Name: "seaweedfs-raft-refused-votes", Failure: "a majority makes progress", Evidence: `requestVote.*\n(.*\n){0,40}.*\| violated: `},
	}},
	{Name: "seaweedfs-raft-alone", Set: Field, Build: seaweedRaft, Test: "FuzzList", Settings: []string{"servers=1"}, Bugs: []runner.Bug{
		{Name: "seaweedfs-raft-unsynced-commit", Failure: lostWrite, Evidence: "the power cut loses"},
	}},
	{Name: "versitygw", Set: Field, Build: versitygw, Test: "FuzzObjects", Bugs: []runner.Bug{
		{Name: "versitygw-missing-tags", Failure: "an object has its tags"},
		{Name: "versitygw-temporary-name", Failure: "only objects are listed"},
	}},
}
