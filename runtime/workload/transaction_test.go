//go:build go1.27

package workload

import (
	"errors"
	"fmt"
	"math/rand"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A witness is a fake that keeps the names of all violations, and the first cycle.
type witness struct {
	*fake
	known string // a check whose violations do not end the run
	names []string
	cycle *wire.Cycle
}

func (w *witness) Violated(name, format string, args ...any) {
	if w.names = append(w.names, name); name == w.known {
		return
	}
	var c player.Cyclic
	if err, ok := args[0].(error); ok && w.failure == "" && errors.As(err, &c) {
		w.cycle = c.Cycle()
	}
	w.fake.Violated(name, format, args...)
}

// playTransactions runs a workload on a store of some level.
func playTransactions(f *fake, s Transactions, store Level, known string) *witness {
	w := &witness{fake: f, known: known}
	s.Transact, s.Options.Timeout, s.Options.Writers = newVersionedStore(f, store).transact, patient.Timeout, 4
	s.Attach(w)
	f.run(30)
	return w
}

// TestStoresPassTheirLevel_Slow plays many histories, for which the race detector takes long.
func TestStoresPassTheirLevel_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for level := ReadCommitted; level <= StrictSerializable; level++ {
		for seed := range int64(40) {
			s := Transactions{Level: level, Registers: seed%2 == 0, Keys: int(seed % 5), Options: Options{NoReaders: seed%7 == 0}}
			w := playTransactions(newFake(t, seed, ""), s, level, "")
			if w.failure != "" || !strings.Contains(w.log.String(), "Transactions: no contradiction in ") {
				t.Fatalf("%v, seed %d: %s\n%s", level, seed, w.failure, &w.log)
			}
		}
	}
}

func TestStoresFailTheNextLevel(t *testing.T) {
	for _, c := range []struct {
		store, promised Level
		anomalies       string
	}{
		{ReadCommitted, SnapshotIsolation, "G-single|G-nonadjacent|lost update|internal"},
		{SnapshotIsolation, StrongSnapshotIsolation, "G-single-realtime"},
		{SnapshotIsolation, Serializable, "G2-item"},
		{StrongSnapshotIsolation, Serializable, "G2-item"},
		{Serializable, StrictSerializable, "G-single-realtime"},
	} {
		want := regexp.MustCompile(fmt.Sprintf(`^there is no (%s) anomaly: .* \(level: %v\)\n`, c.anomalies, c.promised))
		for _, registers := range []bool{false, true} {
			found := 0
			for seed := range int64(20) {
				w := playTransactions(newFake(t, seed, ""), Transactions{Level: c.promised, Registers: registers}, c.store, "")
				if w.failure == "" {
					continue
				}
				if found++; !want.MatchString(w.failure) {
					t.Fatalf("%v as %v, seed %d: %s", c.store, c.promised, seed, w.failure)
				}
				if !strings.Contains(w.failure, "internal") {
					checkCycle(t, w)
				}
			}
			if found < 3 {
				t.Errorf("%v as %v, registers: %v: %d of 20 seeds fail", c.store, c.promised, registers, found)
			}
		}
	}
}

// checkCycle wants the text of a failure to have the edges and the transactions of its record.
func checkCycle(t *testing.T, w *witness) {
	t.Helper()
	if w.cycle == nil || len(w.cycle.Transactions) < 2 || !strings.HasPrefix(w.failure, "there is no "+w.cycle.Anomaly+" anomaly") {
		t.Fatalf("%s\nhas the cycle %+v", w.failure, w.cycle)
	}
	for i, txn := range w.cycle.Transactions {
		next := w.cycle.Transactions[(i+1)%len(w.cycle.Transactions)]
		var ops []string
		for _, o := range txn.Ops {
			ops = append(ops, strings.Split(o.Text, " = ")[0])
		}
		edge := fmt.Sprintf("\n#%d -%s-> #%d: %s\n", txn.Number, txn.Next.Kind, next.Number, txn.Next.Why)
		if title := " (" + strings.Join(ops, ", ") + ") at " + txn.Machine; !strings.Contains(w.failure, edge) || !strings.Contains(w.failure, title) {
			t.Fatalf("%s\nlacks %q or %q", w.failure, edge, title)
		}
	}
}

