package etcd

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/calls"
	"github.com/ijongo/ijongo/runtime/cluster"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// FuzzSame calls the methods of etcd's client, and has no check of its own: the answers have to be
// the same through every member, with another leader, and after a restart.
func FuzzSame(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Startup, c.Recovery = 2300*time.Millisecond, time.Minute // as in describe
		for _, name := range members {
			c.Machine(name, func() { serve(name, members, append(fast, often, "bcrypt-cost: 4")...) })
		}
		calls.Client{
			Connect: connectAPI,
			Skip:    []string{"Do", "AuthEnable Downgrade MemberAdd* MemberRemove MemberUpdate MemberPromote"},
			Values: map[string][]string{
				"ttl":                {"1", "2", "1000"},
				"AlarmRequest.Alarm": {"1"}, // NOSPACE: only etcd itself may report corruption
			},
			Timeout: patience,
		}.Attach(c)
	})
}

// api is the client of one member. Its own maintenance methods would take the address of any.
type api struct {
	clientv3.KV
	clientv3.Lease
	clientv3.Cluster
	clientv3.Auth
	pb.MaintenanceClient

	client *clientv3.Client
}

func (a *api) Close() error { return a.client.Close() }

func connectAPI(member string) (*api, error) {
	c := connect(member)
	return &api{c.KV, c.Lease, c.Cluster, c.Auth, pb.NewMaintenanceClient(c.ActiveConnection()), c}, nil
}
