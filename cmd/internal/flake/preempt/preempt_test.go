package preempt

import (
	"strings"
	"testing"
)

func TestFile(t *testing.T) {
	const text = `// Package p is short.
package p // indeed

import "sync"

var mu sync.Mutex

func f(c chan int, n int) {
again:
	for i := range n {
		switch {
		case i == 0:
			n++
			fallthrough
		default:
			go func() { c <- n }()
		}
	}
	select {
	case n = <-c:
		{
			goto again
		}
	}
}

func g() {}
`
	const want = `//line /m/p.go:1:1
// Package p is short.
package p; import ijongo_runtime "runtime" // indeed

import "sync"

var mu sync.Mutex

func f(c chan int, n int) {
POINT again:
	for i := range n {
		POINT switch {
		case i == 0:
			POINT n++
			fallthrough
		default:
			POINT go func() { POINT c <- n }()
		}
	}
	POINT select {
	case n = <-c:
		{
			goto again
		}
	}
}

func g() {}
`
	got, err := File("/m/p.go", []byte(text), nil)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != strings.ReplaceAll(want, "POINT ", call) {
		t.Errorf("got %s", got)
	}
}

// A file in which nothing happens is not changed, and needs no import.
func TestNothing(t *testing.T) {
	const text = "package p\n\ntype T int\n"
	if got, err := File("p.go", []byte(text), nil); err != nil || string(got) != text {
		t.Errorf("got %s, %v", got, err)
	}
}

// A function that has changed is interrupted more often.
func TestChanged(t *testing.T) {
	const text = "package p\n\nfunc f() { g() }\n\nfunc (t *T) f() { g() }\n"
	got, err := File("p.go", []byte(text), map[string]bool{"(*T).f": true})
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"func f() { " + call + "g() }", "func (t *T) f() { " + callChanged + "g() }"} {
		if !strings.Contains(string(got), want) {
			t.Errorf("%s is not in %s", want, got)
		}
	}
}
