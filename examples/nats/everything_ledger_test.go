package nats

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/ijongo/ijongo/runtime/cluster"
)

const (
	ledgerName = "ledger"
	copyName   = "copy"
	workerName = "n0"
)

// A ledger is a stream that the client's moves do not draw, so that the fate of each message is known.
// One client publishes, and another one works the messages off.
type ledger struct {
	*deployment
	config  jetstream.StreamConfig
	copying string // how another stream follows it
	padding int
	stream  jetstream.Stream
	worker  jetstream.Consumer
	entries []*entry
	byID    map[string]*entry
	fetches int
}

// An entry is a message that was sent.
type entry struct {
	id        string
	batch     []*entry // that it is in
	sequence  uint64   // once it is acknowledged
	rejected  bool
	deleting  bool // a request may have removed it
	deleted   bool // and was acknowledged
	delivered bool
	done      bool // the server has confirmed the worker's acknowledgement
}

func newLedger(d *deployment) *ledger {
	l := &ledger{deployment: d, byID: map[string]*entry{}}
	l.config = jetstream.StreamConfig{Name: ledgerName, Subjects: []string{"ledger.*"}, Replicas: d.replicas(), Duplicates: time.Hour}
	switch d.Choose("retention", "limits", "interest", "workqueue") {
	case "limits":
		l.copying = d.Choose("copy", "none", "mirror", "source")
	case "interest":
		l.config.Retention = jetstream.InterestPolicy
	case "workqueue":
		l.config.Retention = jetstream.WorkQueuePolicy
	}
	if d.ChooseBool("smallFiles") { // the server divides a small stream into files of 32 kB
		l.config.MaxBytes, l.config.Discard, l.padding = 120_000, jetstream.DiscardNew, 1500
	}
	if d.ChooseBool("compression") {
		l.config.Compression = jetstream.S2Compression
	}
	l.config.AllowAtomicPublish = d.ChooseBool("batches")

	d.Setup(l.create)
	d.Client(l.publish)
	d.Client(func() {
		if err := l.work(true); err != nil {
			fmt.Println("the worker:", err)
		}
		time.Sleep(pace(l.fetches))
	})
	which := cluster.OneOf("which", "newest", "oldest", "middle")
	d.Move("Ledger.Delete", l.delete, which, optional(cluster.OneOf("erase", "true")))
	d.Move("Ledger.Purge", l.purge, which)
	return l
}

func (l *ledger) create() (err error) {
	ctx := context.Background()
	if l.stream, err = l.js.CreateStream(ctx, l.config); err != nil {
		return err
	}
	if l.worker, err = l.js.CreateConsumer(ctx, ledgerName, jetstream.ConsumerConfig{Durable: workerName, AckWait: time.Second}); err != nil {
		return err
	}
	config, origin := jetstream.StreamConfig{Name: copyName, Replicas: l.replicas()}, &jetstream.StreamSource{Name: ledgerName}
	switch l.copying {
	case "mirror":
		config.Mirror = origin
	case "source":
		config.Sources = []*jetstream.StreamSource{origin}
	default:
		return nil
	}
	_, err = l.js.CreateStream(ctx, config)
	return err
}

func (l *ledger) newEntry() (*entry, *nats.Msg) {
	e := &entry{id: fmt.Sprint("entry-", len(l.entries)+1)}
	l.entries, l.byID[e.id] = append(l.entries, e), e
	m := nats.NewMsg(fmt.Sprint("ledger.", rand.IntN(3)))
	m.Data = []byte(e.id + " " + strings.Repeat("x", l.padding))
	return e, m
}

func idOf(data []byte) string {
	id, _, _ := strings.Cut(string(data), " ")
	return id
}

func (l *ledger) publish() {
	defer func() { time.Sleep(pace(len(l.entries))) }()
	if l.config.AllowAtomicPublish && rand.IntN(3) == 0 {
		l.publishBatch()
		return
	}
	e, m := l.newEntry()
	m.Header.Set(jetstream.MsgIDHeader, e.id)
	if rand.IntN(10) == 0 { // a condition that does not hold
		e.rejected = true
		m.Header.Set(jetstream.ExpectedLastSubjSeqHeader, "1000000")
	}
	ack, err := l.js.PublishMsg(context.Background(), m)
	if err != nil && !e.rejected { // it may be there: the server knows it by its id
		ack, err = l.js.PublishMsg(context.Background(), m)
	}
	if err == nil {
		l.acknowledged(e, ack.Sequence)
	}
}

