package client

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"
)

var sources = map[string]string{
	Calls: `package calls
		type Client struct{ Connect any; Funcs map[string]any }
		type Symbol struct{ Name string; Value any }
		type Source struct{ Methods map[string][]string; Consts, Funcs []Symbol }
		func Declare(func() Source) {}`,

	"other.io/rpc": `package rpc
		type Option func()
		func Compress() Option { return nil }
		type Level int
		const Low, High Level = 0, 1
		type Stream[T any] interface{ Send(*T) error }`,

	"x.io/kv/internal/secret": `package secret
		type Mode int
		const Hidden Mode = 1`,

	"x.io/kv/pb": `package pb
		type Request struct{ Union isUnion }
		type isUnion interface{ is() }
		type Request_Sort struct{ Order Order }
		func (*Request_Sort) is() {}
		type Order int32
		const Ascend Order = 0
		type Hiding struct{ xxx_hidden_Codec Codec }
		func (*Hiding) ProtoMessage() {}
		func (*Hiding) SetCodec(Codec) {}
		type Codec int32
		const Snappy Codec = 1
		type Color int
		const Red Color = 0`,

	"x.io/kv": `package kv
		import ("other.io/rpc"; "x.io/kv/internal/secret"; "x.io/kv/pb")
		type Client struct{ KV }
		type KV interface {
			Txn() Txn
			Get(key string, _ rpc.Level, m secret.Mode, opts ...Option) error
			Watch(...rpc.Option) rpc.Stream[pb.Request]
		}
		type Txn interface {
			If(cmp Cmp) Txn
			Else() Txn
			Commit(*pb.Hiding) error
		}
		type Cmp struct{ key string }
		func Version(key string) (Cmp, error) { return Cmp{}, nil }
		type Option interface{ apply() }
		type Limit int
		func (Limit) apply() {}
		func WithRev(rev int64) Option { return nil }
		func WithAny[T any](T) Option { return nil }
		func Unrelated() int { return 0 }`,
}

const harness = `package harness
	import ("x.io/kv"; "x.io/kv/pb"; "github.com/ijongo/ijongo/runtime/calls")
	func connect(string) (*kv.Client, error) { return nil, nil }
	func declare(w calls.Client) {
		w.Connect = connect
		_ = calls.Client{Funcs: map[string]any{"Painted": func(pb.Color) kv.Option { return nil }}}
	}`

type checker struct {
	*testing.T
	fset     *token.FileSet
	packages map[string]*types.Package
}

func (c *checker) Import(path string) (*types.Package, error) {
	if c.packages[path] == nil {
		c.packages[path], _ = c.check(path, nil, sources[path])
	}
	return c.packages[path], nil
}

func (c *checker) check(path string, info *types.Info, texts ...string) (*types.Package, []*ast.File) {
	var files []*ast.File
	for _, text := range texts {
		file, err := parser.ParseFile(c.fset, path, text, 0)
		if err != nil {
			c.Fatalf("%v, in\n%s", err, text)
		}
		files = append(files, file)
	}
	p, err := (&types.Config{Importer: c}).Check(path, c.fset, files, info)
	if err != nil {
		c.Fatalf("%v, in\n%s", err, strings.Join(texts, "\n"))
	}
	return p, files
}

func TestSource(t *testing.T) {
	c := &checker{t, token.NewFileSet(), map[string]*types.Package{}}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}}
	p, files := c.check("example.com/harness", info, harness)
	h := &Harness{Package: p, Fset: c.fset, Prefix: "z_", Complete: func(p *types.Package) *types.Package { return p }}
	h.Find(files[0], info)
	got := Source(h)
	c.check("example.com/harness", nil, harness, "package harness\n"+got)
	for _, want := range []string{
		`"x.io/kv.Client": {"Txn", "Get key _ m opts", "Watch _"}`,
		`"x.io/kv.Txn": {"If cmp", "Else", "Commit _"}`,
		`"Low"`, `"High"`, `"Ascend"`, `"Snappy"`, `"Red"`, `"Version key"`, `"WithRev rev"`, `"Limit v"`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %s in\n%s", want, got)
		}
	}
	for _, unwanted := range []string{"Compress", "Hidden", "WithAny", "Unrelated", "Request_Sort"} {
		if strings.Contains(got, unwanted) {
			t.Errorf("%s is in\n%s", unwanted, got)
		}
	}
}
