//go:build go1.27

package workload

import (
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// A declarer is a [Cluster] that has steps.
type declarer interface {
	Move(name string, do func(cluster.Call) error, args ...cluster.Arg) *cluster.Move
}

// patience is how long a step waits for a client. It is short, so that no backlog of steps
// reaches into the final checks.
const patience = time.Second

// A step is an operation that scenarios and the search call.
type step struct {
	name         string
	args         []cluster.Arg
	needs, makes string             // kinds of resource
	suits        func(*client) bool // nil if all clients do

	// choose returns the action that a call asks of a client, or nil if the workload lacks what that needs.
	choose  func(cluster.Call, *client) action
	lacking string // the reason for such a nil
}

// offer adds a step that the team's clients carry out.
func (t *team) offer(s step) {
	c, ok := t.cluster.(declarer)
	if !ok || len(t.clients) == 0 {
		return
	}
	if s.suits == nil {
		s.suits = anyClient
	}
	m := c.Move(s.name, func(request cluster.Call) error { return t.call(&s, request) }, s.args...)
	m.Numbered, m.Background, m.Needs = true, !t.OnlySteps, s.needs
	if t.inside != nil {
		spec.Detail(m, operation.Details{OfWorkload: true, Servers: t.Machines})
	}
	if s.makes != "" {
		m.Makes = []string{s.makes}
	}
	if t.inside != nil && s.needs != "" { // the clients make it too
		t.inside.Hints = append(t.inside.Hints, s.needs)
	}
}

func (t *team) call(s *step, request cluster.Call) error {
	player.Supersede()
	c := t.borrow(s.suits, patience)
	if c == nil {
		return notCalled("no %s is free to %s within %v", t.role, s.name, patience)
	}
	defer t.rest(c)
	do := s.choose(request, c)
	if do == nil {
		return notCalled("%s", s.lacking)
	}
	return t.at(route{c, request.Machine}, do).err
}

// notCalled returns the error of a step that cannot make its operation, and so has no effect.
func notCalled(format string, args ...any) error {
	return spec.NotCalled{Err: fmt.Errorf(format, args...)}
}

// stepOf returns the step of an action without arguments.
func (d *driver) stepOf(name string, do action) step {
	return step{name: name, choose: func(cluster.Call, *client) action { return do }}
}

// at acts at the machine that a step names. If that does not serve the workload, it picks one
// as a client does.
func (d *driver) at(named route, do action) *op {
	if slices.Contains(d.machines(), named.machine) {
		return do(named)
	}
	return d.anywhere(named.client, do)
}
