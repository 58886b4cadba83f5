//go:build go1.27

package calls

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// fixtureOf returns a fixture for the client that a function makes.
func fixtureOf(t *testing.T, w Client, client func(*journal) any) *fixture {
	j := new(journal)
	v := reflect.ValueOf(client(j))
	connect := reflect.FuncOf([]reflect.Type{stringType}, []reflect.Type{v.Type()}, false)
	w.Connect = reflect.MakeFunc(connect, func([]reflect.Value) []reflect.Value { return []reflect.Value{v} }).Interface()
	f := newFixture(t, w)
	f.journal = j
	return f
}

// wantUnfilled compares the parameters of all operations of which nothing can be filled.
func (f *fixture) wantUnfilled(want ...string) {
	f.Helper()
	var got []string
	for _, m := range f.ops {
		got = append(got, m.details.Unfilled...)
	}
	if !reflect.DeepEqual(got, want) {
		f.Errorf("the unfilled parameters are %q, want %q", got, want)
	}
}

// These have the shapes of protobuf's Opaque API.
type (
	LockRequest struct {
		xxx_hidden_Key    string
		xxx_hidden_Limit  *int32
		xxx_hidden_Expiry *Timestamp
		xxx_hidden_Holder isHolder `protobuf_oneof:"holder"`
		XXX_presence      [1]uint32
	}
	isHolder             interface{ isHolder() }
	lockRequest_Name     struct{ Name string }
	lockRequest_TicketId struct{ TicketId int64 }
	lockReflection       struct{}

	LockResponse struct{ xxx_hidden_TicketId int64 }
	Empty        struct{ XXX_unrecognized []byte }
	Timestamp    struct {
		Seconds int64
		Nanos   int32
	}
)

func (*lockRequest_Name) isHolder()     {}
func (*lockRequest_TicketId) isHolder() {}
func (lockReflection) Type() any {
	return &messageInfo{[]any{(*lockRequest_Name)(nil), (*lockRequest_TicketId)(nil)}}
}

func (*LockRequest) ProtoMessage()                {}
func (*LockRequest) ProtoReflect() lockReflection { return lockReflection{} }
func (r *LockRequest) GetKey() string             { return r.xxx_hidden_Key }
func (r *LockRequest) SetKey(v string)            { r.xxx_hidden_Key = v }
func (r *LockRequest) HasLimit() bool             { return r.xxx_hidden_Limit != nil }
func (r *LockRequest) GetLimit() int32            { return *r.xxx_hidden_Limit }
func (r *LockRequest) SetLimit(v int32)           { r.xxx_hidden_Limit = &v }
func (r *LockRequest) GetExpiry() *Timestamp      { return r.xxx_hidden_Expiry }
func (r *LockRequest) SetExpiry(v *Timestamp)     { r.xxx_hidden_Expiry = v }
func (r *LockRequest) GetName() string            { return r.xxx_hidden_Holder.(*lockRequest_Name).Name }
func (r *LockRequest) SetName(v string)           { r.xxx_hidden_Holder = &lockRequest_Name{v} }
func (r *LockRequest) SetTicketId(v int64)        { r.xxx_hidden_Holder = &lockRequest_TicketId{v} }
func (r *LockRequest) GetTicketId() int64 {
	return r.xxx_hidden_Holder.(*lockRequest_TicketId).TicketId
}

func (*LockResponse) ProtoMessage()         {}
func (r *LockResponse) GetTicketId() int64  { return r.xxx_hidden_TicketId }
func (r *LockResponse) SetTicketId(v int64) { r.xxx_hidden_TicketId = v }
func (*Empty) ProtoMessage()                {}
func (*Timestamp) ProtoMessage()            {}

type locker struct{ *journal }

func (c locker) Ping(context.Context, *Empty) error { return nil }

