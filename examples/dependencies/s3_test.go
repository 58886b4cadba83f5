package orders

import (
	"log"
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
	"github.com/rhnvrm/simples3"
)

func FuzzS3(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		background := c.Option("mistake", "none", "early-ack") == "early-ack"
		addStandIn(c, "s3", runS3)
		addService(c, func() {
			client := simples3.New("us-east-1", "test-key", "test-secret").SetEndpoint("http://s3:9000")
			log.Fatal(Serve(":8080", NewS3(client, background)))
		})
	})
}

func runS3() {
	backend := s3mem.New()
	if err := backend.CreateBucket("orders"); err != nil {
		log.Fatal(err)
	}
	log.Fatal(listenAndServe(":9000", gofakes3.New(backend).Server()))
}
