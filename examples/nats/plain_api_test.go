package nats

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

// TestRemovedFilter shows in plain Go that a consumer whose filter was removed does not notice new
// messages. If this fails, nats-server was fixed.
func TestRemovedFilter(t *testing.T) {
	for filter, want := range map[string]uint64{"orders": 3, "": 0} {
		s, js := begin(t, t.TempDir())
		defer end(s)
		create(t, js, &nats.StreamConfig{Name: "orders", Subjects: []string{"orders", "returns"}})
		config := &nats.ConsumerConfig{Durable: "c", AckPolicy: nats.AckExplicitPolicy, FilterSubject: "returns"}
		if _, err := js.AddConsumer("orders", config); err != nil {
			t.Fatal(err)
		}
		config.FilterSubject = filter
		if _, err := js.UpdateConsumer("orders", config); err != nil {
			t.Fatal(err)
		}
		publish(t, js, 3)
		time.Sleep(time.Second)
		if info, err := js.ConsumerInfo("orders", "c"); err != nil || info.NumPending != want {
			t.Errorf("with the filter %q: got %+v, %v; want %d pending", filter, info, err, want)
		}
	}
}

// TestWrongLastID shows in plain Go that one rejected publish stops a replicated stream. If this fails,
// nats-server was fixed.
func TestWrongLastID(t *testing.T) {
	js := connectTo(t, replicated(t, &nats.StreamConfig{Name: "orders", Replicas: 3}).servers[2])
	if _, err := js.Publish("orders", nil, nats.ExpectLastSequence(7)); err == nil {
		t.Fatal("a wrong sequence is accepted")
	}
	publish(t, js, 1) // that rejection does no harm

	if _, err := js.Publish("orders", nil, nats.ExpectLastMsgId("wrong")); err == nil {
		t.Fatal("a wrong ID is accepted")
	}
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); {
		time.Sleep(time.Second)
		if _, err := js.Publish("orders", nil); err == nil {
			t.Fatal("the stream takes messages after all")
		}
	}
}

// TestRefusedUpdate shows in plain Go that an update which was refused takes effect at the next restart,
// and that the stream is gone then. If this fails, nats-server was fixed.
func TestRefusedUpdate(t *testing.T) {
	for _, refused := range []bool{false, true} {
		t.Run(fmt.Sprint("refused=", refused), func(t *testing.T) {
			config := &nats.StreamConfig{Name: "orders", Subjects: []string{"orders", "returns.*"}, Replicas: 3}
			c := replicated(t, config)
			js := connectTo(t, c.servers[0])
			publish(t, js, 3)
			if refused {
				config.RePublish = &nats.RePublish{Source: "returns.*"}
				if _, err := js.UpdateStream(config); err == nil {
					t.Fatal("the update is accepted")
				}
				publish(t, js, 1) // the stream still works
			}
			c.restart()
			js = connectTo(t, c.servers[0])
			err := eventually(func() error { _, err := js.Publish("orders", nil); return err })
			if t.Log("a publish after the restart: ", err); (err != nil) != refused {
				t.Fail()
			}
		})
	}
}

// TestRejectedName shows in plain Go that a cluster keeps a consumer whose name it has rejected, and counts
// that towards the stream's limit. If this fails, nats-server was fixed.
func TestRejectedName(t *testing.T) {
	js := connectTo(t, replicated(t, &nats.StreamConfig{Name: "orders", Replicas: 3, MaxConsumers: 1}).servers[0])
	add := func(name string) error {
		_, err := js.AddConsumer("orders", &nats.ConsumerConfig{Durable: name, AckPolicy: nats.AckExplicitPolicy})
		return err
	}
	if err := add(strings.Repeat("x", 256)); err == nil || !strings.Contains(err.Error(), "name is too long") {
		t.Fatalf("the long name gets %v", err)
	}
	time.Sleep(5 * time.Second)
	if err := add("short"); err == nil || !strings.Contains(err.Error(), "maximum consumers") {
		t.Errorf("the first valid consumer gets %v", err)
	}
}

