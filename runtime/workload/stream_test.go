//go:build go1.27

package workload

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func playStream(t *testing.T, name, bug string, seed int64) *fake {
	f := newFake(t, seed, bug)
	newBroker(f, styles[name]).Attach(f)
	f.run(25)
	return f
}

// TestCorrectBrokers_Slow plays many histories, for which the race detector takes long.
func TestCorrectBrokers_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for name := range styles {
		for seed := range int64(15) {
			f := playStream(t, name, "", seed)
			if f.failure != "" {
				t.Fatalf("%s, seed %d: %s", name, seed, f.failure)
			}
			if name != "limited, blind" && name != "limited queue" && !strings.Contains(f.log.String(), ": no contradiction in ") {
				t.Fatalf("%s, seed %d, is not decided:\n%s", name, seed, &f.log)
			}
		}
		if f := playStream(t, name, "unreachable", 1); !strings.Contains(f.failure, "indeterminate: connection refused") {
			t.Errorf("%s that is unreachable: failure %q", name, f.failure)
		}
	}
}

// brokerBugs are found by a check, with the operations that show them and the fate of their values.
var brokerBugs = []struct {
	style, bug, check, report string
	fate                      wire.Fate
}{
	{"kafka", "loses", checkSkipped, `#\d+ goes on to offset \d+ without v\d+ at offset \d+.*\n(.*\n)?#\d+ publish v\d+ in partition . at .: offset \d+`, wire.Lost},
	{"kafka", "skips", checkSkipped, `\n#\d+ poll from offset \d+ in partition`, wire.Lost},
	{"kafka", "truncates", checkOffset, `at offset \d+, #\d+ has v\d+ and #\d+ has v\d+.*(\n#\d+ publish .*){2}$`, wire.Lost},
	{"kafka", "applies twice", checkOnce, `v\d+ has the offsets \d+ and \d+(\n#.*){2,3}$`, wire.Duplicated},
	{"kafka", "fills a gap", checkRealTime, `v\d+ at offset \d+ was published after v\d+ at offset \d+(\n#.*){2,4}$`, ""},
	{"kafka", "rewinds", checkAscending, `has v\d+ at offset \d+, below its start\n#\d+ poll from`, ""},
	{"kafka", "repeats", checkAscending, `has v\d+ at offset \d+, after offset \d+\n#\d+ poll from`, ""},
	{"kafka", "rejects but applies", checkWritten, `which was rejected\n(.*\n)?#\d+ publish .*: rejected`, wire.Unexpected},
	{"kafka", "loses commits", checkCommitted, `has offset \d+ after \d+\n(.*\n)?#\d+ commit offset .*: ok .*\n#\d+ fetch`, ""},
	{"kafka", "miscounts", checkWritten, `has offset \d+, which no client committed\n#\d+ fetch`, ""},
	{"kafka", "c stays behind", checkDurable, `lacks v\d+ at offset \d+ .*\n(.*\n)+#\d+ poll from .* at c: no message`, wire.Lost},
	{"kafka, retrying", "misroutes", checkWritten, `has v\d+, which was published to partition .(\n#.*){2}$`, wire.Unexpected},
	{"kafka, retrying", "loses", checkDurable, `lacks v\d+.*\n#\d+ publish v\d+ .*: ok .*\n#\d+ poll`, wire.Lost},
	{"kafka, blind", "garbles", checkWritten, `has "V\d+", which no client wrote`, ""},
	{"kafka, blind", "delays", checkRealTime, `was published after`, ""},
	{"kafka group", "never redelivers", checkDelivered, `no consumer has got v\d+ again after it was left unacknowledged`, wire.Lost},
	{"jetstream", "keeps", checkRemoved, `has v\d+ at offset \d+, which was removed\n(.*\n)+#\d+ (poll|watch)`, wire.Unexpected},
	{"jetstream", "removes more", checkSkipped, `without v\d+ at offset`, wire.Lost},
	{"jetstream", "redelivers", checkOnce, `v\d+ is delivered twice\n(.*\n)+#\d+ ack v\d+ at .: ok .*\n#\d+ consume`, wire.Duplicated},
	{"limited", "evicts early", checkSkipped, `without v\d+ at offset`, wire.Lost},
	{"replicas", "keeps", checkDurable, `which was removed`, wire.Unexpected},
	{"mqtt", "loses", checkDelivered, `no consumer has got v\d+.*\n#\d+ publish v\d+ at .: ok .*\n#\d+ consume at a: 0 messages`, wire.Lost},
	{"mqtt", "reorders", checkRealTime, `v\d+ is delivered before v\d+(\n#.*){3}$`, ""},
	{"mqtt, qos 2", "applies twice", checkOnce, `is delivered twice`, wire.Duplicated},
	{"redis", "redelivers", checkOnce, `v\d+ is delivered twice(\n#.*){3}$`, wire.Duplicated},
	{"etcd", "skips", checkSkipped, `\n#\d+ watch from offset \d+`, wire.Lost},
	{"etcd", "notifies early", checkNotified, `is notified of offset \d+ without v\d+`, wire.Lost},
}

