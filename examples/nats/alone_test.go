package nats

import (
	"testing"

	"github.com/nats-io/nats.go"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// limits are the values of the setting "limit". If a stream is limited to 100 kB, its messages have
// 4 kB, and the server begins a new file after 32 kB.
var limits = map[string]nats.StreamConfig{
	"none":     {},
	"messages": {MaxMsgs: 20},
	"bytes":    {MaxBytes: 100_000, Discard: nats.DiscardNew},
}

// FuzzAlone does the same as FuzzStream with one server, which has to start again with all that it had.
func FuzzAlone(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) { alone(c, c.Choose("limit", "none", "messages", "bytes")) })
}

// FuzzLimit is FuzzAlone with -set limit=messages. Scenarios name it.
func FuzzLimit(f *testing.F) { cluster.Fuzz(f, func(c *cluster.Cluster) { alone(c, "messages") }) }

// FuzzFiles is FuzzAlone with -set limit=bytes.
func FuzzFiles(f *testing.F) { cluster.Fuzz(f, func(c *cluster.Cluster) { alone(c, "bytes") }) }

func alone(c *cluster.Cluster, limit string) {
	c.Faults = cluster.Kill | cluster.Power
	use(c, "", newStream(c, limits[limit], "a"))
}
