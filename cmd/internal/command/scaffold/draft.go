package scaffold

import (
	"fmt"
	"go/types"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A draft is the part of a library's harness that depends on the library's types.
type draft struct {
	speller
	library *Library
	nodes   int
	stubs   []stub
	locals  []string // the variables of configurations
}

func (l *Library) newDraft(nodes int) *draft {
	d := &draft{taken: slices.Clone(takenByNode), library: l, nodes: nodes}
	d.std("time") // the templates import it
	return d
}

// A role says which nodes call a constructor. Its value is the name of the method in which they do.
type role string

const (
	everyNode role = "setUp"
	client    role = "startClient" // node 0
	server    role = "startServer" // node 1
)

// A setup is a method of the node that calls a constructor.
type setup struct {
	Name        role
	Noun        string // what it makes
	Field, Type string // of the node, for the result
	Lines       []string

	links   []link
	hasPeer bool
	paths   int // how many values lie in the node's directory
	gaps    int // how many values are left to the user
	locals  int // how many of the draft's locals it has declared
}

func (s *setup) add(format string, args ...any) {
	s.Lines = append(s.Lines, fmt.Sprintf(format, args...))
}

// assign adds the statements that declare a variable as the result of a call.
func (s *setup) assign(variable, call string, fails bool) {
	if fails {
		s.add("%s, err := %s\nif err != nil {\nreturn err\n}", variable, call)
	} else {
		s.add("%s := %s", variable, call)
	}
}

// construct returns a setup that calls c. The caller has to declare the variables of its links.
func (d *draft) construct(c constructor, r role, field string) *setup {
	s := &setup{Name: r, Noun: declared(c.result).Obj().Name(), Field: field, Type: d.spell(c.result)}
	_, others, fails := madeFirst(c.Func)
	call := d.qualifier(c.Pkg()) + "." + d.call(s, c.Func)
	if others > 0 {
		s.add("// TODO: use the other results of %s.", c.Name())
	}
	s.assign("lib"+strings.Repeat(", _", others), call, fails)
	s.add("n.%s = lib", s.Field)
	return s
}

// call returns a call of f, without its package or receiver. It adds to s what has to precede that.
func (d *draft) call(s *setup, f *types.Func) string {
	var args []string
	for i, v := range requiredParams(f) {
		arg := d.value(s, v, !d.library.isOptional(v))
		if arg == "" {
			arg = d.configuration(s, v.Type())
		}
		if arg == "" {
			arg = d.zeroOf(v.Type())
			s.gaps++
			s.add("// TODO: check argument %s of %s.", strings.TrimSuffix(fmt.Sprintf("%d (%s)", i+1, v.Name()), " ()"), f.Name())
		}
		args = append(args, arg)
	}
	return f.Name() + "(" + strings.Join(args, ", ") + ")"
}

var (
	ownName     = regexp.MustCompile(`(?i)^((my|own|local|self|node|replica)?(id|name)|serverid)$`)
	ownAddress  = regexp.MustCompile(`(?i)^(l|my|own|local|self|listen)addr(ess)?$`)
	peerAddress = regexp.MustCompile(`(?i)^((r|remote|peer)addr(ess)?|remote|peer)$`)
	peersName   = regexp.MustCompile(`(?i)^(peer|seed|member)(addr|addresse)?s$`)
	pathName    = regexp.MustCompile(`(?i)dir(ectory)?$|^(data|db|wal|store|storage|base|root|dir|file)?(path|file|filename)$`)
	clientFlag  = regexp.MustCompile(`(?i)^(is)?(client|initiator|dialer)$`)
	serverFlag  = regexp.MustCompile(`(?i)^(is)?server$`)
)

// value returns the expression for a parameter or a field, or "". What the node's identity does not decide, such as a
// logger or a stub, is given only if it is required.
func (d *draft) value(s *setup, v *types.Var, isRequired bool) string {
	t := v.Type()
	if l := linkOf(t); l != "" && !slices.Contains(s.links, l) {
		s.links = append(s.links, l)
		return string(l)
	}
	if text := d.identity(s, v); text != "" {
		return text
	}
	switch {
	case is(t, "context.Context"):
		return d.std("context") + ".Background()"
	case !isRequired:
		return ""
	case is(t, "io.Writer"):
		return d.std("io") + ".Discard"
	}
	if f := d.library.defaultOf(t); f != nil && len(fieldsOf(t)) == 0 {
		return d.qualifier(f.Pkg()) + "." + f.Name() + "()"
	}
	if f := d.library.wrapperOf(t); f != nil && len(s.links) == 0 {
		return d.qualifier(f.Pkg()) + "." + d.call(s, f)
	}
	return d.stubFor(t)
}

// identity returns the expression for a name, an address or a path of the node or of its peers, or "".
func (d *draft) identity(s *setup, v *types.Var) string {
	t := v.Type()
	name := v.Name()
	basic, _ := t.Underlying().(*types.Basic)
	has := func(info types.BasicInfo) bool {
		return basic != nil && basic.Info()&info != 0 && d.library.canSpell(t)
	}
	converted := func(text, from string) string {
		if is(t, from) {
			return text
		}
		return d.spell(t) + "(" + text + ")"
	}
	isAddr := is(t, "net.Addr") || is(t, "*net.UDPAddr")
	isPair := s.Name != everyNode
	switch {
	case has(types.IsString) && ownName.MatchString(name):
		return converted("n.env.Name()", "string")
	case has(types.IsInteger) && ownName.MatchString(name):
		return converted("n.env.ID + 1", "int") // 0 often means none
	case has(types.IsString) && ownAddress.MatchString(name):
		return converted("n.env.Addr().String()", "string")
	case isAddr && ownAddress.MatchString(name):
		return d.std("net") + ".UDPAddrFromAddrPort(n.env.Addr())"
	case isPair && isAddr && (!v.IsField() || peerAddress.MatchString(name)):
		s.hasPeer = true
		return d.std("net") + ".UDPAddrFromAddrPort(nodes.Addr(1 - n.env.ID))"
	case isPair && has(types.IsString) && peerAddress.MatchString(name):
		s.hasPeer = true
		return converted("nodes.Addr(1 - n.env.ID).String()", "string")
	case isPair && has(types.IsBoolean) && (clientFlag.MatchString(name) || serverFlag.MatchString(name)):
		return strconv.FormatBool(clientFlag.MatchString(name) == (s.Name == client))
	case is(t, "[]string") && peersName.MatchString(name):
		var list string
		for id := range d.nodes {
			list += fmt.Sprintf("nodes.Addr(%d).String(),\n", id)
		}
		return "[]string{\n" + list + "}"
	case has(types.IsString) && pathName.MatchString(name) && d.library.traits.files != "":
		s.paths++
		if lower := strings.ToLower(name); strings.Contains(lower, "dir") || d.library.traits.directories[lower] {
			return converted("n.dir", "string")
		}
		return converted(fmt.Sprintf("n.dir + %q", "/"+name), "string")
	}
	return ""
}

var leadingCapitals = regexp.MustCompile(`^(\p{Lu}+?)(\p{Lu}\p{Ll}|\P{Lu}|$)`)

// declare returns a new unexported name that resembles an exported one.
func (d *draft) declare(exported string) string {
	name := exported
	if m := leadingCapitals.FindStringSubmatch(exported); m != nil {
		name = strings.ToLower(m[1]) + exported[len(m[1]):]
	}
	for d.isTaken(name) || d.imports[name] != "" {
		exported = "My" + exported
		name = "m" + exported[1:]
	}
	d.taken = append(d.taken, name)
	return name
}
