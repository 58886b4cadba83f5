package paho

// These tests show bugs of paho.golang without ijongo. One that fails says that its bug is fixed.

import (
	"context"
	"io"
	"net"
	"net/url"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/eclipse/paho.golang/autopaho"
	queue "github.com/eclipse/paho.golang/autopaho/queue/file"
	"github.com/eclipse/paho.golang/packets"
	"github.com/eclipse/paho.golang/paho"
	"github.com/eclipse/paho.golang/paho/session/state"
	store "github.com/eclipse/paho.golang/paho/store/file"
	"github.com/eclipse/paho.golang/paho/store/memory"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A peer is the test's end of an MQTT connection.
type peer struct {
	net.Conn
	t *testing.T
}

func (p peer) send(packet io.WriterTo) {
	p.t.Helper()
	_, err := packet.WriteTo(p.Conn)
	check(p.t, err)
}

// next returns the next packet, or nil if the connection ends or is silent for a second.
func (p peer) next() packets.Packet {
	if p.SetReadDeadline(time.Now().Add(time.Second)) != nil {
		return nil
	}
	packet, err := packets.ReadPacket(p.Conn)
	if err != nil {
		return nil
	}
	return packet.Content
}

// start starts a client. The function accepts its next connection, as a broker that has its session.
func start(t *testing.T, config autopaho.ClientConfig) (*autopaho.ConnectionManager, func() peer) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	config.ServerUrls, config.SessionExpiryInterval = []*url.URL{{Host: l.Addr().String()}}, 60
	cm, err := autopaho.NewConnection(context.Background(), config)
	check(t, err)
	t.Cleanup(func() { check(t, cm.Disconnect(context.Background())); l.Close() })
	return cm, func() peer {
		conn, err := l.Accept()
		check(t, err)
		t.Cleanup(func() { conn.Close() })
		p := peer{conn, t}
		p.next()
		p.send(&packets.Connack{SessionPresent: true, Properties: &packets.Properties{}})
		return p
	}
}

// watched is a store that calls a function after each Put.
type watched struct {
	*store.Store
	after func()
}

func (s watched) Put(id uint16, kind byte, w io.WriterTo) error {
	defer s.after()
	return s.Store.Put(id, kind, w)
}

// TestQueuedMessageIsPublishedTwice restarts a client from a copy of its files, as a kill leaves them.
// The control makes the copy once the queue is empty.
func TestQueuedMessageIsPublishedTwice(t *testing.T) {
	open := func(dir string, afterPut func()) (*autopaho.ConnectionManager, *queue.Queue, peer) {
		q, err := queue.New(dir+"/queue", "", "msg", queue.WithDurable())
		check(t, err)
		s, err := store.New(dir+"/sent", "", "pkt", store.WithDurable())
		check(t, err)
		cm, accept := start(t, autopaho.ClientConfig{Queue: q,
			ClientConfig: paho.ClientConfig{Session: state.New(watched{s, afterPut}, memory.New())}})
		return cm, q, accept()
	}
	dir, killed, control := t.TempDir(), t.TempDir(), t.TempDir()
	copied := make(chan error, 1)
	cm, q, _ := open(dir, func() { copied <- os.CopyFS(killed, os.DirFS(dir)) })
	check(t, cm.PublishViaQueue(t.Context(), &autopaho.QueuePublish{Publish: &paho.Publish{Topic: "t", QoS: 2}}))
	check(t, <-copied)
	<-q.WaitForEmpty()
	check(t, os.CopyFS(control, os.DirFS(dir)))

	for dir, want := range map[string]int{killed: 2, control: 1} {
		_, _, broker := open(dir, func() {})
		ids := map[uint16]bool{}
		for p := broker.next(); p != nil; p = broker.next() {
			ids[p.(*packets.Publish).PacketID] = true
		}
		if len(ids) != want {
			t.Errorf("the message is sent with %d packet identifiers, want %d", len(ids), want)
		}
	}
}

// full is a store whose first writes fail.
type full struct {
	*memory.Store
	failures int
}

func (s *full) Put(id uint16, kind byte, w io.WriterTo) error {
	if s.failures--; s.failures >= 0 {
		return syscall.ENOSPC
	}
	return s.Store.Put(id, kind, w)
}

// TestMessageIsHandledTwice sends a QoS 2 message again on a second connection. In the control no write fails.
func TestMessageIsHandledTwice(t *testing.T) {
	for failures, want := range []int{1, 2} {
		handled := make(chan bool, 2)
		_, accept := start(t, autopaho.ClientConfig{ClientConfig: paho.ClientConfig{
			Session: state.New(memory.New(), &full{memory.New(), failures}),
			OnPublishReceived: []func(paho.PublishReceived) (bool, error){
				func(paho.PublishReceived) (bool, error) { handled <- true; return true, nil }},
		}})
		for _, again := range []bool{false, true} {
			broker := accept()
			broker.send(&packets.Publish{Topic: "t", QoS: 2, PacketID: 1, Duplicate: again, Properties: &packets.Properties{}})
			broker.next()
			broker.Close()
		}
		if len(handled) != want {
			t.Errorf("with %d failed writes the handler is called %d times, want %d", failures, len(handled), want)
		}
	}
}
