//go:build go1.27

package calls

import (
	"context"
	"errors"
	"fmt"
	"net"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// A fixture is a session with a fake client.
type fixture struct {
	*session
	*testing.T
	journal  *journal
	refusals int // how many more times Connect fails
	left     []string
}

// newFixture completes a Client, whose Connect makes a store unless it has one.
func newFixture(t *testing.T, w Client, source ...func() Source) *fixture {
	t.Helper()
	f := &fixture{T: t, journal: new(journal)}
	cat, err := f.describe(w, source...)
	if err != nil {
		t.Fatal(err)
	}
	f.session = newSession(cat, new(spec.Spec), nil)
	f.mayLeave = func(machine string) { f.left = append(f.left, machine) }
	return f
}

func (f *fixture) describe(w Client, source ...func() Source) (*catalog, error) {
	if w.Connect == nil {
		w.Connect = f.connect
	}
	if w.Timeout == 0 {
		w.Timeout = time.Hour // nothing waits for it
	}
	sources = source
	defer func() { sources = nil }()
	return newCatalog(w, []string{"a", "b"})
}

func (f *fixture) connect(machine string) (*store, error) {
	if f.refusals > 0 {
		f.refusals--
		return nil, errors.New("connection refused")
	}
	f.journal.note("connect %s", machine)
	s := &server{journal: f.journal}
	return &store{s, s, &admin{f.journal}, f.journal}, nil
}

func (f *fixture) op(name string) *op {
	f.Helper()
	for _, m := range f.ops {
		if m.name == name {
			return m
		}
	}
	f.Fatalf("no operation %s", name)
	return nil
}

func (f *fixture) arg(m *op, name string) cluster.Arg {
	f.Helper()
	for _, a := range m.args {
		if a.Name == name {
			return a
		}
	}
	f.Fatalf("%s has no argument %s", m.name, name)
	return cluster.Arg{}
}

// play makes calls such as "Put key=k on=b". Each is followed by what the fake gets, or by the error.
func (f *fixture) play(lines ...string) {
	f.Helper()
	for i := 0; i < len(lines); i += 2 {
		words := strings.Fields(lines[i])
		m, given := f.op(words[0]), map[string]string{"on": "a"}
		for _, word := range words[1:] {
			pair := strings.SplitN(word, "=", 2)
			if given[pair[0]] = pair[1]; pair[0] == "on" {
				continue
			}
			if a := f.arg(m, pair[0]); !slices.Contains(a.Values, pair[1]) && (a.Check == nil || a.Check(pair[1]) != nil) {
				f.Fatalf("%s: %s is refused", lines[i], word)
			}
		}
		if err := f.do(m, given["on"], func(name string) (string, bool) { text, ok := given[name]; return text, ok }); err != nil {
			f.journal.note("%v", err)
		}
		if got := f.journal.flush(); got != lines[i+1] {
			f.Errorf("%s: got %q, want %q", lines[i], got, lines[i+1])
		}
	}
}

func (f *fixture) wantOps(want string) {
	f.Helper()
	var got []string
	for _, m := range f.ops {
		got = append(got, strings.TrimSuffix(m.name+"<"+m.needs, "<"))
	}
	if !reflect.DeepEqual(got, strings.Fields(want)) {
		f.Errorf("the operations and their needs are\n%s\nwant\n%s", strings.Join(got, " "), want)
	}
}

// wantArgs compares the arguments of an operation, but for its deadline. Optional ones have a question mark.
func (f *fixture) wantArgs(name, want string) {
	f.Helper()
	var got []string
	for _, a := range f.op(name).args {
		if a.Name != "ctx" {
			got = append(got, a.Name+map[bool]string{true: "?"}[a.Optional])
		}
	}
	if !reflect.DeepEqual(got, strings.Fields(want)) {
		f.Errorf("the arguments of %s are\n%s\nwant\n%s", name, strings.Join(got, " "), want)
	}
}

func TestOperations(t *testing.T) {
	f := newFixture(t, Client{}, storeSource)
	f.wantOps(`Close Compact Configure CreateQueue DeleteQueue<Queue Grant Put Revoke<LeaseID Txn.Commit KV.Close Lease.Close
		Admin.DeleteStatus Admin.Fail Admin.Hang Admin.MemberRemove Admin.Panic Admin.Status Admin.Upload
		queue.All<queue queue.Broken<queue queue.Close<queue queue.Consume<queue queue.Fetch<queue queue.Link<queue
		queue.Name<queue queue.Purge<queue Msg.Ack<Msg`)
	f.wantArgs("Put", "key value WithLease? WithPrefix?")
	f.wantArgs("Configure", `cfg.Name cfg.Replicas cfg.Codec? cfg.MaxAge? cfg.Start? cfg.Ratio? cfg.Small? cfg.Tags?
		cfg.Labels.key? cfg.Labels.value? cfg.Mirror.Name? cfg.Mirror.Sync?
		cfg.Sources.Name? cfg.Sources.Sync? cfg.Sources.2.Name? cfg.Sources.2.Sync? cfg.Checksum? cfg.Any?`)
	for name, want := range map[string]string{"cfg.Replicas": "2 1", "cfg.Codec": "Snappy Zstd", "cfg.Small": "1 2 10 -1", "cfg.Mirror.Sync": "true"} {
		if got := strings.Join(f.arg(f.op("Configure"), name).Values, " "); got != want {
			t.Errorf("%s draws %s, want %s", name, got, want)
		}
	}
	if f.probes[0].name != "Admin.Status" {
		t.Errorf("the probe is %s", f.probes[0].name)
	}
	if getter, write := f.op("queue.Name").weight, f.op("Put").weight; getter*10 > write {
		t.Errorf("a getter has the weight %v, and a write %v", getter, write)
	}
}

// TestDrawnValues: whatever the search draws is a value of its type.
func TestDrawnValues(t *testing.T) {
	for _, m := range newFixture(t, Client{}, storeSource).ops {
		for _, a := range m.args {
			for _, text := range a.Values {
				if a.Check != nil && a.Check(text) != nil {
					t.Errorf("%s %s=%s: %v", m.name, a.Name, text, a.Check(text))
				}
			}
		}
	}
}

func TestArguments(t *testing.T) {
	newFixture(t, Client{}, storeSource).play(
		"Configure", "connect a; n0 2",
		"Configure cfg.Codec=Zstd cfg.MaxAge=90s cfg.Ratio=0.25 cfg.Small=-0x10", "n0 2 2 1m30s 0.25 -16",
		"Configure cfg.Start=2030-01-31T00:00:00Z cfg.Codec=7", "n0 2 7 2030-01-31 00:00:00 +0000 UTC",
		`Configure cfg.Tags=x,"y,z" cfg.Labels.value=5 cfg.Checksum=ab cfg.Any=3`, "n0 2 [x y,z] map[n0:5] [97 98] 3",
		"Configure cfg.Mirror.Sync=true cfg.Sources.2.Name=n1", "n0 2 &{n0 true} [{n0 false} {n1 false}]",
		"Put key=@home value=ab*3 WithPrefix=true", "put @home ababab prefix",
		"Admin.Upload r=xy*2", "upload xyxy",
	)
}

func TestRefusedArguments(t *testing.T) {
	f := newFixture(t, Client{}, storeSource)
	for _, c := range [][3]string{
		{"cfg.Small", "300", "not a value of int8"},
		{"cfg.Codec", "Snapy", "did you mean Snappy?"},
		{"cfg.MaxAge", "5", "not a duration"},
		{"cfg.Replicas", "@NodeID", "no method returns a NodeID"},
		{"cfg.Replicas", "@revision~x", "not a reference"},
		{"cfg.Name", "ab*9999999999", "more than"},
		{"cfg.Start", "noon", "cannot parse"},
		{"cfg.Tags", `"x`, "quote"},
	} {
		if err := f.arg(f.op("Configure"), c[0]).Check(c[1]); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s=%s: %v, want %q", c[0], c[1], err, c[2])
		}
	}
}

