// Package kine tests kine, which serves the API of etcd from SQLite, with the requests of a
// Kubernetes API server.
package kine

import (
	"context"
	"errors"
	"log"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

// FuzzKine has SQLite sync each commit.
func FuzzKine(f *testing.F) { fuzz(f, "FULL") }

// FuzzDefault has kine's own setting, with which a power failure loses acknowledged writes.
func FuzzDefault(f *testing.F) { fuzz(f, "NORMAL") }

func fuzz(f *testing.F, synchronous string) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Program("kine", "github.com/k3s-io/kine",
			"--endpoint", "sqlite://state.db?_journal_mode=WAL&_busy_timeout=30000&_txlock=immediate&cache=shared&_synchronous="+synchronous,
			"--compact-interval", "1s", "--compact-min-retain", "10")
		c.Ready("Kine available")
		c.Startup = 500 * time.Millisecond

		options := workload.Options{Readers: 1, Pause: 50 * time.Millisecond}
		workload.Set{Add: create, Remove: remove, Read: list, Options: options}.Attach(c)
		workload.Counter{Increment: increment, Read: count, Options: options}.Attach(c)
	})
}

// client soon tries again, as faults are short.
var client = sync.OnceValue(func() *clientv3.Client {
	again := backoff.Config{BaseDelay: 50 * time.Millisecond, Multiplier: 1, MaxDelay: 50 * time.Millisecond}
	client, err := clientv3.New(clientv3.Config{
		Endpoints: []string{"kine:2379"}, DialKeepAliveTime: time.Second, DialKeepAliveTimeout: time.Second, Logger: zap.NewNop(),
		DialOptions: []grpc.DialOption{grpc.WithConnectParams(grpc.ConnectParams{Backoff: again})},
	})
	if err != nil {
		log.Fatal(err)
	}
	return client
})

const (
	pods    = "/registry/pods/"
	counter = "/registry/leases/counter"
	timeout = 2 * time.Second
)

func do(op clientv3.Op) (clientv3.OpResponse, error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	return client().Do(ctx, op)
}

// change writes or deletes a key if it still has a revision, or for 0 if it does not exist.
func change(op clientv3.Op, revision int64) error {
	key := string(op.KeyBytes())
	var otherwise []clientv3.Op
	if revision != 0 {
		otherwise = append(otherwise, clientv3.OpGet(key))
	}
	unchanged := clientv3.Compare(clientv3.ModRevision(key), "=", revision)
	r, err := do(clientv3.OpTxn([]clientv3.Cmp{unchanged}, []clientv3.Op{op}, otherwise))
	if err == nil && !r.Txn().Succeeded {
		return workload.Rejected(errors.New("conflict"))
	}
	return err
}

func create(_, name string) error { return change(clientv3.OpPut(pods+name, "running"), 0) }

func remove(_, name string) error {
	key := pods + name
	r, err := do(clientv3.OpGet(key))
	if err != nil || len(r.Get().Kvs) == 0 {
		return err
	}
	return change(clientv3.OpDelete(key), r.Get().Kvs[0].ModRevision)
}

func list(string) (names []string, _ error) {
	r, err := do(clientv3.OpGet(pods, clientv3.WithPrefix()))
	if err != nil {
		return nil, err
	}
	for _, kv := range r.Get().Kvs {
		names = append(names, strings.TrimPrefix(string(kv.Key), pods))
	}
	return names, nil
}

func read() (n int, revision int64, _ error) {
	r, err := do(clientv3.OpGet(counter))
	if err != nil || len(r.Get().Kvs) == 0 {
		return 0, 0, err
	}
	kv := r.Get().Kvs[0]
	n, err = strconv.Atoi(string(kv.Value))
	return n, kv.ModRevision, err
}

func count(string) (int, error) {
	n, _, err := read()
	return n, err
}

func increment(string) error {
	n, revision, err := read()
	if err != nil {
		return workload.Rejected(err)
	}
	return change(clientv3.OpPut(counter, strconv.Itoa(n+1)), revision)
}