func TestPlantedBrokerFaults(t *testing.T) {
	for _, c := range brokerBugs {
		found, other, report := 0, "", regexp.MustCompile(c.report)
		for seed := int64(0); seed < 20 && found < 3; seed++ {
			f := playStream(t, c.style, c.bug, seed)
			if !strings.HasPrefix(f.failure, c.check+": ") || !report.MatchString(f.failure) {
				other = f.failure
				continue
			}
			named := c.fate == ""
			for _, v := range f.values {
				named = named || v.Fate == c.fate && regexp.MustCompile(`\b`+v.Text+`\b`).MatchString(f.failure)
			}
			if found++; !named {
				t.Errorf("%s that %s: no value is %s in %s", c.style, c.bug, c.fate, f.failure)
			}
		}
		if found < 3 {
			t.Errorf("%s that %s: %d of 20 seeds give %q and %#q; another gives\n%s", c.style, c.bug, found, c.check, c.report, other)
		}
	}
}

func TestStreamNotDecided(t *testing.T) {
	silent := func(w *Stream) {
		w.Consume = func(context.Context, string, int, func(Message)) error { return nil }
	}
	empty := func(w *Stream) { w.Poll = func(string, int, int64) ([]Message, error) { return nil, nil } }
	delivering := func(change func(m Message, deliver func(Message))) func(*Stream) {
		return func(w *Stream) {
			consume := w.Consume
			w.Consume = func(ctx context.Context, machine string, p int, deliver func(Message)) error {
				return consume(ctx, machine, p, func(m Message) { change(m, deliver) })
			}
		}
	}
	twice := delivering(func(m Message, deliver func(Message)) {
		m.Offset = NoOffset
		deliver(m)
		deliver(m)
	})
	skipping := delivering(func(m Message, deliver func(Message)) {
		if m.Offset != 3 {
			deliver(m)
		}
	})
	for _, c := range []struct {
		style  string
		change func(*Stream)
		why    string
	}{
		{"redis", silent, "Consume has delivered nothing"},
		{"lossy log", empty, "no read has returned a message"},
		{"limited queue", twice, "is delivered again after its acknowledgment"},
		{"limited queue", skipping, "was skipped by the consumer"},
		{"limited, blind", func(w *Stream) { w.Options.NoReaders = true }, "may have removed it (return its offset from Publish)"},
	} {
		f := newFake(t, 1, "")
		w := newBroker(f, styles[c.style])
		c.change(&w)
		w.Options.MustDecide = true
		if w.Attach(f); !strings.HasPrefix(f.run(30), checkDecided) || !strings.Contains(f.failure, c.why) {
			t.Errorf("%s: failure %q", c.style, f.failure)
		}
	}
}

// TestFlakyFinalReads has a long partition, of whose polls every fifth fails.
func TestFlakyFinalReads(t *testing.T) {
	f := newFake(t, 1, "")
	w, polls := newBroker(f, style{ExactlyOnce, "poll", 0, 1, 0}), 0
	poll := w.Poll
	w.Poll = func(machine string, p int, from int64) ([]Message, error) {
		if polls++; polls%5 == 0 {
			return nil, errTimeout
		}
		return poll(machine, p, from)
	}
	if w.Attach(f); f.run(60) != "" {
		t.Error(f.failure)
	}
}

// TestProbeOfFullStream wants the probe for progress to make room.
func TestProbeOfFullStream(t *testing.T) {
	f := newFake(t, 1, "")
	log := newBroker(f, styles["bounded"]).Attach(f)
	for log.Publish("a", 0) == nil {
	}
	if at := (route{new(client), "a"}); log.s.publishOrTrim(at).ok() || !log.s.publishOrTrim(at).ok() {
		t.Errorf("want a rejection, a trim and a success:\n%s", &f.log)
	}
}

