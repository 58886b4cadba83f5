package quicgo

import (
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"math/big"
	"net"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/qlogwriter"
)

type node struct {
	nodes.NoMessages
	*world
	env        *nodes.Env[any]
	socket     *movingSocket
	transports []*quic.Transport
	tls        *tls.Config
	config     *quic.Config
	listener   io.Closer
	current    *session
	dialing    chan struct{} // has an element during a dial
	attempts   int           // the connections that the server has seen
	ports      int
	waiting    []*call
}

func (w *world) start(env *nodes.Env[any]) *node {
	n := &node{world: w, env: env, dialing: make(chan struct{}, 1)}
	w.latest[env.ID] = n
	n.socket = &movingSocket{PacketConn: n.newSocket()}
	n.addTransport(n.socket)
	n.tls = tlsConfig()
	if w.largeHello {
		n.tls.CurvePreferences = nil
	}
	n.config = &quic.Config{
		InitialStreamReceiveWindow:       w.window,
		InitialConnectionReceiveWindow:   w.window,
		MaxStreamReceiveWindow:           2 * w.window,
		MaxConnectionReceiveWindow:       2 * w.window,
		MaxIncomingStreams:               w.streams,
		MaxIncomingUniStreams:            w.streams,
		RequireStreamCreditRelease:       w.release,
		MaxIdleTimeout:                   w.idle,
		KeepAlivePeriod:                  w.keepAlive,
		EnableDatagrams:                  true,
		EnableStreamResetPartialDelivery: w.partial,
		TokenStore:                       tokenStore{quic.NewLRUTokenStore(1, 1), n},
		Tracer:                           n.register,
	}
	if env.ID == client {
		go n.connect()
		env.Every(5*time.Second, n.nudge)
		return n
	}
	if w.negotiate {
		n.config.Versions = []quic.Version{quic.Version2}
	}
	n.config.GetConfigForClient = func(*quic.ClientInfo) (*quic.Config, error) {
		n.attempts++
		config := n.config.Clone()
		config.Allow0RTT = w.early == "accepted" || n.attempts%2 == 1
		return config, nil
	}
	n.listen()
	return n
}

func (n *node) newSocket() net.PacketConn {
	socket, err := n.env.ListenPacket("udp", fmt.Sprintf(":%d", int(n.env.Addr().Port())+n.ports))
	must(err)
	n.ports++
	return socket
}

func (n *node) addTransport(socket net.PacketConn) *quic.Transport {
	t := &quic.Transport{
		Conn:                socket,
		StatelessResetKey:   &quic.StatelessResetKey{byte(n.env.ID)},
		TokenGeneratorKey:   &quic.TokenGeneratorKey{1},
		VerifySourceAddress: func(net.Addr) bool { return n.retry },
		ConnContext: func(ctx context.Context, _ *quic.ClientInfo) (context.Context, error) {
			return context.WithValue(ctx, sessionKey{}, n.newSession()), nil
		},
	}
	n.transports = append(n.transports, t)
	return t
}

type sessionKey struct{}

// register uses the tracer's hook, since only that gets an ID which both ends know.
func (n *node) register(ctx context.Context, _ bool, id quic.ConnectionID) qlogwriter.Trace {
	s := ctx.Value(sessionKey{}).(*session)
	if n.sessions[id] == nil {
		n.sessions[id] = new([2][]*session)
	}
	s.ends = n.sessions[id]
	s.ends[n.env.ID] = append(s.ends[n.env.ID], s)
	if n.qlog {
		return logTrace{}
	}
	return nil
}

// A tokenStore notes that a handshake is confirmed, since the token comes with HANDSHAKE_DONE.
type tokenStore struct {
	quic.TokenStore
	n *node
}

func (t tokenStore) Put(key string, token *quic.ClientToken) {
	if s := t.n.current; s != nil {
		s.confirmed = true
	}
	t.TokenStore.Put(key, token)
}

func (n *node) listen() {
	var accept func(context.Context) (*quic.Conn, error)
	if n.early == "no" {
		l, err := n.transports[0].Listen(n.tls, n.config)
		must(err)
		n.listener = l
		accept = l.Accept
	} else {
		l, err := n.transports[0].ListenEarly(n.tls, n.config)
		must(err)
		n.listener = l
		accept = l.Accept
	}
	go func() {
		for {
			conn, err := accept(context.Background())
			if err != nil {
				return // the listener is closed
			}
			n.current = conn.Context().Value(sessionKey{}).(*session)
			n.current.serve(conn)
		}
	}()
}

func (n *node) relisten(nodes.Request) {
	must(n.listener.Close())
	n.listen()
}

// connect returns the open session, or nil. The client dials if it has none.
func (n *node) connect() *session {
	n.dialing <- struct{}{}
	defer func() { <-n.dialing }()
	if s := n.current; s != nil && s.conn.Context().Err() == nil {
		return s
	}
	if n.env.ID == server {
		return nil
	}
	dial := n.transports[0].DialEarly
	if n.early == "no" {
		dial = n.transports[0].Dial
	}
	s := n.newSession()
	ctx := context.WithValue(context.Background(), sessionKey{}, s)
	conn, err := dial(ctx, net.UDPAddrFromAddrPort(nodes.Addr(server)), n.tls, n.config)
	if err != nil {
		s.ended(err)
		n.checkDial(err)
		return nil
	}
	n.current = s
	s.serve(conn)
	return s
}

func (n *node) checkDial(err error) {
	_, isRefused := errors.AsType[*quic.TransportError](err)
	if n.env.Mild() && !isRefused && !errors.Is(err, quic.ErrTransportClosed) {
		n.env.Violated("a dial survives mild faults", "%v", err)
	}
}

func (n *node) stop() {
	for _, t := range n.transports {
		must(t.Close())
	}
}

var certificate = func() tls.Certificate {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC)}
	der, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	must(err)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}
}()

// tlsConfig serves both ends. Its tickets stay valid after a restart.
func tlsConfig() *tls.Config {
	config := &tls.Config{
		Certificates:       []tls.Certificate{certificate},
		InsecureSkipVerify: true,
		NextProtos:         []string{"test"},
		CurvePreferences:   []tls.CurveID{tls.X25519},
		ClientSessionCache: tls.NewLRUClientSessionCache(1),
	}
	config.SetSessionTicketKeys([][32]byte{{1}})
	return config
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
