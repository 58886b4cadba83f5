package figure

import (
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/runner"
)

// recentEtcd has the bugs that the scenarios in examples/etcd/everything/found show in v3.6.1.
// v3.7.5 has none of them.
var recentEtcd = runner.Subject{
	Name: "etcd-recent", Set: Recent, Test: "FuzzEverything",
	Build: runner.Build{
		Name: "etcd-v3.6.1", Dir: "examples/etcd/everything", Sidecars: frozen("etcd-v3.6.ijon", "etcd-raft.ijon"),
		With: []string{"go.etcd.io/etcd/server/v3@v3.6.1", "go.etcd.io/etcd/client/v3@v3.6.1", "go.etcd.io/etcd/api/v3@v3.6.1"},
	},
	// v3.6.1 has holes in its authorization, and v3.7.5 fails the other two checks as well.
	Known: "roles permit|reported as corrupt|a progress notification",
	// Members that diverge for 21432 fail most checks, so no failure may hide the next of its key.
	Apart: "violated: ",
	Bugs: []runner.Bug{
		{
			Name: "etcd-20286", Failure: "watch events are ordered and unique: the watch of a stream",
			Stages: stagesOf("etcd-20286"), // found/future-watch.scenario
		},
		{
			Name: "etcd-20387", Failure: "failed to nodeToMember",
			Stages: stagesOf("etcd-20387"), // found/replayed-promotion.scenario
		},
		{
			Name: "etcd-20615", Failure: "a lease lasts for its TTL|a revoked lease is gone: KeepAlive",
			Stages: stagesOf("etcd-20615"), // found/late-renewal.scenario
		},
		{
			Name: "etcd-20650", Failure: "revisions follow real time|agrees with the history|agree on the data|recover v3 backend",
			Stages:   stagesOf("etcd-20650"), // found/defragmented-snapshot.scenario
			Evidence: snapshotAtDefragment(), // its last stage misses some orders of the two
		},
		{
			Name: "etcd-21432", Failure: "no request that may have succeeded has written|a request that is refused has no effect",
			Stages: stagesOf("etcd-21432"), // found/compacted-read.scenario
		},
		{
			Name: "etcd-21667", Failure: "a majority can add a learner: .*unhealthy cluster",
			Stages: stagesOf("etcd-21667"), // found/member-down.scenario
		},
	},
}

// snapshotAtDefragment matches a timeline in which a member installs a snapshot within some lines of
// its defragmentation, and is restarted later.
func snapshotAtDefragment() string {
	const (
		snapshot   = ` NAME\| .*apply\.snapshot: true`
		defragment = `do Maintenance\.Defragment.* on NAME`
		soon       = `\n(.*\n){0,100}?.*`
		pattern    = `(` + snapshot + soon + defragment + `|` + defragment + soon + snapshot + `)\n(?s:.*)\| start NAME\n`
	)
	var patterns []string
	for machine := range strings.SplitSeq("abcdef", "") {
		patterns = append(patterns, strings.ReplaceAll(pattern, "NAME", machine))
	}
	return strings.Join(patterns, "|")
}
