//go:build go1.27

package calls

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// A session is what the calls of one run have made. The client's own goroutines come here too,
// through callbacks.
type session struct {
	*catalog
	cluster  *spec.Spec
	mayLeave func(machine string)
	asked    int // machines that have passed the final check

	mu          sync.Mutex
	connections map[string]*connection // by machine
	handles     map[*kind][]*handle    // the latest last
	identifiers map[*pool][]string     // likewise
	changed     chan struct{}          // closed when there is a new handle
	connected   bool                   // Connect has succeeded
	abandoned   []*attempt             // that have not returned

	// For views:
	opened    []*connection // all, also those that are retired
	cancels   []func()      // of all calls
	usedNames []string
	usedGiven map[string][]string // the values of arguments that have the harness's, by givenKey
	sent      view.Set            // the texts of all arguments, as views have them
	latest    map[source]string   // the value that was sent last, as views have it
	values    []sentValue         // all, each once
	streaks   []*streak           // one for each object
	expiry    time.Time           // when the durations among the arguments are over
}

// A connection is a client for one machine.
type connection struct {
	machine string
	client  reflect.Value
	err     error
	ready   chan struct{} // closed when there is one of these
	closed  bool
	errors  int // of its latest calls, in a row
}

// A handle is a value with methods that a call has returned.
type handle struct {
	value      reflect.Value
	label      string // the name of what it stands for
	connection *connection
	turn       chan struct{} // full during a call; nil if calls may overlap
}

// handle returns the client as the receiver of a call.
func (conn *connection) handle() *handle { return &handle{value: conn.client, connection: conn} }

// Bounds of what a session keeps.
const (
	maxHandles     = 32 // of a kind
	maxIdentifiers = 16 // in a pool
	maxErrors      = 8  // in a row, until a connection is replaced
)

func newSession(c *catalog, inside *spec.Spec, mayLeave func(string)) *session {
	return &session{catalog: c, cluster: inside, mayLeave: mayLeave, connections: map[string]*connection{}, handles: map[*kind][]*handle{},
		identifiers: map[*pool][]string{}, changed: make(chan struct{}), sent: view.Set{}, latest: map[source]string{}, usedGiven: map[string][]string{}}
}

// connection returns the one for a machine, which it makes if there is none.
func (s *session) connectionTo(machine string) (*connection, error) {
	s.mu.Lock()
	conn := s.connections[machine]
	dials := conn == nil
	if dials {
		conn = &connection{machine: machine, ready: make(chan struct{})}
		s.connections[machine], s.opened = conn, append(s.opened, conn)
	}
	s.mu.Unlock()
	if dials {
		if conn.client, conn.err = s.dial(machine); conn.err != nil {
			s.retire(conn)
		} else {
			s.noteConnected()
		}
		close(conn.ready)
	}
	<-conn.ready
	return conn, conn.err
}

// dialTimeouts is how many timeouts Connect may take: it may make several requests.
const dialTimeouts = 5

func (s *session) dial(machine string) (reflect.Value, error) {
	clients := make(chan reflect.Value, 1)
	err := s.within("Connect", false, dialTimeouts*s.timeout, func() error {
		results := s.connect.Call([]reflect.Value{reflect.ValueOf(machine)})
		if err := errorIn(results); err != nil {
			return err
		}
		if isNil(results[0]) {
			return errors.New("no client, and no error")
		}
		clients <- results[0]
		return nil
	})
	if err != nil {
		return reflect.Value{}, fmt.Errorf("connecting: %w", err)
	}
	return <-clients, nil
}

// retire makes the next call at a connection's machine connect again. The connection stays open
// for its handles, and for the calls that are running.
func (s *session) retire(conn *connection) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.connections[conn.machine] == conn {
		delete(s.connections, conn.machine)
	}
}

// failsOften counts the result of a call, and reports whether its connection should be replaced.
func (s *session) failsOften(conn *connection, err error) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if conn.errors++; err == nil {
		conn.errors = 0
	}
	return conn.errors >= maxErrors
}

// The values of a handle's argument, beside the labels.
const (
	latest   = "latest"
	previous = "previous"
	first    = "first"
)

// arg returns the argument that selects a handle of a kind.
func (k *kind) arg(name string) cluster.Arg {
	values := union(k.labels, previous, first)
	return cluster.Arg{Name: name, Values: values, Optional: true, Check: func(string) error { return nil }}
}

// awaitHandle returns the handle that an argument selects. It waits for the call that makes it, so
// that a scenario does not depend on how long that takes.
func (s *session) awaitHandle(k *kind, selector, machine string) (*handle, error) {
	timer := time.NewTimer(s.timeout)
	defer timer.Stop()
	for {
		s.mu.Lock()
		h, changed := pick(s.handles[k], selector, machine), s.changed
		s.mu.Unlock()
		if h != nil {
			return h, nil
		}
		select {
		case <-changed:
		case <-timer.C:
			return &handle{}, fmt.Errorf("no call has returned such a %s", k.name)
		}
	}
}

// pick selects among the handles that were made at a machine, or else among all.
func pick(all []*handle, selector, machine string) *handle {
	var labelled, near []*handle
	for _, h := range all {
		if selector == latest || selector == previous || selector == first || selector == h.label {
			if labelled = append(labelled, h); h.connection.machine == machine {
				near = append(near, h)
			}
		}
	}
	if len(near) == 0 {
		near = labelled
	}
	switch n := len(near); {
	case n == 0:
		return nil
	case selector == first || n == 1:
		return near[0]
	case selector == previous:
		return near[n-2]
	default:
		return near[n-1]
	}
}

func (s *session) addHandle(k *kind, h *handle) {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := append(s.handles[k], h)
	if len(all) > maxHandles {
		all = append(all[:1], all[2:]...) // the first has a name
	}
	s.handles[k] = all
	close(s.changed)
	s.changed = make(chan struct{})
}

// dropHandles forgets those that are of no more use.
func (s *session) dropHandles(ended func(*handle) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, k := range s.kinds {
		s.handles[k] = slices.DeleteFunc(slices.Clone(s.handles[k]), ended)
	}
}

// keepIdentifier adds one to its pool. An ID keeps its place when a call lists it again.
func (s *session) keepIdentifier(p *pool, text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := s.identifiers[p]
	if i := slices.Index(all, text); i >= 0 {
		if !p.counter {
			return
		}
		all = slices.Delete(all, i, i+1)
	}
	if all = append(all, text); len(all) > maxIdentifiers {
		all = all[1:]
	}
	s.identifiers[p] = all
}

func (s *session) resolve(r reference) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return r.resolve(s.identifiers[r.pool])
}
