package kv_test

import (
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	kv "github.com/ijongo/ijongo/examples/hashicorp-raft"
	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

var names = []string{"a", "b", "c"}

// FuzzServers searches for what is wrong with three servers.
func FuzzServers(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		s := choose(c)
		c.Faults = cluster.Kill | cluster.Power | cluster.Pause | cluster.Cut | cluster.Slow
		if s.failingDisks {
			c.Faults |= cluster.Disk
		}
		c.Startup = 300 * time.Millisecond
		c.Recovery = time.Second // the checks at the end wait, too
		for _, name := range names {
			c.Machine(name, func() { serve(name, s) })
		}
		var w work
		for n := range 8 {
			c.Client(w.writer(n))
		}
		w.administer(c, s)

		c.Always("no snapshot is restored again and again", func() error { return again(c.Heard("restored")) })
		there := soon(func() error {
			why := errors.New("no server leads")
			for _, name := range names {
				_, err := do("GET", name, "any", "")
				if err == nil { // this one leads
					return w.isOn(name)
				}
				why = fmt.Errorf("%w, %s: %w", why, name, err)
			}
			return why
		})
		if !s.operator {
			c.WithoutOne("two servers have what was written", func() error {
				if w.demoted { // the two may be no majority of the voters
					return nil
				}
				return there()
			})
		}
		c.Finally("what was written is there", there)
		c.Finally("all servers catch up", soon(func() error {
			return errors.Join(w.isOn("a"), w.isOn("b"), w.isOn("c"))
		}))
		workload.Register{
			Read: func(name, key string) (string, error) { return do("GET", name, key, "") },
			Write: func(name, key, value string) error {
				_, err := do("PUT", name, key, value)
				return err
			},
			Options: workload.Options{Writers: 1},
		}.Attach(c)
		if s.allChecks {
			checkRaft(c, s)
		}
	})
}

// serve is main of a machine. Short timeouts and small snapshots make much happen in a
// short run.
func serve(name string, with settings) {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(name)
	config.HeartbeatTimeout, config.ElectionTimeout = 200*time.Millisecond, 200*time.Millisecond
	config.LeaderLeaseTimeout = 100 * time.Millisecond
	config.ShutdownOnRemove = false // a leader that may not vote any more is still one of them
	if !with.noSnapshots {
		config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = 200*time.Millisecond, 8, 4
	}
	s := kv.Server{
		Config: config, Address: name + ":7000", Folder: ".",
		Restored: func(sum uint64) { cluster.Say("restored", sum) },
		NoSync:   with.noSync, LocalReads: with.localReads,
	}
	if with.wal {
		s.Segment = 4 << 10
	}
	for _, name := range names {
		s.Servers = append(s.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name + ":7000")})
	}
	log.Fatal(s.Serve(":8080"))
}

// work is what clients have done.
type work struct {
	written []string // keys that were written once: they are there forever, also if a request is delayed or comes twice
	demoted bool     // a server may have lost its vote
}

// writer returns a client that writes. It stays with a server as long as that answers.
func (w *work) writer(n int) func() {
	next, name := 0, names[0]
	return func() {
		time.Sleep(50 * time.Millisecond)
		next++
		key := fmt.Sprintf("%d.%d", n, next)
		if _, err := do("PUT", name, key, "v"); err != nil {
			name = names[rand.IntN(len(names))]
			return
		}
		w.written = append(w.written, key)
	}
}

// An order is a request about a server that the leader carries out.
type order struct{ name, method, path string }

var orders = []order{
	{"transfer", "POST", "leader/"},
	{"demote", "DELETE", "voters/"},
	{"promote", "POST", "voters/"},
}

// administer adds the operations of an administrator, and a client that gives random orders.
func (w *work) administer(c *cluster.Cluster, s settings) {
	add := func(name string, do func(machine string) error) {
		if s.searchedOrders {
			c.Move(name, func(call cluster.Call) error { return do(call.Machine) })
		} else {
			c.Operation(name, func(machine string) { do(machine) })
		}
	}
	for _, o := range orders {
		add(o.name, func(about string) error {
			w.demoted = w.demoted || o.name == "demote"
			return o.give(about)
		})
	}
	if !s.noSnapshots {
		add("snapshot", func(machine string) error {
			_, err := do("POST", machine, "snapshot", "")
			return err
		})
	}
	if s.operator {
		c.Client(operate)
	}
}

// give sends the order to each server in turn, until one has carried it out. It returns the
// error of the last that may lead.
func (o order) give(about string) error {
	refusal := errNotLeader
	for _, leader := range names {
		_, err := do(o.method, leader, o.path+about, "")
		fmt.Println(o.name, about, "at", leader, "gives", err)
		if err == nil {
			return nil
		}
		if err != errNotLeader {
			refusal = err
		}
	}
	return refusal
}

// operate gives a random order now and then, with up to three attempts.
func operate() {
	time.Sleep(time.Duration(rand.IntN(int(time.Second))))
	name, o := names[rand.IntN(len(names))], orders[rand.IntN(len(orders))]
	for range 3 {
		if o.give(name) == nil {
			return
		}
		time.Sleep(200 * time.Millisecond)
	}
}

// isOn reports what a server lacks.
func (w *work) isOn(name string) error {
	list, err := do("GET", name, "", "")
	if err != nil {
		return err
	}
	for _, key := range w.written {
		if !strings.Contains("\n"+list, "\n"+key+" v\n") {
			return fmt.Errorf("%s does not have %s", name, key)
		}
	}
	return nil
}

// again reports a server that had to restore a snapshot 20 times within a second.
func again(restored []cluster.Message) error {
	times := 0
	for i := len(restored) - 1; i >= 0; i-- {
		m, last := restored[i], restored[len(restored)-1]
		if last.At-m.At > time.Second {
			break
		}
		if m.Machine == last.Machine && m.Text == last.Text {
			times++
		}
		if times == 20 {
			return fmt.Errorf("%s restores it for the 20th time since %v", m.Machine, m.At)
		}
	}
	return nil
}

// soon is a check that may take a while to hold: raft waits up to 10 seconds before it
// tries a server again that did not answer.
func soon(holds func() error) func() error {
	return func() (err error) {
		for range 25 {
			if err = holds(); err == nil {
				return nil
			}
			time.Sleep(time.Second)
		}
		return err
	}
}

var errNotLeader = workload.Rejected(errors.New("not the leader"))

var client = http.Client{Timeout: 100 * time.Millisecond}

// do sends a request to a server and returns the body of the answer.
func do(method, name, key, value string) (string, error) {
	request, err := http.NewRequest(method, "http://"+name+":8080/"+key, strings.NewReader(value))
	if err != nil {
		return "", err
	}
	response, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	switch {
	case response.StatusCode == http.StatusMisdirectedRequest:
		err = errNotLeader
	case err == nil && response.StatusCode != http.StatusOK:
		err = errors.New(strings.TrimSpace(string(body)))
	}
	return string(body), err
}
