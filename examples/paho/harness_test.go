// Package paho tests autopaho clients that crash, with durable queues and sessions, and a mochi-mqtt broker that does not.
package paho

import (
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
	mqtt "github.com/mochi-mqtt/server/v2"
	"github.com/mochi-mqtt/server/v2/hooks/auth"
	"github.com/mochi-mqtt/server/v2/listeners"
	"github.com/mochi-mqtt/server/v2/packets"
)

func FuzzPaho(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		qos, queue := c.Choose("qos", "1", "2"), c.Choose("queue", "false", "true")
		subscriber, maximum := c.Choose("subscriber", "b", "a"), c.Choose("maximum", "65535", "4")
		for _, name := range slices.Compact([]string{"a", subscriber}) {
			c.Program(name, "github.com/ijongo/ijongo/examples/paho/client",
				"-id", name, "-qos", qos, "-queue="+queue, "-receive-maximum", maximum)
		}
		c.Machine("broker", broker)
		c.FaultsOn("broker", cluster.Cut|cluster.Slow|cluster.Pause)
		c.FaultsOn("harness", 0)
		c.Startup, c.Recovery, c.LongestOutage = 500*time.Millisecond, 15*time.Second, -1
		c.Setup(func() error { return post(subscriber, "subscribe", "") })

		heard := func(topic string) (values []string) {
			for _, m := range c.Heard(topic) {
				values = append(values, m.Text)
			}
			return values
		}
		workload.Set{ // from the publisher to the broker
			Add: func(machine, value string) error { return post(machine, "publish", value) },
			Read: func(string) ([]string, error) {
				if qos == "1" {
					return slices.Compact(slices.Sorted(slices.Values(heard("accepted")))), nil
				}
				return heard("accepted"), nil
			},
			Eventual: true,
			Options:  workload.Options{Machines: []string{"a"}, NoReaders: true, Pause: 50 * time.Millisecond},
		}.Attach(c)
		c.Finally("the subscriber gets what the broker has published", func() error {
			handled := heard("handled")
			for _, value := range heard("published") {
				if !slices.Contains(handled, value) {
					return fmt.Errorf("it lacks %w", cluster.Lost(value, handled...))
				}
			}
			return nil
		})
		c.Finally("the subscriber gets messages in order", func() error {
			published, handled, last := heard("published"), heard("handled"), -1
			for i, value := range published {
				if at := slices.Index(handled, value); at >= 0 && slices.Index(published, value) == i {
					if at < last {
						return fmt.Errorf("%s overtakes %s", value, handled[last])
					}
					last = at
				}
			}
			return nil
		})
		c.Forbid("handled twice")
	})
}

// hook admits all clients, and reports how far each message gets in the broker.
type hook struct{ auth.AllowHook }

func (h *hook) Provides(b byte) bool {
	return b == mqtt.OnPublish || b == mqtt.OnPublished || h.AllowHook.Provides(b)
}

func (*hook) OnPublish(_ *mqtt.Client, p packets.Packet) (packets.Packet, error) {
	cluster.Say("accepted", string(p.Payload))
	return p, nil
}

func (*hook) OnPublished(_ *mqtt.Client, p packets.Packet) {
	cluster.Say("published", string(p.Payload))
}

func broker() {
	s, tcp := mqtt.New(nil), listeners.NewTCP(listeners.Config{ID: "tcp", Address: ":1883"})
	if err := errors.Join(s.AddHook(new(hook), nil), s.AddListener(tcp), s.Serve()); err != nil {
		log.Fatal(err)
	}
	select {}
}

var client = http.Client{Timeout: 2 * time.Second}

func post(machine, path, value string) error {
	resp, err := client.Post("http://"+machine+":8080/"+path, "text/plain", strings.NewReader(value))
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if resp.StatusCode != http.StatusOK {
		return errors.New(string(body))
	}
	return err
}