// TestReplayedMaxAge shows in plain Go that a replica which catches up deletes messages by an age limit
// that was lifted before they were old enough. If this fails, nats-server was fixed.
func TestReplayedMaxAge(t *testing.T) {
	const maxAge = 10 * time.Second
	config := &nats.StreamConfig{Name: "orders", Replicas: 3}
	c := replicated(t, config)
	away := 0
	for c.servers[away].JetStreamIsLeader() || c.servers[away].JetStreamIsStreamLeader("$G", "orders") {
		away = (away + 1) % 3
	}
	js := connectTo(t, c.servers[(away+1)%3])
	publish(t, js, 3)
	time.Sleep(time.Second)
	end(c.servers[away])
	for _, config.MaxAge = range []time.Duration{maxAge, 0} {
		if _, err := js.UpdateStream(config); err != nil {
			t.Fatal(err)
		}
	}
	time.Sleep(maxAge)
	c.start(away)
	time.Sleep(maxAge)
	publish(t, js, 1)
	time.Sleep(time.Second)
	want := []uint64{4, 4, 4}
	want[away] = 1
	if got := c.messages(); !slices.Equal(got, want) {
		t.Errorf("the servers have %d messages, want %d", got, want)
	}
}

// TestScaledUp shows in plain Go that a crash of all servers erases messages of a stream which has been scaled up
// from one replica, although every write was synced. If this fails, nats-server was fixed.
func TestScaledUp(t *testing.T) {
	for replicas, loses := range map[int]bool{3: false, 1: true} {
		t.Run(fmt.Sprint("from=", replicas), func(t *testing.T) {
			config := &nats.StreamConfig{Name: "orders", Replicas: replicas}
			c := &trio{t: t, dir: t.TempDir(), syncs: true}
			js := c.begin(config)
			stop := keepPublishing(js)
			config.Replicas = 3
			_, err := js.UpdateStream(config)
			time.Sleep(5 * time.Second)
			acknowledged := stop()
			time.Sleep(time.Second)
			if err != nil || slices.Min(c.messages()) < acknowledged {
				t.Fatalf("the update gets %v, and the servers have %d of %d messages", err, c.messages(), acknowledged)
			}

			c.dir = crash(t, c.dir)
			c.restart()
			js = connectTo(t, c.servers[0])
			err = eventually(func() error { _, err := js.GetMsg("orders", acknowledged); return err })
			t.Logf("after the crash a read gets %v, and the servers have %d of %d messages", err, c.messages(), acknowledged)
			if (err != nil) != loses || (slices.Max(c.messages()) < acknowledged) != loses {
				t.Fail()
			}
		})
	}
}

// TestUpdatedFirstSeq shows in plain Go that an update of FirstSeq is accepted, and that the next restart erases all
// messages, also those above that sequence. If this fails, nats-server was fixed.
func TestUpdatedFirstSeq(t *testing.T) {
	for first, want := range map[uint64]uint64{0: 10, 2: 0} {
		dir, config := t.TempDir(), &nats.StreamConfig{Name: "orders"}
		s, js := begin(t, dir)
		create(t, js, config)
		publish(t, js, 5)
		config.FirstSeq = first
		if info, err := js.UpdateStream(config); err != nil || info.State.Msgs != 5 {
			t.Errorf("FirstSeq %d: the update gets %+v, %v", first, info, err)
		}
		publish(t, js, 5)
		end(s)

		s, js = begin(t, dir)
		defer end(s)
		if info, err := js.StreamInfo("orders"); err != nil || info.State.Msgs != want {
			t.Errorf("FirstSeq %d: got %+v, %v; want %d messages", first, info, err, want)
		}
	}
}

