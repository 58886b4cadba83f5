package scaffold

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"
)

// fakes are the packages that the clients of the tests import.
var fakes = map[string]string{
	"context":  "package context; type Context interface{ Err() error }; func Background() Context",
	"errors":   "package errors; func New(string) error",
	"time":     "package time; type Duration int64; const Second Duration = 1",
	"net":      `package net; import "time"; type Conn interface{ Close() error }; func DialTimeout(a, b string, d time.Duration) (Conn, error)`,
	"net/http": "package http; type Client struct{}",
	"x.io/bus": "package bus; type Conn struct{}; func Connect(url string, options ...func()) (*Conn, error); func Adopt(fd int) (*Conn, error)",
	grpcPath:   "package grpc; type ClientConnInterface interface{}; func NewClient(string, ...int) (ClientConnInterface, error); func WithTransportCredentials(int) int",

	grpcPath + "/credentials/insecure": "package insecure; func NewCredentials() int",
}

type importer map[string]*types.Package

func (all importer) Import(path string) (*types.Package, error) {
	if all[path] == nil {
		return all.check(path, fakes[path])
	}
	return all[path], nil
}

func (all importer) check(path, src string) (p *types.Package, err error) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, path, src, 0)
	if err != nil {
		return nil, err
	}
	config := types.Config{Importer: all, Error: func(e error) {
		if text := e.Error(); err == nil && !strings.Contains(text, "missing function body") && !strings.Contains(text, `"time" imported and not used`) {
			err = e
		}
	}}
	all[path], _ = config.Check(path, fset, []*ast.File{file}, nil)
	return all[path], err
}

// TestConnect: the function that is written compiles, and has the address or says what it lacks.
func TestConnect(t *testing.T) {
	const client = "; type Client struct{}; func (*Client) Get(key string) error; func (*Client) Put(key string) error"
	for _, c := range []struct{ src, port, want, gap string }{
		{src: "func Dial(network, addr string) (*Client, error)", port: "1", want: `return kv.Dial("tcp", address)`},
		{src: `import "context"; type Config struct{ Name string; Endpoints []string }; func New(Config) (*Client, error)
			func NewFromURL(url string) (*Client, error); func Ctx(context.Context) *Client`, port: "1", want: `kv.New(kv.Config{Endpoints: []string{address}})`},
		{src: `import "net/http"; func New(baseURL string, c *http.Client) *Client`, port: "1", want: `kv.New("http://" + address, new(http.Client)), nil`},
		{src: `import "net"; func NewClient(c net.Conn) *Client; const DefaultPort = 4222`, want: `machine + ":4222"`},
		{src: `import "x.io/bus"; func New(c *bus.Conn, options ...int) (*Client, error)`, port: "1", want: "conn, err := bus.Connect(address)"},
		{src: `import "google.golang.org/grpc"; func NewAClient(grpc.ClientConnInterface) *Client; func NewBClient(grpc.ClientConnInterface) *Client`,
			port: "1", want: "B: kv.NewBClient(conn),"},
		{src: "type Options struct{ Debug bool }; func Dial(addr string, options *Options) (*Client, error)", port: "1", want: "kv.Dial(address, &kv.Options{})"},
		{src: "func Open(addrs ...string) *Client", want: `machine + ":TODO"`, gap: "the port of the server"},
		{src: "func Open(host, password string) *Client", port: "1", want: `kv.Open(address, "")`, gap: "the argument password of kv.Open"},
		{src: "func New() *Client", want: "kv.New(), nil", gap: "how kv.New gets the address of the machine"},
		{src: "type Error struct{}", want: `errors.New("TODO")`, gap: "how to make a *kv.Client for the machine"},
	} {
		all, got := importer{}, new(Client)
		p, err := all.check("x.io/kv/v2", "package kv; "+c.src+client)
		if err == nil {
			err = got.describe(p, c.port)
		}
		if err == nil {
			src := `package harness; import "time"`
			for _, spec := range got.imports {
				src += "; import " + spec.String()
			}
			_, err = all.check("harness", src+"\n"+got.connect)
		}
		if gap := strings.Join(got.Gaps, "; "); err != nil || !strings.Contains(got.connect, c.want) || gap != c.gap {
			t.Errorf("%s: %v; it lacks %q, and has\n%s", c.src, err, gap, got.connect)
		}
	}
}

func TestPortIn(t *testing.T) {
	for args, want := range map[string]string{
		"-id {name}":                        "",
		"-port 4222":                        "4222",
		"-raft {name}:7001 -listen :7000":   "7000",
		"-gossip-port=7946":                 "",
		"-bind :1234 --client-url=h://a:80": "80",
	} {
		if got := portIn(strings.Fields(args)); got != want {
			t.Errorf("portIn(%s) = %q, want %q", args, got, want)
		}
	}
}
