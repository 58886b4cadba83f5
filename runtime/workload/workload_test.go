//go:build go1.27

package workload

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
)

var workloads = map[string]func(f *fake, o Options, eventual bool) attacher{
	"set": sets, "list": lists, "counter": counters, "convergence": replicas, "register": registers, "bank": accounts,
	"shrinking set": shrinkingSets,
	"queue":         queues(false, false), "fifo": queues(false, true), "pop": queues(true, true),
	"lock": locks(Lock{}, false), "mutex": locks(Lock{NoTokens: true}, false),
	"lease": locks(Lock{Lease: 8 * time.Millisecond}, false), "renewed lease": locks(Lock{Lease: 12 * time.Millisecond}, true),
	"sessions": sessions, "ids": sequences,
	"election": elections(Election{}), "leased election": elections(Election{Exclusive: true}), "bully": elections(Election{NoTokens: true}),
}

// play runs a workload such as "set" or "eventual set".
func play(t *testing.T, name, bug string, seed int64, o Options) (failure, timeline string) {
	f, kind := newFake(t, seed, bug), strings.TrimPrefix(name, "eventual ")
	workloads[kind](f, o, kind != name).Attach(f)
	return f.run(40), f.log.String()
}

// TestCorrectStores_Slow plays many histories, for which the race detector takes long.
func TestCorrectStores_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	cases := map[string]string{"eventual set": "stale", "eventual list": "stale", "eventual counter": "stale", "eventual bank": "stale"}
	cases["eventual shrinking set"] = "stale"
	for name := range workloads {
		cases[name] = ""
	}
	for name, quirk := range cases {
		for seed := range int64(30) {
			failure, timeline := play(t, name, quirk, seed, patient)
			if failure != "" {
				t.Fatalf("%s, seed %d: %s", name, seed, failure)
			}
			if name != "pop" && !strings.Contains(timeline, ": no contradiction in ") {
				t.Fatalf("%s, seed %d, is not decided:\n%s", name, seed, timeline)
			}
		}
	}
}