func (c locker) Lock(_ context.Context, in *LockRequest) (*LockResponse, error) {
	text := "lock " + in.GetKey()
	if in.HasLimit() {
		text += fmt.Sprint(" limit ", in.GetLimit())
	}
	if in.xxx_hidden_Holder != nil {
		text += fmt.Sprint(" for ", in.xxx_hidden_Holder)
	}
	if t := in.GetExpiry(); t != nil && time.Unix(t.Seconds, 0).After(time.Now()) {
		text += " until later"
	} else if t != nil {
		text += fmt.Sprint(" until ", time.Unix(t.Seconds, 0).UTC().Year())
	}
	c.note("%s", text)
	return &LockResponse{77}, nil
}

func TestOpaqueMessages(t *testing.T) {
	client := func(j *journal) any { return locker{j} }
	f := fixtureOf(t, Client{}, client)
	f.wantArgs("Lock", "lockRequest.Key lockRequest.Limit? lockRequest.Expiry.Seconds? lockRequest.Expiry.Nanos? lockRequest.Name? lockRequest.TicketId?")
	f.wantUnfilled()
	f.play(
		"Lock", "lock n0",
		"Lock lockRequest.Key=k lockRequest.Limit=0 lockRequest.Name=me", "lock k limit 0 for &{me}",
		"Lock lockRequest.TicketId=@TicketID", "lock n0 for &{77}",
		"Lock lockRequest.Expiry.Seconds=+1h", "lock n0 until later",
		"Lock lockRequest.Expiry.Seconds=2001-02-03T04:05:06Z", "lock n0 until 2001",
		"Lock lockRequest.Expiry.Seconds=1000", "lock n0 until 1970",
	)
	if a := f.arg(f.op("Lock"), "lockRequest.Expiry.Seconds"); !slices.Contains(a.Values, "+10s") || a.Check("soon") == nil {
		t.Errorf("a Timestamp has the values %q, and Check says %v of a wrong one", a.Values, a.Check("soon"))
	}
}

// A joiner returns an ID in a oneof.
type (
	joiner       struct{ *journal }
	JoinResponse struct {
		Result isResult `protobuf_oneof:"result"`
	}
	isResult               interface{ isResult() }
	JoinResponse_Reason    struct{ Reason string }
	JoinResponse_SessionId struct{ SessionId int64 }
)

func (*JoinResponse_Reason) isResult()    {}
func (*JoinResponse_SessionId) isResult() {}
func (*JoinResponse) ProtoMessage()       {}
func (*JoinResponse) XXX_OneofWrappers() []any {
	return []any{(*JoinResponse_Reason)(nil), (*JoinResponse_SessionId)(nil)}
}

func (c joiner) Join(_ context.Context, answer int) (*JoinResponse, error) {
	return &JoinResponse{[]isResult{nil, &JoinResponse_Reason{"full"}, &JoinResponse_SessionId{53}}[answer]}, nil
}

func (c joiner) Renew(_ context.Context, in CancelRequest) error {
	c.note("renew %d", in.WatchId)
	return nil
}

func TestIdentifierInOneof(t *testing.T) {
	fixtureOf(t, Client{}, func(j *journal) any { return joiner{j} }).play(
		"Join arg2=0", "",
		"Join arg2=1", "",
		"Renew cancelRequest.WatchId=@SessionID", "renew 0",
		"Join arg2=2", "",
		"Renew cancelRequest.WatchId=@SessionID", "renew 53",
	)
}

// These types contain themselves, with no struct between.
type (
	Tree   []Tree
	Mask   map[string]Mask
	Loop   *Loop
	Ring   *[]Ring
	Forest map[string][]*[1]Forest
	Shelf  []struct {
		Name  string
		Below Shelf
	}

	gardener struct{ *journal }
	sealed   struct{ secret int }
)

func (c gardener) Plant(t Tree) (Tree, error)    { c.note("%v", t); return Tree{{}}, nil }
func (c gardener) Select(m Mask) (Mask, error)   { c.note("%v", m); return m, nil }
func (c gardener) Spin(l Loop) (Loop, error)     { c.note("%v", l == nil); return l, nil }
func (c gardener) Turn(r Ring) (Ring, error)     { c.note("%v", r == nil); return r, nil }
func (c gardener) Grow(f Forest) (Forest, error) { c.note("%v", f); return f, nil }
func (c gardener) Stack(s Shelf) (Shelf, error)  { c.note("%v", s); return s, nil }

