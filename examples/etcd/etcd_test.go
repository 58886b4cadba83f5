package etcd

import (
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
	"github.com/ijongo/ijongo/runtime/history"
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
	clients, snapshots := 2, often
	if p.get(c.Choose, "load", "light", "crowd") == "crowd" {
		clients, snapshots = 10, "snapshot-count: 2"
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
	s := &store{Cluster: c, History: history.New(1, c.Violated), compacted: 2, leases: map[string]time.Time{}}
	s.keeps, s.past = p.get(c.Choose, "compaction", "on", "off") == "off", readsThePast(c)
	c.Setup(func() error { s.etcd = connect(members...); return nil })
	for range clients {
		c.Client(s.operate)
	}
	c.Client(func() {
		for { // this watch learns the history, also when all faults are over
			s.watch(s.etcd, s.Complete()+1, time.Hour)
			time.Sleep(50 * time.Millisecond)
		}
	})
	c.Client(func() { // each member can tell everybody what has happened
		member := connect(members[rand.IntN(len(members))])
		defer member.Close()
		from := s.compacted + rand.Int64N(s.Complete()-s.compacted+2)
		if rand.IntN(3) == 0 { // or what has not happened yet
			from = s.Complete() + 1 + rand.Int64N(20)
		}
		s.watch(member, from, 200*time.Millisecond)
	})
	s.addMoves()
	c.Finally("the members agree", s.agree)
	c.Finally("keys end with their leases", s.noLeases)
	c.Finally("the history explains every answer", s.Explain)
}

// addMoves adds the operations that the search times at states.
func (s *store) addMoves() {
	s.Move("burst", func(call cluster.Call) error { return s.load(call.Machine, 20, 0) })
	s.Move("trickle", func(call cluster.Call) error { return s.load(call.Machine, 10, 100*time.Millisecond) })
	usual := func(name string, do func(ctx context.Context, member string) error) {
		s.Move(name, func(call cluster.Call) error {
			ctx, cancel := context.WithTimeout(context.Background(), patience)
			defer cancel()
			return do(ctx, call.Machine)
		}).Background = true
	}
	usual("transfer", s.transfer)
	usual("defragment", s.defragment)
	if !s.keeps {
		usual("compact", func(ctx context.Context, _ string) error { return s.compact(ctx) })
	}
}

// patience is how long a client waits for an operation.
const patience = 500 * time.Millisecond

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

// A store is what clients know of etcd. They tell the history each answer, and that checks it.
type store struct {
	*cluster.Cluster
	*history.History
	etcd      *clientv3.Client
	compacted int64                // changes before this revision may be gone
	keeps     bool                 // nothing is compacted, so that a watch can see everything twice
	past      bool                 // transactions read old values
	values    int                  // how many were used; each write has its own
	leases    map[string]time.Time // until when a key has to be there
	rest      time.Time            // until then no client begins anything
}

// watch watches all keys for a while, from a revision on.
func (s *store) watch(etcd *clientv3.Client, from int64, lasts time.Duration) {
	ctx, cancel := context.WithTimeout(context.Background(), lasts)
	defer cancel()
	w, responses := s.Watch(from), etcd.Watch(ctx, "", clientv3.WithPrefix(), clientv3.WithRev(from), clientv3.WithProgressNotify())
	etcd.RequestProgress(ctx)
	for r := range responses { // one with an error has no events, and is the last
		var changes []history.Change
		for _, e := range r.Events {
			if ends, ok := s.leases[string(e.Kv.Key)]; ok && len(e.Kv.Value) == 0 && time.Now().Before(ends) {
				s.Violated("a lease lasts as long as it says", "%s is gone %v before its lease ends", e.Kv.Key, time.Until(ends))
			}
			changes = append(changes, history.Change{Revision: e.Kv.ModRevision, Key: string(e.Kv.Key), Value: string(e.Kv.Value)})
		}
		w.Got(changes...)
		if r.Err() == nil && r.IsProgressNotify() {
			w.Progress(r.Header.Revision)
		}
	}
}

// operate does something at random. Without an answer it may have happened, or may still happen.
func (s *store) operate() {
	time.Sleep(time.Until(s.rest))
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	s.values++
	key, value := fmt.Sprint("key", rand.IntN(5)), fmt.Sprint(s.values)
	switch n := rand.IntN(41); {
	case n < 14:
		s.put(ctx, key, value)
	case n < 20:
		s.delete(ctx, key)
	case n < 26:
		s.get(ctx, key)
	case n < 32:
		s.swap(ctx, key, value)
	case n < 34:
		s.lease(ctx, "leased/"+value, value)
	case n < 36:
		s.compact(ctx)
	case n < 37:
		all := s.Machines()
		s.transfer(ctx, all[rand.IntN(len(all))])
	case n < 39: // a deletion is the last change, and for a while there is no other
		s.rest = time.Now().Add(100 * time.Millisecond)
		s.delete(ctx, key)
		time.Sleep(5 * time.Millisecond) // until the watch has seen it
		s.compact(ctx)
		fallthrough
	default:
		s.defragment(ctx, members[rand.IntN(len(members))])
	}
}

// transfer asks any member to let one lead. All but the leader refuse.
func (s *store) transfer(ctx context.Context, to string) error {
	r, err := s.etcd.MemberList(ctx)
	if err != nil {
		return err
	}
	for _, m := range r.Members {
		if m.Name == to {
			_, err := s.etcd.MoveLeader(ctx, m.ID)
			fmt.Println("let", to, "lead:", err)
			return err
		}
	}
	return errors.New("no such member")
}

func (s *store) defragment(ctx context.Context, member string) error {
	fmt.Println("defragment", member)
	_, err := s.etcd.Defragment(ctx, member+":2379")
	return err
}

func (s *store) put(ctx context.Context, key, value string, options ...clientv3.OpOption) {
	op := s.Begin()
	if r, err := s.etcd.Put(ctx, key, value, options...); err == nil {
		op.Wrote(r.Header.Revision, key, value)
	}
}

// load sends n writes to one member, a gap apart, without waiting for responses in between.
// It returns an error if none succeeds.
func (s *store) load(member string, n int, gap time.Duration) error {
	result := errors.New("no write is acknowledged")
	etcd := connect(member)
	defer etcd.Close()
	ctx, cancel := context.WithTimeout(context.Background(), time.Duration(n)*gap+patience)
	defer cancel()
	for range n {
		time.Sleep(gap)
		s.values++
		op, value := s.Begin(), fmt.Sprint(s.values)
		go func() {
			if r, err := etcd.Put(ctx, "load", value); err == nil {
				op.Wrote(r.Header.Revision, "load", value)
				result = nil
			}
		}()
	}
	<-ctx.Done()
	return result
}

func (s *store) delete(ctx context.Context, key string) {
	op := s.Begin()
	if r, err := s.etcd.Delete(ctx, key); err == nil && r.Deleted > 0 {
		op.Wrote(r.Header.Revision, key, "")
	} else if err == nil {
		op.Read(r.Header.Revision, key, "")
	}
}

func (s *store) get(ctx context.Context, key string) (value string) {
	op := s.Begin()
	if r, err := s.etcd.Get(ctx, key); err == nil {
		value = valueOf(r)
		op.Read(r.Header.Revision, key, value)
	}
	return value
}

func valueOf(r *clientv3.GetResponse) string {
	if len(r.Kvs) == 0 {
		return ""
	}
	return string(r.Kvs[0].Value)
}

// swap is a transaction. Unless another client was faster it writes two keys, and reads an old value.
func (s *store) swap(ctx context.Context, key, value string) {
	old := s.get(ctx, key)
	if old == "" {
		return
	}
	op, past := s.Begin(), max(1, s.Complete()-rand.Int64N(5))
	do := []clientv3.Op{clientv3.OpPut(key, value), clientv3.OpPut("swapped", value)}
	if s.past {
		do = append(do, clientv3.OpGet(key, clientv3.WithRev(past)))
	}
	r, err := s.etcd.Txn(ctx).If(clientv3.Compare(clientv3.Value(key), "=", old)).Then(do...).Commit()
	if err != nil || !r.Succeeded {
		return
	}
	s.Was(r.Header.Revision-1, key, old)
	op.Wrote(r.Header.Revision, key, value)
	op.Wrote(r.Header.Revision, "swapped", value)
	if s.past {
		s.Was(past, key, valueOf((*clientv3.GetResponse)(r.Responses[2].GetResponseRange())))
	}
}

// lease makes a key that goes after two seconds, or when its lease is revoked.
func (s *store) lease(ctx context.Context, key, value string) {
	s.leases[key] = time.Now().Add(2 * time.Second)
	lease, err := s.etcd.Grant(ctx, 2)
	if err != nil {
		return
	}
	s.put(ctx, key, value, clientv3.WithLease(lease.ID))
	if rand.IntN(2) == 0 {
		return
	}
	delete(s.leases, key)
	go s.etcd.KeepAliveOnce(ctx, lease.ID) // another client still wants it
	if _, err := s.etcd.Revoke(ctx, lease.ID); err == nil {
		fmt.Println("the lease of", key, "is revoked")
		if _, err := s.etcd.KeepAliveOnce(ctx, lease.ID); err == nil {
			s.Violated("a lease that was revoked is gone", "it is renewed")
		}
	}
}

// compact removes old changes, but none that watches have not seen.
func (s *store) compact(ctx context.Context) error {
	revision := s.Complete() - rand.Int64N(5)/2
	if s.keeps || revision <= s.compacted {
		return errors.New("nothing to compact")
	}
	s.compacted = revision
	fmt.Println("compact up to revision", revision)
	_, err := s.etcd.Compact(ctx, revision)
	return err
}

// agree compares the data of all voters, at a new revision: of a compacted one they keep an old hash.
func (s *store) agree() error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	now, err := s.etcd.Put(ctx, "last", "")
	if err != nil {
		return err
	}
	all, err := s.etcd.MemberList(ctx)
	if err != nil {
		return err
	}
	who := map[string][]string{}
	for _, m := range all.Members {
		if m.IsLearner {
			continue // it answers no questions
		}
		h, err := s.etcd.HashKV(ctx, m.Name+":2379", now.Header.Revision)
		if err != nil {
			return fmt.Errorf("%s at revision %d: %w", m.Name, now.Header.Revision, err)
		}
		hash := fmt.Sprintf("%08x from revision %d on", h.Hash, h.CompactRevision)
		if who[hash] = append(who[hash], m.Name); len(who) > 1 {
			return fmt.Errorf("at revision %d the hashes of members differ: %v", now.Header.Revision, who)
		}
	}
	return nil
}

// noLeases checks that no key with a lease is left.
func (s *store) noLeases() error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	left, err := s.etcd.Get(ctx, "leased/", clientv3.WithPrefix())
	if err == nil && len(left.Kvs) > 0 {
		err = fmt.Errorf("%s is still there", left.Kvs[0].Key)
	}
	return err
}