func TestIdentifiers(t *testing.T) {
	newFixture(t, Client{}, storeSource).play(
		"Revoke", "connect a; revoke 0",
		"Grant", "", "Grant", "",
		"Revoke", "revoke 702",
		"Put WithLease=@LeaseID~1", "put n0 v0 lease 701",
		"Put WithLease=@LeaseID~2", "put n0 v0 lease 702",
		"Compact", "compact 20",
		"Compact rev=@revision~1", "compact 10",
		"Compact rev=@revision-1", "compact 19",
	)
}

func TestBuilder(t *testing.T) {
	newFixture(t, Client{}, storeSource).play(
		"Txn.Commit", "connect a; txn",
		"Txn.Commit Else.OpGet=k If=j Then.OpGet=n1 Then.OpPut.opts=WithPrefix", "txn if j then [{put n0 v0 prefix} {get n1}] else [{get k}]",
	)
}

func TestHandles(t *testing.T) {
	newFixture(t, Client{}, storeSource).play(
		"CreateQueue name=n0", "connect a",
		"CreateQueue name=n1", "",
		"CreateQueue name=far on=b", "connect b",
		"queue.Purge", "purge n1",
		"queue.Purge on=b", "purge far",
		"queue.Purge queue=previous", "purge n0",
		"queue.Purge queue=n0 on=b", "purge n0",
		"queue.Link to=far", "link n1 far",
		"queue.Fetch", "", "Msg.Ack", "ack batch",
		"queue.All", "", "Msg.Ack", "ack iterator",
		"queue.Consume queue=n0", "", "Msg.Ack", "ack callback",
		"Msg.Ack msg=n1", "ack iterator",
		"Msg.Ack msg=first", "ack batch",
		"queue.Broken", "no page",
		"queue.Close", "", "queue.Purge", "purge n0",
		"Close", "close", "queue.Purge", "purge far",
	)
}

