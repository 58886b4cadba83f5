package nats

import (
	"testing"

	"github.com/nats-io/nats.go"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzAlone does the same as FuzzStream with one server, which has to start again with all that it had.
func FuzzAlone(f *testing.F) { fuzzAlone(f, nats.StreamConfig{}) }

// FuzzLimit does so with a stream that keeps the last 20 messages.
func FuzzLimit(f *testing.F) { fuzzAlone(f, nats.StreamConfig{MaxMsgs: 20}) }

// FuzzFiles does so with messages of 4 kB. If a stream is limited to 100 kB, the server begins a new
// file after 32 kB.
func FuzzFiles(f *testing.F) {
	fuzzAlone(f, nats.StreamConfig{MaxBytes: 100_000, Discard: nats.DiscardNew})
}

func fuzzAlone(f *testing.F, config nats.StreamConfig) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Kill | cluster.Power
		s := newStream(c, config, "a")
		use(c, "", s)
		c.Operation("deleteNewest", func(string) { s.delete(s.last) })
		c.Operation("purgeEvicted", func(string) {
			if info, err := s.info(); err == nil {
				s.purge(info.State.FirstSeq)
			}
		})
	})
}
