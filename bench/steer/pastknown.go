package steer

import (
	"strings"
	"time"
)

// A Search is an ijongo fuzz command that goes past the known failures of a system.
type Search struct {
	Name  string
	Build Build
	Test  string
	Set   []string // settings that avoid a known bug
	Known string   // a regular expression
	Slow  bool     // a run may take minutes
}

// PastKnown has the long searches of the field trial.
var PastKnown = []Search{
	{Name: "alertmanager", Build: alertmanager, Test: "FuzzSilences", Known: "does not mute"},
	{Name: "badger", Build: badger, Test: "FuzzAllFaults",
		Known: "Create a new file|incompatible order|writes succeed|Assert failed"},
	{Name: "badger-crashes", Build: badger, Test: "FuzzBadger"},
	{Name: "bleve", Build: bleve, Test: "FuzzBleve", Set: []string{"syncnew=true"}, Known: "nil map|mapping JSON"},
	{Name: "etcd", Slow: true, Build: newestEtcd, Test: "FuzzEverything", Known: "corrupt|v3compactor|a progress notification|consistent_index"},
	{Name: "kubernetes-client", Slow: true, Build: example("kubernetes"), Test: "FuzzClient", Known: "never go back|waiting to observe|no matches for"},
	{Name: "kubernetes-controller", Slow: true, Build: example("kubernetes"), Test: "FuzzController", Set: []string{"names=fixed"}, Known: "no matches for"},
	{Name: "nats", Slow: true, Build: newestNATS, Test: "FuzzEverything", Known: "is still there"},
	{Name: "nsq", Build: nsq, Test: "FuzzNSQ", Set: []string{"kills=false", "power=false", "first=finish"},
		Known: `restarts keep|WaitGroup|and \d\d+ other values`},
	{Name: "paho", Build: paho, Test: "FuzzPaho", Set: []string{"queue=false", "maximum=65535", "subscriber=b"},
		Known: "handled twice|overtakes|it lacks"},
	{Name: "pebble", Build: pebble, Test: "FuzzPebble", Known: "writes succeed after|does not answer|checkpoint.*(flushable ingest|malformed manifest)"},
	{Name: "pogreb", Build: pogreb, Test: "FuzzPogreb", Set: []string{"keys=3", "compact=0s", "padding=1"}, Known: "opening index|db meta"},
	{Name: "prometheus", Build: example("prometheus"), Test: "FuzzOperations", Set: []string{"writes=deletes", "snapshot=false"}, Known: "which was removed"},
	{Name: "redsync", Build: redsync, Test: "FuzzRedsync", Set: []string{"trylock=true"}},
	{Name: "seaweedfs-raft", Build: seaweedRaft, Test: "FuzzList", Set: []string{"servers=3"}, Known: "all replicas converge"},
	{Name: "versitygw", Build: versitygw, Test: "FuzzObjects", Known: "its tags|sgwtmp|without ETag|twice|lacks|was removed"},
}

// newestNATS needs Go 1.27.
var newestNATS = Build{Name: "nats-v2.15.4", Dir: "examples/nats", With: []string{"github.com/nats-io/nats-server/v2@v2.15.4"}}

// Share is the search's part of its system's budget.
func (s Search) Share(budget time.Duration) time.Duration {
	n := 0
	for _, other := range PastKnown {
		if other.Build.Dir == s.Build.Dir {
			n++
		}
	}
	return budget / time.Duration(n)
}

// Args returns the arguments of ijongo, for a campaign in dir.
func (s Search) Args(dir string) []string {
	timeout := "20s"
	if s.Slow {
		timeout = "3m"
	}
	args := []string{"fuzz", "-workers=1", "-timeout=" + timeout, "-keep-going", "-shrink=off", "-dir=" + dir, "-run=^" + s.Test + "$"}
	add := func(flag string, values ...string) {
		for _, v := range values {
			if v != "" {
				args = append(args, flag+"="+v)
			}
		}
	}
	add("-instrument", strings.Join(s.Build.Instrument, ","))
	add("-with", s.Build.With...)
	add("-set", s.Set...)
	add("-known", s.Known)
	return append(args, "./"+s.Build.Dir)
}