func (c gardener) Seal(s *sealed, _ fmt.Stringer, _ struct{}, _ func()) error {
	c.note("%d", s.secret)
	return nil
}

func TestTypesInThemselves(t *testing.T) {
	f := fixtureOf(t, Client{Skip: []string{"Seal"}}, func(j *journal) any { return gardener{j} })
	f.wantArgs("Select", "mask.key")
	f.play(
		"Plant", "[]",
		"Select mask.key=k", "map[k:map[]]",
		"Spin", "true",
		"Turn", "true",
		"Grow", "map[n0:[]]",
		"Stack shelf.2.Name=n1", "[{n0 []} {n1 []}]",
	)
	f.wantUnfilled("Plant.tree (calls.Tree)", "Spin.loop (calls.Loop)", "Turn.arg1 (calls.Ring)")
}

func TestUnfilledParameters(t *testing.T) {
	client := func(j *journal) any { return gardener{j} }
	others := "Plant Spin Turn"
	fixtureOf(t, Client{Skip: []string{others}}, client).wantUnfilled("Seal.sealed (*calls.sealed)", "Seal.stringer (fmt.Stringer)")

	// What the message advises ends it.
	f := fixtureOf(t, Client{Skip: []string{others, "Seal.stringer"}, Funcs: map[string]any{"New n": func(n int) *sealed { return &sealed{n} }}}, client)
	f.wantUnfilled()
	f.play("Seal sealed.New=3", "3")
}

// A slowStream notes its calls. Send returns when it is released.
type slowStream struct {
	watchStream
	entered, release chan struct{}
}

func (s *slowStream) Send(*WatchRequest) error {
	s.entered <- struct{}{}
	<-s.release
	s.note("sent")
	return nil
}

func (s *slowStream) CloseSend() error { s.note("closed"); return nil }

type slowClient struct{ stream *slowStream }

func (c slowClient) Watch(context.Context) (Watch_WatchClient, error) { return c.stream, nil }

func TestCallsOfAStreamTakeTurns(t *testing.T) {
	stream := &slowStream{entered: make(chan struct{}, 2), release: make(chan struct{})}
	f := fixtureOf(t, Client{}, func(j *journal) any { stream.journal = j; return slowClient{stream} })
	do := func(name string) error { return f.do(f.op(name), "a", scenario.Choices{}.Lookup) }
	f.play("Watch", "")
	f.timeout = 100 * time.Millisecond
	if err := do("WatchStream.Send"); !errors.Is(err, errSilent) {
		t.Fatalf("a Send that hangs returns %v", err)
	}
	<-stream.entered
	f.timeout = 500 * time.Millisecond // a call gives up its wait after one timeout, and is abandoned after two
	for _, name := range []string{"WatchStream.CloseSend", "WatchStream.Send"} {
		if err := do(name); !isNotCalled(err) {
			t.Errorf("%s during a Send returns %v", name, err)
		}
	}
	if got := f.journal.flush(); got != "" || len(stream.entered) > 0 {
		t.Errorf("during a Send the stream has got %q, and %d more of Send", got, len(stream.entered))
	}

	// A CloseSend that has not been called leaves the stream open.
	close(stream.release)
	f.timeout = time.Hour
	if err := do("WatchStream.CloseSend"); err != nil {
		t.Fatal(err)
	}
	if got := f.journal.flush(); got != "sent; closed" {
		t.Errorf("after the Send the stream has got %q", got)
	}
}

// These have the shapes of a client whose results carry their error, and have further methods that may fail.
type (
	commander struct{ *journal }
	Command   struct{ err error }
)

func (c *commander) Ping(context.Context) *Command { return &Command{errors.New("no answer")} }
func (c *Command) Err() error                      { return c.err }
func (c *Command) Result() (string, error)         { return "", c.err }

func TestAHandleMayCarryTheErrorOfItsCall(t *testing.T) {
	f := fixtureOf(t, Client{}, func(j *journal) any { return &commander{j} })
	f.play("Ping", "no answer")
}
