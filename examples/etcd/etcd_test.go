package etcd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/etcdmain"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

var members = []string{"a", "b", "c"}

// Short timeouts, short logs and frequent snapshots make much happen in a short run.
var fast = append(short, "heartbeat-interval: 20", "election-timeout: 200")

const often = "snapshot-count: 15"

// FuzzEtcd searches for faults with which three members break a promise.
func FuzzEtcd(f *testing.F) { fuzz(f, nil) }

// describe adds the members, their clients, and what has to hold in the end. The README explains
// the settings.
func describe(c *cluster.Cluster, p preset, settings ...string) {
	writers, snapshots := 1, often
	if p.get(c.Choose, "load", "light", "crowd") == "crowd" {
		writers, snapshots = 5, "snapshot-count: 2"
	}
	settings = append(settings, snapshots)
	if p.get(c.Option, "fsync", "on", "off") == "off" {
		settings = append(settings, "unsafe-no-fsync: true")
	}
	if p.get(c.Option, "disks", "ext4", "btrfs") == "btrfs" {
		c.Disks = cluster.Btrfs
	}
	c.Startup = 2300 * time.Millisecond // each asks two others, which do not answer yet, for a second
	c.Recovery = time.Minute            // after 30 s a member notices that another has lost its power while it got a snapshot
	for _, name := range members {
		c.Machine(name, func() { serve(name, members, append(settings, fast...)...) })
	}
	s := &store{Cluster: c, clients: map[string]*clientv3.Client{}, leases: map[string]clientv3.LeaseID{}}
	s.keeps, s.past = p.get(c.Choose, "compaction", "on", "off") == "off", readsThePast(c)
	c.Setup(func() error { s.etcd = connect(members...); s.clients["etcd"] = s.etcd; return nil })

	options := func(writers, readers int, pause time.Duration) workload.Options {
		return workload.Options{Machines: []string{"etcd"}, Writers: writers, Readers: readers, Pause: pause}
	}
	changes := workload.Stream{Publish: s.change, Watch: watch, Delivery: workload.ExactlyOnce, Eventual: true, Ahead: 20, Options: options(writers, 2, 0)}
	if !s.keeps {
		changes.Trim = s.compact
	}
	workload.Convergence{Read: s.hash}.Attach(c)
	workload.Register{Read: s.get, Write: s.put, CompareAndSwap: s.swap, Options: options(writers, 1, 20*time.Millisecond)}.Attach(c)
	workload.Lock{Acquire: s.lock, Release: s.unlock, Lease: ttl * time.Second, Options: options(2, 0, 50*time.Millisecond)}.Attach(c)
	s.log = changes.Attach(c)
	for range writers {
		c.Client(s.maintain)
	}
	s.Move("burst", func(call cluster.Call) error { return s.load(call.Machine, 20, 0) })
	s.Move("trickle", func(call cluster.Call) error { return s.load(call.Machine, 10, 100*time.Millisecond) })
	s.Move("transfer", func(call cluster.Call) error { return s.transfer(call.Machine) }).Background = true
	s.Move("defragment", func(call cluster.Call) error { return s.defragment(call.Machine) }).Background = true
	if !s.keeps {
		s.Move("compact", func(cluster.Call) error { return s.log.Trim("etcd", 0, s.newest) }).Background = true
	}
}

// serve is main of a machine: etcd as its command runs it.
func serve(name string, members []string, settings ...string) {
	etcdmain.Main([]string{"etcd", "--config-file", configure(name, members, settings...)})
}

// configure writes the settings of a member to a file, and returns its name.
func configure(name string, members []string, settings ...string) string {
	var peers []string
	for _, m := range members {
		peers = append(peers, m+"=http://"+m+":2380")
	}
	settings = append(settings, "name: "+name, "data-dir: data", "log-level: error", "initial-cluster: "+strings.Join(peers, ","),
		"listen-peer-urls: http://0.0.0.0:2380", "initial-advertise-peer-urls: http://"+name+":2380",
		"listen-client-urls: http://0.0.0.0:2379", "advertise-client-urls: http://"+name+":2379")
	if err := os.WriteFile("etcd.yml", []byte(strings.Join(settings, "\n")), 0o600); err != nil {
		log.Fatal(err)
	}
	return "etcd.yml"
}

// connect returns a client of some members. It soon tries again, as faults are short.
func connect(members ...string) *clientv3.Client {
	again := backoff.Config{BaseDelay: 50 * time.Millisecond, Multiplier: 1, MaxDelay: 50 * time.Millisecond}
	c := clientv3.Config{DialKeepAliveTime: time.Second, DialKeepAliveTimeout: time.Second, Logger: zap.NewNop()}
	c.DialOptions = []grpc.DialOption{grpc.WithConnectParams(grpc.ConnectParams{Backoff: again})}
	for _, m := range members {
		c.Endpoints = append(c.Endpoints, m+":2379")
	}
	client, err := clientv3.New(c)
	if err != nil {
		log.Fatal(err)
	}
	return client
}

