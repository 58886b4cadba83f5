package nats

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// An asset is a stream, or one of its consumers.
type asset struct{ stream, consumer string }

func (a asset) String() string {
	if a.consumer == "" {
		return "stream " + a.stream
	}
	return "consumer " + a.consumer + " of " + a.stream
}

// An assetHistory is the requests that create, update and delete assets. Each asset is a register: in
// the end it has the value of a write that was not rejected, and that no acknowledged write follows.
type assetHistory struct {
	now      func() time.Duration
	mu       sync.Mutex
	writes   []*assetWrite
	purged   bool     // the account, which takes effect at an unknown time
	restored []string // streams, with their consumers
}

// An assetWrite is one request.
type assetWrite struct {
	asset
	value       string // a summary of the configuration, noConfig or anyConfig
	replicas    int
	transient   bool // the asset may expire
	volatile    bool // it is in memory
	rejected    bool
	sent, acked time.Duration
}

const (
	noConfig  = "absent"
	anyConfig = "any"
	never     = time.Duration(math.MaxInt64)
)

func (h *assetHistory) add(a asset, value string) *assetWrite {
	w := &assetWrite{asset: a, value: value, sent: h.now(), acked: never}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.writes = append(h.writes, w)
	return w
}

func summarizeStream(c jetstream.StreamConfig) string {
	return fmt.Sprintf("%v in %v, %d replicas, at most %d messages, %d of a subject and %d bytes",
		c.Retention, c.Storage, max(c.Replicas, 1), max(c.MaxMsgs, 0), max(c.MaxMsgsPerSubject, 0), max(c.MaxBytes, 0))
}

func summarizeConsumer(c jetstream.ConsumerConfig) string {
	return fmt.Sprintf("%v and %v of %q, at most %d deliveries", c.DeliverPolicy, c.AckPolicy,
		c.FilterSubject+strings.Join(c.FilterSubjects, ","), max(c.MaxDeliver, 0))
}

// note adds a request if it is a write, and else returns nil.
func (h *assetHistory) note(subject string, payload []byte) *assetWrite {
	var stream jetstream.StreamConfig
	var consumer struct{ Config jetstream.ConsumerConfig }
	t := append(strings.Split(strings.TrimPrefix(subject, "$JS.API."), "."), "", "", "")
	switch verb := t[0] + "." + t[1]; {
	case verb == "STREAM.DELETE", verb == "CONSUMER.DELETE":
		return h.add(asset{t[2], t[3]}, noConfig)
	case (verb == "STREAM.CREATE" || verb == "STREAM.UPDATE") && json.Unmarshal(payload, &stream) == nil:
		w := h.add(asset{stream: t[2]}, summarizeStream(stream))
		w.replicas, w.volatile = stream.Replicas, stream.Storage == jetstream.MemoryStorage
		w.transient = stream.ConsumerLimits.InactiveThreshold != 0 // for its consumers
		return w
	case verb == "CONSUMER.CREATE" && t[3] != "" && json.Unmarshal(payload, &consumer) == nil: // or the server names it
		c := consumer.Config
		w := h.add(asset{t[2], t[3]}, summarizeConsumer(c))
		w.replicas, w.volatile, w.transient = c.Replicas, c.MemoryStorage, c.Durable == "" || c.InactiveThreshold != 0
		return w
	}
	return nil
}

// trace returns the hooks for one connection. An answer names only its subject, so it counts
// if a single request with that subject is open.
func (h *assetHistory) trace() *jetstream.ClientTrace {
	open := map[string][]*assetWrite{}
	return &jetstream.ClientTrace{
		RequestSent: func(subject string, payload []byte) {
			if w := h.note(subject, payload); w != nil {
				h.mu.Lock()
				defer h.mu.Unlock()
				open[subject] = append(open[subject], w)
			}
		},
		ResponseReceived: func(subject string, payload []byte, _ nats.Header) {
			h.mu.Lock()
			defer h.mu.Unlock()
			if len(open[subject]) != 1 {
				return
			}
			w := open[subject][0]
			delete(open, subject)
			if err := decode(payload, nil); err == nil {
				w.acked = h.now()
			} else {
				w.rejected = isRejection(err) && w.value != noConfig // a deletion may fail halfway
			}
		},
	}
}

// isRejection reports whether an error says that a request was not carried out.
func isRejection(err error) bool {
	const unavailable = 10008
	var e *jetstream.APIError
	return errors.As(err, &e) && e.ErrorCode != unavailable
}

// of returns the writes that may have changed an asset, or those of its stream that bear on it.
func (h *assetHistory) of(a asset) []*assetWrite {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(h.writes), func(w *assetWrite) bool {
		return w.rejected || w.asset != a && w.asset != asset{stream: a.stream}
	})
}

// allowed returns the values that an asset may have in the end.
func (h *assetHistory) allowed(a asset, memoryLost bool) (values []string) {
	if slices.Contains(h.restored, a.stream) {
		return []string{anyConfig}
	}
	writes := []*assetWrite{{value: noConfig, sent: -1, acked: -1}}
	mayVanish := h.purged
	for _, w := range h.of(a) {
		mayVanish = mayVanish || w.transient && a.consumer != "" || w.volatile && memoryLost
		if w.asset == a || w.value == noConfig {
			writes = append(writes, w)
		}
	}
	for _, w := range writes {
		if !slices.ContainsFunc(writes, func(later *assetWrite) bool { return later.acked != never && w.acked < later.sent }) {
			values = append(values, w.value)
		}
	}
	if mayVanish {
		values = append(values, noConfig)
	}
	return values
}

// check compares the assets that exist with the history.
func (h *assetHistory) check(exist map[asset]string, memoryLost bool) error {
	for _, w := range h.writes {
		has, ok := exist[w.asset]
		if !ok {
			has = noConfig
		}
		if values := h.allowed(w.asset, memoryLost); !slices.Contains(values, has) && !slices.Contains(values, anyConfig) {
			return fmt.Errorf("%v is %s, and the answers allow: %s", w.asset, has, strings.Join(slices.Compact(values), "; "))
		}
	}
	return nil
}
