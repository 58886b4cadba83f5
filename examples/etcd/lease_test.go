package etcd

import (
	"context"
	"errors"
	"net"
	"net/url"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
)

// TestRevokedLeaseIsRenewed shows in plain Go what FuzzEtcd finds. A follower says that a lease is
// revoked when it has applied that itself. The leader may be behind, here because it defragments a
// large database, and renews the lease. If this fails, etcd was fixed.
func TestRevokedLeaseIsRenewed(t *testing.T) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	servers := threeServers(t)
	var leader, follower *embed.Etcd
	for leader == nil || follower == nil {
		for _, e := range servers {
			<-e.Server.ReadyNotify()
			if e.Server.Leader() == e.Server.MemberID() {
				leader = e
			} else {
				follower = e
			}
		}
	}
	client := func(e *embed.Etcd) *clientv3.Client {
		c, err := clientv3.New(clientv3.Config{Endpoints: []string{e.Clients[0].Addr().String()}})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
		return c
	}
	atLeader, atFollower := client(leader), client(follower)
	for range 40 { // keys of a megabyte
		if _, err := atFollower.Put(ctx, time.Now().String(), strings.Repeat("x", 1<<20)); err != nil {
			t.Fatal(err)
		}
	}

	for range 20 {
		lease, err := atFollower.Grant(ctx, 60)
		if err != nil {
			t.Fatal(err)
		}
		defragmented := make(chan error)
		go func() {
			_, err := atLeader.Defragment(ctx, atLeader.Endpoints()[0])
			defragmented <- err
		}()
		time.Sleep(5 * time.Millisecond)
		if _, err := atFollower.Revoke(ctx, lease.ID); err != nil {
			t.Fatal(err)
		}
		_, renewed := atLeader.KeepAliveOnce(ctx, lease.ID)
		if err := <-defragmented; err != nil {
			t.Fatal(err)
		}
		if renewed == nil {
			return
		}
		if !errors.Is(renewed, rpctypes.ErrLeaseNotFound) {
			t.Fatal(renewed)
		}
	}
	t.Error("no lease was renewed that was revoked")
}

// threeServers starts a cluster on this machine.
func threeServers(t *testing.T) (servers []*embed.Etcd) {
	var peers []url.URL
	for range 3 {
		l, err := net.Listen("tcp", "127.0.0.1:0") // a port that is free
		if err != nil {
			t.Fatal(err)
		}
		peers = append(peers, url.URL{Scheme: "http", Host: l.Addr().String()})
		l.Close()
	}
	for i, name := range members {
		c := embed.NewConfig()
		c.Name, c.Dir, c.LogLevel, c.UnsafeNoFsync = name, t.TempDir(), "fatal", true
		c.ListenPeerUrls, c.AdvertisePeerUrls = peers[i:i+1], peers[i:i+1]
		c.ListenClientUrls = []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
		c.InitialCluster = "a=" + peers[0].String() + ",b=" + peers[1].String() + ",c=" + peers[2].String()
		e, err := embed.StartEtcd(c)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(e.Close)
		servers = append(servers, e)
	}
	return servers
}
