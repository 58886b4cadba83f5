package nats

import (
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

// FuzzQueue publishes jobs for workers. A job goes when a worker says that it is done, so each has
// to reach one.
func FuzzQueue(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Kill | cluster.Power
		addServers(c, "", "a")
		s := newStream(c, nats.StreamConfig{Retention: nats.WorkQueuePolicy, MaxBytes: 100_000, Discard: nats.DiscardNew}, "a")
		workload.Queue{Enqueue: s.offer, Dequeue: s.work, Options: workload.Options{Writers: 1, Readers: 1}}.Attach(c)
	})
}

func (s *stream) offer(_, job string) error { return s.publish(job) }

// workers are a consumer that gets a job again if nobody has said for a second that it is done.
var workers = nats.ConsumerConfig{Durable: "workers", AckPolicy: nats.AckExplicitPolicy, AckWait: time.Second}

// work fetches a job and acknowledges it.
func (s *stream) work(string) (job string, err error) {
	if _, err := s.js.AddConsumer("orders", &workers); err != nil {
		return "", err
	}
	jobs, err := s.js.PullSubscribe("", "", nats.Bind("orders", workers.Durable))
	if err != nil {
		return "", err
	}
	defer jobs.Unsubscribe()
	batch, err := jobs.Fetch(1, nats.MaxWait(200*time.Millisecond))
	if err != nil { // also if there is no job
		return "", err
	}
	return string(batch[0].Data), batch[0].AckSync()
}
