// Client publishes the bodies of HTTP requests with autopaho, and reports the messages that it receives.
package main

import (
	"context"
	"errors"
	"flag"
	"io"
	"log"
	"net/http"
	"net/url"
	"os/signal"
	"syscall"
	"time"

	"github.com/eclipse/paho.golang/autopaho"
	queue "github.com/eclipse/paho.golang/autopaho/queue/file"
	"github.com/eclipse/paho.golang/paho"
	"github.com/eclipse/paho.golang/paho/session/state"
	store "github.com/eclipse/paho.golang/paho/store/file"
	"github.com/ijongo/ijongo/runtime/cluster"
)

var (
	id      = flag.String("id", "", "client identifier")
	qos     = flag.Int("qos", 1, "quality of service")
	queued  = flag.Bool("queue", false, "publish with PublishViaQueue")
	maximum = flag.Int("receive-maximum", 65535, "messages in flight from the broker")
)

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}

// logger ends the process when a store has to be reopened.
type logger struct{ *log.Logger }

func (l logger) report(err error) { l.Printf("%v", err) }

func (l logger) Printf(format string, args ...any) {
	for _, arg := range args {
		if err, _ := arg.(error); errors.Is(err, store.ErrDurabilityUncertain) {
			l.Fatal(err)
		}
	}
	l.Logger.Printf(format, args...)
}

func main() {
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	l, seen := logger{log.Default()}, map[string]uint16{} // packet identifiers by payload
	receive := func(r paho.PublishReceived) (bool, error) {
		value := string(r.Packet.Payload)
		if cluster.Say("handled", value); seen[value] == r.Packet.PacketID && *qos == 2 {
			log.Print("handled twice: ", value)
		}
		seen[value] = r.Packet.PacketID
		return true, nil
	}
	cm := must(autopaho.NewConnection(ctx, autopaho.ClientConfig{
		ServerUrls: []*url.URL{{Scheme: "mqtt", Host: "broker:1883"}},
		KeepAlive:  2, SessionExpiryInterval: 86400, ConnectTimeout: 2 * time.Second,
		ReconnectBackoff: autopaho.NewConstantBackoff(200 * time.Millisecond),
		Queue:            must(queue.New("queue", "", "msg", queue.WithDurable())),
		OnConnectError:   l.report, Errors: l,
		ConnectPacketBuilder: func(p *paho.Connect, _ *url.URL) (*paho.Connect, error) {
			p.Properties.ReceiveMaximum = new(uint16(*maximum))
			return p, nil
		},
		ClientConfig: paho.ClientConfig{
			ClientID: *id, OnClientError: l.report,
			Session: state.New(must(store.New("sent", "", "pkt", store.WithDurable())),
				must(store.New("received", "", "pkt", store.WithDurable()))),
			OnPublishReceived: []func(paho.PublishReceived) (bool, error){receive},
		},
	}))
	http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		switch p := (&paho.Publish{Topic: "t", QoS: byte(*qos), Payload: body}); {
		case err != nil:
		case r.URL.Path == "/subscribe":
			_, err = cm.Subscribe(ctx, &paho.Subscribe{Subscriptions: []paho.SubscribeOptions{{Topic: "t", QoS: 2}}})
		case *queued:
			err = cm.PublishViaQueue(ctx, &autopaho.QueuePublish{Publish: p})
		default:
			_, err = cm.Publish(ctx, p)
		}
		if err != nil {
			l.report(err)
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	go func() { log.Fatal(http.ListenAndServe(":8080", nil)) }()
	<-cm.Done()
}
