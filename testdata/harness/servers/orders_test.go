package servers

import (
	"errors"
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzOrders(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("a", ServeOrders)
		acked := false
		c.Operation("add", func(machine string) {
			_, err := ask[string](machine, request{Op: "add", Key: "order-1"})
			acked = acked || err == nil
		})
		c.Finally("an acknowledged order is kept", func() error {
			have, err := ask[string]("a", request{Op: "get"})
			if err == nil && acked && have != "order-1" {
				return errors.New("it is gone")
			}
			return err
		})
	})
}
