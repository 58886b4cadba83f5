//go:build go1.27

package workload

import (
	"cmp"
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
// Offsets are not negative, and may have gaps. Each offset holds one value. The offset of a message
// is above the offsets of all messages that were acknowledged or received before its Publish began.
//
// A poll or a watch gets ascending offsets, none below its start, and no message whose removal was
// acknowledged before it began. It may lag behind. Unless Delivery is AtMostOnce, it may skip only
// messages that may have been removed, and after the faults it must get all other messages at every
// machine.
//
// [Options.Progress] demands deliveries too, while there are messages to deliver. With Consume it
// has to exceed the time after which the broker delivers an unacknowledged message again.
//
// The steps are publish, poll, watch, consume, commit, delete message=newest (or oldest), and trim
// keep=1 (or 0, or 10 messages). If there are several partitions, the writers' steps also take an
// argument such as partition=0.
type Stream struct {
	// Publish appends a value, and returns its offset or [NoOffset]. If the stream is full after
	// the faults, it has to return a rejection. The workload then consumes or trims.
	Publish func(machine string, partition int, value string) (offset int64, err error)

	// Delivery is what the system guarantees.
	Delivery Delivery

	// Poll returns the next messages at or above an offset. It may return any number of them, and
	// returns none at the end of the partition. If the message at that offset was removed, it begins at
	// the next remaining message.
	Poll func(machine string, partition int, from int64) ([]Message, error)

	// Watch is like Poll, but passes the messages to deliver until ctx is done or the subscription
	// breaks. Once ctx is done its error is ignored. It may call deliver on any goroutine, even
	// after it has returned.
	Watch func(ctx context.Context, machine string, partition int, from int64, deliver func(Message)) error

	// Consume is like Watch for a consumer whose position the broker keeps, so that each call continues
	// where the last call ended. A pull consumer returns after one batch. Create the consumer in
	// cluster.Cluster.Setup, before anything is published. A partition has one consumer; for several,
	// see [Queue].
	Consume func(ctx context.Context, machine string, partition int, deliver func(Message)) error

	// FIFO checks the order within a call of Consume: if v1 was acknowledged before the Publish of v2
	// began, the first delivery of v1 must not come after v2.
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

	// Retain, if not 0, allows a partition to drop old messages. The message at offset n may be dropped
	// once the partition has reached offset n+Retain.
	Retain int

	// Eventual allows reads to have removed messages and old commits until the faults are over.
	Eventual bool

	// Ahead is how far beyond the end of a partition a poll or a watch may begin.
	Ahead int

	// Partitions is the number of partitions. The default is 1.
	Partitions int

	// In a stream, the readers call Poll or Watch. NoReaders also leaves out consumers and commits.
	Options Options
}

// A Delivery says whether a [Stream] may lose or repeat a value.
type Delivery int

const (
	// AtLeastOnce loses no acknowledged value. A value may be stored at several offsets, for example
	// after a producer's retry, and Consume may deliver it again.
	AtLeastOnce Delivery = 1 + iota

	// AtMostOnce may lose a value. No value is stored at two offsets, or delivered twice by Consume.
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

	// Ack, if not nil, acknowledges a message of Consume. The workload usually calls Ack within
	// deliver. Now and then it ends the subscription without calling Ack, and a broker that promises no
	// loss then has to deliver the message again.
	//
	// Once Ack has succeeded, a broker that promises no duplicates must not deliver the message to a
	// later call of Consume. A call that began earlier may still receive it, because it may have been
	// in flight. Only offsets can tell that case from a duplicate, so without offsets the run is not
	// decided.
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

// Attach adds the clients and checks to a cluster. It panics if a function is missing, or if the
// fields do not fit together. Only a harness with operations of its own needs the result.
func (s Stream) Attach(c Cluster) *Log {
	l := &stream{Stream: s, ledger: newLedger(newDriver(c, "Stream", s.Options)), publications: map[*entry]*publication{}}
	l.validate()
	l.steady = l.Delivery.mayLose() // a message may reach only the subscriptions that are open
	for i := range cmp.Or(s.Partitions, 1) {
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
	s.early(func() {
		s.cluster.Finally("subscriptions end with the faults", func() error { end(); return nil }) // the other checks wait for them
		if s.Commit != nil {
			s.finally(checkCommitted, s.eachPartition(s.finalCommits))
		}
		s.finally(checkDurable, s.eachPartition(s.finalReads)) // the last write may evict a message
	})
	if s.Consume != nil && s.Retain == 0 { // only the offset of the last write shows what Retain has removed
		s.alsoBeforeWrites(checkDelivered, s.eachPartition(s.drain))
	}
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
	s.declare(checkWritten, checkOffset, checkRealTime)
	s.declareIf(!s.Delivery.mayRepeat(), checkOnce)
	if s.Poll != nil || s.Watch != nil {
		s.declare(checkAscending, checkSkipped, checkNotified)
		s.declareIf(!s.Eventual, checkRemoved)
	}
	s.conclude()
}

func (s *stream) eachPartition(check func(*partition) error) func() error {
	return func() error { return checkEach(s.checker, s.partitions, check) }
}

func (s *stream) anyPartition() *partition { return s.partitions[intn(len(s.partitions))] }

// beginIn begins an operation on a partition.
func (s *stream) beginIn(p *partition, at route, what string) *op {
	if len(s.partitions) > 1 {
		what = fmt.Sprint(what, " in partition ", p.number)
	}
	return s.begin(at, what)
}

// A Log lets the harness's own operations change an attached [Stream], so that the checks know of
// the change. Each method calls the Stream's function of the same name once, in a new session.
type Log struct{ s *stream }

// Publish publishes a new value.
func (l *Log) Publish(machine string, partition int) error {
	return l.s.publish(route{new(client), machine}, l.partition(partition)).err
}

// Consume receives messages for a moment, concurrently with the partition's regular consumer.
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
