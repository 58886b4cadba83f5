package nats

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

// TestRemovedLeader shows in plain Go that a metadata leader which is removed from the cluster can keep JetStream
// enabled, and then fails the requests of other servers' clients. If this fails, nats-server was fixed.
func TestRemovedLeader(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // it is a race, which one processor makes likely
	if enabled, failures := removeServer(t, false); enabled || failures > 0 {
		t.Fatal("the removal of a follower does harm")
	}
	for range 5 {
		if enabled, failures := removeServer(t, true); enabled && failures > 0 {
			return
		}
	}
	t.Error("the removal of the leader does no harm")
}

// removeServer removes a server from a new cluster. It returns whether that server still has JetStream,
// and how many lists of streams are refused at another one.
func removeServer(t *testing.T, leader bool) (enabled bool, failures int) {
	c := &trio{t: t, dir: t.TempDir(), operator: true}
	c.begin(&nats.StreamConfig{Name: "orders", Replicas: 3})
	for _, s := range c.servers {
		defer end(s)
	}
	time.Sleep(2 * time.Second)
	i := slices.IndexFunc(c.servers[:], func(s *server.Server) bool { return s.JetStreamIsLeader() == leader })
	if i < 0 {
		t.Fatal("the cluster has no leader")
	}
	removed, other := c.servers[i], c.servers[(i+1)%3]
	ask := func(subject, body string, options ...nats.Option) string {
		conn, err := nats.Connect(other.ClientURL(), options...)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		answer, err := conn.Request("$JS.API."+subject, []byte(body), 5*time.Second)
		if err != nil {
			return err.Error()
		}
		return string(answer.Data)
	}
	answer := ask("SERVER.REMOVE", fmt.Sprintf(`{"peer": %q}`, removed.Name()), nats.UserInfo("sys", "sys"))
	time.Sleep(15 * time.Second)
	if !other.JetStreamIsLeader() && !c.servers[(i+2)%3].JetStreamIsLeader() {
		t.Fatal("the remaining servers have no leader")
	}
	const lists = 20
	for range lists {
		if strings.Contains(ask("STREAM.LIST", ""), "temporarily unavailable") {
			failures++
		}
	}
	enabled = removed.JetStreamEnabled()
	t.Logf("leader=%t: the removal gets %s; enabled=%t, and %d of %d lists fail", leader, answer, enabled, failures, lists)
	return enabled, failures
}
