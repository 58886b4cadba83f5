//go:build go1.27

package calls

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// A pool is the identifiers of one sort that calls return. An argument refers to them as
// "@LeaseID", the latest; "@LeaseID~1", the one before; or "@revision-1", the latest less one.
type pool struct {
	name    string
	noun    string // what it identifies, in lower case: "lease"
	kind    reflect.Kind
	counter bool // a revision or the like, which has neighbours
}

// poolFor returns the pool for a result with a name, which something else with a name has or
// returns, or nil if that is no identifier.
func (c *catalog) poolFor(t reflect.Type, name, owner string) *pool {
	if !isInteger(t) && t.Kind() != reflect.String || t == durationType {
		return nil
	}
	words := c.wordsOf(name)
	if own := c.wordsOf(nameOf(t)); opaque.has(lastOf(own)) || counting.has(lastOf(own)) {
		words = own
	}
	p := pool{kind: t.Kind()}
	switch last := []string{lastOf(words)}; {
	case counting.in(last) && isInteger(t):
		p.name, p.counter = counting.find(last), true
	case !opaque.in(last):
		return nil
	default:
		if len(words) > 1 {
			p.noun = words[len(words)-2]
		} else {
			p.noun = nounOf(c.wordsOf(owner))
		}
		p.name = strings.Replace(title(p.noun, opaque.find(last)), "Id", "ID", 1)
	}
	if known := c.pool(p.name); known != nil {
		return known
	}
	c.pools = append(c.pools, &p)
	return &p
}

// nounOf returns what a name such as LeaseGrantResponse or CreateSession is about.
func nounOf(words []string) string {
	for _, w := range words {
		if !creating.has(w) && !reading.has(w) {
			return w
		}
	}
	return "new"
}

func (c *catalog) pool(name string) *pool {
	for _, p := range c.pools {
		if p.name == name {
			return p
		}
	}
	return nil
}

// maxPools bounds those that an argument draws from.
const maxPools = 3

// poolsFor returns the pools for a place, by the words of its name and type, or else by those
// of the names around it.
func (s *signature) poolsFor(t reflect.Type, at place, words []string) (pools []*pool) {
	if p := s.pool(counting.find(words)); p != nil && isInteger(t) {
		return []*pool{p}
	}
	named := opaque.has(lastOf(words))
	tests := []func(*pool) bool{
		func(p *pool) bool {
			return slices.Contains(words, p.noun) && (named || isInteger(t) && len(words) == 1)
		},
		func(p *pool) bool { return named && slices.Contains(s.wordsOf(at.owner), p.noun) },
		func(p *pool) bool { return named && slices.Contains(s.wordsOf(s.op.name), p.noun) },
		func(p *pool) bool {
			return named && p.kind == t.Kind() && p.noun != "cluster" && (isInteger(t) || !at.nested)
		},
	}
	for i := 0; i < len(tests) && len(pools) == 0; i++ {
		for _, p := range s.pools {
			if !p.counter && (p.kind == reflect.String) == isText(t) && tests[i](p) && len(pools) < maxPools {
				pools = append(pools, p)
			}
		}
	}
	return pools
}

// references returns those that an argument draws.
func (p *pool) references() []string {
	at := "@" + p.name
	if p.counter {
		return []string{at, at + "~1", at + "-1", at + "+1"}
	}
	return []string{at, at + "~1", at + "~2"}
}

// A reference is an argument that stands for an identifier.
type reference struct {
	pool       *pool
	back, plus int
}

// parseReference reads a text that begins with @.
func (c *catalog) parseReference(text string) (r reference, err error) {
	name, rest := text[1:], ""
	if i := strings.IndexAny(name, "~+-"); i >= 0 {
		name, rest = name[:i], name[i:]
	}
	if r.pool = c.pool(name); r.pool == nil {
		return r, fmt.Errorf("no method returns a %s", name)
	}
	switch {
	case strings.HasPrefix(rest, "~"):
		r.back, err = strconv.Atoi(rest[1:])
	case rest != "":
		r.plus, err = strconv.Atoi(rest)
	}
	if err != nil || r.back < 0 || r.plus != 0 && r.pool.kind == reflect.String {
		return r, fmt.Errorf("not a reference such as @%s or @%[1]s~1", name)
	}
	return r, nil
}

// resolve returns the text that r stands for among some identifiers, the latest last. It counts
// round, and without any it is that of the zero value.
func (r reference) resolve(all []string) string {
	switch {
	case len(all) == 0 && r.pool.kind == reflect.String:
		return ""
	case len(all) == 0:
		return "0"
	}
	text := all[len(all)-1-r.back%len(all)]
	if n, err := strconv.ParseInt(text, 10, 64); err == nil && r.plus != 0 {
		return strconv.FormatInt(n+int64(r.plus), 10)
	}
	return text
}

// textOf returns an identifier as an argument would have it.
func textOf(v reflect.Value) string {
	switch {
	case isSigned(v.Type()):
		return strconv.FormatInt(v.Int(), 10)
	case isUnsigned(v.Type()):
		return strconv.FormatUint(v.Uint(), 10)
	}
	return v.String()
}
