package nodes

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/serf/serf"
	"github.com/ijongo/ijongo/runtime/nodes"
)

// A node is a process. It replaces its member at each restart without a crash.
type node struct {
	nodes.NoMessages
	*member
}

// A member is one instance of Serf.
type member struct {
	*world
	env      *nodes.Env[any]
	dir      string
	serf     *serf.Serf
	versions []string          // the values that its tag may have
	tagging  int               // the number of calls of SetTags that have not returned
	view     map[string]string // the tags of the live members, according to the events
	events   map[string]bool
	earlier  map[string]bool // the events that the snapshot has to keep from coming again
	queries  map[string]bool
	done     chan struct{}
	restored bool // it has begun with a snapshot
	stopping bool
	replaced bool
}

func start(env *nodes.Env[any], w *world) *node {
	m := &member{world: w, env: env, versions: []string{""}}
	if w.snapshots || w.keys {
		m.dir = env.Dir()
	}
	m.earlier = maps.Clone(w.settled[env.ID])
	m.create()
	return &node{member: m}
}

func (m *member) create() {
	events := make(chan serf.Event, 256)
	config := serf.DefaultConfig()
	config.NodeName = m.env.Name()
	config.EventCh = events
	config.Tags = map[string]string{"v": m.versions[0]}
	config.ReconnectInterval = 5 * time.Second
	config.DisableCoordinates = !m.coordinates
	config.LogOutput = m.env.T().Output()
	config.MemberlistConfig = memberlist.DefaultLocalConfig()
	config.MemberlistConfig.Transport = newTransport(m.env)
	config.MemberlistConfig.EnableCompression = false // it would take most of the CPU time
	config.MemberlistConfig.GossipInterval = 200 * time.Millisecond
	config.MemberlistConfig.LogOutput = io.Discard
	if m.snapshots {
		config.SnapshotPath = m.dir + "/snapshot"
		_, err := os.Stat(config.SnapshotPath)
		m.restored = err == nil
		config.RejoinAfterLeave = m.rejoinAfterLeave
	}
	if m.coalesce {
		config.CoalescePeriod = 3 * time.Second
		config.QuiescentPeriod = time.Second
		config.UserCoalescePeriod = 3 * time.Second
		config.UserQuiescentPeriod = time.Second
	}
	if m.reap {
		config.ReapInterval = 2 * time.Second
		config.ReconnectTimeout = 10 * time.Second
		config.TombstoneTimeout = 10 * time.Second
	}
	if m.keys {
		config.KeyringFile = m.dir + "/keyring"
		config.MemberlistConfig.Keyring = m.loadKeyring()
	}
	m.view = map[string]string{}
	m.events = map[string]bool{}
	m.queries = map[string]bool{}
	m.done = make(chan struct{})
	go m.watch(events)
	m.serf = must(serf.Create(config))
	go m.keepJoining()
}

// settle notes that a snapshot has had ample time to record an event, so that even a crash must not bring it back.
func (m *member) settle(event string) {
	if m.stopping {
		return
	}
	if m.settled[m.env.ID] == nil {
		m.settled[m.env.ID] = map[string]bool{}
	}
	m.settled[m.env.ID][event] = true
}

func (m *member) watch(events <-chan serf.Event) {
	for {
		select {
		case <-m.done:
			return
		case e := <-events:
			m.handle(e)
		}
	}
}

func (m *member) handle(e serf.Event) {
	switch e := e.(type) {
	case serf.MemberEvent:
		for _, peer := range e.Members {
			m.env.T().Logf("event: %v %s %v", e.Type, peer.Name, peer.Tags)
			if e.Type == serf.EventMemberJoin || e.Type == serf.EventMemberUpdate {
				m.view[peer.Name] = peer.Tags["v"]
			} else {
				delete(m.view, peer.Name)
			}
		}
	case serf.UserEvent:
		m.env.T().Logf("event: %s at time %d", e.Name, e.LTime)
		if m.events[e.Name] {
			m.env.Violated("no user event comes twice", "%s gets event %s again", m.env.Name(), e.Name)
		}
		if m.earlier[e.Name] {
			m.env.Violated("a snapshot prevents replays", "%s gets event %s again after a restart", m.env.Name(), e.Name)
		}
		m.events[e.Name] = true
		if m.snapshots && m.settles {
			time.AfterFunc(5*time.Second, func() { m.settle(e.Name) })
		}
	case *serf.Query:
		m.env.T().Logf("query: %s at time %d", e.Name, e.LTime)
		if m.queries[e.Name] {
			m.env.Violated("no query comes twice", "%s gets query %s again", m.env.Name(), e.Name)
		}
		m.queries[e.Name] = true
		e.Respond([]byte(e.Name)) // it fails after the deadline
	}
}

// keepJoining joins the peers to which Serf does not connect again by itself.
func (m *member) keepJoining() {
	for {
		for id := range m.env.Nodes {
			if status := lookup(m.serf, nodes.Name(id)).Status; id != m.env.ID && (status == serf.StatusNone || status == serf.StatusLeft) {
				m.serf.Join([]string{nodes.Addr(id).String()}, false) // after an error, the next round tries again
			}
		}
		select {
		case <-m.done:
			return
		case <-time.After(10 * time.Second):
		}
	}
}

