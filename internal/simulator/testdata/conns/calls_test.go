package conns

import (
	"fmt"
	"math/rand/v2"
	"net"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
)

// Neither the probes nor the sequences meet the differences that docs/reference/connections.md lists.

const (
	pair      = "listen l tcp 127.0.0.1:0; dial a tcp @l; accept b l; "
	datagrams = "packet u udp 127.0.0.1:0; dial c udp @u; "
)

var probes = []string{
	// The ends of a connection
	pair + "close b; write a 10; write a 10; read a 10; finish a; write a 10",
	pair + "close b; read a 10; write a 0; finish a; finish a; write a 1",
	pair + "write a 10; write b 3; close b; read a 10; read a 10; read a 10; write a 10",
	pair + "write a 10; close b; write a 10; read a 10; write a 10",
	pair + "write a 10; close b; finish a; write a 0; write a 0",
	pair + "write a 10; finish b; close b; read a 10; write a 10",
	pair + "finish a; write a 10; write a 0; read b 10; write b 2; read a 10; finish a; finish b; finish a; finish b",
	pair + "finish a; close a; write b 1; write b 1; read b 1",
	pair + "block a; close a; result; close a; expire a; read a 0; write a 0; finish a",
	pair + "block a; write a 1; close b; result; read a 1",

	// Deadlines
	pair + "expire a; read a 0; write a 0; write b 10; read a 10; write a 1; extend a; read a 10; read a 0; read a 1",
	pair + "block a; expire a; result",
	pair + "expire l; dial c tcp @l; accept d l; extend l; accept d l; accept e l",
	pair + "dial c tcp @l late; dial c tcp @l canceled; dial c udp @l late; accept d l",

	// Listeners
	pair + "extend l; block l; close l; result; dial c tcp @l; close l; expire l; write a 1; read b 1; listen m tcp @l",
	pair + "dial c tcp @l; write c 3; dial d tcp @l; close l; read c 1; read c 1; write d 1; write d 1",
	pair + "dial c tcp @l; write c 3; close c; accept d l; read d 10; read d 10",
	pair + "listen m tcp @l; listen m tcp @a; dial c tcp @a; packet u udp @l; packet v udp @l",

	// Datagrams
	datagrams + "write c 10; readfrom u 4; write c 0; readfrom u 10; readfrom u 10",
	datagrams + "write c 65507; readfrom u 1; write c 65508; writeto u 65508 @c",
	"packet u udp [::1]:0; writeto u 65527 @u; readfrom u 1; writeto u 65528 @u",
	datagrams + "writeto u 10 @c; read c 0; read c 10; read c 0; writeto u 10 @c; readfrom c 0; read c 10",
	datagrams + "writeto c 10 @u; writeto u 10 @c tcp; writeto u 10 @c nil; writeto u 10 @c pointer; write u 10; read c 10",
	datagrams + "writeto u 1 127.0.0.1:0; writeto u 1 [::1]:7001; writeto u 1 198.51.100.1:7001",
	datagrams + "close u; write c 10; read c 10; read c 10; write c 10; write c 10; write c 10; readfrom c 10",
	datagrams + "writeto u 3 @c; close u; write c 1; read c 0; write c 65508; read c 10; read c 10",
	datagrams + "close u; block c; write c 1; result",
	datagrams + "close c; writeto u 1 @c; read u 1; writeto u 1 @c; read c 0; readfrom c 1; writeto c 1 @u; close c",
	datagrams + "dial d udp @c; write d 1; read c 1; read d 1",

	// Addresses
	"listen l tcp 127.0.0.1:; packet u udp localhost:; listen m tcp4 0.0.0.0:0; listen n tcp 0.0.0.0:0; listen o tcp6 [::]:0",
	"listen l tcp 127.0.0.1:65536; listen l tcp 127.0.0.1:-1; dial a tcp 127.0.0.1:no-such; dial a tcp ::1:80; dial a tcp [::1",
	"listen l tcp5 :0; dial a sctp :80; dial a tcp44 :80; listen l tcp4 [::1]:0; dial a udp6 127.0.0.1:80; listen l tcp4 [::]:0",
	"listen l tcp 198.51.100.1:80; packet u udp 198.51.100.1:80; dial a tcp 198.51.100.1:80; dial a udp 198.51.100.1:80",
	"dial a tcp 127.0.0.1:0; dial a tcp :7001; dial a tcp [::]:7001; dial a tcp 127.0.0.1:65000; dial c udp :7001; write c 1; read c 1",
	"listen l tcp 127.0.0.1:7001; dial a tcp own:7001; dial a tcp 127.0.0.2:7001; dial a tcp [::]:7001; dial b tcp :7001; listen m tcp own:7001",
	"listen l tcp own:7001; dial a tcp4 localhost:7001; dial a tcp [::ffff:127.0.0.1]:7001; dial a tcp own:7001; listen m tcp :7001",
}

const sequences = 1000

// programs returns the probes, and then the seeded sequences.
func programs() (all []func(*session)) {
	for _, calls := range probes {
		all = append(all, func(s *session) { s.do(calls) })
	}
	for i := range uint64(sequences) {
		seed := testseed.Of(i)
		all = append(all, func(s *session) {
			g := generator{s, rand.New(rand.NewPCG(seed, 0)), seed%3 != 0}
			for range 40 {
				s.do(g.next())
			}
		})
	}
	return all
}

// A generator draws calls for the sockets that a session has.
type generator struct {
	*session
	*rand.Rand
	isTCP bool
}

func (g generator) pick(all ...string) string { return all[g.IntN(len(all))] }

func (g generator) host() string {
	return g.pick("127.0.0.1", "127.0.0.1", "127.0.0.2", "own", "0.0.0.0", "[::]", "[::1]")
}

// target draws an address, mostly that of a socket which is there for it.
func (g generator) target() string {
	servers := slices.DeleteFunc(slices.Clone(g.names), func(name string) bool {
		_, isListener := g.sockets[name].(net.Listener)
		return g.isTCP && !isListener
	})
	if len(servers) == 0 || g.IntN(4) == 0 {
		return g.host() + g.pick(":7001", ":7002")
	}
	return "@" + g.pick(servers...)
}

func (g generator) next() string {
	fresh := fmt.Sprint("s", len(g.names))
	listen, network := "packet", "udp"
	if g.isTCP {
		listen, network = "listen", "tcp"
	}
	network += g.pick("", "", "", "", "4", "6")
	switch odds := g.IntN(2 + 3*len(g.names)); {
	case len(g.names) == 0 || odds == 0:
		return fmt.Sprintf("%s %s %s %s%s", listen, fresh, network, g.host(), g.pick(":0", ":7001", ":7001", ":7002"))
	case odds < 3:
		return fmt.Sprintf("dial %s %s %s", fresh, network, g.target())
	}
	name, size := g.pick(g.names...), g.pick("0", "1", "3", "10", "10")
	_, isListener := g.sockets[name].(net.Listener)
	switch odds := g.IntN(24); {
	case odds == 0 || odds < 3 && !isListener:
		return "close " + name
	case odds == 3:
		return g.pick("expire ", "extend ") + name
	case isListener:
		return fmt.Sprintf("accept %s %s", fresh, name)
	case g.isTCP && odds < 6:
		return "finish " + name
	case !g.isTCP && odds < 10:
		return fmt.Sprintf("writeto %s %s %s", name, size, g.target())
	case !g.isTCP && odds < 14:
		return fmt.Sprintf("readfrom %s %s", name, size)
	}
	return fmt.Sprintf("%s %s %s", g.pick("read", "write"), name, size)
}