// TestPlantedFaults_Slow wants each bug found by the right check, with the operations that show it.
// It plays many histories, for which the race detector takes long.
func TestPlantedFaults_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for _, c := range []struct{ workload, bug, check, report string }{
		{"set", "loses", checkFresh, `#\d+ lacks v\d+.*\n#\d+ add v\d+ at .: ok .*\n#\d+ read at .: \d+ values? \(.*\)$`},
		{"set", "stale", checkFresh, `#\d+ lacks v`},
		{"set", "applies twice", checkOnce, `#\d+ has v\d+ twice\n.*\n.*$`},
		{"set", "garbles", checkWritten, `#\d+ has "V\d+", which no client wrote\n#\d+ read`},
		{"set", "rejects but applies", checkWritten, `which was rejected\n(.*\n)?#\d+ add v\d+ at .: rejected: not the leader`},
		{"eventual set", "loses", checkDurable, `lacks v\d+ and \d+ other values\n#\d+ add`},
		{"eventual set", "c stays behind", checkDurable, `\n#\d+ read at c`},
		{"shrinking set", "keeps", checkFresh, `#\d+ has v\d+, which was removed\n#\d+ add .*\n#\d+ remove v\d+ at .: ok .*\n#\d+ read`},
		{"shrinking set", "loses", checkFresh, `lacks v`},
		{"eventual shrinking set", "keeps", checkDurable, `which was removed`},
		{"list", "loses", checkFresh, `lacks v`},
		{"list", "inserts", checkOrder, `at index \d+, #\d+ has v\d+ and #\d+ has v\d+(\n#.*){4}$`},
		{"list", "backwards", checkRealTime, `has v\d+ before v\d+(\n#.*){3}$`},
		{"eventual list", "c stays behind", checkDurable, `lacks v`},
		{"counter", "loses", checkFresh, `read \d+ after \d+ acknowledged increments?\n#\d+ increment .*\n#\d+ read`},
		{"counter", "stale", checkFresh, `read \d+ after \d+\n#\d+ read .*\n#\d+ read`},
		{"counter", "applies twice", checkWritten, `read \d+ after at most \d+ increments`},
		{"eventual counter", "c stays behind", checkDurable, `acknowledged increments\n.*\n#\d+ read at c`},
		{"convergence", "c stays behind", checkConverged, `a has "v\d+\\n" where c has ""\n#\d+ read at a.*\n#\d+ read at c`},
		{"register", "stale", checkLinear, `no order explains these operations on key.(\n#.*){2,4}$`},
		{"register", "loses", checkLinear, `on key.(\n#.*){2,4}$`},
		{"register", "always swaps", checkLinear, `\n#\d+ swap key. from v\d+ to v\d+`},
		{"register", "rejects but applies", checkLinear, `: rejected: not the leader`},
		{"bank", "torn", checkTotal, `2\d in 5 accounts, not 30 in 5\n(.*\n)*#\d+ transfer`},
		{"bank", "overdraws", checkOverdraft, `account \d has -\d+\n`},
		{"bank", "loses", checkBalance, `account \d has \d+, not between`},
		{"bank", "stale", checkBalance, `account \d has 6, not between`},
		{"eventual bank", "loses", checkBalance, `not between`},
		{"queue", "loses", checkDelivered, `no dequeue has returned v\d+.*\n#\d+ enqueue v\d+ at .: ok .*\n#\d+ dequeue at a: empty`},
		{"queue", "garbles", checkWritten, `which no client wrote`},
		{"fifo", "inserts", checkRealTime, `v\d+ is delivered before v\d+(\n#.*){4}$`},
		{"pop", "loses", checkDelivered, `no dequeue has returned`},
		{"pop", "redelivers", checkOnce, `v\d+ is delivered twice(\n#.*){3}$`},
		{"lock", "forgets the holder", checkExclusive, `v\d+ gets it before v\d+ releases it(\n#\d+ acquire .*){2}$`},
		{"lock", "never releases", checkWrites, `every machine fails\n#\d+ acquire for v\d+ at a: rejected: v\d+ has it`},
		{"lease", "forgets the holder", checkExclusive, `gets it before`},
		{"lease", "repeats a token", checkTokens, `token \d+ is granted twice(\n#.*){2}$`},
		{"lease", "lowers the token", checkTokens, `token \d+ follows \d+(\n#.*){2}$`},
		{"mutex", "denies a release", checkExclusive, `\n#\d+ release for v\d+ at .: rejected`},
		{"renewed lease", "does not renew", checkExclusive, `\n#\d+ renew for v\d+ at .: ok`},
		{"sessions", "ignores writes", checkOwnWrites, `session \d+ reads ".*" after it has written v\d+\n`},
		{"sessions", "ignores reads", checkMonotonic, `session \d+ reads ".*" after it has read v\d+\n`},
		{"sessions", "ignores keys", checkWritten, `which is a value of key\d+(\n#.*){2}$`},
		{"ids", "repeats", checkUnique, `"\d+" is issued twice(\n#.*){2}$`},
		{"ids", "goes back", checkRising, `"\d+" follows "\d+"(\n#.*){2}$`},
		{"election", "splits", checkTerm, `. and . lead in term \d+(\n#.*){2}$`},
		{"election", "never elects", checkElected, `every machine fails(\n#\d+ ask at .: does not lead .*){3}$`},
		{"leased election", "lingers", checkLeader, `. leads in term \d+ after . in term \d+(\n#.*){2}$`},
		{"bully", "lingers", checkLeader, `. leads while . does(\n#.*){3}$`},
	} {
		found, other := 0, ""
		for seed := range int64(20) {
			failure, _ := play(t, c.workload, c.bug, seed, patient)
			if strings.HasPrefix(failure, c.check+": ") && regexp.MustCompile(c.report).MatchString(failure) {
				found++
			} else if failure != "" {
				other = failure
			}
		}
		if found < 3 {
			t.Errorf("%s that %s: %d of 20 seeds give %q and %#q; another gives\n%s", c.workload, c.bug, found, c.check, c.report, other)
		}
	}
}

// TestGrace has a store that is briefly unavailable when the final checks begin, and a cluster
// that calls each only once.
func TestGrace(t *testing.T) {
	f := newFake(t, 1, "")
	Convergence{Options: patient, Read: func(string) (string, error) {
		if f.now < time.Second {
			return "", errors.New("no leader")
		}
		return "same", nil
	}}.Attach(f)
	if failure := f.run(0); failure != "" {
		t.Error(failure)
	}
}

func TestUnreachableServerFails(t *testing.T) {
	for name := range workloads {
		if failure, _ := play(t, name, "unreachable", 1, patient); !strings.Contains(failure, "indeterminate: connection refused") {
			t.Errorf("%s: failure %q", name, failure)
		}
	}
}

