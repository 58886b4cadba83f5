package servers

import (
	"net"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzIdle(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("a", ServeInTurns)
		c.Finally("it answers", func() error {
			conn, err := net.DialTimeout("tcp", "a:7000", time.Second)
			if err != nil {
				return err
			}
			defer conn.Close()
			conn.SetDeadline(time.Now().Add(time.Second))
			_, err = conn.Read(make([]byte, 5))
			return err
		})
	})
}
