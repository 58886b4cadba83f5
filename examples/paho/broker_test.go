package paho

// These tests show bugs of mochi-mqtt without ijongo. One that fails says that its bug is fixed.

import (
	"log/slog"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/eclipse/paho.golang/packets"
	mqtt "github.com/mochi-mqtt/server/v2"
	"github.com/mochi-mqtt/server/v2/hooks/auth"
	"github.com/mochi-mqtt/server/v2/listeners"
	wire "github.com/mochi-mqtt/server/v2/packets"
)

// subscribed starts a broker, and connects a subscriber with a Receive Maximum. Reconnect resumes its session.
func subscribed(t *testing.T, maximum uint16, hooks ...mqtt.Hook) (client peer, publish func(byte), reconnect func() peer) {
	s := mqtt.New(&mqtt.Options{InlineClient: true, Logger: slog.New(slog.DiscardHandler)})
	tcp := listeners.NewTCP(listeners.Config{ID: "tcp", Address: "127.0.0.1:0"})
	for _, h := range append(hooks, new(auth.AllowHook)) {
		check(t, s.AddHook(h, nil))
	}
	check(t, s.AddListener(tcp))
	check(t, s.Serve())
	t.Cleanup(func() { check(t, s.Close()) })
	reconnect = func() peer {
		conn, err := net.Dial("tcp", tcp.Address())
		check(t, err)
		t.Cleanup(func() { conn.Close() })
		p := peer{conn, t}
		p.send(&packets.Connect{ProtocolName: "MQTT", ProtocolVersion: 5, ClientID: "c",
			Properties: &packets.Properties{SessionExpiryInterval: new(uint32(60)), ReceiveMaximum: &maximum}})
		p.next()
		return p
	}
	client = reconnect()
	client.send(&packets.Subscribe{PacketID: 9, Subscriptions: []packets.SubOptions{{Topic: "t", QoS: 1}}, Properties: &packets.Properties{}})
	client.next()
	return client, func(b byte) { check(t, s.Publish("t", []byte{b}, false, 1)) }, reconnect
}

// drain receives and acknowledges messages until none comes.
func (p peer) drain() (payloads []byte) {
	for packet := p.next(); packet != nil; packet = p.next() {
		m := packet.(*packets.Publish)
		payloads = append(payloads, m.Payload...)
		p.send(&packets.Puback{PacketID: m.PacketID, Properties: &packets.Properties{}})
	}
	return payloads
}

// TestDeliveryStopsAtReceiveMaximum publishes five messages. The control has room for all of them.
func TestDeliveryStopsAtReceiveMaximum(t *testing.T) {
	for maximum, want := range map[uint16]int{1: 2, 5: 5} {
		client, publish, _ := subscribed(t, maximum)
		for i := range byte(5) {
			publish(i)
		}
		if got := client.drain(); len(got) != want {
			t.Errorf("with the maximum %d the subscriber gets %v, want %d messages", maximum, got, want)
		}
	}
}

// TestPublishDeletesOutgoingMessage publishes with the packet identifier of a message that the client has
// not acknowledged. The control takes the next identifier.
func TestPublishDeletesOutgoingMessage(t *testing.T) {
	for distance, want := range []int{0, 1} {
		client, publish, reconnect := subscribed(t, 100)
		publish(0)
		id := client.next().(*packets.Publish).PacketID + uint16(distance)
		client.send(&packets.Publish{Topic: "other", QoS: 1, PacketID: id, Properties: &packets.Properties{}})
		client.next()
		client.Close()
		if got := reconnect().drain(); len(got) != want {
			t.Errorf("after a PUBLISH with the identifier %d, %d messages are sent again, want %d", id, len(got), want)
		}
	}
}

// TestMessagesAreResentOutOfOrder publishes while the subscriber is away. The control publishes once a second.
func TestMessagesAreResentOutOfOrder(t *testing.T) {
	for n, pause := range map[int]time.Duration{50: 0, 3: time.Second} {
		client, publish, reconnect := subscribed(t, 100)
		client.Close()
		for i := range n {
			time.Sleep(pause)
			publish(byte(i))
		}
		if got := reconnect().drain(); len(got) != n || slices.IsSorted(got) != (pause > 0) {
			t.Errorf("with pauses of %v the subscriber gets %v", pause, got)
		}
	}
}

// takeover is a hook that runs a function at one step of resuming a session.
type takeover struct {
	mqtt.HookBase
	step byte
	do   chan func()
}

func (h *takeover) Provides(b byte) bool                         { return b == h.step }
func (h *takeover) OnQosDropped(*mqtt.Client, wire.Packet)       { h.run() }
func (h *takeover) OnSessionEstablish(*mqtt.Client, wire.Packet) { h.run() }

func (h *takeover) run() {
	if len(h.do) > 0 {
		(<-h.do)()
	}
}

// TestMessageIsLostInTakeover publishes while the broker clears the old client. The control does so just before.
func TestMessageIsLostInTakeover(t *testing.T) {
	for step, want := range map[byte]int{mqtt.OnQosDropped: 1, mqtt.OnSessionEstablish: 2} {
		h := &takeover{step: step, do: make(chan func(), 1)}
		client, publish, reconnect := subscribed(t, 100, h)
		publish(0)
		client.Close()
		h.do <- func() { publish(1) }
		if got := reconnect().drain(); len(got) != want || len(h.do) > 0 {
			t.Errorf("the subscriber gets %v, want %d messages", got, want)
		}
	}
}

// The bug of TestPublishDeletesOutgoingMessage is https://github.com/mochi-mqtt/server/issues/545: both
// directions share one map. Two more bugs of the broker have neither a plain test nor a scenario, and no
// upstream report was found:
//
//   - The broker deadlocks. NextImmediate (inflight.go:96) holds a read lock, and GetAll takes it again. If a
//     message for that client asks for the write lock in between, all who publish to the client block, and it
//     cannot reconnect. Pull request 489 has the same mistake in GetByListener.
//   - An acknowledged QoS 2 message is lost. In a resumed session the broker repeats a PUBREC
//     (clients.go:309), and also refuses the repeated PUBLISH with 0x91 (server.go:896). paho answers the
//     first with a PUBREL, and frees the identifier at the second. If a new message takes it, the old PUBCOMP
//     completes that message (state.go:694), which is then never sent again.
