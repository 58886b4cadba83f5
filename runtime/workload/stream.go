package workload

import (
	"context"
	"fmt"
)

// A Stream publishes unique values to the partitions of a log or a topic, and receives them.
// The checks follow those of Jepsen's Kafka workload. Publish, Delivery and one way to receive
// are required, and each further function adds its operations and checks:
//
//	a Kafka topic           Poll, Commit and Committed, Trim; Consume for a group that the broker runs
//	a JetStream stream      Poll or Watch, Delete, Trim, Retain; Consume for a durable consumer
//	a topic of MQTT, Redis  Consume, with NoOffset and FIFO
//	a watch of etcd         Watch, Trim, Ahead
//
// Only what was published to a partition is received from it, and nothing that was rejected.
// Offsets are not negative, and may have gaps. Each has one value, and is above those of all
// messages that were acknowledged or received before its Publish began.
//
// A poll or a watch gets ascending offsets, none below its start, and no message whose removal was
// acknowledged before it began. It may lag behind, but unless Delivery is [AtMostOnce] it skips only
// what may be removed, and after the faults it gets all else at every machine.
//
// [Options.Progress] demands deliveries too, while there are messages to deliver. With Consume it
// has to exceed the time after which the broker delivers an unacknowledged message again.
//
// The steps are publish, poll, watch, consume, commit, delete message=newest (or oldest), and
// trim keep=1 (or 0, or 10 messages). Those of the writers take partition=0 if there are several.
type Stream struct {
	// Publish appends a value, and returns its offset or [NoOffset]. If the stream is full after
	// the faults, it has to return a rejection. The workload then consumes or trims.
	Publish func(machine string, partition int, value string) (offset int64, err error)

	// Delivery is what the system guarantees.
	Delivery Delivery

	// Poll returns the next messages at or above an offset: any number, or none at the end.
	// If that offset is removed, it begins at the next that is not.
	Poll func(machine string, partition int, from int64) ([]Message, error)

	// Watch is like Poll, but passes the messages to deliver until ctx is done or the subscription
	// breaks. Once ctx is done its error is ignored. It may call deliver on any goroutine, even
	// after it has returned.
	Watch func(ctx context.Context, machine string, partition int, from int64, deliver func(Message)) error

	// Consume is like Watch for a consumer whose position the broker keeps, so that each call
	// resumes the last. One that pulls returns after a batch. Create it in cluster.Cluster.Setup,
	// before anything is published. A partition has one consumer; for several, see [Queue].
	Consume func(ctx context.Context, machine string, partition int, deliver func(Message)) error

	// FIFO requires that a call of Consume does not deliver a value for the first time after one
	// whose Publish began after its acknowledgment.
	FIFO bool

	// Commit stores the next offset that a consumer group is to read, and Committed returns it, or
	// 0 if there is none. A client resumes there with Poll or Watch, and commits ever higher offsets.
	// Committed must not go back, except to an indeterminate commit, which may take effect late.
	Commit    func(machine string, partition int, next int64) error
	Committed func(machine string, partition int) (next int64, err error)

	// Delete removes one message. It makes up a fifth of the writers' operations.
	Delete func(machine string, partition int, offset int64) error

	// Trim removes all messages below an offset, as a purge or a compaction does.
	Trim func(machine string, partition int, before int64) error

	// Retain, if not 0, lets a partition drop a message once it has an offset that is so much higher.
	Retain int

	// Eventual allows reads to have removed messages and old commits until the faults are over.
	Eventual bool

	// Ahead is how far beyond the end of a partition a poll or a watch may begin.
	Ahead int

	// Partitions is their number. The default is 1.
	Partitions int

	// The readers of the options poll or watch. NoReaders also leaves out consumers and commits.
	Options Options
}

// A Delivery is a guarantee of how often a [Stream] has and delivers a value.
type Delivery int

const (
	// AtLeastOnce loses no acknowledged value. It may have several offsets, as after a producer's
	// retry, and Consume may deliver it again.
	AtLeastOnce Delivery = 1 + iota

	// AtMostOnce gives no value two offsets, and Consume does not deliver it again. It may be lost.
	AtMostOnce

	// ExactlyOnce loses no value and repeats none.
	ExactlyOnce
)

func (d Delivery) mayLose() bool   { return d == AtMostOnce }
func (d Delivery) mayRepeat() bool { return d == AtLeastOnce }

// NoOffset stands for an offset that is unknown, or that the system does not have.
const NoOffset = -1

// A Message is what a [Stream] delivers.
type Message struct {
	Offset int64 // only Consume may give NoOffset

	// Value is "" for a progress notification or a control record. With that, Poll and Watch say
	// that they have delivered everything up to Offset.
	Value string

	// Ack, if not nil, acknowledges a message of Consume. The workload calls it within deliver, or
	// now and then ends the subscription instead. Until it is called, a broker that loses nothing
	// has to deliver the message again. Once it has succeeded, one that repeats nothing must not
	// deliver it to a later call of Consume. An earlier call may have it on its way, so only offsets
	// tell that from a duplicate; without them the run is not decided.
	Ack func() error
}

// The names of the checks that only streams have.
const (
	checkOffset    = "an offset has one value"
	checkAscending = "a reader's offsets ascend"
	checkSkipped   = "no message is skipped"
	checkNotified  = "progress is notified after its messages"
	checkRemoved   = "removed messages stay removed"
	checkCommitted = "committed offsets never go back"
)

