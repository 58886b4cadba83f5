//go:build go1.27

package calls

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"
)

// A journal has the calls that the fakes have got.
type journal struct {
	mu    sync.Mutex
	lines []string
}

func (j *journal) note(format string, args ...any) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.lines = append(j.lines, fmt.Sprintf(format, args...))
}

// flush returns the lines since the last time.
func (j *journal) flush() string {
	j.mu.Lock()
	defer j.mu.Unlock()
	text := strings.Join(j.lines, "; ")
	j.lines = nil
	return text
}

// A store is a client with the shapes of those of etcd and NATS.
type store struct {
	KV
	Lease
	Admin *admin
	j     *journal
}

type KV interface {
	Put(ctx context.Context, key string, value []byte, opts ...Option) (*Header, error)
	Compact(ctx context.Context, rev int64) error
	Txn(ctx context.Context) Txn
	Close() error
}

type Lease interface {
	Grant(ctx context.Context, ttl int64) (*Granted, error)
	Revoke(ctx context.Context, id LeaseID) error
	Close() error
}

type (
	LeaseID int64
	Header  struct{ Revision int64 }
	Granted struct{ ID LeaseID }
	Option  func() string
	Op      struct{ text string }
	Codec   int
)

func withLease(id LeaseID) Option { return func() string { return fmt.Sprint("lease ", id) } }
func withPrefix() Option          { return func() string { return "prefix" } }

func opPut(key, value string, opts ...Option) Op {
	return Op{"put " + key + " " + value + textsOf(opts)}
}
func opGet(key string) Op { return Op{"get " + key} }

func textsOf(opts []Option) (text string) {
	for _, o := range opts {
		text += " " + o()
	}
	return text
}

type Txn interface {
	If(key string) Txn
	Then(ops ...Op) Txn
	Else(ops ...Op) Txn
	Commit() error
}

type txn struct {
	*journal
	text string
}

func (t txn) If(key string) Txn  { return txn{t.journal, t.text + " if " + key} }
func (t txn) Then(ops ...Op) Txn { return txn{t.journal, fmt.Sprint(t.text, " then ", ops)} }
func (t txn) Else(ops ...Op) Txn { return txn{t.journal, fmt.Sprint(t.text, " else ", ops)} }
func (t txn) Commit() error      { t.note("txn%s", t.text); return nil }

type server struct {
	*journal
	revision, leases int64
}

func (s *server) Put(_ context.Context, key string, value []byte, opts ...Option) (*Header, error) {
	s.note("put %s %s%s", key, value, textsOf(opts))
	s.revision += 10
	return &Header{s.revision}, nil
}

func (s *server) Grant(context.Context, int64) (*Granted, error) {
	s.leases++
	return &Granted{LeaseID(700 + s.leases)}, nil
}

func (s *server) Compact(_ context.Context, rev int64) error { s.note("compact %d", rev); return nil }
func (s *server) Revoke(_ context.Context, id LeaseID) error { s.note("revoke %d", id); return nil }
func (s *server) Txn(context.Context) Txn                    { return txn{journal: s.journal} }
func (s *server) Close() error                               { return nil }

type admin struct{ *journal }

func (a *admin) Status(context.Context) error       { return nil }
func (a *admin) DeleteStatus() error                { return nil }
func (a *admin) Fail(message string) error          { time.Sleep(roundTrip); return errors.New(message) }
func (a *admin) Panic() error                       { panic("odd") }
func (a *admin) Hang() error                        { select {} }
func (a *admin) MemberRemove(context.Context) error { return nil }

func (a *admin) Upload(r io.Reader) error {
	data, err := io.ReadAll(r)
	a.note("upload %s", data)
	return err
}

type Config struct {
	Name     string
	Replicas int
	Codec    Codec
	MaxAge   time.Duration
	Start    *time.Time
	Ratio    float32
	Small    int8
	Tags     []string
	Labels   map[string]int
	Mirror   *Origin
	Sources  []Origin
	Parent   *Config
	Checksum [2]byte
	Any      any
	_        bool
}

type Origin struct {
	Name string
	Sync bool
}

func (s *store) Close() error { s.j.note("close"); return nil }

func (s *store) Configure(c Config) error {
	fields := []any{c.Name, c.Replicas, c.Codec, c.MaxAge, c.Start, c.Ratio, c.Small, c.Tags, c.Labels, c.Mirror, c.Sources, c.Checksum, c.Any}
	zeros := []any{"", 0, Codec(0), time.Duration(0), (*time.Time)(nil), 0, 0, "[]", "map[]", nil, "[]", "[0 0]", nil}
	var set []string
	for i, f := range fields {
		if text := fmt.Sprint(f); text != fmt.Sprint(zeros[i]) {
			set = append(set, text)
		}
	}
	s.j.note("%s", strings.Join(set, " "))
	return nil
}

