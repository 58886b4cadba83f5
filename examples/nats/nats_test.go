// Package nats searches for what is wrong with three NATS servers that keep a stream.
package nats

import (
	"fmt"
	"log"
	"os"
	"slices"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/ijongo/ijongo/runtime/cluster"
)

const config = `
server_name: %s
listen: 0.0.0.0:4222
jetstream: { store_dir: data, sync_interval: "%s" }`

const clustered = `
cluster: {
	name: test
	listen: 0.0.0.0:6222
	routes: [ "nats://a:6222", "nats://b:6222", "nats://c:6222" ]
}`

// addServers adds machines that run nats-server with this configuration, and more.
func addServers(c *cluster.Cluster, more string, names ...string) {
	intervals := []string{"always", "2m"} // with the second, NATS' default, a power failure may lose messages
	if os.Getenv("NATS") == "nosync" {
		slices.Reverse(intervals)
	}
	sync := c.Option("sync", intervals...)
	for _, name := range names {
		c.Machine(name, func() { serve(fmt.Appendf(nil, config+more, name, sync)) })
	}
}

// serve is main of a machine.
func serve(configuration []byte) {
	if err := os.WriteFile("nats.conf", configuration, 0o600); err != nil {
		log.Fatal(err)
	}
	options, err := server.ProcessConfigFile("nats.conf")
	if err != nil {
		log.Fatal(err)
	}
	s, err := server.NewServer(options)
	if err != nil {
		log.Fatal(err)
	}
	s.ConfigureLogger()
	s.Start()
	s.WaitForShutdown()
}

// FuzzStream publishes and deletes messages while servers fail.
func FuzzStream(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		unreliable(c)
		use(c, clustered, newStream(c, nats.StreamConfig{}, "a", "b", "c"))
	})
}

// use adds servers that keep a stream, clients that change it, and what has to hold.
func use(c *cluster.Cluster, more string, s *stream) {
	addServers(c, more, s.servers...)
	s.exercise()
}