func TestFaultyStores(t *testing.T) {
	for _, c := range []struct {
		bug       string
		level     Level
		registers bool
		report    string
		fate      wire.Fate
	}{
		{"reads uncommitted", ReadCommitted, false, `no (G1.|incompatible order|internal) anomaly`, ""},
		{"reads uncommitted", ReadCommitted, true, `no (G1.|internal) anomaly`, ""},
		{"rejects but applies", Serializable, false, `no G1a anomaly: (.*\n)+#.*: rejected: not the leader`, wire.Unexpected},
		{"rejects but applies", Serializable, true, `no G1a anomaly`, wire.Unexpected},
		{"applies twice", ReadCommitted, false, `no duplicate element anomaly`, wire.Duplicated},
		{"garbles", ReadCommitted, false, `no garbage read anomaly: #\d+ read "\\n\d+" from list`, ""},
		{"garbles", ReadCommitted, true, `no garbage read anomaly: #\d+ read "\\n\d+" from reg`, ""},
		{"loses", ReadCommitted, false, checkDurable + `: #\d+ lacks v\d+.*\n#.*append.*\n#\d+ read-only`, wire.Lost},
		{"loses", ReadCommitted, true, checkDurable + `: #\d+ lacks v`, wire.Lost},
		{"loses", StrictSerializable, false, `no G-single-realtime anomaly`, wire.Lost},
		{"loses", StrictSerializable, true, `no G-single-realtime anomaly`, wire.Lost},
		{"c stays behind", Serializable, false, checkDurable + `: (.*\n)+#\d+ read-only .* at c`, wire.Lost},
		{"c stays behind", Serializable, true, checkDurable + `: (.*\n)+#\d+ read-only .* at c`, wire.Lost},
		{"unreachable", Serializable, false, checkWrites, ""},
	} {
		found, other := 0, ""
		for seed := range int64(10) {
			w := playTransactions(newFake(t, seed, c.bug), Transactions{Level: c.level, Registers: c.registers}, c.level, "")
			if regexp.MustCompile(c.report).MatchString(w.failure) && (c.fate == "" || w.follows(c.fate)) {
				found++
			} else if w.failure != "" {
				other = w.failure
			}
		}
		if found < 3 {
			t.Errorf("%+v: found with %d of 10 seeds; another gives\n%s", c, found, other)
		}
	}
}

// follows reports whether the evidence of the failure has a value with a fate that its text has too.
func (w *witness) follows(fate wire.Fate) bool {
	for _, v := range w.values {
		if v.Fate == fate && wordsOf(v.Write)[v.Text] && wordsOf(w.failure)[v.Text] {
			return true
		}
	}
	return false
}

func TestAnomalyNeedsNoHealthyEnd(t *testing.T) {
	f := newFake(t, 1, "")
	Transactions{Level: Serializable, Options: patient, Transact: newVersionedStore(f, ReadCommitted).transact}.Attach(f)
	if f.checks = nil; !strings.Contains(f.run(40), " anomaly: ") {
		t.Errorf("without final checks: %q", f.failure)
	}
}

// A known anomaly is passed over, and hides none of another kind.
func TestKnownAnomaly(t *testing.T) {
	const skew = "there is no G2-item anomaly"
	w := playTransactions(newFake(t, 1, ""), Transactions{Level: StrictSerializable}, StrongSnapshotIsolation, skew)
	for _, name := range w.names {
		if !strings.HasPrefix(name, "there is no G2-item") {
			t.Errorf("a store with only write skew: %s", name)
		}
	}
	w = playTransactions(newFake(t, 1, ""), Transactions{Level: Serializable}, SnapshotIsolation, skew)
	if len(w.names) < 2 || w.failure != "" || !strings.Contains(w.log.String(), "no contradiction") {
		t.Errorf("violations %q, failure %q", w.names, w.failure)
	}
	w = playTransactions(newFake(t, 1, ""), Transactions{Level: Serializable}, ReadCommitted, "there is no internal anomaly")
	if w.failure == "" {
		t.Errorf("only %q", w.names)
	}
	w = playTransactions(newFake(t, 1, ""), Transactions{Level: Serializable, Options: Options{Budget: 1}}, SnapshotIsolation, skew)
	if len(w.names) != 1 || !strings.Contains(w.log.String(), "not decided: the budget of 1 is spent") {
		t.Errorf("without a budget: %q", w.names)
	}
}

