package figure

import "github.com/ijongo/ijongo/bench/runner"

// pastKnown has the long searches of the field trial. Their settings and patterns avoid the bugs that are known.
var pastKnown = unknown([]runner.Subject{
	{Name: "alertmanager", Build: alertmanager, Test: "FuzzSilences", Known: "does not mute"},
	{Name: "badger", Build: badger, Test: "FuzzAllFaults",
		Known: "Create a new file|incompatible order|writes succeed|Assert failed"},
	{Name: "badger-crashes", Build: badger, Test: "FuzzBadger"},
	{Name: "bleve", Build: bleve, Test: "FuzzBleve", Settings: []string{"syncnew=true"}, Known: "nil map|mapping JSON"},
	{Name: "etcd", Build: newestEtcd, Test: "FuzzEverything", Known: newestEtcdKnown},
	{Name: "kubernetes-client", Build: example("kubernetes"), Test: "FuzzClient", Known: "never go back|waiting to observe|no matches for"},
	{Name: "kubernetes-controller", Build: example("kubernetes"), Test: "FuzzController", Settings: []string{"names=fixed"}, Known: "no matches for"},
	{Name: "nats", Build: newestNATS, Test: "FuzzEverything", Known: "is still there"},
	{Name: "nsq", Build: nsq, Test: "FuzzNSQ", Settings: []string{"kills=false", "power=false", "first=finish"},
		Known: `restarts keep|WaitGroup|and \d\d+ other values`},
	{Name: "paho", Build: paho, Test: "FuzzPaho", Settings: []string{"queue=false", "maximum=65535", "subscriber=b"},
		Known: "handled twice|overtakes|it lacks"},
	{Name: "pebble", Build: pebble, Test: "FuzzPebble", Known: "writes succeed after|does not answer|checkpoint.*(flushable ingest|malformed manifest)"},
	{Name: "pogreb", Build: pogreb, Test: "FuzzPogreb", Settings: []string{"keys=3", "compact=0s", "padding=1"}, Known: "opening index|db meta"},
	{Name: "prometheus", Build: example("prometheus"), Test: "FuzzOperations", Settings: []string{"writes=deletes", "snapshot=false"}, Known: "which was removed"},
	{Name: "redsync", Build: redsync, Test: "FuzzRedsync", Settings: []string{"trylock=true"}},
	{Name: "seaweedfs-raft", Build: seaweedRaft, Test: "FuzzList", Settings: []string{"servers=3"}, Known: "all replicas converge"},
	{Name: "versitygw", Build: versitygw, Test: "FuzzObjects", Known: "its tags|sgwtmp|without ETag|twice|lacks|was removed"},
})

// newestNATS needs Go 1.27.
var newestNATS = runner.Build{Name: "nats-v2.15.4", Dir: "examples/nats", With: []string{"github.com/nats-io/nats-server/v2@v2.15.4"}}

// newestEtcdKnown matches the known failures of newestEtcd.
const newestEtcdKnown = "corrupt|v3compactor|a progress notification|consistent_index"

// unknown completes subjects of which every further failure is of interest.
func unknown(subjects []runner.Subject) []runner.Subject {
	for i := range subjects {
		s := &subjects[i]
		s.Name, s.Set, s.Others = s.Name+", past known", Unknown, true
	}
	return subjects
}