func TestConnections(t *testing.T) {
	f := newFixture(t, Client{}, storeSource)
	f.refusals = 1
	f.play(
		"Admin.Status", "connecting: connection refused",
		"Admin.Panic", "connect a; the client panics: odd",
		"Admin.Fail message=store_EOF", "store_EOF",
		"Lease.Close", "",
		"Admin.Fail message=EOF", "connect a; EOF",
		"Admin.Status", "connect a",
	)
	for range maxErrors {
		f.play("Admin.Fail", "n0")
	}
	f.play("Admin.Status", "connect a")
}

func TestCallsThatDoNotReturn(t *testing.T) {
	f := newFixture(t, Client{}, storeSource)
	f.play("Admin.Status", "connect a")
	f.timeout = time.Millisecond
	f.play("Admin.Hang", "the call does not return", "queue.Purge", "no call has returned such a queue")
	f.timeout = time.Hour
	f.play("Admin.Status", "connect a")
}

func TestLacksAnswer(t *testing.T) {
	const began, ms = time.Second, time.Millisecond
	closed := errors.New("the ticket is closed: timeout")
	for _, c := range []struct {
		name string
		err  error
		traffic
		want bool
	}{
		{"the server's error", closed, traffic{began + 2*ms, began + ms, began + 2*ms}, false},
		{"the client has slept since", closed, traffic{began + 900*ms, began + ms, began + 2*ms}, false},
		{"the client's own error", closed, traffic{began + 900*ms, 0, 0}, false},
		{"a deadline of the server", context.DeadlineExceeded, traffic{began + 2*ms, began + ms, began + 2*ms}, false},
		{"no reply", errors.New("sorry"), traffic{began + 2*ms, began + ms, began - ms}, true},
		{"only a greeting", errors.New("sorry"), traffic{began + 900*ms, began + 3*ms, began + 2*ms}, true},
		{"the client's deadline", context.DeadlineExceeded, traffic{began + 900*ms, began + ms, began + 2*ms}, true},
		{"a reset", &net.OpError{Err: closed}, traffic{began + 2*ms, began + ms, began + 2*ms}, true},
	} {
		if got := lacksAnswer(c.err, began, c.traffic); got != c.want {
			t.Errorf("%s: lacks an answer: %v", c.name, got)
		}
	}
}

func TestOnlyTheHarnessLetsServersLeave(t *testing.T) {
	for want, w := range map[int]Client{0: {}, 2: {Membership: []string{"Member*"}}} {
		f := newFixture(t, w, storeSource)
		if f.play("Admin.MemberRemove", "connect a"); len(f.left) != want || (f.cluster.Hint == "") != (want > 0) {
			t.Errorf("with %q, %v may leave, and the hint is %q", w.Membership, f.left, f.cluster.Hint)
		}
	}
}

func TestEveryServerAnswers(t *testing.T) {
	f := newFixture(t, Client{Probe: "Fail", Values: map[string][]string{"message": {"request timed out"}}}, storeSource)
	if err := f.everyServerAnswers(); err != nil {
		t.Errorf("an error is no answer: %v", err)
	}
	f = newFixture(t, Client{Connect: func(string) (KV, error) { return nil, errors.New("no certificate") }})
	if err := f.everyServerAnswers(); fmt.Sprint(err) != "a: connecting: no certificate" {
		t.Errorf("a client that never connects: %v", err)
	}
}

