package conns

import (
	"errors"
	"net"
	"testing"
	"time"

	"golang.org/x/net/nettest"

	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// TestConn runs nettest in a node that connects to itself, because one goroutine uses both ends.
func TestConn(t *testing.T) {
	for seed := range uint64(8) { // some seeds split each write
		inNode(t, seed, 4096<<seed, func(p *environment.Process) {
			h := p.Host("the test")
			nettest.TestConn(t, func() (client, server net.Conn, stop func(), err error) {
				l, err := h.Listen("tcp", ":0")
				if err != nil {
					return nil, nil, nil, err
				}
				client, dialErr := h.Dial(t.Context(), "tcp", l.Addr().String())
				server, err = l.Accept()
				return client, server, func() { client.Close(); server.Close() }, errors.Join(dialErr, err, l.Close())
			})
		})
	}
}

// inNode calls f in the only node of a run.
func inNode(t *testing.T, seed uint64, window int, f func(*environment.Process)) {
	hasEnded := false
	start := func(p *environment.Process) any {
		f(p)
		hasEnded = true
		return p
	}
	h, err := environment.NewHarness(func(func(course.Setting) int) (*environment.Spec, error) {
		setup := course.Setup{Nodes: 1, Timeout: time.Second, Goroutines: true}
		return &environment.Spec{Setup: setup, Latency: time.Millisecond, Recovery: time.Hour, Window: window, Start: start, Checks: check.Declared{Returns: true}}, nil
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if v, err := environment.New(h).Follow(&course.Course{Seed: seed, Pace: course.LeastPace()}); v != nil || err != nil || !hasEnded {
		t.Fatalf("seed %d: %v, %v", seed, v, err)
	}
}
