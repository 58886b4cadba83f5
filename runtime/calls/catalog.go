//go:build go1.27

package calls

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
)

// A catalog is all that can be called with a client. It follows from types alone.
type catalog struct {
	*config
	client  reflect.Type
	owners  []string // of the packages whose types may be handles
	ops     []*op
	probes  []*op // of which servers answer the first that asks them, in the end
	kinds   []*kind
	pools   []*pool
	outputs map[reflect.Type]*output
	words   map[string][]string
	taken   map[string]bool // names of operations
	seen    []string        // names of methods and fields, for the hint of an error
	err     error           // the first mistake in the harness's values
}

// A kind is a type of handle.
type kind struct {
	name   string
	t      reflect.Type
	labels []string // that the calls which make one may give it
}

// An op is a method of the client, of one of its fields, or of a kind of handle.
type op struct {
	name   string
	kind   *kind   // of the receiver, or nil
	fields []int   // that lead from the client to the receiver
	chain  []*link // the method; or one that returns a builder, those of the builder, and its last
	result *output // or nil
	words  []string

	args     []cluster.Arg
	given    []string // the names of the arguments that have the harness's values
	receiver int      // the index of the argument that selects the handle
	label    int      // that of the argument that names what the call is about, or -1
	deadline int      // that of the argument for the deadline, or -1
	lasting  bool
	details  operation.Details

	needs   string
	makes   []string
	mayMake []string // through optional callbacks
	weight  float64
	role    role
	fills   bool // its result is what its last parameter points to

	reshapes bool // it changes the members of the cluster; a server may then exit
}

// A link is one call in the chain of an operation.
type link struct {
	function
	params []string // their names, if the source says them
	inputs func(*call) []reflect.Value
	span   span // of the arguments that have to be given for it to be called; empty if it always is
}

func (m *op) last() *link { return m.chain[len(m.chain)-1] }

// newCatalog returns a catalog also with the error for a pattern or a value.
func newCatalog(w Client, machines []string) (*catalog, error) {
	cfg, err := newConfig(w, machines)
	if err != nil {
		return nil, err
	}
	c := &catalog{config: cfg, client: cfg.connect.Type().Out(0),
		outputs: map[reflect.Type]*output{}, words: map[string][]string{}, taken: map[string]bool{}}
	parts := c.partsOf(part{t: c.client})
	for _, p := range parts {
		c.owners = union(c.owners, ownerOf(p.t))
	}
	c.addParts(parts)
	// Arguments come after all results, whose identifiers they take. Callbacks may add kinds.
	for kinds, done := 0, 0; kinds < len(c.kinds) || done < len(c.ops); {
		if kinds < len(c.kinds) {
			c.addKind(c.kinds[kinds])
			kinds++
		} else {
			c.addArguments(c.ops[done])
			done++
		}
	}
	c.addResources()
	return c, c.check()
}

func (c *catalog) check() error {
	if c.err != nil {
		return c.err
	}
	if len(c.ops) == 0 {
		return fmt.Errorf("%v has no method to call (let Connect return the client's own type, or a pointer to it)", c.client)
	}
	names := func() []string {
		all := c.seen
		for _, m := range c.ops {
			for _, a := range m.args {
				all = append(all, m.name+"."+a.Name)
			}
		}
		return all
	}
	c.findMembership()
	c.probes = c.findProbes()
	if err := c.assignRoles(); err != nil {
		return err
	}
	for _, ps := range []*patterns{&c.skip, &c.values, &c.require, &c.probe, &c.membership, &c.reads, &c.neutral, &c.volatile, &c.local} {
		if err := ps.unmatched(names); err != nil && len(c.methods) == 0 {
			return fmt.Errorf("%w; parameters and options have names only if the build sees the type of Connect", err)
		} else if err != nil {
			return err
		}
	}
	for _, f := range c.funcs {
		if f.listed && !f.used {
			return fmt.Errorf("no method takes the %v that %s of Funcs returns (leave it out)", f.result(), f.name)
		}
	}
	return nil
}

// A part is the client, or an exported field of it that has methods.
type part struct {
	t        reflect.Type
	name     string // of the field, after those that contain it
	fields   []int
	embedded bool // in the client itself
}

// maxFields bounds the fields between a client and a part.
const maxFields = 3

// partsOf returns p and the parts in it.
func (c *catalog) partsOf(p part) []part {
	parts := []part{p}
	if len(p.fields) == maxFields {
		return parts
	}
	for _, f := range fieldsOf(p.t) {
		foreign := nameOf(p.t) != "" && len(p.fields) > 0 && ownerOf(f.Type) != ownerOf(p.t)
		if foreign || f.Type == c.client || !isActive(f.Type) {
			continue
		}
		inner := part{f.Type, join(p.name, f.Name), append(slices.Clip(p.fields), f.Index[0]), f.Anonymous && p.name == ""}
		if c.seen = append(c.seen, inner.name); f.Anonymous || c.skip.match(join(nameOf(c.client), inner.name)) == nil {
			parts = append(parts, c.partsOf(inner)...)
		}
	}
	return parts
}

// isActive reports whether values of a type may talk to a server.
func isActive(t reflect.Type) bool {
	if t == contextType || t.Implements(errorType) || isScalar(t) || isMessage(t) || indirect(t).PkgPath() == "io" {
		return false
	}
	return slices.ContainsFunc(methodsOf(t), func(f function) bool { return f.isRemote() })
}