func (s *store) CreateQueue(name string) (*queue, error) {
	return &queue{s.j, name}, nil
}

func (s *store) DeleteQueue(name string) error { return nil }

type queue struct {
	*journal
	name string
}

func (q *queue) Name() string              { return q.name }
func (q *queue) Purge() error              { q.note("purge %s", q.name); return nil }
func (q *queue) Close() error              { return nil }
func (q *queue) Link(to *queue) error      { q.note("link %s %s", q.name, to.name); return nil }
func (q *queue) Consume(f func(Msg)) error { f(msg{q.journal, "callback"}); return nil }

func (q *queue) Fetch() (Batch, error) {
	b := make(batch, 1)
	b <- msg{q.journal, "batch"}
	close(b)
	return b, nil
}

func (q *queue) All() func(func(Msg, error) bool) {
	return func(yield func(Msg, error) bool) { yield(msg{q.journal, "iterator"}, nil) }
}

func (q *queue) Broken() func(func(Msg, error) bool) {
	return func(yield func(Msg, error) bool) { yield(nil, errors.New("no page")) }
}

type Batch interface{ Messages() <-chan Msg }

type batch chan Msg

func (b batch) Messages() <-chan Msg { return b }

type Msg interface{ Ack() error }

type msg struct {
	*journal
	from string
}

func (m msg) Ack() error { m.note("ack %s", m.from); return nil }

// storeSource is what the build would declare.
func storeSource() Source {
	const pkg = "github.com/ijongo/ijongo/runtime/calls."
	return Source{
		Methods: map[string][]string{
			pkg + "store": {"Put ctx key value opts", "Compact ctx rev", "Grant ctx ttl", "Revoke ctx id", "Configure cfg", "CreateQueue name", "DeleteQueue name"},
			pkg + "admin": {"Fail message", "Upload r"},
			pkg + "queue": {"Link to"},
			pkg + "Txn":   {"If key", "Then ops", "Else ops", "Commit"},
		},
		Consts: []Symbol{{"None", Codec(0)}, {"Snappy", Codec(1)}, {"Zstd", Codec(2)}},
		Funcs:  []Symbol{{"WithLease id", withLease}, {"WithPrefix", withPrefix}, {"OpPut key value opts", opPut}, {"OpGet key", opGet}},
	}
}

// The following have the shapes that protoc generates.

type CallOption interface{ before() }

type WatchClient interface {
	Check(ctx context.Context, in *WatchRequest, opts ...CallOption) (*WatchResponse, error)
	Watch(ctx context.Context, opts ...CallOption) (Watch_WatchClient, error)
}

type Watch_WatchClient interface {
	Send(*WatchRequest) error
	Recv() (*WatchResponse, error)
	CloseSend() error
	SendMsg(any) error
	RecvMsg(any) error
}

type WatchRequest struct {
	_                int
	Union            isWatchRequest_Union `protobuf_oneof:"union"`
	XXX_unrecognized []byte
}

type (
	isWatchRequest_Union interface{ isWatchRequest_Union() }
	WatchRequest_Key     struct{ Key []byte }
	WatchRequest_Cancel  struct{ Cancel *CancelRequest }
	CancelRequest        struct{ WatchId int64 }
	WatchResponse        struct{ WatchId int64 }

	messageInfo struct{ OneofWrappers []any }
	reflection  struct{}
)

func (*WatchRequest_Key) isWatchRequest_Union()    {}
func (*WatchRequest_Cancel) isWatchRequest_Union() {}
func (*WatchRequest) ProtoMessage()                {}
func (*WatchRequest) ProtoReflect() reflection     { return reflection{} }
func (*WatchResponse) ProtoMessage()               {}
func (*WatchResponse) Verify() error               { return nil }

func (reflection) Type() any {
	return &messageInfo{[]any{(*WatchRequest_Key)(nil), (*WatchRequest_Cancel)(nil)}}
}

type watchClient struct{ *journal }

func (c watchClient) Check(_ context.Context, in *WatchRequest, opts ...CallOption) (*WatchResponse, error) {
	c.note("check %s %d", in.Union, len(opts))
	return nil, nil
}

func (c watchClient) Watch(context.Context, ...CallOption) (Watch_WatchClient, error) {
	return &watchStream{journal: c.journal}, nil
}

type watchStream struct {
	Watch_WatchClient
	*journal
	received bool
}

func (s *watchStream) Send(r *WatchRequest) error {
	s.note("cancel %d", r.Union.(*WatchRequest_Cancel).Cancel.WatchId)
	return nil
}

func (s *watchStream) Recv() (*WatchResponse, error) {
	if s.received {
		return nil, io.EOF
	}
	s.received = true
	return &WatchResponse{WatchId: 41}, nil
}
