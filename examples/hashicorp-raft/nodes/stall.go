package raftnode

import (
	"time"

	"github.com/hashicorp/go-hclog"

	_ "github.com/ijongo/ijongo/runtime/nodes" // makes the file a part of the harness, which needs no locks with -race
)

// stalls has the devices whose next write is slow. Unlike a pause, that holds up only one goroutine of the node.
type stalls map[string]bool

func (s stalls) await(device string) {
	if s[device] {
		delete(s, device)
		time.Sleep(3 * time.Second)
	}
}

// A logger discards its lines, but can block as a full pipe does.
type logger struct {
	hclog.Logger
	stalls stalls
}

func (l logger) Info(string, ...any) { l.stalls.await("logger") }
