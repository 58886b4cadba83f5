//go:build go1.27

package waits

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// This file follows waits through connections. It reads no protocol, so it knows the connection of a request, and
// not which of several on that connection it is.

// The first words of the lines on connections.
const reads, wrote, serves, accepts = "reads", "wrote", "serves", "accepts"

// A use is the numbers of such a line; see abi.MailExamined.
type use struct {
	connection, machine, port, waits int64
	reader, answered                 bool
}

func useOf(kind string, fields []string) use {
	var n [4]int64
	for i := range min(len(fields), len(n)) {
		n[i] = number(fields[i])
	}
	switch kind {
	case serves:
		return use{connection: n[0], reader: n[1] == 1, answered: n[2] == 1}
	case accepts:
		return use{port: n[0]}
	}
	return use{connection: n[0], machine: n[1], port: n[2], waits: n[3]}
}

// Parts of the functions in which clients wait for an answer that another goroutine reads, and of those from
// which servers handle one request.
var (
	callers  = []string{"net/http.(*persistConn).roundTrip(", "ClientConn).roundTrip(", "ClientConn).RoundTrip(", "net/rpc.(*Client).Call(", "Stream).waitOnHeader("}
	handlers = []string{"net/http.HandlerFunc.ServeHTTP(", "net/http.serverHandler.ServeHTTP(", "grpc.(*Server).processUnaryRPC(", "net/rpc.(*service).call("}
)

// A request is what a goroutine has sent to a machine before its wait. The zero value is none.
type request struct {
	to      string
	servers []Partner // the goroutines that may have it there
}

// awaited says what the goroutine with a stack waits for, as far as that is sure, or returns "".
func (r request) awaited(stack string) string {
	switch {
	case r.to == "":
		return ""
	case containsAny(stack, callers):
		return "an answer from " + r.to
	case awaited(stack) == theNetwork:
		return "data from " + r.to
	}
	return awaited(stack) + ", after a message to " + r.to
}

// Across returns the goroutines that are stuck at a lock or in a request, from the examinations of all machines at
// one instant. If requests wait for each other in a cycle, the chain is only that, in the order of the waits.
func Across(now time.Duration, machines, texts []string) *Chain {
	c := Read(texts...).Chain(now)
	all := c.Select(func(string, *Wait) bool { return true })
	c.requests = map[int]request{}
	for _, g := range all {
		if u := c.asked(g, all); u.port != 0 {
			c.requests[g] = request{machines[u.machine], c.servers(u, all)}
		}
	}
	for _, g := range all {
		c.links = c.cycle(g)
		for _, member := range c.links {
			c.Deadlocked = append(c.Deadlocked, machines[member/perMachine])
		}
		if c.links != nil {
			c.Deadlocked = slices.Compact(slices.Sorted(slices.Values(c.Deadlocked)))
			return c
		}
	}
	starts := append(c.AtLocks(), c.Select(c.isStuckInRequest)...)
	for _, m := range c.lockedFirst(len(machines)) {
		c.start(slices.DeleteFunc(slices.Clone(starts), func(g int) bool { return g/perMachine != m }))
	}
	return c
}

// lockedFirst returns the numbers of the machines, beginning with those on which a goroutine is stuck at a lock.
// A report has room for few waits, and every machine that serves streams has idle handlers.
func (c *Chain) lockedFirst(machines int) []int {
	var locked, others []int
	for m := range machines {
		isStuck := func(w *Wait) bool { return w.Goroutine/perMachine == m && c.now-w.Since >= Stuck }
		if slices.ContainsFunc(c.Locks, isStuck) {
			locked = append(locked, m)
		} else {
			others = append(others, m)
		}
	}
	return append(locked, others...)
}

func (c *Chain) isStuckInRequest(stack string, w *Wait) bool {
	if w == nil || c.now-w.Since < Stuck || len(Calls(stack)) == 0 {
		return false
	}
	u := c.uses[serves][w.Goroutine]
	return w.Owes || containsAny(stack, handlers) || u.reader && !u.answered && c.requests[w.Goroutine].to != ""
}

// asked returns the connection on which a goroutine seems to wait for an answer. Without a port there is none.
func (c *Chain) asked(g int, all []int) use {
	switch stack, sent := c.stacks[g], c.uses[wrote][g]; {
	case c.waits[g] == nil || AtLock(stack):
	case awaited(stack) == theNetwork:
		return c.uses[reads][g]
	case containsAny(stack, callers):
		for _, child := range all { // HTTP/2 starts a writer for each request
			f, parent := starter(c.stacks[child])
			if child/perMachine*perMachine+parent == g && strings.Contains(f.Func, "ClientConn).") && c.uses[wrote][child].port != 0 {
				return c.uses[wrote][child]
			}
		}
		return sent
	case sent.waits == 1 && c.isRead(sent.connection, true): // nobody reads after a message that has no answer
		return sent
	}
	return use{}
}

// isRead reports whether a goroutine waits for data at the end of a connection that has dialed, or at the other.
func (c *Chain) isRead(connection int64, dialed bool) bool {
	for _, u := range c.uses[reads] {
		if u.connection == connection && u.port != 0 == dialed {
			return true
		}
	}
	return false
}

// servers returns the goroutines that keep a connection from being answered, by the first rule that fits any.
func (c *Chain) servers(asked use, all []int) (servers []Partner) {
	unread := !c.isRead(asked.connection, false)
	for _, u := range c.uses[serves] {
		unread = unread && u.connection != asked.connection
	}
	for _, rule := range []struct {
		role string
		fits func(g int, u use) bool
	}{
		{roleServes, func(g int, u use) bool { return u.connection == asked.connection && containsAny(c.stacks[g], handlers) }},
		{roleServes, func(g int, u use) bool { return u.connection == asked.connection && !u.answered && u.reader }},
		{roleServes, func(g int, u use) bool {
			return u.connection == asked.connection && !u.answered && len(Calls(c.stacks[g])) > 0
		}},
		{roleAccepts, func(g int, _ use) bool {
			return unread && c.uses[accepts][g].port == asked.port && awaited(c.stacks[g]) != aConnection
		}},
	} {
		for _, g := range all {
			if g/perMachine == int(asked.machine) && rule.fits(g, c.uses[serves][g]) {
				servers = append(servers, Partner{Goroutine: g, Role: rule.role})
			}
		}
		if servers != nil {
			break
		}
	}
	return servers
}

// cycle returns the waits that lead from the request of a goroutine back to that goroutine, or nil.
func (c *Chain) cycle(g int) []int {
	if c.requests[g].to == "" {
		return nil
	}
	if way := c.way(g, g, map[int][]int{}); len(way) <= letters {
		return way
	}
	return nil
}

// way returns the goroutines whose waits lead from one to another, without the last, or nil. A request leads there
// only if all that may have it do. The last sender on a channel does not count: an idle receiver has one too.
func (c *Chain) way(from, to int, known map[int][]int) (way []int) {
	if way, visited := known[from]; visited {
		return way
	}
	known[from] = nil
	for _, p := range c.partners(from) {
		var rest []int
		if p.Role == abi.RoleSent {
			continue
		} else if p.Goroutine != to {
			rest = c.way(p.Goroutine, to, known)
		}
		switch leads := p.Goroutine == to || rest != nil; {
		case !leads && c.requests[from].to != "":
			return nil
		case leads && way == nil:
			way = append([]int{from}, rest...)
		}
	}
	known[from] = way
	return way
}
