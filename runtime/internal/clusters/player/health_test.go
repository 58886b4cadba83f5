//go:build go1.27

package player

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

func TestLingersUntil(t *testing.T) {
	const s = time.Second
	// Each fault is on machine a from 1s to 2s, and has an amount of a minute.
	stop := compiled.Injection{Kind: abi.Terminate, Traits: fault.Stops | fault.Crashes | fault.Graceful}
	window := compiled.Injection{Kind: abi.RareKill, Traits: fault.Stops | fault.Crashes, Window: true}
	for _, c := range []struct {
		name string
		f    compiled.Injection
		a    life
		want time.Duration
	}{
		{"a process that shuts down", stop, life{up: true}, 61*s + settling},
		{"it has exited", stop, life{ended: 41 * s, back: 42 * s}, 42 * s},
		{"the next process", stop, life{up: true, began: 1500 * time.Millisecond}, 0},
		{"a crash that may yet come", window, life{up: true, began: 1500 * time.Millisecond}, 62*s + settling},
		{"it has come", window, life{ended: 2 * s, back: 90 * s}, 90 * s},
		{"a machine that has not joined", stop, life{back: compiled.Open}, 0},
		{"slow packets", compiled.Injection{Kind: abi.Slow}, life{up: true}, 62 * s},
		{"a slow fsync", compiled.Injection{Kind: abi.DiskSlow}, life{up: true}, 62 * s},
		{"a pause", compiled.Injection{Kind: abi.Pause, Traits: fault.Stops}, life{up: true}, 2 * s},
	} {
		c.f.From, c.f.At, c.f.Until, c.f.Arg = spec.Only(1), s, 2*s, uint64(time.Minute)
		h := harnessWith(c.f)
		h.machines.lives[1] = c.a
		if got := h.health.lingersUntil(); got != c.want {
			t.Errorf("%s: until %v, want %v", c.name, got, c.want)
		}
	}
}

func TestCalmBetween(t *testing.T) {
	const s = time.Second
	h := harnessWith(
		compiled.Injection{Kind: abi.Partition, From: spec.Only(1), To: spec.Clients, At: 2 * s, Until: 3 * s},
		compiled.Injection{Kind: abi.Kill, Traits: fault.Crashes | fault.Stops, From: spec.Only(1), At: 6 * s, Until: 7 * s},
	)
	h.machines.lives[1].starts = []time.Duration{0, 8 * s}
	if got := h.health.calmBetween(0, 10*s, 0); got != 3*s {
		t.Errorf("the clients have had %v of calm, want the 3s between the faults", got)
	}
	if got := h.health.calmBetween(0, 10*s, 1); got != 7*s {
		t.Errorf("the server has had %v of calm, want 7s, since its own crash does not count", got)
	}
}
