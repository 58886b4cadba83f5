package servers

import (
	"os"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzExits(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("a", func() {
			time.Sleep(time.Second)
			os.WriteFile("data", []byte("x"), 0o600)
			if time.Sleep(19 * time.Second); c.Now() < 30*time.Second {
				os.Exit(1)
			}
			select {}
		})
	})
}