func TestWithoutSource(t *testing.T) {
	f := newFixture(t, Client{Funcs: map[string]any{"WithLease": withLease, "Get key": opGet}})
	f.wantArgs("Put", "arg2 data WithLease?")
	f.play(
		"Grant", "connect a",
		"Put WithLease=@LeaseID", "put n0 v0 lease 701",
		"Revoke", "revoke 701",
		"Configure config.Codec=2", "n0 2 2",
		"Txn.Commit Else.Get=k If=j", "txn if j else [{get k}]",
	)
}

func TestPatterns(t *testing.T) {
	f := newFixture(t, Client{
		Skip:    []string{"Admin *Queue ctx", "Lease", "Put.WithPrefix", "Config.S* Labels Any Checksum Ratio", "Txn.Else"},
		Require: []string{"MaxAge"},
		Values:  map[string][]string{"Name key": {"x"}, "Config.Name": {"y"}, "Mirror": {`{"Name":"m"}`}},
	}, storeSource)
	f.wantOps("Close Compact Configure Put Txn.Commit KV.Close")
	if f.wantArgs("Put", "key value WithLease?"); f.op("Put").deadline >= 0 {
		t.Error("Put has an argument for its deadline")
	}
	f.wantArgs("Configure", "cfg.Name cfg.Replicas cfg.Codec? cfg.MaxAge cfg.Tags? cfg.Mirror?")
	f.wantArgs("Txn.Commit", "If? Then.OpPut.key? Then.OpPut.value? Then.OpPut.opts? Then.OpGet?")
	f.play("Put", "connect a; put x v0", `Configure cfg.Mirror={"Sync":true}`, "y 2 1s &{ true}")
}

func TestMistakes(t *testing.T) {
	for want, w := range map[string]Client{
		"the type of Connect is func() *calls.store (":                           {Connect: func() *store { return nil }},
		"the type of Connect is string (":                                        {Connect: "a"},
		"calls.store has no method to call (":                                    {Connect: func(string) store { return store{} }, Skip: []string{"*"}},
		`Skip: "Admin.Hung" matches nothing (did you mean Admin.Hang? `:          {Skip: []string{"Admin.Hung"}},
		`Values: "valeu" matches nothing (did you mean value? `:                  {Values: map[string][]string{"valeu": {"k"}}},
		`Require: "Purge" matches nothing`:                                       {Require: []string{"Purge"}},
		`Probe: "Ping" matches nothing`:                                          {Probe: "Ping"},
		`Probe: "value" matches nothing (name a`:                                 {Probe: "value"},
		`Skip: malformed pattern "a..b"`:                                         {Skip: []string{"a..b"}},
		"Skip has an empty pattern":                                              {Skip: []string{" "}},
		`the Values of "key" are none`:                                           {Values: map[string][]string{"key": nil}},
		`the value "soon" of "ttl" does not fit Grant.ttl: not a value of int64`: {Values: map[string][]string{"ttl": {"soon"}}},
		`the type of Funcs["F"] is func() (`:                                     {Funcs: map[string]any{"F": func() {}}},
		"no method takes the calls.Header that F of Funcs returns":               {Funcs: map[string]any{"F": func() Header { return Header{} }}},
		"the Timeout is negative":                                                {Timeout: -1},
	} {
		if _, err := new(fixture).describe(w, storeSource); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestGRPC(t *testing.T) {
	j := new(journal)
	type services struct{ Watch WatchClient }
	f := newFixture(t, Client{Connect: func(string) services { return services{watchClient{j}} }})
	f.journal = j
	f.wantOps("Watch.Check Watch.Watch WatchStream.CloseSend<WatchStream WatchStream.Send<WatchStream")
	f.wantArgs("Watch.Check", "watchRequest.Key? watchRequest.Cancel.WatchId?")
	f.play(
		"Watch.Check watchRequest.Key=k", "check &{k} 0",
		"Watch.Watch", "",
		"WatchStream.Send watchRequest.Cancel.WatchId=@WatchID", "cancel 41",
	)
}

func TestWords(t *testing.T) {
	for name, want := range map[string]string{
		"maxPeerURLs": "max peer urls", "ID": "id", "IDsOf": "ids of", "TTLSeconds": "ttl seconds",
		"OptStartSeq": "opt start sequence", "Watch_WatchClient": "watch watch client", "": "",
	} {
		if got := strings.Join(wordsOf(name), " "); got != want {
			t.Errorf("wordsOf(%q) = %q, want %q", name, got, want)
		}
	}
}

// BenchmarkCatalog measures what the process of the clients does before each run.
func BenchmarkCatalog(b *testing.B) {
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		if _, err := new(fixture).describe(Client{}, storeSource); err != nil {
			b.Fatal(err)
		}
	}
}
