//go:build go1.27

package nodes

import (
	"context"
	"net"
	"net/netip"
	"reflect"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
)

// Name returns the name of a node, as scenarios write it: a for 0, b for 1, and so on.
func Name(id int) string { return course.Name(id) }

// Addr returns an address for a node, such as 192.0.2.1:7000 for a. No real socket is opened.
func Addr(id int) netip.AddrPort { return sockets.Addr(id) }

// ID returns the node that has a name or an address, such as "b", "b:80" or "192.0.2.2:7000", or -1.
func ID(address string) int { return sockets.Number(address) }

// Name returns the name of this node.
func (e *Env[M]) Name() string { return Name(e.ID) }

// Addr returns the address of this node.
func (e *Env[M]) Addr() netip.AddrPort { return Addr(e.ID) }

// Connect returns a connection to a peer, which has to call Connect for this node too. The network is "tcp" or "udp".
// For "tcp" it waits for a handshake, and can be called again once the connection has broken.
//
// Like all connections and calls, it needs Cluster.Goroutines, and may block in Cluster.Start. Its packets are messages,
// which suffer the faults of Cluster.Faults. A TCP connection repairs them, so only [Reset] and [Crash] break it.
func (e *Env[M]) Connect(network string, peer int) net.Conn {
	conn, err := e.process.Host("env.Connect").Connect(network, peer)
	if err != nil {
		e.process.Refuse("env.Connect: %v", err)
	}
	return conn
}

// Listen is like [net.Listen] for "tcp". The host of an address is a node's name, an IP address, or empty for all
// addresses of this node. Without a port it has that of [Addr], so env.Listen("tcp", "") listens on env.Addr().
func (e *Env[M]) Listen(network, address string) (net.Listener, error) {
	return e.process.Host("env.Listen").Listen(network, address)
}

// ListenPacket is like [net.ListenPacket] for "udp".
func (e *Env[M]) ListenPacket(network, address string) (net.PacketConn, error) {
	return e.process.Host("env.ListenPacket").ListenPacket(network, address)
}

// Dial is like [net.Dial] for "tcp" and "udp".
func (e *Env[M]) Dial(network, address string) (net.Conn, error) {
	return e.DialContext(context.Background(), network, address)
}

// DialTimeout is like [net.DialTimeout].
func (e *Env[M]) DialTimeout(network, address string, timeout time.Duration) (net.Conn, error) {
	if timeout == 0 {
		return e.Dial(network, address)
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	return e.DialContext(ctx, network, address)
}

// DialContext is like [net.Dialer.DialContext].
func (e *Env[M]) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	return e.process.Host("env.Dial").Dial(ctx, network, address)
}

// Serve sets the function that answers the calls to this node. Each call has a goroutine of its own.
func (e *Env[M]) Serve(handle func(from int, request any) (response any, err error)) {
	e.process.Serve(handle)
}

// Call sends a deep copy of a request to a node, and waits for the result of its function for [Env.Serve]:
//
//	vote, err := nodes.Call[*VoteResponse](env, peer, request, time.Second)
//
// The request and the response are one message each, and are not sent again. After the timeout, the error is
// [context.DeadlineExceeded]. With [Duplication], a request can be served twice.
func Call[R, M any](env *Env[M], to int, request any, timeout time.Duration) (R, error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	return CallContext[R](ctx, env, to, request)
}

// CallContext is like [Call], but waits until the context is done.
func CallContext[R, M any](ctx context.Context, env *Env[M], to int, request any) (R, error) {
	body, err := env.process.Call(ctx, to, request)
	response, ok := body.(R)
	if !ok && body != nil {
		env.process.Refuse("the response to a %T is a %T, and the call expects a %v (write the type that env.Serve returns)", request, body, reflect.TypeFor[R]())
	}
	return response, err
}