// TestEvictedBeforeLastWrite has a message that is back after its removal, and that one more would evict.
func TestEvictedBeforeLastWrite(t *testing.T) {
	f := newFake(t, 1, "keeps")
	w := newBroker(f, style{ExactlyOnce, "poll delete trim", 1, 1, 2})
	w.Options.NoReaders = true
	log := w.Attach(f)
	for _, err := range []error{log.Publish("a", 0), log.Publish("a", 0), log.Trim("a", 0, 2)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := log.Delete("a", 0, 3); err == nil {
		t.Error("a message is deleted that nobody has published")
	}
	if failure := f.run(0); !strings.Contains(failure, "has v1 at offset 1, which was removed") {
		t.Errorf("failure %q", failure)
	}
}

func TestLogConsume(t *testing.T) {
	f := newFake(t, 1, "")
	w := newBroker(f, styles["kafka group"])
	w.Options.NoReaders = true
	w.Consume = func(_ context.Context, _ string, _ int, deliver func(Message)) error {
		deliver(Message{Offset: NoOffset, Value: "x"})
		return nil
	}
	if err := w.Attach(f).Consume("a", 1); err != nil || !strings.HasPrefix(f.failure, checkWritten) {
		t.Errorf("error %v, failure %q", err, f.failure)
	}
}

// TestLastRemovals has a run without a removal. The final trim has to leave a message to delete.
func TestLastRemovals(t *testing.T) {
	f := newFake(t, 1, "")
	w := newBroker(f, style{ExactlyOnce, "poll delete trim", 1, 1, 0})
	var trimmed, deleted []int64
	w.Trim = func(_ string, _ int, before int64) error { trimmed = append(trimmed, before); return nil }
	w.Delete = func(_ string, _ int, offset int64) error { deleted = append(deleted, offset); return nil }
	s := w.Attach(f).s
	for _, kind := range []string{"trim below offset 0", "delete offset 0"} {
		s.perform(s.begin(route{new(client), "a"}, kind), func() (string, error) { return "", ErrRejected })
	}
	if failure := f.run(0); failure != "" || len(trimmed) != 1 || len(deleted) != 1 || deleted[0] < trimmed[0] {
		t.Errorf("trims below %v, deletions at %v, failure %q", trimmed, deleted, failure)
	}
}

// TestHungWatch has a watch that ignores its context, and delivers an invented value after its timeout.
func TestHungWatch(t *testing.T) {
	f := newFake(t, 1, "")
	w, delivers := newBroker(f, styles["etcd"]), make(chan func(Message))
	w.Options.Timeout = time.Millisecond
	w.Watch = func(_ context.Context, _ string, _ int, _ int64, deliver func(Message)) error {
		delivers <- deliver
		select {}
	}
	s := w.Attach(f).s
	if o := s.sample(route{new(client), "a"}, s.sources[0]); o.ok() || f.failure != "" {
		t.Fatalf("%v, failure %q", o, f.failure)
	}
	if (<-delivers)(Message{Offset: 9, Value: "x"}); !strings.HasPrefix(f.failure, checkWritten) {
		t.Errorf("failure %q", f.failure)
	}
}

func TestStreamMistakes(t *testing.T) {
	for want, c := range map[string]struct {
		style  string
		change func(*Stream)
	}{
		"a function is missing (set Publish, and one of": {"kafka", func(w *Stream) { w.Poll = nil }},
		"Delivery names no guarantee":                    {"kafka", func(w *Stream) { w.Delivery = 0 }},
		"Partitions, Retain or Ahead is negative":        {"kafka", func(w *Stream) { w.Retain = -1 }},
		"only one of Commit and Committed is set":        {"kafka", func(w *Stream) { w.Commit = nil }},
		"FIFO is about Consume":                          {"kafka", func(w *Stream) { w.FIFO = true }},
		"Commit needs Poll or Watch":                     {"kafka", func(w *Stream) { w.Poll, w.Consume = nil, new(broker).consume }},
		"Ahead, Eventual and Readers are about Poll":     {"mqtt", func(w *Stream) { w.Options.Readers = 3 }},
		"Log.Trim is called without the function":        {"mqtt", func(*Stream) {}},
		"there is no partition 2 (write 0 to 1)":         {"kafka", func(*Stream) {}},
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.HasPrefix(got, "workload.Stream: "+want) {
					t.Errorf("panic %q, want %q", got, want)
				}
			}()
			f := newFake(t, 1, "")
			w := newBroker(f, styles[c.style])
			c.change(&w)
			t.Error(w.Attach(f).Trim("a", 2, 0))
		}()
	}
}

// BenchmarkStream checks the delivery of a message that follows a gap, in a log of b.N.
func BenchmarkStream(b *testing.B) {
	defer func() { printLine = fmt.Println }()
	printLine = func(...any) (int, error) { return 0, nil }
	f, messages := new(fake), []Message(nil)
	s := Stream{
		Publish: func(_ string, _ int, value string) (int64, error) {
			messages = append(messages, Message{Offset: 2 * int64(len(messages)), Value: value})
			return NoOffset, nil
		},
		Poll:     func(string, int, int64) ([]Message, error) { return messages, nil },
		Delivery: ExactlyOnce, Options: patient,
	}.Attach(f).s
	at, p := route{new(client), "a"}, s.partitions[0]
	for i := 0; i < b.N; i++ {
		s.publish(at, p)
	}
	b.ResetTimer()
	s.read(at, s.sources[0], p, 0, s.finalTerm(true))
	if s.checkGaps(p); f.failure != "" || len(p.records) != b.N {
		b.Fatal(len(p.records), f.failure)
	}
}
