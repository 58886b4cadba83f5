package etcd

import (
	"context"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
)

// FuzzMembers tests etcd while its membership changes: a fourth server comes and goes. Leases are
// renewed in the slow way, with which those stay gone that were revoked.
func FuzzMembers(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		describe(c, preset{"load": "light"}, slowLeases, "strict-reconfig-check: false") // it would refuse everything for five seconds
		c.Machine(guest, visit)
		c.Finally("a server can join", func() error {
			if len(c.Heard("joined")) == 0 {
				return errors.New("the guest has never joined")
			}
			return nil
		})
	})
}

const (
	guest      = "guest"
	address    = "http://" + guest + ":2380"
	worked     = "worked" // the name of a file
	slowLeases = "feature-gates: FastLeaseKeepAlive=false"
)

// visit is the operator of the fourth server. It joins as a learner, may become a voter, and
// leaves. The next time it is another member, without the data. So is one that died before it
// worked.
func visit() {
	etcd := connect(members...)
	for {
		_, err := os.Stat(worked)
		isNew := err != nil
		if isNew {
			again(nil, func(ctx context.Context) error { return join(ctx, etcd) })
		}
		file := configure(guest, append(members, guest), append(fast, often, slowLeases, "initial-cluster-state: existing")...)
		settings, err := embed.ConfigFromFile(file)
		if err != nil {
			log.Fatal(err)
		}
		server, err := embed.StartEtcd(settings)
		if err != nil && !isNew {
			log.Fatal(err)
		}
		if err != nil {
			fmt.Println(err) // such as: no other member answers
			continue
		}
		stay(etcd, server)
		server.Close()
		os.Remove(worked)
	}
}

// join makes the guest a member, and no longer what it was before.
func join(ctx context.Context, etcd *clientv3.Client) error {
	all, err := etcd.MemberList(ctx)
	if err != nil {
		return err
	}
	for _, m := range all.Members {
		if m.PeerURLs[0] != address {
			continue
		}
		if _, err := etcd.MemberRemove(ctx, m.ID); err != nil {
			return err
		}
	}
	if err := os.RemoveAll("data"); err != nil {
		return err
	}
	_, err = etcd.MemberAddAsLearner(ctx, []string{address})
	return err
}

// stay returns when the server has noticed that it is no member any more.
func stay(etcd *clientv3.Client, server *embed.Etcd) {
	stopped := server.Server.StopNotify()
	select {
	case <-stopped:
		return
	case <-server.Server.ReadyNotify():
	}
	if err := os.WriteFile(worked, nil, 0o600); err != nil {
		log.Fatal(err)
	}
	id := uint64(server.Server.MemberID())
	cluster.Say("joined", id)
	if rand.IntN(4) > 0 {
		again(stopped, func(ctx context.Context) error {
			_, err := etcd.MemberPromote(ctx, id) // refused until it has the data
			return err
		})
	}
	time.Sleep(rand.N(2 * time.Second))
	again(stopped, func(ctx context.Context) error {
		_, err := etcd.MemberRemove(ctx, id)
		return err
	})
	<-stopped
}

// again does something until it succeeds, or until the server has stopped.
func again(stopped <-chan struct{}, do func(context.Context) error) {
	for {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		err := do(ctx)
		cancel()
		if err == nil {
			return
		}
		select {
		case <-stopped:
			return
		case <-time.After(50 * time.Millisecond):
		}
	}
}
