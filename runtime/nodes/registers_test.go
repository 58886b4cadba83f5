//go:build go1.27

package nodes

import "testing"

// withRegisters adds operations that answer the request n, or their own. The operation mark begins a request.
func withRegisters(c *puppets) {
	args := []Arg{Between("n", 0, 9), Between("value", 0, 9), OneOf("key", "x", "y")}
	request := func(r Request) uint64 {
		if n := r.Int("n"); n > 0 {
			return uint64(n)
		}
		return r.ID
	}
	c.Op("put", func(p *puppet, r Request) { p.Wrote(request(r), r.Text("key")) }, args...)
	c.Op("get", func(p *puppet, r Request) { p.Read(request(r), r.Text("key"), uint64(r.Int("value"))) }, args...)
}

func TestRulesOfRegisters(t *testing.T) {
	const (
		noOrder   = `the history is linearizable: no order explains these requests for "x": `
		unwritten = `the history is linearizable: a read of "x" has returned 1, which is not the ID of a request that writes this key`
	)
	testRules(t, []rule{
		{"fresh", withRegisters, "do get on a; do put on a; do get value=2 on b; do get key=y on b", ""},
		{"slow read", withRegisters, "do mark on a; do put on a; do get n=1 on a", "a marks"},
		{"rejected write", withRegisters, "do reject on a; do put on a; do get value=1 on a", ""},
		{"lost write", withRegisters, "do put on a; do get on b", noOrder + "put #1 writes 1 before #2 begins; get #2 reads 0"},
		{"stale", withRegisters, "do put on a; do put on a; do get value=1 on b",
			noOrder + "put #1 writes 1 before #2 begins; put #2 writes 2 before #3 begins; get #3 reads 1"},
		{"goes back", withRegisters, "do reject on a; do get value=1 on a; do get on b",
			noOrder + "reject #1 writes 1 without an answer; get #2 reads 1 before #3 begins; get #3 reads 0"},
		{"own ID", withRegisters, "do get value=1 on a", unwritten},
		{"other key", withRegisters, "do put key=y on a; do get value=1 on a", unwritten},
		{"other key, later", withRegisters, "do mark on a; do get value=1 on a; do put n=1 key=y on a", "a marks; " + unwritten},
		{"a read's ID", withRegisters, "do mark on a; do get value=1 on a; do get n=1 on a", "a marks; " + unwritten},
	})
}