func TestNotDecided(t *testing.T) {
	for _, c := range []struct {
		workload string
		budget   int
		why      string
	}{
		{"set", 50, "the budget of 50 is spent after"},
		{"list", 50, "the budget of 50 is spent after"},
		{"bank", 50, "the budget of 50 is spent after"},
		{"fifo", 50, "the budget of 50 is spent after"},
		{"pop", 0, "indeterminate dequeues may have taken as many"},
	} {
		o := patient
		o.Budget = c.budget
		failure, timeline := play(t, c.workload, "", 1, o)
		if failure != "" || !regexp.MustCompile(`: not decided: .*`+c.why+`.*\n$`).MatchString(timeline) {
			t.Errorf("%s: failure %q, timeline\n%s", c.workload, failure, timeline)
		}
		o.MustDecide = true
		if failure, _ := play(t, c.workload, "", 1, o); !strings.HasPrefix(failure, checkDecided) || !strings.Contains(failure, c.why) {
			t.Errorf("%s that must decide: failure %q", c.workload, failure)
		}
	}
}

func TestSessionsThatReadNothing(t *testing.T) {
	f := newFake(t, 1, "")
	s := sessions(f, patient, false).(Sessions)
	s.ReadYourWrites, s.Read = false, func(_, _ string) (string, error) { return "", nil }
	if s.Attach(f); f.run(10) != "" || !strings.Contains(f.log.String(), "not decided: no read has returned a value") {
		t.Errorf("failure %q, timeline\n%s", f.failure, &f.log)
	}
}

// TestFinalReadsNeedNoBudget loses writes after the budget is spent.
func TestFinalReadsNeedNoBudget(t *testing.T) {
	o := patient
	o.Budget = 1
	if failure, _ := play(t, "set", "loses", 1, o); !strings.Contains(failure, " lacks v") {
		t.Errorf("failure %q", failure)
	}
}

// TestLateDequeue has a Dequeue that receives the only value after its timeout.
func TestLateDequeue(t *testing.T) {
	f := newFake(t, 1, "")
	q := &queue{ledger: newLedger(newDriver(f, "Queue", patient))}
	q.writer("enqueue", func(_, _ string) error { return nil })(route{q.checker, "a"})
	entered, values := make(chan struct{}), make(chan string)
	q.Timeout, q.Dequeue = time.Millisecond, func(string) (string, error) {
		close(entered)
		return <-values, nil
	}
	o, received := q.dequeue(route{q.checker, "a"})
	if <-entered; received || !strings.Contains(o.String(), "indeterminate: no answer within 1ms") || !q.holders[0].running {
		t.Fatalf("%v, received: %v", o, received)
	}
	q.returned(q.holders[0], "v1", nil) // as its goroutine will
	q.Timeout, q.Dequeue = time.Hour, func(string) (string, error) { return "", nil }
	if err := q.drain(); err != nil {
		t.Error(err)
	}
}

// TestHungDequeue has a first Dequeue that never returns. It explains the loss of one value, and no more.
func TestHungDequeue(t *testing.T) {
	for _, c := range []struct{ delivered, failure, doubt string }{
		{"v1 v2 v3", "", ""},
		{"v2 v3", "", "no dequeue has returned v1, but 1 indeterminate dequeue may have taken as many"},
		{"v3", "no dequeue has returned v1 and 1 other value\n(.*\n)*#4 dequeue at a: indeterminate: no answer", ""},
		{"v2 v1 v3", "", "v2 is delivered before v1, but an indeterminate dequeue may have delayed that"},
		{"v3 v2 v1", "v3 is delivered before v.\n", ""},
	} {
		f, hung := newFake(t, 1, ""), make(chan struct{})
		q := &queue{ledger: newLedger(newDriver(f, "Queue", patient))}
		q.declare(checkDelivered, checkRealTime)
		at, values := route{q.checker, "a"}, strings.Fields(c.delivered)
		for range 3 {
			q.writer("enqueue", func(_, _ string) error { return nil })(at)
		}
		q.FIFO, q.Timeout, q.Dequeue = true, time.Millisecond, func(string) (string, error) {
			close(hung)
			select {}
		}
		q.dequeue(at)
		<-hung
		q.Timeout, q.Dequeue = time.Hour, func(string) (value string, err error) {
			if len(values) > 0 {
				value, values = values[0], values[1:]
			}
			return value, nil
		}
		q.violated(checkDelivered, q.drain())
		q.violated(checkRealTime, q.settleOrder())
		if (f.failure == "") != (c.failure == "") || !regexp.MustCompile(c.failure).MatchString(f.failure) {
			t.Errorf("%s: failure %q, want %#q", c.delivered, f.failure, c.failure)
		}
		if c.failure == "" && ((q.undecided == "") != (c.doubt == "") || !strings.HasPrefix(q.undecided, c.doubt)) {
			t.Errorf("%s: not decided: %q, want %q", c.delivered, q.undecided, c.doubt)
		}
	}
}

