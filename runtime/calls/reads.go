package calls

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/view"
)

// This file says which methods make a view, and which of its differences the harness allows.

// A role is what a method does in views.
type role int

const (
	unused      role = iota
	mayRead          // it returns data and takes no payload, and simple runs may show that it only reads
	reads            // its name or the harness says so
	movesLeader      // it is called between two views
)

// What the names of methods say about views.
var (
	searching = vocabulary{"scan", "search", "query", "find", "show", "peek", "stat", "head", "history", "count", "has", "contains", "hash"}
	listing   = vocabulary{"keys", "members", "leases", "size", "len", "version", "ttl", "timetolive"} // as whole names
	consuming = vocabulary{"del", "rem", "pop", "push", "incr", "decr", "increment", "take", "next", "watch", "subscribe", "lock", "wait"}
	acting    = vocabulary{"transaction", "txn", "batch", "exec", "execute", "mutate", "commit", "keep", "renew", "heartbeat"}
	leading   = vocabulary{"leader", "leadership"}
	handing   = vocabulary{"move", "transfer", "change"}
)

// assignRoles gives each method its role, and checks the patterns for views.
func (c *catalog) assignRoles() error {
	for _, m := range c.moves {
		m.role = c.roleOf(m)
		if m.role == reads && !m.returnsData() {
			return fmt.Errorf("%s: %s returns nothing but an error (leave it out)", c.reads.field, m.name)
		}
	}
	if len(c.local.list)+len(c.volatile.list) == 0 {
		return nil
	}
	for _, name := range c.viewNames() {
		c.seen = append(c.seen, name)
		c.local.match(name)
		c.volatile.match(name)
	}
	return nil
}

func (c *catalog) roleOf(m *move) role {
	last := m.last()
	switch stepsDown := strings.Contains(strings.ToLower(last.name), "stepdown"); {
	case c.reads.match(m.name) != nil:
		return reads
	case c.neutral.match(m.name) != nil, last.isRemote() && (stepsDown || leading.in(m.words) && handing.in(m.words)):
		return movesLeader
	case !m.returnsData() || m.takesPayload() || m.changes() || m.removes():
		return unused
	case c.looksUp(m):
		return reads
	case !last.isRemote() || consuming.in(m.words) || members.in(m.words) && reshaping.in(m.words):
		return unused
	case reading.in(m.words), searching.in(m.words), listing.has(strings.ToLower(last.name)):
		return reads
	case acting.in(m.words): // simple runs may see it only when it has nothing to do
		return unused
	case m.lasting && !isReader(last.out[0]), c.kindOf(last.out[0]) != nil:
		return unused
	}
	return mayRead
}

// looksUp reports whether a method is named like the handle that it returns, as Table(name) is.
func (c *catalog) looksUp(m *move) bool {
	k := c.kindOf(m.last().out[0])
	return k != nil && k != m.kind && nameAfterDot(k.name) == m.last().name
}

func (m *move) returnsData() bool { return len(m.last().out) > 0 && m.last().out[0] != errorType }

func (m *move) takesPayload() bool {
	for _, a := range m.args {
		if !a.Optional && contains(a.Values, longPayload) {
			return true
		}
	}
	return false
}

// viewNames returns the names of the methods that may be in a view, and those of the fields of their results.
func (c *catalog) viewNames() (all []string) {
	seen := map[reflect.Type]bool{}
	var add func(t reflect.Type, field string)
	add = func(t reflect.Type, field string) {
		if seen[t] {
			return
		}
		seen[t] = t.Name() != "" // only such a type can contain itself
		switch t.Kind() {
		case reflect.Ptr, reflect.Slice, reflect.Array, reflect.Map, reflect.Chan:
			add(t.Elem(), field)
		}
		for _, m := range membersOf(t) {
			name := join(ownerName(t, field), m.Name)
			all = append(all, name)
			add(m.result(), name)
		}
		for _, f := range c.gettersOf(t) {
			name := join(nameOf(t), f.name)
			all = append(all, name)
			add(f.out[0], name)
		}
	}
	for _, m := range c.moves {
		for i := 0; (m.role == reads || m.role == mayRead) && i < len(m.last().out); i++ {
			all = append(all, m.name)
			add(m.last().out[i], m.name)
		}
	}
	return all
}

// MayRead is part of [view.Client].
func (s *session) MayRead(method string) bool {
	for _, m := range s.moves {
		if m.name == method {
			return m.role == mayRead
		}
	}
	return false
}

// Names is part of [view.Client].
func (s *session) Names() (fields, methods []string) {
	for _, m := range s.moves {
		if m.returnsData() {
			methods = append(methods, m.name)
		}
	}
	return s.viewNames(), methods
}

// MovesLeader is part of [view.Client].
func (s *session) MovesLeader() bool {
	for _, m := range s.moves {
		if m.role == movesLeader {
			return true
		}
	}
	return false
}

// Allows is part of [view.Client].
func (s *session) Allows(c view.Change, before *view.Node, d view.Difference) bool {
	switch {
	case c == view.Machines:
		return s.local.covers(before, d)
	case c&(view.Restarts|view.Steps) != 0:
		return s.volatile.covers(before, d)
	}
	return false
}

// covers reports whether a pattern names a method or field on the way to a difference, or an object that it
// may be about. Totals, which name no object, may count any.
func (ps *patterns) covers(before *view.Node, d view.Difference) bool {
	for _, p := range ps.list {
		if p.values == nil && p.matchesOneOf(d.Fields) {
			return true
		}
		if p.values == nil {
			continue
		}
		for _, name := range p.objectsIn(before, "") {
			if !d.About || strings.Contains(d.Place, name) || strings.Contains(d.Was, name) {
				return true
			}
		}
	}
	return false
}

func (p *pattern) matchesOneOf(fields []string) bool {
	for _, field := range fields {
		if p.matches(view.PlainName(field)) {
			return true
		}
	}
	return false
}

// objectsIn returns the names of the objects below a node that have the pattern's field with its value. An object
// is named by the first argument or element of a list on the way. Name is the one so far, or "".
func (p *pattern) objectsIn(n *view.Node, name string) (names []string) {
	if name == "" {
		name = objectOf(n.Key)
	}
	if strings.Trim(n.Text, `"`) == p.values[0] && p.matches(view.PlainName(n.Field)) {
		return []string{name}
	}
	for _, part := range n.Parts {
		names = union(names, p.objectsIn(part, name)...)
	}
	return names
}

// objectOf returns the name in a key such as ".Table(name=n0)" or "[n0]", or "".
func objectOf(key string) string {
	if strings.HasPrefix(key, "[") {
		return strings.Trim(key, `["]`)
	}
	if i := strings.IndexByte(key, '='); i >= 0 {
		return strings.SplitN(strings.TrimSuffix(key[i+1:], ")"), ", ", 2)[0]
	}
	return ""
}