// A store has the operations of the workloads.
type store struct {
	*cluster.Cluster
	etcd    *clientv3.Client            // of all members
	clients map[string]*clientv3.Client // of one, or of "etcd"
	log     *workload.Log
	leases  map[string]clientv3.LeaseID // by owner
	keeps   bool                        // nothing is compacted, so that a watch can see everything twice
	past    bool                        // transactions read old values
	written workload.Message            // the last value of the key "log/", and its revision
	newest  int64                       // the revision of the last change
	hashed  int64                       // the revision at which members are compared
	rest    time.Time                   // until then no client begins anything
}

// patience is how long a client waits for an operation.
const patience = 500 * time.Millisecond

// begin returns the context of an operation.
func (s *store) begin() (context.Context, context.CancelFunc) {
	time.Sleep(time.Until(s.rest))
	return context.WithTimeout(context.Background(), patience)
}

// change makes an event for the watches: it writes the value, or deletes a key that is named after it.
func (s *store) change(member string, _ int, value string) (int64, error) {
	ctx, cancel := s.begin()
	defer cancel()
	etcd := s.clients[member]
	if rand.IntN(3) > 0 {
		r, err := etcd.Put(ctx, "log/", value)
		if err != nil {
			return 0, err
		}
		s.newest, s.written = r.Header.Revision, workload.Message{Offset: r.Header.Revision, Value: value}
		return s.newest, nil
	}
	if _, err := etcd.Put(ctx, "log/"+value, ""); err != nil {
		return 0, err
	}
	if !s.keeps && rand.IntN(4) == 0 { // the deletion is compacted, and for a while no change follows it
		s.rest = time.Now().Add(100 * time.Millisecond)
		time.AfterFunc(15*time.Millisecond, func() { s.log.Trim("etcd", 0, s.newest) })
	}
	r, err := etcd.Delete(ctx, "log/"+value)
	if err != nil {
		return 0, err
	}
	s.newest = r.Header.Revision
	return s.newest, nil
}

// watch asks one member, or all in turn. It has a connection of its own, as progress is notified to all of its watches.
func watch(ctx context.Context, _ string, _ int, from int64, deliver func(workload.Message)) error {
	etcd := connect([][]string{members, members[:1], members[1:2], members[2:]}[rand.IntN(4)]...)
	defer etcd.Close()
	responses := etcd.Watch(ctx, "log/", clientv3.WithPrefix(), clientv3.WithRev(max(1, from)), clientv3.WithProgressNotify())
	etcd.RequestProgress(ctx)
	for r := range responses {
		for _, e := range r.Events {
			if e.Type == clientv3.EventTypeDelete {
				deliver(workload.Message{Offset: e.Kv.ModRevision, Value: strings.TrimPrefix(string(e.Kv.Key), "log/")})
			} else if len(e.Kv.Value) > 0 {
				deliver(workload.Message{Offset: e.Kv.ModRevision, Value: string(e.Kv.Value)})
			}
		}
		switch {
		case r.CompactRevision > 0:
			return watch(ctx, "", 0, r.CompactRevision, deliver)
		case r.Err() != nil:
			return r.Err()
		case r.IsProgressNotify():
			deliver(workload.Message{Offset: r.Header.Revision})
		}
	}
	return nil
}

func (s *store) compact(_ string, _ int, revision int64) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience) // also during a rest
	defer cancel()
	if _, err := s.etcd.Compact(ctx, revision); !errors.Is(err, rpctypes.ErrCompacted) {
		return err
	}
	return nil
}

// load sends n changes to one member, a gap apart, without waiting for responses in between.
// It returns an error if none succeeds.
func (s *store) load(member string, n int, gap time.Duration) error {
	if s.clients[member] == nil {
		s.clients[member] = connect(member)
	}
	result := errors.New("no write is acknowledged")
	for range n {
		time.Sleep(gap)
		go func() {
			if s.log.Publish(member, 0) == nil {
				result = nil
			}
		}()
	}
	time.Sleep(patience)
	return result
}

func (s *store) put(_, key, value string) error {
	ctx, cancel := s.begin()
	defer cancel()
	_, err := s.etcd.Put(ctx, key, value)
	return err
}

func (s *store) get(_, key string) (string, error) {
	ctx, cancel := s.begin()
	defer cancel()
	r, err := s.etcd.Get(ctx, key)
	if err != nil || len(r.Kvs) == 0 {
		return "", err
	}
	return string(r.Kvs[0].Value), nil
}

