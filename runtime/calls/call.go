//go:build go1.27

package calls

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"sync"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// A call is one execution of an operation. It lasts as long as its streams and callbacks do.
type call struct {
	*session
	arguments
	machine    string
	connection *connection
	label      string // for the handles that it makes
	ctx        context.Context
	cancel     func()
	inView     bool

	state   sync.Mutex
	err     error             // the first
	inputs  [][]reflect.Value // of each link of its operation that was called
	streams int
	settled chan struct{} // has a value once a stream has delivered or ended
}

// arguments are those of a call, by their index in the operation.
type arguments struct {
	texts  []string
	given  []bool
	forced bool // the next optional input is there, whatever is given
}

func argumentsOf(args []cluster.Arg, lookup func(name string) (string, bool)) arguments {
	a := arguments{texts: make([]string, len(args)), given: make([]bool, len(args))}
	for i := range args {
		if a.texts[i], a.given[i] = lookup(args[i].Name); !a.given[i] {
			a.texts[i] = args[i].Values[0]
		}
	}
	return a
}

// gives reports whether the call has one of some arguments.
func (a *arguments) gives(s span) bool {
	if a.forced {
		a.forced = false
		return true
	}
	return s.HasAny(a.given)
}

// selector returns the argument with some index, which selects a handle.
func (a *arguments) selector(i int) string {
	if !a.given[i] {
		return latest
	}
	return a.texts[i]
}

// do makes the call of an operation at a machine.
func (s *session) do(m *op, machine string, lookup func(name string) (string, bool)) error {
	c := &call{session: s, arguments: argumentsOf(m.args, lookup), machine: machine, settled: make(chan struct{}, 1)}
	receiver, err := c.receiverOf(m)
	if err != nil {
		return spec.NotCalled{Err: err}
	}
	c.connection, c.label = receiver.connection, receiver.label
	if m.label >= 0 {
		c.label = c.texts[m.label]
	}
	s.allowLeaving(m)
	began := s.traffic().now
	if err = c.run(m, receiver); !isNotCalled(err) {
		err = s.judge(err, began)
	}
	s.noteWrite(m, c, err)
	mayHaveActed := err == nil || isSilence(err)
	if s.noteArguments(m, c.arguments, mayHaveActed); mayHaveActed {
		s.noteValues(m, c)
		s.noteReshaping(m)
	}
	switch ends := m.last().ends() && !isNotCalled(err); {
	case m.kind != nil && (ends || isClosed(err)):
		s.dropHandles(func(h *handle) bool { return h == receiver })
	case ends:
		s.retire(c.connection)
		s.dropHandles(func(h *handle) bool { return h.connection == c.connection })
	case m.kind == nil && (s.failsOften(c.connection, err) || isClosed(err) || errors.Is(err, errSilent)):
		s.retire(c.connection) // a call that does not return may hold a lock
	}
	return err
}

// receiverOf returns the handle or the client whose method an operation calls.
func (c *call) receiverOf(m *op) (*handle, error) {
	if m.kind != nil {
		return c.awaitHandle(m.kind, c.selector(m.receiver), c.machine)
	}
	conn, err := c.connectionTo(c.machine)
	return conn.handle(), err
}

// The lengths of what a call does, in timeouts.
const (
	abandonAfter = 2
	streamsLast  = 10
)

// run calls the methods of an operation, and waits a little for the first value of its streams.
func (c *call) run(m *op, receiver *handle) error {
	deadline, patience := c.timeout, abandonAfter*c.timeout
	if m.lasting {
		deadline *= streamsLast
	}
	if m.deadline >= 0 && c.given[m.deadline] {
		deadline, _ = time.ParseDuration(c.texts[m.deadline]) // the argument has a check
		patience = deadline + c.timeout
	}
	c.ctx, c.cancel = context.WithTimeout(context.Background(), deadline) // a handle may keep it until then
	c.mu.Lock()
	c.cancels = append(c.cancels, c.cancel)
	c.mu.Unlock()
	if err := c.within(m.name, m.last().takesContext(), patience, func() error { return c.invokeInTurn(m, receiver) }); err != nil {
		c.cancel()
		return err
	}
	if streams, _ := c.progress(); streams > 0 {
		timer := time.NewTimer(c.timeout / 4)
		defer timer.Stop()
		select {
		case <-c.settled:
		case <-timer.C:
		}
	}
	_, err := c.progress()
	return err
}

// invokeInTurn waits for the earlier calls of a handle that takes one at a time. A call that has been
// abandoned keeps its turn until it really returns.
func (c *call) invokeInTurn(m *op, receiver *handle) error {
	if receiver.turn != nil {
		select {
		case receiver.turn <- struct{}{}:
			defer func() { <-receiver.turn }()
		case <-c.ctx.Done():
			return spec.NotCalled{Err: errors.New("an earlier call of the stream has not returned")}
		}
	}
	return c.invoke(m, receiver.value)
}

func (c *call) invoke(m *op, receiver reflect.Value) error {
	results, err := c.results(m, receiver)
	if err == nil {
		m.result.take(c, reflect.ValueOf(results))
	}
	return err
}

// results calls the chain of an operation, and returns the results of its last method.
func (c *call) results(m *op, receiver reflect.Value) (results []reflect.Value, _ error) {
	for _, i := range m.fields {
		if receiver = reflect.Indirect(receiver).Field(i); isNil(receiver) {
			return nil, spec.NotCalled{Err: errors.New("the field of the client is nil")}
		}
	}
	for _, l := range m.chain {
		if l.span.To > 0 && !c.gives(l.span) {
			continue
		}
		if results != nil {
			receiver = results[0]
		}
		args := l.inputs(c)
		if _, err := c.progress(); err != nil { // such as a handle that no call has returned
			return nil, spec.NotCalled{Err: err}
		}
		if l == m.last() && m.fills && (c.inView || m.role == reads) { // otherwise the parameter may be an input
			args[len(args)-1] = reflect.New(m.data()[0].Elem())
		}
		c.state.Lock()
		c.inputs = append(c.inputs, args)
		c.state.Unlock()
		results = l.call(receiver.MethodByName(l.name), args)
	}
	return results, errorIn(results)
}

// fail notes an error of the call's arguments or streams, if there is one.
func (c *call) fail(err error) {
	c.state.Lock()
	defer c.state.Unlock()
	c.err = cmp.Or(c.err, err)
}

// progress returns the number of the call's streams, and its first error.
func (c *call) progress() (streams int, err error) {
	c.state.Lock()
	defer c.state.Unlock()
	return c.streams, c.err
}

// background reads a stream, beyond the return of the call.
func (c *call) background(read func() error) {
	c.state.Lock()
	c.streams++
	c.state.Unlock()
	go func() {
		c.fail(c.protect(read))
		c.settle()
	}()
}

func (c *call) settle() {
	select {
	case c.settled <- struct{}{}:
	default:
	}
}

func (c *call) keepHandle(k *kind, v reflect.Value) {
	h := &handle{value: v, label: c.label, connection: c.connection}
	if isStream(k.t) { // grpc-go forbids two calls of Send at once, and CloseSend during one
		h.turn = make(chan struct{}, 1)
	}
	c.addHandle(k, h)
}
