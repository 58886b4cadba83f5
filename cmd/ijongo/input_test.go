package main

import (
	"io"
	"strings"
	"testing"
)

func TestCommandKeepsTheSearchFlags(t *testing.T) {
	arg, _ := newInputArg("replay", io.Discard)
	arg.searchFlags()
	if err := arg.parse([]string{"-known", "a b", "-aim", "kv.Apply", "-with", "example.com/wal@v1.2.0", "input"}); err != nil {
		t.Fatal(err)
	}
	const want = " replay -diff -with example.com/wal@v1.2.0 -aim kv.Apply -known 'a b' input.again"
	if got := arg.command("input.again", "replay", "-diff"); !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want the suffix %q", got, want)
	}
}