// swap is a transaction. Unless another client was faster it writes two keys, and reads an old value.
func (s *store) swap(_, key, old, value string) (bool, error) {
	ctx, cancel := s.begin()
	defer cancel()
	do, was := []clientv3.Op{clientv3.OpPut(key, value), clientv3.OpPut("swapped", value)}, s.written
	if s.past && was.Value != "" {
		do = append(do, clientv3.OpGet("log/", clientv3.WithRev(was.Offset)))
	}
	r, err := s.etcd.Txn(ctx).If(clientv3.Compare(clientv3.Value(key), "=", old)).Then(do...).Commit()
	if err == nil && len(r.Responses) == 3 {
		if kvs := r.Responses[2].GetResponseRange().Kvs; len(kvs) == 0 || string(kvs[0].Value) != was.Value {
			s.Violated("the past stays as it was", "revision %d had %s, and now has %v", was.Offset, was.Value, kvs)
		}
	}
	return err == nil && r.Succeeded, err
}

// ttl is that of a lease, in seconds.
const ttl = 2

// lock creates a key that goes with its lease.
func (s *store) lock(_, owner string) (int64, error) {
	if holder, err := s.get("", "lock"); err != nil || holder != "" {
		return 0, workload.Rejected(cmp.Or(err, errors.New(holder+" has it")))
	}
	ctx, cancel := s.begin()
	defer cancel()
	lease, err := s.etcd.Grant(ctx, ttl)
	if err != nil {
		return 0, workload.Rejected(err)
	}
	s.leases[owner] = lease.ID
	free := clientv3.Compare(clientv3.CreateRevision("lock"), "=", 0)
	r, err := s.etcd.Txn(ctx).If(free).Then(clientv3.OpPut("lock", owner, clientv3.WithLease(lease.ID))).Commit()
	if err != nil || !r.Succeeded {
		return 0, cmp.Or(err, workload.ErrRejected)
	}
	return r.Header.Revision, nil
}

func (s *store) unlock(_, owner string) error {
	ctx, cancel := s.begin()
	defer cancel()
	lease := s.leases[owner]
	if lease%16 == 0 {
		return workload.Rejected(errors.New("it is left to expire"))
	}
	go s.etcd.KeepAliveOnce(ctx, lease) // another client still wants it
	if _, err := s.etcd.Revoke(ctx, lease); errors.Is(err, rpctypes.ErrLeaseNotFound) {
		return nil
	} else if err != nil {
		return err
	}
	if _, err := s.etcd.KeepAliveOnce(ctx, lease); err == nil {
		s.Violated("a lease that was revoked is gone", "it is renewed")
	}
	return nil
}

// maintain does now and then what an operator does.
func (s *store) maintain() {
	switch n, all := rand.IntN(40), s.Machines(); {
	case n == 0:
		s.transfer(all[rand.IntN(len(all))])
	case n < 3 && !s.keeps:
		s.log.Trim("etcd", 0, s.newest)
	}
	if rand.IntN(20) == 0 {
		s.defragment(members[rand.IntN(len(members))])
	}
}

// transfer asks any member to let one lead. All but the leader refuse.
func (s *store) transfer(to string) error {
	ctx, cancel := s.begin()
	defer cancel()
	id, err := s.voter(ctx, to)
	if err == nil {
		_, err = s.etcd.MoveLeader(ctx, id)
		fmt.Println("let", to, "lead:", err)
	}
	return err
}

// voter returns the id of a member, or a rejection if it is a learner or none.
func (s *store) voter(ctx context.Context, name string) (uint64, error) {
	r, err := s.etcd.MemberList(ctx)
	if err != nil {
		return 0, err
	}
	for _, m := range r.Members {
		if m.Name == name && !m.IsLearner {
			return m.ID, nil
		}
	}
	return 0, workload.Rejected(errors.New("no such voter"))
}

func (s *store) defragment(member string) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience) // also during a rest
	defer cancel()
	fmt.Println("defragment", member)
	_, err := s.etcd.Defragment(ctx, member+":2379")
	return err
}

// hash returns that of a voter's data, at a new revision: of a compacted one it keeps an old hash.
func (s *store) hash(member string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	if member == members[0] { // it is read first
		r, err := s.etcd.Put(ctx, "last", "")
		if err != nil {
			return "", err
		}
		s.hashed = r.Header.Revision
	}
	if _, err := s.voter(ctx, member); err != nil {
		return "", err
	}
	h, err := s.etcd.HashKV(ctx, member+":2379", s.hashed)
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("hash %08x of revisions %d to %d", h.Hash, h.CompactRevision, s.hashed), nil
}
