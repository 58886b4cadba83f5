package orders

import (
	"log"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzRedis(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		ttl := time.Hour
		if c.Option("mistake", "none", "short-ttl") == "short-ttl" {
			ttl = timeout
		}
		addStandIn(c, "redis", runRedis)
		addService(c, func() { log.Fatal(Serve(":8080", NewRedis("redis:6379", ttl))) })
	})
}

func runRedis() {
	server := miniredis.NewMiniRedis()
	if err := server.StartAddr(":6379"); err != nil {
		log.Fatal(err)
	}
	log.Print("listening")
	for {
		start := time.Now()
		time.Sleep(100 * time.Millisecond) // longer if the machine is paused
		server.FastForward(time.Since(start))
	}
}
