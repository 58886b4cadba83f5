package scaffold

import (
	"fmt"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A connector is one way to write the function that makes a client for a machine.
type connector struct {
	speller
	name      string // the name of the constructor
	reach     int
	result    string   // the type of the client
	zero      string   // its zero value
	types     string   // the declarations of types that the client needs
	body      []string // statements, which may use the variable address
	addressed bool     // the statements use that variable
	gaps      []string
}

// takenByCluster are the names in the harness of a cluster that an import must not have.
var takenByCluster = []string{"testing", "cluster", "calls", "connect", "services", "machine", "address", "conn", "err", "work"}

func newConnector() *connector { return &connector{taken: takenByCluster} }

// source returns the declarations.
func (c *connector) source(port string) string {
	body := c.body
	if c.addressed {
		body = slices.Insert(body, 0, fmt.Sprintf("address := machine + %q", ":"+port))
	}
	var todo string
	for _, gap := range c.gaps {
		todo += "// TODO: fill in " + gap + ".\n"
	}
	return fmt.Sprintf("%s// connect returns a client for a machine.\nfunc connect(machine string) (%s, error) {\n%s%s\n}\n", c.types, c.result, todo, strings.Join(body, "\n"))
}

func (c *connector) returns(t types.Type) {
	c.reach, c.result, c.zero = reach(t), c.spell(t), c.zeroOf(t)
}

// made returns the exported type that a function returns, perhaps with an error, or nil.
func made(f *types.Func) (t types.Type, fails bool) {
	out := f.Signature().Results()
	fails = out.Len() == 2 && is(out.At(1).Type(), "error")
	if out.Len() != 1 && !fails || f.Signature().TypeParams() != nil || !f.Exported() {
		return nil, false
	}
	if n := declared(out.At(0).Type()); n == nil || !n.Obj().Exported() {
		return nil, false
	}
	return out.At(0).Type(), fails
}

// declared returns the type of a package that t is or points to, or nil.
func declared(t types.Type) *types.Named {
	if n, ok := gocode.Indirect(t).(*types.Named); ok && n.Obj().Pkg() != nil {
		return n
	}
	return nil
}

// connectorOf returns the connector that calls a function, or nil if that makes no client.
func connectorOf(f *types.Func) *connector {
	t, fails := made(f)
	if t == nil || reach(t) == 0 {
		return nil
	}
	c := newConnector()
	c.name = f.Pkg().Name() + "." + f.Name()
	c.returns(t)
	call := c.call(f, true)
	if !fails {
		call += ", nil"
	}
	c.body = append(c.body, "return "+call)
	if !c.addressed {
		c.gaps = append(c.gaps, "how "+c.name+" gets the address of the machine")
	}
	return c
}

// call returns the source of a call of f. If mayDial is set, it also adds the statements that make a
// connection for f.
func (c *connector) call(f *types.Func, mayDial bool) string {
	var args []string
	params := slices.Collect(f.Signature().Params().Variables())
	for i, v := range params {
		t, optional := v.Type(), f.Signature().Variadic() && i == len(params)-1
		if optional {
			t = t.(*types.Slice).Elem()
		}
		arg := c.argument(f, v.Name(), t, len(params) == 1)
		if arg == "" && mayDial && !optional && !c.addressed {
			arg = c.dial(t)
		}
		if arg == "" && !optional {
			arg, c.gaps = c.zeroOf(t), append(c.gaps, fmt.Sprintf("the argument %s of %s.%s", v.Name(), f.Pkg().Name(), f.Name()))
		}
		if arg != "" {
			args = append(args, arg)
		}
	}
	return c.qualifier(f.Pkg()) + "." + f.Name() + "(" + strings.Join(args, ", ") + ")"
}

var (
	addressName = regexp.MustCompile(`(?i)(addr|address|addresse|endpoint|url|uri|target|host|hostport|server|broker|seed)s?$`)
	optionsName = regexp.MustCompile(`(?i)opt(ion)?s$`)
	urlName     = regexp.MustCompile(`(?i)ur[li]s?$`)
)

// argument returns the expression for a parameter or field of a function, or "".
func (c *connector) argument(f *types.Func, name string, t types.Type, alone bool) string {
	switch {
	case is(t, "context.Context"):
		return c.std("context") + ".Background()"
	case is(t, "time.Duration"):
		return c.std("time") + ".Second"
	case is(t, "*net/http.Client"):
		return "new(" + c.use("net/http", "http") + ".Client)"
	case is(t, "string") && name == "network":
		return `"tcp"`
	case c.addressed && len(fieldsOf(t)) > 0 && optionsName.MatchString(name):
		return c.literal(t, "")
	case c.addressed:
		return ""
	case (is(t, "string") || is(t, "[]string")) && (alone || addressName.MatchString(name)):
		c.addressed = true
		address := "address"
		if urlName.MatchString(name) && speaksHTTP(f.Pkg()) {
			address = `"http://" + address`
		}
		if is(t, "[]string") {
			return "[]string{" + address + "}"
		}
		return address
	}
	for _, field := range fieldsOf(t) {
		if addressName.MatchString(field.Name()) && (is(field.Type(), "string") || is(field.Type(), "[]string")) {
			return c.literal(t, field.Name()+": "+c.argument(f, field.Name(), field.Type(), false))
		}
	}
	return ""
}

// speaksHTTP reports whether a package seems to be a client of HTTP.
func speaksHTTP(p *types.Package) bool {
	imports := func(path string) bool {
		return slices.ContainsFunc(p.Imports(), func(q *types.Package) bool { return q.Path() == path })
	}
	return imports("net/http") && p.Scope().Lookup("DefaultPort") == nil && !imports(grpcPath)
}

const grpcPath = "google.golang.org/grpc"

func isGRPC(t types.Type) bool {
	return is(t, grpcPath+".ClientConnInterface") || is(t, "*"+grpcPath+".ClientConn")
}

// dial adds the statements that make a connection of some type, and returns its variable, or "".
func (c *connector) dial(t types.Type) string {
	var call string
	switch n := declared(t); {
	case is(t, "net.Conn"), is(t, "io.ReadWriteCloser"):
		call = fmt.Sprintf(`%s.DialTimeout("tcp", address, %s.Second)`, c.std("net"), c.std("time"))
	case isGRPC(t):
		dial := "NewClient"
		if n.Obj().Pkg().Scope().Lookup(dial) == nil {
			dial = "Dial"
		}
		call = fmt.Sprintf(`%s.%s("passthrough:///"+address, %[1]s.WithTransportCredentials(%[3]s.NewCredentials()))`,
			c.use(grpcPath, "grpc"), dial, c.use(grpcPath+"/credentials/insecure", "insecure"))
	case n != nil:
		f := dialerOf(t, n.Obj().Pkg())
		if f == nil {
			return ""
		}
		call = c.call(f, false)
	default:
		return ""
	}
	c.addressed, c.body = true, append(c.body, "conn, err := "+call, "if err != nil {", "return "+c.zero+", err", "}")
	return "conn"
}

// dialerOf returns a function of a package that makes a value of a type from an address alone, or nil.
func dialerOf(t types.Type, p *types.Package) *types.Func {
	for _, f := range objectsOf[*types.Func](p) {
		if result, fails := made(f); fails && types.Identical(result, t) {
			trial := newConnector()
			trial.call(f, false)
			if trial.addressed && len(trial.gaps) == 0 {
				return f
			}
		}
	}
	return nil
}

var stubName = regexp.MustCompile(`^New([A-Z]\w*)Client$`)

// stubsOf returns the connector for all services of gRPC in a package, if it has several, or nil.
func stubsOf(p *types.Package) *connector {
	c := newConnector()
	c.result = "*services"
	c.zero = "nil"
	var names, fields, values []string
	for _, f := range objectsOf[*types.Func](p) {
		name := f.Name()
		if !stubName.MatchString(name) || f.Signature().Params().Len() != 1 || !isGRPC(f.Signature().Params().At(0).Type()) {
			continue
		}
		t, fails := made(f)
		if t == nil || fails {
			continue
		}
		if !c.addressed {
			c.dial(f.Signature().Params().At(0).Type())
		}
		field := stubName.FindStringSubmatch(name)[1]
		c.reach += reach(t)
		names, fields = append(names, p.Name()+"."+name), append(fields, field+" "+c.spell(t)+"\n")
		values = append(values, fmt.Sprintf("%s: %s.%s(conn),\n", field, c.qualifier(p), name))
	}
	if len(names) < 2 {
		return nil
	}
	c.name, c.types = strings.Join(names, ", "), "// services are the clients of a server.\ntype services struct {\n"+strings.Join(fields, "")+"}\n\n"
	c.body = append(c.body, "return &services{\n"+strings.Join(values, "")+"}, nil")
	return c
}

// bareType returns a connector that only names the client's type, for a package without a
// constructor, or nil.
func bareType(p *types.Package) (best *connector) {
	for _, obj := range objectsOf[*types.TypeName](p) {
		if declared(obj.Type()) == nil || declared(obj.Type()).TypeParams() != nil {
			continue
		}
		t := obj.Type()
		if !types.IsInterface(t) {
			t = types.NewPointer(t)
		}
		if reach(t) > 0 && (best == nil || reach(t) > best.reach) {
			best = newConnector()
			best.returns(t)
			best.gaps = []string{"how to make a " + best.result + " for the machine"}
			best.body = []string{"return nil, " + best.std("errors") + `.New("TODO")`}
		}
	}
	return best
}
