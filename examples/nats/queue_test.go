package nats

import (
	"context"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

// FuzzQueue publishes jobs for a worker, which pulls them or is pushed to. A job goes when the worker
// says that it is done, so each has to reach it.
func FuzzQueue(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Kill | cluster.Power
		addServers(c, "", "a")
		s := newStream(c, nats.StreamConfig{Retention: nats.WorkQueuePolicy, MaxBytes: 100_000, Discard: nats.DiscardNew}, "a")
		w := worker{s, nats.ConsumerConfig{Durable: "workers", AckPolicy: nats.AckExplicitPolicy, AckWait: time.Second}}
		if c.Choose("consumer", "pull", "push") == "push" {
			w.consumer.DeliverSubject = "jobs"
		}
		log := workload.Stream{Publish: s.publish, Consume: w.work, Delivery: workload.AtLeastOnce, Options: workload.Options{Writers: 1}}.Attach(c)
		s.move("enqueue", func(server string) error { return log.Publish(server, 0) })
		s.move("dequeue", func(server string) error { return log.Consume(server, 0) })
	})
}

type worker struct {
	*stream
	consumer nats.ConsumerConfig
}

func (w worker) work(ctx context.Context, _ string, _ int, deliver func(workload.Message)) error {
	if _, err := w.js.AddConsumer("orders", &w.consumer); err != nil {
		return err
	}
	handle := func(job *nats.Msg) {
		if about, err := job.Metadata(); err == nil { // or it is no job
			deliver(workload.Message{Offset: int64(about.Sequence.Stream), Value: string(job.Data), Ack: func() error { return job.AckSync() }})
		}
	}
	bind := nats.Bind("orders", w.consumer.Durable)
	if w.consumer.DeliverSubject != "" {
		jobs, err := w.js.Subscribe("", handle, bind, nats.ManualAck())
		if err != nil {
			return err
		}
		<-ctx.Done()
		return jobs.Unsubscribe()
	}
	jobs, err := w.js.PullSubscribe("", "", bind)
	if err != nil {
		return err
	}
	defer jobs.Unsubscribe()
	batch, err := jobs.Fetch(3, nats.Context(ctx))
	for _, job := range batch {
		handle(job)
	}
	return err
}