// addParts adds the methods of the client and its parts. One that the client has from an
// embedded field counts once, under the client's name for it.
func (c *catalog) addParts(parts []part) {
	embedders := map[string][]part{}
	for _, p := range parts {
		for i := 0; p.embedded && i < p.t.NumMethod(); i++ {
			name := p.t.Method(i).Name
			embedders[name] = append(embedders[name], p)
		}
	}
	for _, p := range parts {
		for _, f := range methodsOf(p.t) {
			from := p
			if list := embedders[f.name]; len(list) == 1 && p.embedded && hasMethod(c.client, f.name) {
				continue
			} else if len(list) == 1 && p.name == "" {
				from = list[0]
			}
			if from.embedded && c.skips(join(nameOf(c.client), from.name)) {
				continue
			}
			l := c.linkOf(f, p.t, from.t)
			c.addMethod(&op{name: join(p.name, f.name), fields: p.fields}, l, join(nameOf(c.client), from.name, f.name), join(nameOf(from.t), f.name))
		}
	}
}

func (c *catalog) addKind(k *kind) {
	for _, f := range methodsOf(k.t) {
		if f.isErr() || f.isChannel() || isStream(k.t) && !slices.Contains(streamMethods, f.name) {
			continue // the call that makes the handle reads these
		}
		c.addMethod(&op{name: join(k.name, f.name), kind: k}, c.linkOf(f, k.t))
	}
}

// linkOf returns the link for a method of the first of some types that the source has.
func (c *catalog) linkOf(f function, types ...reflect.Type) *link {
	l := &link{function: f}
	for i := 0; i < len(types) && l.params == nil; i++ {
		l.params, _ = c.declaration(types[i], f.name)
	}
	return l
}

// addMethod adds the operation for a method. If that returns a builder, it adds one for each way to
// finish it: a chain in one step is complete, and shrinks by itself.
func (c *catalog) addMethod(m *op, l *link, aliases ...string) {
	if c.skips(append(aliases, m.name)...) {
		return
	}
	m.chain = []*link{l}
	setters, finishers := c.builderOf(m, l)
	if len(finishers) == 0 {
		c.addOp(m)
	}
	for _, last := range finishers {
		finished := *m
		finished.name, finished.chain = join(m.name, last.name), []*link{{function: l.function, params: l.params}}
		for _, s := range setters {
			finished.chain = append(finished.chain, &link{function: s.function, params: s.params})
		}
		finished.chain = append(finished.chain, last)
		c.addOp(&finished)
	}
}

func (c *catalog) skips(names ...string) bool {
	c.seen = append(c.seen, names...)
	return c.skip.match(names...) != nil
}

// builderOf returns the methods of the builder that a method returns: those that return it again,
// in the order of their declarations, and those that may talk to a server.
func (c *catalog) builderOf(m *op, l *link) (setters, finishers []*link) {
	if len(l.out) != 1 || l.out[0] == c.client || m.kind != nil && l.out[0] == m.kind.t || !c.isHandle(l.out[0]) {
		return nil, nil
	}
	t, builds := l.out[0], false
	for _, f := range methodsOf(t) {
		builds = builds || f.returns(t) && len(f.in) > 0
		switch {
		case !f.returns(t) && (!f.isRemote() || f.ends()), c.skips(join(m.name, f.name), join(nameOf(t), f.name)):
		case f.returns(t):
			setters = append(setters, c.linkOf(f, t))
		default:
			finishers = append(finishers, c.linkOf(f, t))
		}
	}
	if !builds {
		return nil, nil
	}
	position := func(l *link) int {
		_, at := c.declaration(t, l.name)
		if at < 0 && strings.HasPrefix(l.name, "Else") {
			return 0 // after the others
		}
		return at
	}
	slices.SortStableFunc(setters, func(a, b *link) int { return cmp.Compare(position(a), position(b)) })
	return setters, finishers
}

func (c *catalog) addOp(m *op) {
	m.name = unique(m.name, func(name string) bool { return c.taken[name] })
	m.words, c.taken[m.name] = c.wordsOf(m.last().name), true
	if m.result = c.resultsOf(m.last().function); m.result != nil {
		m.makes, m.lasting = m.result.makes, m.result.lasting
	}
	c.ops = append(c.ops, m)
}

// isHandle reports whether the methods of values of a type become operations.
func (c *catalog) isHandle(t reflect.Type) bool {
	if isStream(t) {
		return hasMethod(t, "Send")
	}
	return t != c.client && nameOf(t) != "" && slices.Contains(c.owners, ownerOf(t)) && !isReader(t) && isActive(t)
}

// kindOf returns the kind of handle of a type, or nil.
func (c *catalog) kindOf(t reflect.Type) *kind {
	for _, k := range c.kinds {
		if k.t == t {
			return k
		}
	}
	return nil
}

func (c *catalog) newKind(t reflect.Type, name string) *kind {
	taken := func(name string) bool {
		return slices.ContainsFunc(c.kinds, func(k *kind) bool { return k.name == name })
	}
	if taken(name) {
		pkg, _, _ := strings.Cut(indirect(t).String(), ".")
		name = unique(join(pkg, name), taken)
	}
	k := &kind{name: name, t: t}
	c.kinds = append(c.kinds, k)
	return k
}

// wordsOf is the function of that name, with a cache: the fields of a type come again and again.
func (c *catalog) wordsOf(name string) []string {
	words, ok := c.words[name]
	if !ok {
		words = wordsOf(name)
		c.words[name] = slices.Clip(words)
	}
	return slices.Clip(words)
}

// unique returns a name, with a number after it if it is taken.
func unique(name string, taken func(string) bool) string {
	free := name
	for n := 2; taken(free); n++ {
		free = fmt.Sprint(name, n)
	}
	return free
}

// join joins the names that are not empty, with dots.
func join(names ...string) (joined string) {
	for _, name := range names {
		if joined != "" && name != "" {
			joined += "."
		}
		joined += name
	}
	return joined
}
