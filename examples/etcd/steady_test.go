package etcd

import (
	"context"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// FuzzSteady is etcd as it mostly runs: with its own timeouts, and a client that writes a few times
// a second. A minute of that takes less than a second to simulate.
func FuzzSteady(f *testing.F) { write(f, 50*time.Second, members...) }

// FuzzAlone is a server without others, which may fail as soon as it starts for the first time.
func FuzzAlone(f *testing.F) { write(f, 0, "a") }

// write is a client that writes each key once, until all faults are over, and then looks for them.
func write(f *testing.F, startup time.Duration, servers ...string) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Kill | cluster.Power
		c.Startup = startup
		for _, name := range servers {
			c.Machine(name, func() { serve(name, servers) })
		}

		var etcd *clientv3.Client
		c.Setup(func() error { etcd = connect(servers...); return nil })
		workload.Set{
			Add: func(_, value string) error {
				ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
				defer cancel()
				_, err := etcd.Put(ctx, value, "")
				return err
			},
			Read: func(string) (keys []string, err error) {
				ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
				defer cancel()
				r, err := etcd.Get(ctx, "", clientv3.WithPrefix())
				if err != nil {
					return nil, err
				}
				for _, kv := range r.Kvs {
					keys = append(keys, string(kv.Key))
				}
				return keys, nil
			},
			Options: workload.Options{Machines: []string{"etcd"}, Writers: 1, NoReaders: true, Pause: 150 * time.Millisecond},
		}.Attach(c)
	})
}