func lookup(s *serf.Serf, name string) serf.Member {
	for _, peer := range s.Members() {
		if peer.Name == name {
			return peer
		}
	}
	return serf.Member{}
}

func (m *member) tag(r nodes.Request) {
	version := fmt.Sprint(r.ID)
	if m.tagging == 0 {
		m.versions = nil
	}
	m.versions = append(m.versions, version)
	m.tagging++
	m.serf.SetTags(map[string]string{"v": version}) // after a timeout, the gossip goes on
	m.tagging--
}

func (m *member) event(r nodes.Request, all []*node) {
	e := sentEvent{name: fmt.Sprint(r.ID), from: m}
	for _, n := range all {
		// After a restart, a snapshot also keeps out new events whose sender's clock is behind.
		if n != nil && !n.restored {
			e.present = append(e.present, n.member)
		}
	}
	if m.serf.UserEvent(e.name, nil, r.ID%2 == 0) == nil {
		m.sent = append(m.sent, e)
	}
}

func (m *member) query(r nodes.Request) {
	name := fmt.Sprint(r.ID)
	params := &serf.QueryParam{RequestAck: true, RelayFactor: uint8(r.Int("relays"))}
	if r.Text("filter") == "node" {
		params.FilterNodes = []string{m.env.Name()}
	}
	result := must(m.serf.Query(name, nil, params))
	var from []string
	for response := range result.ResponseCh() {
		excluded := params.FilterNodes != nil && response.From != m.env.Name()
		if excluded || slices.Contains(from, response.From) || string(response.Payload) != name {
			m.env.Violated("responses fit their query", "query %s gets %q from %s after %v", name, response.Payload, response.From, from)
		}
		from = append(from, response.From)
	}
	if m.env.Mild() && m.serf.State() == serf.SerfAlive && !slices.Contains(from, m.env.Name()) {
		m.env.Violated("a query gets the response of its own node", "query %s of %s has responses only from %v", name, m.env.Name(), from)
	}
}

func (m *member) remove(r nodes.Request) {
	name := nodes.Name(r.Int("node"))
	switch status := lookup(m.serf, name).Status; {
	case status != serf.StatusFailed && status != serf.StatusLeft:
		m.env.Reject(r.ID)
	case m.prune:
		m.serf.RemoveFailedNodePrune(name)
	default:
		m.serf.RemoveFailedNode(name)
	}
}

var firstKey = bytes.Repeat([]byte{1}, 16)

// storedKeys returns the keys in the keyring file, with the primary one first.
func (m *member) storedKeys() ([][]byte, error) {
	data, err := os.ReadFile(m.dir + "/keyring")
	if errors.Is(err, fs.ErrNotExist) {
		return [][]byte{firstKey}, nil
	} else if err != nil {
		return nil, err
	}
	var keys [][]byte
	err = json.Unmarshal(data, &keys)
	return keys, err
}

func (m *member) loadKeyring() *memberlist.Keyring {
	keys, err := m.storedKeys()
	if err != nil {
		m.env.Violated("the keyring file can be read", "%s: %v", m.env.Name(), err)
	}
	return must(memberlist.NewKeyring(keys, keys[0]))
}

func (m *member) installKey(r nodes.Request) { m.install(r.Bytes(16)) }

// install reports whether all nodes have acknowledged the key.
func (m *member) install(key []byte) bool {
	response, err := m.serf.KeyManager().InstallKey(base64.StdEncoding.EncodeToString(key))
	return err == nil && response.NumResp == m.env.Nodes
}

func (m *member) rotateKey(r nodes.Request) {
	if key := r.Bytes(16); m.install(key) {
		m.serf.KeyManager().UseKey(base64.StdEncoding.EncodeToString(key)) // all nodes can read either key
	}
}

func (n *node) restart(nodes.Request) { n.replace(false) }
func (n *node) rejoin(nodes.Request)  { n.replace(true) }

// replace stops the member, and creates another. If calls overlap, the first one creates it.
func (n *node) replace(leave bool) {
	old := n.member
	if old.stopping && !old.overlap {
		return
	}
	old.stopping = true
	if leave {
		// A leave resets the snapshot.
		delete(old.settled, old.env.ID)
		old.serf.Leave() // after a timeout, the peers have to find out by themselves
	}
	old.serf.Shutdown()
	if old.replaced {
		return
	}
	old.replaced = true
	m := &member{world: old.world, env: old.env, dir: old.dir, versions: old.versions[len(old.versions)-1:]}
	close(old.done)
	if n.snapshots && !leave && old.serf.LocalMember().Status == serf.StatusAlive {
		m.earlier = old.events
	}
	m.create()
	n.member = m
}

func (n *node) stop() {
	n.serf.Shutdown()
	close(n.done)
}

func (n *node) String() string {
	var members []string
	for name, tag := range n.view {
		members = append(members, name+tag)
	}
	slices.Sort(members)
	return strings.Join(members, " ")
}