// Attach adds the clients and checks to a cluster. It panics if a function is missing, or if
// the fields do not fit together. Only a harness with moves of its own needs the result.
func (s Stream) Attach(c Cluster) *Log {
	l := &stream{Stream: s, ledger: newLedger(newDriver(c, "Stream", s.Options)), publications: map[*entry]*publication{}}
	l.validate()
	l.steady = l.Delivery.mayLose() // a message may reach only the subscriptions that are open
	for i := 0; i < or(s.Partitions, 1); i++ {
		l.partitions = append(l.partitions, &partition{number: i, commits: map[int64]*op{}})
	}
	l.addWriters()
	l.addReaders()
	l.addConsumers()
	l.addGroup()
	l.addChecks()
	return &Log{l}
}

type stream struct {
	Stream
	*ledger
	partitions   []*partition
	publications map[*entry]*publication
	sources      []source
	faults       context.Context // is done when the final checks begin
}

func (s *stream) validate() {
	reads := s.Poll != nil || s.Watch != nil
	s.require(s.Publish != nil && (reads || s.Consume != nil), "a function is missing (set Publish, and one of Poll, Watch and Consume)")
	s.require(AtLeastOnce <= s.Delivery && s.Delivery <= ExactlyOnce, "Delivery names no guarantee (set it to AtLeastOnce, AtMostOnce or ExactlyOnce)")
	s.require(s.Partitions >= 0 && s.Retain >= 0 && s.Ahead >= 0, "Partitions, Retain or Ahead is negative (write 0 for the default)")
	s.require((s.Commit == nil) == (s.Committed == nil), "only one of Commit and Committed is set (set both)")
	s.require(reads || s.Commit == nil, "Commit needs Poll or Watch (Consume commits with Message.Ack)")
	s.require(reads || s.Ahead == 0 && !s.Eventual && s.Options.Readers == 0, "Ahead, Eventual and Readers are about Poll and Watch (set one of those, or leave them out)")
	s.require(s.Consume != nil || !s.FIFO, "FIFO is about Consume (leave it out: Poll and Watch are always in order)")
}

func (s *stream) addChecks() {
	faults, end := context.WithCancel(context.Background())
	s.faults = faults
	s.cluster.Finally("subscriptions end with the faults", func() error { end(); return nil }) // the other checks wait for them
	if s.Commit != nil {
		s.finally(checkCommitted, s.eachPartition(s.finalCommits))
	}
	s.finally(checkDurable, s.eachPartition(s.finalReads)) // before the last write, which may evict a message
	s.finallyWrites(s.publishToAll)
	if s.Consume != nil {
		s.finally(checkDelivered, s.eachPartition(s.drain))
	}
	s.finally(checkDurable, s.eachPartition(s.finalTail))
	s.finally(checkDecided, s.eachPartition(func(p *partition) error {
		s.checkGaps(p)
		s.violated(checkRealTime, s.misplaced(p))
		s.violated(checkRealTime, p.overtaking())
		return nil
	}))
	s.finallyRemoves()
	s.conclude()
}

func (s *stream) eachPartition(check func(*partition) error) func() error {
	return func() error {
		for _, p := range s.partitions {
			if err := check(p); err != nil {
				return err
			}
		}
		return nil
	}
}

func (s *stream) anyPartition() *partition { return s.partitions[intn(len(s.partitions))] }

// beginIn begins an operation on a partition.
func (s *stream) beginIn(p *partition, at route, what string) *op {
	if len(s.partitions) > 1 {
		what = fmt.Sprint(what, " in partition ", p.number)
	}
	return s.begin(at, what)
}

// A Log lets the moves of a harness change an attached [Stream], so that its checks know of that.
// Each method calls the function of its name once, in a session of its own.
type Log struct{ s *stream }

// Publish publishes a new value.
func (l *Log) Publish(machine string, partition int) error {
	return l.s.publish(route{new(client), machine}, l.partition(partition)).err
}

// Consume receives for a moment, beside the partition's consumer.
func (l *Log) Consume(machine string, partition int) error {
	l.s.require(l.s.Consume != nil, "Log.Consume is called without the function (set Consume)")
	return l.s.consume(route{new(client), machine}, l.partition(partition), term{l.s.faults, terms[0], false}, nil).err
}

// Delete removes a message that was acknowledged or received.
func (l *Log) Delete(machine string, partition int, offset int64) error {
	l.s.require(l.s.Delete != nil, "Log.Delete is called without the function (set Delete)")
	r := l.partition(partition).at(offset)
	if r == nil {
		return fmt.Errorf("no message is known at offset %d", offset)
	}
	return l.s.delete(route{new(client), machine}, r).err
}

// Trim removes the messages below an offset, which must not be beyond the end of the partition.
func (l *Log) Trim(machine string, partition int, before int64) error {
	l.s.require(l.s.Trim != nil, "Log.Trim is called without the function (set Trim)")
	return l.s.trim(route{new(client), machine}, l.partition(partition), before).err
}

func (l *Log) partition(number int) *partition {
	if n := len(l.s.partitions); number < 0 || number >= n {
		l.s.require(false, fmt.Sprintf("there is no partition %d (write 0 to %d)", number, n-1))
	}
	return l.s.partitions[number]
}
