package mqtt

import (
	"io"
	"net"
	"testing"

	mqtt "github.com/mochi-mqtt/server/v2"
	"github.com/mochi-mqtt/server/v2/hooks/auth"
	"github.com/mochi-mqtt/server/v2/packets"
)

// TestAcknowledgedButNotDelivered shows in plain Go what FuzzClient finds. If writing a PUBACK
// fails, the broker does not publish the message, but sends the PUBACK on the next connection.
// If this fails, mochi-mqtt was fixed.
func TestAcknowledgedButNotDelivered(t *testing.T) {
	const (
		connect = "\x10\x0d\x00\x04MQTT\x04\x00\x00\x3c\x00\x01p" // the persistent session p
		publish = "\x32\x06\x00\x01t\x00\x07x"                    // QoS 1, topic t, id 7
		puback  = "\x40\x02\x00\x07"
	)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	s := mqtt.New(&mqtt.Options{InlineClient: true})
	must(s.AddHook(new(auth.AllowHook), nil))
	delivered := make(chan bool, 1)
	must(s.Subscribe("t", 1, func(*mqtt.Client, packets.Subscription, packets.Packet) { delivered <- true }))

	// session connects, and returns when the broker has done with the connection.
	session := func(use func(net.Conn)) {
		client, broker := net.Pipe()
		ended := make(chan error)
		go func() { ended <- s.EstablishConnection("t", broker) }()
		_, err := io.WriteString(client, connect)
		must(err)
		_, err = io.ReadFull(client, make([]byte, 4)) // CONNACK
		must(err)
		use(client)
		client.Close()
		<-ended
	}
	session(func(c net.Conn) {
		_, err := io.WriteString(c, publish)
		must(err)
	})
	answer := make([]byte, len(puback))
	session(func(c net.Conn) {
		_, err := io.ReadFull(c, answer) // the broker gives up after the keepalive time
		must(err)
	})
	if string(answer) != puback || len(delivered) > 0 {
		t.Fatalf("the next connection gets % x, and %d messages were delivered", answer, len(delivered))
	}

	session(func(c net.Conn) {
		_, err := io.WriteString(c, publish)
		must(err)
		_, err = io.ReadFull(c, answer)
		must(err)
	})
	if len(delivered) == 0 {
		t.Error("a message whose PUBACK is written is not delivered either")
	}
}
