package renew

import (
	"fmt"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a", "b", "c")
		harness.Maker(c, "grant", cluster.OneOf("ttl", "1h", "1m", "1s"))
		harness.Move(c, "attach")
		harness.Move(c, "revoke")
		c.Move("renew", func(call cluster.Call) error { return renew(c, call) }, harness.Names).Needs = harness.Object
	})
}

// renew renews a lease, and checks that it has not expired before its time.
func renew(c *cluster.Cluster, call cluster.Call) error {
	args, began := kit.Args{"name": call.Text("name")}, time.Now()
	answer, err := kit.Ask(call.Machine, "renew", args)
	if err != nil {
		return err
	}
	var id string
	var ttl time.Duration
	if _, err := fmt.Sscan(answer, &id, &ttl); err != nil {
		return err
	}
	expired, err := kit.Ask(call.Machine, "lastExpired", args)
	if elapsed := time.Since(began); err == nil && expired == id && elapsed < ttl {
		c.Violated("a renewed lease lasts for its TTL", "%s has expired within %v of its renewal for %v", args["name"], elapsed, ttl)
	}
	return err
}