func TestShapesOfTransactions(t *testing.T) {
	f, longest := newFake(t, 1, ""), 0
	store := newVersionedStore(f, StrictSerializable)
	Transactions{Level: StrictSerializable, Options: patient, Transact: func(machine string, ops []*MicroOp) error {
		err := store.transact(machine, ops)
		for _, o := range ops {
			if n := len(strings.Fields(o.Value)); n > longest {
				longest = n
			}
		}
		return err
	}}.Attach(f)
	if f.run(200); longest < mostWrites/2 || longest > mostWrites+2*mostMicroOps {
		t.Errorf("the longest list has %d values", longest)
	}
	for _, want := range []string{`read-only \([^,]*\)`, `write-only \(([^,]*,){3}[^,]*\)`, `read-write `, `append v\d+ to list20\b`} {
		if !regexp.MustCompile(`(?m)^#.*` + want).MatchString(f.log.String()) {
			t.Errorf("no transaction matches %#q", want)
		}
	}
}

func TestLateTransaction(t *testing.T) {
	f, late, done := newFake(t, 1, ""), make(chan struct{}), make(chan struct{})
	r := &transactor{driver: newDriver(f, "Transactions", Options{Timeout: time.Millisecond}), byName: map[string]*object{}}
	r.Level, r.Transact = Serializable, func(_ string, ops []*MicroOp) error {
		defer close(done)
		<-late
		ops[0].Value, ops[1].Value = "v9", "v8"
		return nil
	}
	k := r.newObject()
	r.run(route{r.checker, "a"}, []intent{{k, false}, {k, true}})
	before := fmt.Sprint(r.history)
	close(late)
	if <-done; fmt.Sprint(r.history) != before || !strings.Contains(f.log.String(), "indeterminate: no answer") {
		t.Errorf("the history %s has become %v\n%s", before, r.history, &f.log)
	}
}

func TestMistakesWithTransactions(t *testing.T) {
	each := func(change func(ops []*MicroOp, i int)) Transactions {
		return Transactions{Level: ReadCommitted, Options: patient, Transact: func(_ string, ops []*MicroOp) error {
			for i := range ops {
				change(ops, i)
			}
			return nil
		}}
	}
	idle := each(func([]*MicroOp, int) {})
	for _, c := range []struct {
		s    Transactions
		want string
	}{
		{Transactions{Level: Serializable}, "a function is missing"},
		{Transactions{Transact: idle.Transact}, "Level is missing or unknown (write what the system promises: workload.ReadCommitted, "},
		{Transactions{Transact: idle.Transact, Level: StrictSerializable + 1}, "Level is missing or unknown"},
		{Transactions{Transact: idle.Transact, Level: Serializable, Keys: -1}, "Keys is negative"},
		{idle, `Transact has not set the Value of the read ops[0] (set it to "" if the key was never written): #1 read-only (read list0, `},
		{each(func(ops []*MicroOp, i int) { ops[i].Value = "" }), "Transact has changed ops[0]"},
		{each(func(ops []*MicroOp, i int) { ops[i].Key = "" }), "Transact has changed ops[0]"},
		{each(func(ops []*MicroOp, i int) { ops[i] = nil }), "Transact has changed ops[0]"},
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.HasPrefix(got, "workload.Transactions: "+c.want) {
					t.Errorf("panic %q, want %q", got, c.want)
				}
			}()
			f := newFake(t, 1, "")
			c.s.Attach(f)
			f.run(0)
		}()
	}
}

// Seed makes the random choices of an example repeat.
func Seed(seed int64) { intn = rand.New(rand.NewSource(seed)).Intn }

func TestListSeparators(t *testing.T) {
	for text, want := range map[string]string{
		"v1 v2": "[v1 v2]", ";v1;v2": "[v1 v2]", "v1|v2": "[v1 v2]", `["v1", "v2"]`: "[v1 v2]", "[]": "[]",
		"v1\x00v2": `["v1\x00v2"]`,
	} {
		if got := fmt.Sprint(new(transactor).parseOps([]MicroOp{{OpRead, "list0", text}})[0].List); got != want {
			t.Errorf("%q is read as %s, want %s", text, got, want)
		}
	}
}
