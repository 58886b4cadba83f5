package orders

import (
	"log"
	"net"
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
)

func FuzzKafka(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		options := []kgo.Opt{kgo.SeedBrokers("kafka:9092")}
		if c.Option("mistake", "none", "not-idempotent") == "not-idempotent" {
			options = append(options, kgo.DisableIdempotentWrite())
		}
		addStandIn(c, "kafka", runKafka)
		addService(c, func() {
			store, err := NewKafka(options...)
			if err != nil {
				log.Fatal(err)
			}
			log.Fatal(Serve(":8080", store))
		})
	})
}

// runKafka listens on the machine's name, because kfake tells clients the address of its listener.
func runKafka() {
	listen := func(network, _ string) (net.Listener, error) { return net.Listen(network, "kafka:9092") }
	_, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.ListenFn(listen), kfake.SeedTopics(1, "orders"))
	if err != nil {
		log.Fatal(err)
	}
	log.Print("listening")
	select {}
}
