//go:build go1.27

package workload

import (
	"slices"
	"time"
)

// A team is the writers or the readers of a workload. A step borrows one of its clients, so
// that no more operations are concurrent than the options say.
type team struct {
	*driver
	role    string
	probe   action // what has to succeed for progress, if it is demanded
	clients []*client
	waiting []*waiter // in the order of their arrival
}

// A client makes one operation at a time, in a turn of its own or for a step.
type client struct {
	session int         // 0 until its next operation
	timer   *time.Timer // of its operation
	demand  *demand     // that its successes meet, or nil
	taken   bool        // it is in an operation, or in the pause after one
	claim   *claim      // of a lock, which it has yet to release

	isKnown func(error) bool // as a failure of the final check that the client makes; nil for other clients

	asked      int  // the index of the machine of its latest operation
	redirected bool // a rejection has led it to a machine that has answered ever since
}

type waiter struct {
	suits func(*client) bool
	gets  chan *client
}

func anyClient(*client) bool { return true }

// writers adds the clients that repeat an action, at any machine.
func (d *driver) writers(do action) *team {
	return d.newTeam("writer", d.Writers, func(c *client) { d.anywhere(c, do) }).demanding("no write has succeeded", do)
}

func (d *driver) readers(do action) *team {
	return d.newTeam("reader", d.Readers, func(c *client) { d.anywhere(c, do) }).demanding("no read has succeeded", do)
}

func (d *driver) newTeam(role string, n int, turn func(*client)) *team {
	t := &team{driver: d, role: role}
	for range n {
		c := new(client)
		if t.clients = append(t.clients, c); !d.OnlySteps {
			d.addClient(func() { t.play(c, turn) }, d.steady)
		}
	}
	return t
}

// play is one turn of a client. If a step has borrowed the client, that counts as its turn: the
// faults may be over by the time it returns.
func (t *team) play(c *client, turn func(*client)) {
	defer t.release(c)
	if c.taken {
		<-t.enqueue(func(other *client) bool { return other == c }).gets
		return
	}
	c.taken = true
	t.busy++
	turn(c)
	t.busy--
	sleep(t.Pause)
}

// borrow takes a client that suits as soon as one is free, or returns nil after some time.
func (t *team) borrow(suits func(*client) bool, within time.Duration) *client {
	for _, c := range t.clients {
		if !c.taken && suits(c) {
			c.taken = true
			return c
		}
	}
	w := t.enqueue(suits)
	timer := time.AfterFunc(within, func() { t.serve(w, nil) })
	defer timer.Stop()
	return <-w.gets
}

func (t *team) enqueue(suits func(*client) bool) *waiter {
	w := &waiter{suits, make(chan *client, 1)}
	t.waiting = append(t.waiting, w)
	return w
}

// release passes a client to the first waiter that it suits, or leaves it free.
func (t *team) release(c *client) {
	for _, w := range t.waiting {
		if w.suits(c) {
			t.serve(w, c)
			return
		}
	}
	c.taken = false
}

// rest releases a borrowed client after its pause.
func (t *team) rest(c *client) {
	if t.Pause > 0 {
		time.AfterFunc(t.Pause, func() { t.release(c) })
	} else {
		t.release(c)
	}
}

// serve ends the wait of w, unless it has ended.
func (t *team) serve(w *waiter, c *client) {
	if i := slices.Index(t.waiting, w); i >= 0 {
		t.waiting = slices.Delete(t.waiting, i, i+1)
		w.gets <- c
	}
}