func (l *ledger) publishBatch() {
	var batch []*entry
	var messages []*nats.Msg
	for range 3 {
		e, m := l.newEntry()
		batch, messages = append(batch, e), append(messages, m)
	}
	end := []string{"commit", "commit", "commit", "abandon"}[rand.IntN(4)]
	for _, e := range batch {
		e.batch, e.rejected = batch, end == "abandon"
	}
	if ack, err := publishAtomic(l.js.Conn(), messages, end); err == nil && end == "commit" && ack.Sequence > 0 {
		for i, e := range batch {
			l.acknowledged(e, ack.Sequence-uint64(len(batch)-1-i))
		}
	}
}

func (l *ledger) acknowledged(e *entry, sequence uint64) {
	fmt.Printf("%s is message %d\n", e.id, sequence)
	if last := l.pick("newest"); last != nil && sequence != 0 && sequence <= last.sequence && l.safe() {
		l.Violated("the ledger's sequence numbers rise", "%s is message %d, after %s was %d", e.id, sequence, last.id, last.sequence)
	}
	e.sequence = sequence
}

// pick returns one of the acknowledged entries that nobody has tried to remove, or nil.
func (l *ledger) pick(which string) *entry {
	all := slices.DeleteFunc(slices.Clone(l.entries), func(e *entry) bool { return e.sequence == 0 || e.deleting })
	if len(all) == 0 {
		return nil
	}
	return all[map[string]int{"oldest": 0, "middle": len(all) / 2, "newest": len(all) - 1}[which]]
}

var errNoEntry = errors.New("the ledger has no entry")

func (l *ledger) delete(call cluster.Call) error {
	e := l.pick(call.Text("which"))
	if e == nil {
		return errNoEntry
	}
	remove := l.stream.DeleteMsg
	if call.Bool("erase") {
		remove = l.stream.SecureDeleteMsg
	}
	e.deleting = true
	err := remove(context.Background(), e.sequence)
	e.deleted = e.deleted || err == nil
	return err
}

// purge removes the messages up to one.
func (l *ledger) purge(call cluster.Call) error {
	last := l.pick(call.Text("which"))
	if last == nil {
		return errNoEntry
	}
	purged := l.entries[:slices.Index(l.entries, last)+1]
	purged = slices.DeleteFunc(slices.Clone(purged), func(e *entry) bool { return e.sequence > last.sequence })
	for _, e := range purged {
		e.deleting = true
	}
	err := l.stream.Purge(context.Background(), jetstream.WithPurgeSequence(last.sequence+1))
	for _, e := range purged {
		e.deleted = e.deleted || err == nil && e.sequence != 0
	}
	return err
}

// work fetches messages and acknowledges them. A careless worker leaves some for a redelivery.
func (l *ledger) work(careless bool) error {
	l.fetches++
	batch, err := l.worker.Fetch(10, jetstream.FetchMaxWait(200*time.Millisecond))
	if err != nil {
		return err
	}
	var fetched []jetstream.Msg
	for m := range batch.Messages() {
		e := l.byID[idOf(m.Data())]
		if e == nil {
			l.Violated("the worker gets what was published", "it got %.40q", m.Data())
		}
		if e.done && l.safe() && (l.restarts() == 0 || l.replicated()) {
			l.Violated("no message is delivered after its acknowledgement was confirmed", "%s is", e.id)
		}
		e.delivered, fetched = true, append(fetched, m)
	}
	for _, m := range fetched {
		if careless && rand.IntN(8) == 0 {
			continue
		}
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		err := m.DoubleAck(ctx)
		if cancel(); err != nil {
			return err
		}
		l.byID[idOf(m.Data())].done = true
	}
	return batch.Error()
}

