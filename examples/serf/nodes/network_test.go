package nodes

import (
	"bytes"
	"errors"
	"io"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/serf/serf"
)

// A network connects the members of a plain test in memory.
type network struct {
	t     *testing.T
	mu    sync.Mutex
	ports map[string]*port // by address
	down  map[[2]string]bool
}

func newNetwork(t *testing.T) *network {
	t.Cleanup(func() { time.Sleep(time.Minute) }) // lets the last probes time out
	return &network{t: t, ports: map[string]*port{}, down: map[[2]string]bool{}}
}

func addressOf(name string) *net.UDPAddr {
	return &net.UDPAddr{IP: net.IPv4(192, 0, 2, name[0]), Port: 7946}
}

// config returns the default configuration for a member, and the channel of its events.
func (n *network) config(name string) (*serf.Config, <-chan serf.Event) {
	p := &port{network: n, name: name, packets: make(chan *memberlist.Packet, 256), streams: make(chan net.Conn, 16)}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.ports[addressOf(name).String()] = p
	events := make(chan serf.Event, 256)
	config := serf.DefaultConfig()
	config.NodeName = name
	config.EventCh = events
	config.LogOutput = io.Discard
	config.MemberlistConfig.LogOutput = io.Discard
	config.MemberlistConfig.EnableCompression = false // it would take most of the time
	config.MemberlistConfig.Transport = p
	return config, events
}

// start creates a member, which joins a.
func (n *network) start(config *serf.Config) *serf.Serf {
	s := must(serf.Create(config))
	n.t.Cleanup(func() {
		if err := s.Shutdown(); err != nil {
			n.t.Error(err)
		}
	})
	if config.NodeName != "a" {
		join(s, "a")
	}
	return s
}

func join(s *serf.Serf, name string) { must(s.Join([]string{addressOf(name).String()}, false)) }

// connect repairs or cuts the link between two members.
func (n *network) connect(x, y string, up bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.down[[2]string{min(x, y), max(x, y)}] = !up
}

// A port is the memberlist.Transport of one member.
type port struct {
	*network
	name    string
	delay   time.Duration // of FinalAdvertiseAddr
	packets chan *memberlist.Packet
	streams chan net.Conn
}

// reach returns nil if the link is cut.
func (p *port) reach(address string) *port {
	p.mu.Lock()
	defer p.mu.Unlock()
	peer := p.ports[address]
	if p.down[[2]string{min(p.name, peer.name), max(p.name, peer.name)}] {
		return nil
	}
	return peer
}

func (p *port) PacketCh() <-chan *memberlist.Packet { return p.packets }
func (p *port) StreamCh() <-chan net.Conn           { return p.streams }
func (p *port) Shutdown() error                     { return nil }

func (p *port) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	time.Sleep(p.delay)
	address := addressOf(p.name)
	return address.IP, address.Port, nil
}

func (p *port) WriteTo(data []byte, address string) (time.Time, error) {
	if peer := p.reach(address); peer != nil {
		peer.packets <- &memberlist.Packet{Buf: bytes.Clone(data), From: addressOf(p.name), Timestamp: time.Now()}
	}
	return time.Now(), nil
}

func (p *port) DialTimeout(address string, _ time.Duration) (net.Conn, error) {
	peer := p.reach(address)
	if peer == nil {
		return nil, errors.New("no route")
	}
	near, far := net.Pipe()
	peer.streams <- far
	return near, nil
}
