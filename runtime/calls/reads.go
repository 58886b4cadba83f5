//go:build go1.27

package calls

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// This file says which methods make a view, and which of its differences the harness allows.

// A role is what a method does in views.
type role int

const (
	unused      role = iota
	mayRead          // it returns data and takes no payload, and simple runs may show that it only reads
	mayChange        // likewise, but it is named like a change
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
	for _, m := range c.ops {
		m.fills = c.seemsToFill(m)
		m.role = c.roleOf(m)
		if m.role == reads && !m.returnsData() {
			return fmt.Errorf("%s: %s returns nothing but an error (leave it out)", c.reads.field, m.name)
		}
	}
	if len(c.local.list)+len(c.volatile.list) == 0 {
		return nil
	}
	for _, s := range c.Spots() {
		name := view.PlainName(s.Field)
		c.seen = append(c.seen, name)
		c.local.match(name)
		c.volatile.match(name)
	}
	return nil
}

func (c *catalog) roleOf(m *op) role {
	last := m.last()
	switch stepsDown := strings.Contains(strings.ToLower(last.name), "stepdown"); {
	case c.reads.match(m.name) != nil:
		return reads
	case c.neutral.match(m.name) != nil, last.isRemote() && (stepsDown || leading.in(m.words) && handing.in(m.words)):
		return movesLeader
	case !m.returnsData() || m.takesPayload() && !m.fills || m.reshapes:
		return unused
	case m.changes() || m.seemsToRemove():
	case c.looksUp(m):
		return reads
	case !last.isRemote() || consuming.in(m.words) || m.seemsToReshape():
	case reading.in(m.words), searching.in(m.words), listing.has(strings.ToLower(last.name)):
		return reads
	case !acting.in(m.words) && c.returnsOnlyData(m): // simple runs may see one that acts only when it has nothing to do
		return mayRead
	}
	// The name speaks against a read, but that is only a guess: GetLock may return who has one.
	if (last.takesContext() || last.mayFail()) && !last.ends() && c.returnsOnlyData(m) {
		return mayChange
	}
	return unused
}

// returnsOnlyData reports whether the result of a method is neither a handle nor a stream that may go on for ever.
func (c *catalog) returnsOnlyData(m *op) bool {
	out := m.data()[0]
	return (!m.lasting || isReader(out)) && c.kindOf(out) == nil
}

// looksUp reports whether a method is named like the handle that it returns, as Table(name) is.
func (c *catalog) looksUp(m *op) bool {
	k := c.kindOf(m.data()[0])
	return k != nil && k != m.kind && nameAfterDot(k.name) == m.last().name
}

// data returns the types of what a method gives its caller, but for an error.
func (m *op) data() []reflect.Type {
	switch f := m.last(); {
	case m.fills:
		return f.in[len(f.in)-1:]
	case f.mayFail():
		return f.out[:len(f.out)-1]
	default:
		return f.out
	}
}

func (m *op) returnsData() bool { return len(m.data()) > 0 && m.data()[0] != errorType }

// seemsToFill reports whether a method may read into its last parameter, as Get(key string, into *Entry) error does.
func (c *catalog) seemsToFill(m *op) bool {
	f := m.last()
	if len(f.out) != 1 || !f.mayFail() || len(f.in) == 0 {
		return false
	}
	into, isAlone := f.in[len(f.in)-1], len(f.in) == 1 || len(f.in) == 2 && f.takesContext()
	mayRead := !isAlone || reading.in(m.words) || c.reads.match(m.name) != nil
	return mayRead && into.Kind() == reflect.Pointer && !isActive(into) && !isRequest(into)
}

// isRequest reports whether the name of a type says that the caller fills it.
func isRequest(t reflect.Type) bool {
	return vocabulary{"request", "req", "option", "options", "opts", "config", "params", "input"}.in(wordsOf(indirect(t).Name()))
}

func (m *op) takesPayload() bool {
	return slices.ContainsFunc(m.args, func(a cluster.Arg) bool { return !a.Optional && slices.Contains(a.Values, longPayload) })
}

// mostPaths bounds how often Spots lists the fields of one type for one method. Types that refer to each other
// have very many paths.
const mostPaths = 4

// Spots is part of [view.Client].
func (c *catalog) Spots() (all []view.Spot) {
	var seen map[reflect.Type]int
	var add func(t reflect.Type, at view.Spot)
	add = func(t reflect.Type, at view.Spot) {
		if nameOf(t) != "" || t.Name() != "" { // only such a type can contain itself
			if seen[t]++; seen[t] > mostPaths {
				return
			}
		}
		part := func(t reflect.Type, key, field string) {
			all = append(all, view.Spot{Path: at.Path + key, Field: field})
			add(t, all[len(all)-1])
		}
		switch k := t.Kind(); {
		case isScalar(t):
		case k == reflect.Pointer && t.Elem().Kind() != reflect.Struct:
			add(t.Elem(), at)
		case k == reflect.Slice, k == reflect.Array, k == reflect.Map, k == reflect.Chan:
			part(t.Elem(), "[]", at.Field+"[]")
		default:
			for _, m := range membersOf(t) {
				part(m.result(), "."+m.Name, join(ownerName(t, at.Field), m.Name))
			}
			for _, f := range c.gettersOf(t) {
				part(f.out[0], "."+f.name+"()", join(nameOf(t), f.name)+"()")
			}
		}
	}
	for _, m := range c.ops {
		if m.role == unused || m.role == movesLeader {
			continue
		}
		results, call := m.data(), m.name+"()"
		seen, all = map[reflect.Type]int{}, append(all, view.Spot{Path: call, Field: call})
		for i, t := range results {
			at := view.Spot{Path: call, Field: call}
			if len(results) > 1 {
				at.Path += "." + strconv.Itoa(i+1)
				at.Field = at.Path
				all = append(all, at)
			} else if !isMessage(t) && len(membersOf(t)) == 0 { // it may be shown as a text
				all = append(all, view.Spot{Path: call + view.TextPath, Field: call})
			}
			add(t, at)
		}
	}
	return all
}

// guesses has what the roles of methods say to a learner.
var guesses = map[role]view.Guess{mayRead: view.Likely, mayChange: view.Unlikely}

// Guess is part of [view.Client].
func (s *session) Guess(method string) view.Guess {
	for _, m := range s.ops {
		if m.name == method {
			return guesses[m.role]
		}
	}
	return view.NoRead
}

// Methods is part of [view.Client].
func (s *session) Methods() (all, withData []string) {
	for _, m := range s.ops {
		if all = append(all, m.name); m.returnsData() {
			withData = append(withData, m.name)
		}
	}
	return all, withData
}

// MovesLeader is part of [view.Client].
func (s *session) MovesLeader() bool {
	return slices.ContainsFunc(s.ops, func(m *op) bool { return m.role == movesLeader })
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
	return slices.ContainsFunc(fields, func(field string) bool { return p.matches(view.PlainName(field)) })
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
	_, values, _ := strings.Cut(key, "=")
	first, _, _ := strings.Cut(strings.TrimSuffix(values, ")"), ", ")
	return first
}
