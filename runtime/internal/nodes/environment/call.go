//go:build go1.27

package environment

import (
	"context"
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
)

// A callMessage is the request of a blocking call, or its response.
type callMessage struct {
	caller     *Process
	response   chan *callMessage // on which the caller waits
	isResponse bool
	body       any
	err        error
}

// Serve sets the function that answers calls.
func (p *Process) Serve(handle func(from int, request any) (any, error)) {
	p.allowBlocking("env.Serve")
	p.handle = handle
	goroutines.Release(p)
}

// Call sends a request, and waits for its response until the context is done.
func (p *Process) Call(ctx context.Context, to int, request any) (any, error) {
	p.allowBlocking("nodes.Call")
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	response := make(chan *callMessage, 1)
	p.Send(to, &callMessage{caller: p, response: response, body: request})
	select {
	case m := <-response:
		return m.body, m.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (p *Process) receiveCall(from int, m *callMessage) {
	switch {
	case !m.isResponse:
		response := callMessage{caller: m.caller, response: m.response, isResponse: true}
		if p.handle == nil {
			response.err = fmt.Errorf("node %s has not called env.Serve", course.Name(p.ID()))
		} else {
			p.machine.w.Liars.watchSender()
			response.body, response.err = p.handle(from, m.body)
		}
		p.Send(from, &response)
	case m.caller == p && len(m.response) == 0: // the caller has not crashed, and this is no duplicate
		m.response <- m
	}
}

// content returns what names and describes the message.
func (m *callMessage) content() any {
	switch {
	case m.err != nil:
		return callError{m.err.Error()}
	case m.body == nil:
		return empty{}
	}
	return m.body
}

// These types are kinds of message.
type (
	callError struct{ text string }
	empty     struct{}
)

func (e callError) String() string { return "error: " + e.text }
