package scaffold

import (
	"context"
	"errors"
	"fmt"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A Client is the package whose methods are the workload.
type Client struct {
	*Server // where the package comes from

	// What [Write] has found:
	Constructor string   // such as "kv.Dial"
	Gaps        []string // what the user has to fill in; the workload is attached if there is nothing

	imports []importSpec
	connect string // the declarations for calls.Client.Connect
}

// FindClient resolves the argument of -client, as [FindServer] does.
func FindClient(ctx context.Context, arg string) (*Client, error) {
	s, err := FindServer(ctx, arg)
	if err != nil {
		first, _, _ := strings.Cut(err.Error(), " (name ") // its hints are for servers
		first, _, _ = strings.Cut(first, "\n")
		return nil, fmt.Errorf("-client %s (name the directory or the import path of the client's package)", first)
	}
	return &Client{Server: s}, nil
}

// OnlyServer returns the one main package in the module of a local client.
func (c *Client) OnlyServer() (dir string, err error) {
	var list []string
	if len(c.local) > 0 {
		list = localCommands(c.local[0].Dir)
	}
	if len(list) != 1 {
		return "", offer(errors.New("no program (name the server's main package after the flags)"), "", list)
	}
	return list[0], nil
}

// require makes the go.mod in dir provide the client.
func (c *Client) require(ctx context.Context, dir string) error {
	for _, m := range c.local {
		if _, err := module.Go(ctx, dir, "mod", "edit", "-replace="+m.Path+"="+module.Relative(dir, m.Dir)); err != nil {
			return err
		}
	}
	// Without a version of its own it gets the one that the server requires, if there is one.
	steps := [][]string{{"mod", "tidy", "-e"}, {"list", "-mod=mod", "-deps", c.Path}}
	if len(c.local) == 0 && c.query != "latest" {
		steps = slices.Insert(steps, 1, []string{"get", c.Path + "@" + c.query})
	}
	for _, args := range steps {
		if _, err := module.Go(ctx, dir, args...); err != nil {
			return err
		}
	}
	return nil
}

// inspect finds out how to connect to a server with some arguments.
func (c *Client) inspect(ctx context.Context, dir string, args []string) error {
	const mode = packages.NeedName | packages.NeedImports | packages.NeedDeps | packages.NeedTypes
	loaded, err := packages.Load(&packages.Config{Mode: mode, Context: ctx, Dir: dir, Env: module.Command(ctx, dir).Env}, c.Path)
	if err != nil {
		return err
	}
	switch p := loaded[0]; {
	case len(p.Errors) > 0:
		return fmt.Errorf("-client %s: %w", c.Path, p.Errors[0])
	case p.Name == "main":
		return fmt.Errorf("-client %s: a main package (name the package that programs import to talk to the server)", c.Path)
	}
	return c.describe(loaded[0].Types, portIn(args))
}

// describe writes the function that connects. The port is "" if it is not known.
func (c *Client) describe(p *types.Package, port string) error {
	best := stubsOf(p)
	for _, f := range objectsOf[*types.Func](p) {
		if other := connectorOf(f); other != nil && (best == nil || other.compare(best) > 0) {
			best = other
		}
	}
	if best == nil {
		best = bareType(p)
		if best == nil {
			return fmt.Errorf("-client %s: no type with a method that takes a context or returns an error (name the client's package)", p.Path())
		}
	}
	if k, ok := p.Scope().Lookup("DefaultPort").(*types.Const); ok && port == "" {
		port = strings.Trim(k.Val().String(), `":`)
	}
	if port == "" && best.addressed {
		port, best.gaps = "TODO", append(best.gaps, "the port of the server")
	}
	c.Constructor, c.Gaps, c.imports, c.connect = best.name, best.gaps, best.importSpecs(), best.source(port)
	return nil
}

var (
	portFlag  = regexp.MustCompile(`(?:port[= ]|:)(\d{2,5})\b`)
	forPeers  = regexp.MustCompile(`peer|raft|cluster|gossip|join|metrics|pprof`)
	forClient = regexp.MustCompile(`client|api|rpc|http-?addr`)
)

// portIn returns the port for clients in the arguments of a server, or "".
func portIn(args []string) string {
	var flags []string // each with its value
	for _, arg := range args {
		arg = strings.ToLower(arg)
		if strings.HasPrefix(arg, "-") || len(flags) == 0 {
			flags = append(flags, arg)
		} else {
			flags[len(flags)-1] += " " + arg
		}
	}
	flags = slices.DeleteFunc(flags, func(f string) bool { return !portFlag.MatchString(f) || forPeers.MatchString(f) })
	if len(flags) == 0 {
		return ""
	}
	i := slices.IndexFunc(flags, forClient.MatchString)
	return portFlag.FindStringSubmatch(flags[max(i, 0)])[1]
}

// reach returns how many methods of a type and of its fields may talk to a server.
func reach(t types.Type) int {
	n := remoteMethods(t)
	for _, f := range fieldsOf(t) {
		if own, field := declared(t), declared(f.Type()); !f.Embedded() && own != nil && field != nil && own.Obj().Pkg() == field.Obj().Pkg() {
			n += remoteMethods(f.Type())
		}
	}
	return n
}

func remoteMethods(t types.Type) (n int) {
	for m := range types.NewMethodSet(t).Methods() {
		f := m.Obj().(*types.Func)
		in, out := f.Signature().Params(), f.Signature().Results()
		if f.Name() == "ProtoMessage" {
			return 0
		}
		if f.Exported() && (in.Len() > 0 && is(in.At(0).Type(), "context.Context") || out.Len() > 0 && is(out.At(out.Len()-1).Type(), "error")) {
			n++
		}
	}
	return n
}

func is(t types.Type, name string) bool { return types.TypeString(types.Unalias(t), nil) == name }

// fieldsOf returns the exported fields of a struct, or of the one that t points to.
func fieldsOf(t types.Type) []*types.Var {
	s, ok := gocode.Deref(t).Underlying().(*types.Struct)
	if !ok {
		return nil
	}
	return slices.DeleteFunc(slices.Collect(s.Fields()), func(f *types.Var) bool { return !f.Exported() })
}

// compare ranks connectors: by the methods that they give, by what is left to do, and by plainness.
func (c *connector) compare(other *connector) int {
	rank := func(c *connector) []int { return []int{c.reach, -len(c.gaps), -len(c.name)} }
	return slices.Compare(rank(c), rank(other))
}

// objectsOf returns the exported objects of a package that have the type T, sorted by name.
func objectsOf[T types.Object](p *types.Package) (list []T) {
	for _, name := range p.Scope().Names() {
		if obj, ok := p.Scope().Lookup(name).(T); ok && obj.Exported() {
			list = append(list, obj)
		}
	}
	return list
}
