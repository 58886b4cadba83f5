package figure

import "github.com/ijongo/ijongo/cmd/bench/runner"

// streamReplicas is the check that most of the recent bugs of nats-server fail.
const streamReplicas = "the replicas of a stream agree"

// recentNATS has the bugs that the scenarios in examples/nats/found show in FuzzEverything.
var recentNATS = runner.Subject{
	Name: "nats-recent", Set: Recent, Build: natsAt("v2.14.2"), Test: "FuzzEverything",
	// Deleted messages return in every release.
	Known: "and is back", Apart: streamReplicas,
	Bugs: []runner.Bug{
		{
			Name: "nats-8369", Failure: streamReplicas,
			Stages: stagesOf("nats-8369"), // found/dropped-batch.scenario
		},
		{
			Name: "nats-8400", Failure: streamReplicas + "|was never delivered|WAL truncate lost commits",
			Stages: stagesOf("nats-8400"), // found/purged-write.scenario
		},
		{
			Name: "nats-8404", Failure: streamReplicas + ": .* has [0-9]+ messages.* elsewhere [0-9]+ messages",
			Stages: stagesOf("nats-8404"), // found/skipped-deletion.scenario
		},
		{
			Name: "nats-8413", Failure: streamReplicas + "|servers have the assets that are listed|every server is healthy",
			Stages: stagesOf("nats-8413"), // found/recreated-stream.scenario
		},
		// It takes a durable name of over 255 bytes, which the harness does not draw.
		{
			Name: "nats-8491", Failure: "streams outlast a restart: obs:",
			Stages: stagesOf("nats-8491"), // found/rejected-consumer.scenario
		},
	},
}
