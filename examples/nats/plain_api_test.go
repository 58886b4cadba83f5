package nats

import (
	"fmt"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

// TestRemovedFilter shows in plain Go that a consumer whose filter was removed does not notice new
// messages. If this fails, nats-server was fixed.
func TestRemovedFilter(t *testing.T) {
	for filter, want := range map[string]uint64{"orders": 3, "": 0} {
		s, js := begin(t, t.TempDir())
		defer end(s)
		create(t, js, &nats.StreamConfig{Name: "orders", Subjects: []string{"orders", "returns"}})
		config := &nats.ConsumerConfig{Durable: "c", AckPolicy: nats.AckExplicitPolicy, FilterSubject: "returns"}
		if _, err := js.AddConsumer("orders", config); err != nil {
			t.Fatal(err)
		}
		config.FilterSubject = filter
		if _, err := js.UpdateConsumer("orders", config); err != nil {
			t.Fatal(err)
		}
		publish(t, js, 3)
		time.Sleep(time.Second)
		if info, err := js.ConsumerInfo("orders", "c"); err != nil || info.NumPending != want {
			t.Errorf("with the filter %q: got %+v, %v; want %d pending", filter, info, err, want)
		}
	}
}

// TestWrongLastID shows in plain Go that one rejected publish stops a replicated stream. If this fails,
// nats-server was fixed.
func TestWrongLastID(t *testing.T) {
	js := replicated(t, &nats.StreamConfig{Name: "orders", Replicas: 3})
	if _, err := js.Publish("orders", nil, nats.ExpectLastSequence(7)); err == nil {
		t.Fatal("a wrong sequence is accepted")
	}
	publish(t, js, 1) // that rejection does no harm

	if _, err := js.Publish("orders", nil, nats.ExpectLastMsgId("wrong")); err == nil {
		t.Fatal("a wrong ID is accepted")
	}
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); {
		time.Sleep(time.Second)
		if _, err := js.Publish("orders", nil); err == nil {
			t.Fatal("the stream takes messages after all")
		}
	}
}

// replicated starts three servers, and creates a stream on them.
func replicated(t *testing.T, config *nats.StreamConfig) nats.JetStreamContext {
	const firstPort = 16222
	var s *server.Server
	for i := range 3 {
		var err error
		s, err = server.NewServer(&server.Options{
			ServerName: fmt.Sprint("s", i), Host: "127.0.0.1", Port: -1, JetStream: true, StoreDir: t.TempDir(),
			Cluster: server.ClusterOpts{Name: "c", Host: "127.0.0.1", Port: firstPort + i},
			Routes:  server.RoutesFromStr(fmt.Sprintf("nats://127.0.0.1:%d,nats://127.0.0.1:%d", firstPort+(i+1)%3, firstPort+(i+2)%3)),
		})
		if err != nil {
			t.Fatal(err)
		}
		s.Start()
		t.Cleanup(s.Shutdown)
	}
	js := connectTo(t, s)
	for end := time.Now().Add(time.Minute); ; time.Sleep(time.Second) {
		if _, err := js.AddStream(config); err == nil {
			return js
		} else if time.Now().After(end) {
			t.Fatal(err)
		}
	}
}