// TestSnapshotBeforeOpen has a bank whose reads lack the accounts until some time.
func TestSnapshotBeforeOpen(t *testing.T) {
	for until, want := range map[time.Duration]string{time.Second: "^$", time.Hour: "lacks accounts that were opened"} {
		f := newFake(t, 1, "")
		b, until := accounts(f, patient, true).(Bank), until
		read := b.Read
		b.Read = func(machine string) ([]int, error) {
			if f.now < until {
				return nil, nil
			}
			return read(machine)
		}
		b.Attach(f)
		if failure := f.run(10); !regexp.MustCompile(want).MatchString(failure) {
			t.Errorf("until %v: failure %q, want %#q", until, failure, want)
		}
	}
}

// A machine that does not listen is no witness, although a refused connection is a rejection.
func TestRefusedFinalRead(t *testing.T) {
	f := newFake(t, 1, "")
	Convergence{Options: patient, Read: func(machine string) (string, error) {
		if machine == "c" {
			return "", Rejected(fmt.Errorf("dial: %w", syscall.ECONNREFUSED))
		}
		return "state", nil
	}}.Attach(f)
	if failure := f.run(0); !strings.Contains(failure, "c does not answer") {
		t.Errorf("failure %q, want that c does not answer", failure)
	}
}

// TestWitness has machines without data, which reject the final read.
func TestWitness(t *testing.T) {
	for witnesses, want := range map[string]string{"a": "^$", "b": "^$", "abc": "every machine rejects the read"} {
		f, witnesses := newFake(t, 1, ""), witnesses
		Convergence{Options: patient, Read: func(machine string) (string, error) {
			if strings.Contains(witnesses, machine) {
				return "", ErrRejected
			}
			return "state", nil
		}}.Attach(f)
		if failure := f.run(0); !regexp.MustCompile(want).MatchString(failure) {
			t.Errorf("witnesses %s: failure %q, want %#q", witnesses, failure, want)
		}
	}
}

// TestRejectedRemove has a set that loses a value whose removal it rejects.
func TestRejectedRemove(t *testing.T) {
	f := newFake(t, 1, "")
	s := &logStore{fake: f}
	Set{Add: s.add, Read: s.read, Options: patient, Remove: func(_, _ string) error {
		s.values = nil
		return ErrRejected
	}}.Attach(f)
	if failure := f.run(40); !strings.Contains(failure, " lacks v") {
		t.Errorf("failure %q", failure)
	}
}

func TestNoReaders(t *testing.T) {
	o := patient
	o.NoReaders = true
	failure, timeline := play(t, "set", "", 1, o)
	if reads := strings.Count(timeline, " read at "); failure != "" || reads != 6 {
		t.Errorf("failure %q; %d reads, want one for each machine before and after the last write", failure, reads)
	}
}

// TestFullQueue has a bounded queue that is full when the faults are over.
func TestFullQueue(t *testing.T) {
	f, o, slot := newFake(t, 1, ""), patient, ""
	o.NoReaders = true
	Queue{
		Enqueue: func(_, value string) error {
			if slot != "" {
				return Rejected(errors.New("full"))
			}
			slot = value
			return nil
		},
		Dequeue: func(string) (value string, err error) {
			value, slot = slot, ""
			return value, nil
		},
		Options: o,
	}.Attach(f)
	if failure := f.run(3); failure != "" {
		t.Error(failure)
	}
}

func TestRejected(t *testing.T) {
	if err := fmt.Errorf("put: %w", Rejected(io.EOF)); !errors.Is(err, ErrRejected) || !errors.Is(err, io.EOF) || Rejected(nil) != nil {
		t.Errorf("%v does not match both errors, or nil is rejected", err)
	}
}

func TestMistakes(t *testing.T) {
	for want, w := range map[string]attacher{
		"workload.Set: a function is missing (set Add and Read)": Set{},
		"workload.List: an option is negative":                   List{Options: Options{Writers: -1}},
		"workload.Set: both Readers and NoReaders are set":       Set{Options: Options{Readers: 1, NoReaders: true}},
		"workload.Set: OnlySteps is set, but the cluster has no": Set{Options: Options{OnlySteps: true}},
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.HasPrefix(got, want) {
					t.Errorf("panic %q, want %q", got, want)
				}
			}()
			w.Attach(newFake(t, 1, ""))
		}()
	}
}