// TestEmptyRepublish shows in plain Go that an update with an empty republish makes a stream store one message
// again and again. If this fails, nats-server was fixed.
func TestEmptyRepublish(t *testing.T) {
	s, js := begin(t, t.TempDir())
	defer end(s)
	config := &nats.StreamConfig{Name: "orders", MaxMsgs: 100, Discard: nats.DiscardNew} // the limit ends the loop
	create(t, js, config)
	config.RePublish = &nats.RePublish{}
	if _, err := js.UpdateStream(config); err != nil {
		t.Fatal(err)
	}
	publish(t, js, 1)
	if err := eventually(func() error { _, err := js.GetMsg("orders", 100); return err }); err != nil {
		t.Error("the message does not fill the stream:", err)
	}
}

// keepPublishing publishes until stop is called, which returns the last sequence that was acknowledged.
func keepPublishing(js nats.JetStreamContext) (stop func() uint64) {
	stopped := make(chan uint64)
	go func() {
		for last := uint64(0); ; {
			if ack, err := js.Publish("orders", nil); err == nil {
				last = ack.Sequence
			}
			select {
			case stopped <- last:
				return
			case <-time.After(10 * time.Millisecond):
			}
		}
	}()
	return func() uint64 { return <-stopped }
}

// A trio is a cluster of three servers.
type trio struct {
	t        *testing.T
	dir      string
	syncs    bool // each write
	operator bool // the user sys has the system account
	servers  [3]*server.Server
}

// replicated starts three servers, and creates a stream on them.
func replicated(t *testing.T, config *nats.StreamConfig) *trio {
	c := &trio{t: t, dir: t.TempDir()}
	c.begin(config)
	return c
}

// begin starts the servers, and returns the client that has created a stream on them.
func (c *trio) begin(config *nats.StreamConfig) nats.JetStreamContext {
	for i := range c.servers {
		c.start(i)
	}
	js := connectTo(c.t, c.servers[2])
	if err := eventually(func() error { _, err := js.AddStream(config); return err }); err != nil {
		c.t.Fatal(err)
	}
	return js
}

// restart shuts all servers down, and then starts them.
func (c *trio) restart() {
	for _, s := range c.servers {
		end(s)
	}
	for i := range c.servers {
		c.start(i)
	}
}

// messages returns how many each server has.
func (c *trio) messages() (counts []uint64) {
	for _, s := range c.servers {
		info, err := s.Jsz(nil)
		if err != nil {
			c.t.Fatal(err)
		}
		counts = append(counts, info.Messages)
	}
	return counts
}

// start starts a server, with the data that it had before.
func (c *trio) start(i int) {
	const firstPort = 16222
	name := fmt.Sprint("s", i)
	options := &server.Options{
		ServerName: name, Host: "127.0.0.1", Port: -1, JetStream: true, StoreDir: filepath.Join(c.dir, name), SyncAlways: c.syncs,
		Cluster: server.ClusterOpts{Name: "c", Host: "127.0.0.1", Port: firstPort + i},
		Routes:  server.RoutesFromStr(fmt.Sprintf("nats://127.0.0.1:%d,nats://127.0.0.1:%d", firstPort+(i+1)%3, firstPort+(i+2)%3)),
	}
	if c.operator {
		system := server.NewAccount(server.DEFAULT_SYSTEM_ACCOUNT)
		options.Accounts, options.SystemAccount = []*server.Account{system}, system.Name
		options.Users = []*server.User{{Username: "sys", Password: "sys", Account: system}}
	}
	s, err := server.NewServer(options)
	if err != nil {
		c.t.Fatal(err)
	}
	s.Start()
	c.t.Cleanup(func() { end(s) })
	c.servers[i] = s
}

// eventually tries something for up to half a minute, and returns its last error.
func eventually(try func() error) error {
	for end := time.Now().Add(30 * time.Second); ; time.Sleep(time.Second) {
		if err := try(); err == nil || time.Now().After(end) {
			return err
		}
	}
}