// safe reports whether the operator has done nothing that may lose the ledger's data. One of three replicas may go.
func (l *ledger) safe() bool {
	if l.catalog.purged || l.wrecked() {
		return false
	}
	return !slices.ContainsFunc(l.catalog.of(asset{ledgerName, workerName}), func(w *assetWrite) bool {
		return w.value == noConfig || l.removals > 0 && (w.replicas == 1 || w.replicas == 2)
	})
}

// replicated reports whether the worker has always had a log. Without one its state is written late.
func (l *ledger) replicated() bool {
	return !slices.ContainsFunc(l.catalog.of(asset{ledgerName, workerName}), func(w *assetWrite) bool { return w.replicas == 1 })
}

func (l *ledger) addChecks() {
	finally := func(name string, holds func() error) {
		l.Finally(name, func() error {
			if !l.safe() {
				fmt.Printf("%s: not decided: the operator may have removed its data\n", name)
				return nil
			}
			return holds()
		})
	}
	finally("the ledger takes messages", func() error {
		if l.config.MaxBytes > 0 { // it may be full
			return nil
		}
		e, m := l.newEntry()
		ack, err := l.js.PublishMsg(context.Background(), m, jetstream.WithMsgID(e.id))
		if err == nil {
			l.acknowledged(e, ack.Sequence)
		}
		return err
	})
	finally("the worker gets every message", l.drained)
	finally("the ledger has what was acknowledged", l.complete)
	if l.copying == "mirror" || l.copying == "source" {
		finally("the copy has the ledger's messages", l.copied)
	}
}

func (l *ledger) drained() error {
	if err := l.work(false); err != nil {
		return err
	}
	info, err := l.worker.Info(context.Background())
	if err != nil {
		return err
	}
	if info.NumPending > 0 || info.NumAckPending > 0 {
		return fmt.Errorf("%d messages wait for delivery, and %d for an acknowledgement", info.NumPending, info.NumAckPending)
	}
	for _, e := range l.entries {
		if e.sequence != 0 && !e.deleting && !e.delivered {
			return fmt.Errorf("message %d was never delivered", e.sequence)
		}
	}
	return nil
}

// stored returns the sequence numbers of the entries in a stream, each of which it may have once.
func (l *ledger) stored(stream string) (map[*entry]uint64, error) {
	messages, err := l.messagesOf(stream)
	found := map[*entry]uint64{}
	for _, m := range messages {
		switch e := l.byID[idOf(m.Data)]; {
		case e == nil:
			return nil, fmt.Errorf("message %d was never published: %.40q", m.Sequence, m.Data)
		case found[e] != 0:
			return nil, fmt.Errorf("messages %d and %d are both %s", found[e], m.Sequence, e.id)
		default:
			found[e] = m.Sequence
		}
	}
	return found, err
}

func (l *ledger) complete() error {
	found, err := l.stored(ledgerName)
	if err != nil {
		return err
	}
	keeps := l.config.Retention == jetstream.LimitsPolicy
	seen := func(e *entry) bool { return found[e] != 0 || e.delivered }
	for _, e := range l.entries {
		switch at := found[e]; {
		case e.rejected && seen(e):
			return fmt.Errorf("%s was stored, though it had to be rejected", e.id)
		case at != 0 && e.deleted:
			return fmt.Errorf("message %d was deleted, and is back", at)
		case at != 0 && !keeps:
			return fmt.Errorf("message %d is still there, though the worker is done", at)
		case at != e.sequence && e.sequence != 0 && (at != 0 || keeps && !e.deleting):
			return fmt.Errorf("%s is not message %d", e.id, e.sequence)
		case !seen(e) && !e.deleting && slices.ContainsFunc(e.batch, seen):
			return fmt.Errorf("%s is missing from its atomic batch", e.id)
		}
	}
	return nil
}

func (l *ledger) copied() error {
	original, err := l.stored(ledgerName)
	if err != nil {
		return err
	}
	copies, err := l.stored(copyName)
	if err != nil {
		return err
	}
	for _, e := range l.entries {
		if at := original[e]; at != 0 && (copies[e] == 0 || l.copying == "mirror" && copies[e] != at) {
			return fmt.Errorf("it lacks message %d", at)
		}
	}
	return nil
}
