package nats

import (
	"fmt"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzQueue publishes jobs for workers. A job goes when a worker says that it is done, so each has
// to reach one.
func FuzzQueue(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Kill | cluster.Power
		c.Machine("a", func() { serve("a", "") })
		s := newStream(c, nats.StreamConfig{Retention: nats.WorkQueuePolicy, MaxBytes: 100_000, Discard: nats.DiscardNew}, "a")
		c.Client(s.offer)
		c.Client(func() { s.work() })
		c.Finally("every job is done", s.done)
	})
}

func (s *stream) offer() {
	if s.ready() == nil {
		s.publish()
	}
}

// workers are a consumer that gets a job again if nobody has said for a second that it is done.
var workers = nats.ConsumerConfig{Durable: "workers", AckPolicy: nats.AckExplicitPolicy, AckWait: time.Second}

// work does a job. It reports whether there was one.
func (s *stream) work() bool {
	if s.ready() != nil {
		return false
	}
	if _, err := s.js.AddConsumer("orders", &workers); err != nil {
		return false
	}
	jobs, err := s.js.PullSubscribe("", "", nats.Bind("orders", workers.Durable))
	if err != nil {
		return false
	}
	defer jobs.Unsubscribe()
	batch, err := jobs.Fetch(1, nats.MaxWait(200*time.Millisecond))
	if err != nil {
		return false
	}
	job := batch[0]
	if m, err := job.Metadata(); err == nil {
		fmt.Printf("message %d is done\n", m.Sequence.Stream)
		s.doomed[m.Sequence.Stream] = true
	}
	job.AckSync() // or somebody does it again
	return true
}

func (s *stream) done() error {
	for s.work() {
	}
	for n, text := range s.acked {
		if !s.doomed[n] {
			return fmt.Errorf("nobody has done message %d, %q", n, text)
		}
	}
	return nil
}
