package tested

import (
	"io/fs"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/cover"
)

func TestWorthRunning(t *testing.T) {
	const source = `package raft
func (n *node) run() { for { select {}; n.drain() } }
func (n *node) drain() {}
func Start() { go work() }
func (n *node) wait() { <-n.done }
func (n *node) Stop() { n.wait() }
func Describe() string { return "" }
func ChangesFromString(s string) ([]Change, error) { return nil, nil }
func (r *raft) restore() {}
`
	var missed []cover.Function
	for name := range strings.FieldsSeq("(*node).run (*node).drain Start (*node).wait (*node).Stop Describe Start.func ChangesFromString (*raft).restore") {
		missed = append(missed, cover.Function{Name: name, Pos: "raft.go:1:1"})
	}
	if f := worthRunning(missed, func(string) ([]byte, error) { return []byte(source), nil }); f == nil || f.Name != "(*raft).restore" {
		t.Errorf("got %v, want (*raft).restore", f)
	}
	if f := worthRunning(missed, func(string) ([]byte, error) { return nil, fs.ErrNotExist }); f != nil {
		t.Errorf("without the source: got %v", f)
	}
	harness := strings.Replace(source, "\n", "\nimport \"github.com/ijongo/ijongo/runtime/nodes\"\n", 1)
	if f := worthRunning(missed, func(string) ([]byte, error) { return []byte(harness), nil }); f != nil {
		t.Errorf("in a harness: got %v", f)
	}
}

func TestWorthCalling(t *testing.T) {
	const source = `package kv
func (m mode) String() string { return "" }
func compact() { go work() }
`
	missed := []cover.Function{
		{Package: "example.com/rpc", Name: "parseConfig", Pos: "rpc.go:1:1"},
		{Package: "example.com/kv", Name: "(mode).String", Pos: "kv.go:2:1"},
		{Package: "example.com/kv", Name: "compact", Pos: "kv.go:3:1"},
	}
	f := worthCalling(missed, []string{"example.com/rpc"}, func(string) ([]byte, error) { return []byte(source), nil })
	if f == nil || f.Name != "compact" {
		t.Errorf("got %v, want compact", f)
	}
}
