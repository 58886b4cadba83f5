package edit_test

import (
	"fmt"
	"go/parser"
	"go/token"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/rewrite/internal/edit"
)

const source = `package p

func f(x int) { return }
`

// What follows an insertion on its line gets its position back. Defer
// statements at one place become one.
func Example() {
	fset := token.NewFileSet()
	f, err := parser.ParseFile(fset, "p.go", source, 0)
	if err != nil {
		panic(err)
	}
	b := edit.Buffer{Src: []byte(source)}
	at := strings.Index(source, " return")
	b.Insert(at, "a(); ")
	b.InsertFirst(at, "first(); ")
	b.Defer(at, "defer b()")
	b.Defer(at, "defer c()")
	b.Replace(strings.Index(source, "x"), strings.Index(source, " int"), "y")
	fmt.Printf("%s", b.Bytes(fset.File(f.FileStart)))
	// Output:
	// package p
	//
	// func f(y/*line :3:9*/ int) {first(); a(); defer func() { defer b(); defer c(); }(); /*line :3:16*/ return }
}

func TestWrongOffsets(t *testing.T) {
	for name, wrong := range map[string]func(b *edit.Buffer){
		"after the end":    func(b *edit.Buffer) { b.Insert(len(source)+1, "x") },
		"before the start": func(b *edit.Buffer) { b.InsertFirst(-1, "x") },
		"end before start": func(b *edit.Buffer) { b.Replace(5, 4, "x") },
		"overlap": func(b *edit.Buffer) {
			b.Replace(3, 6, "x")
			b.Insert(4, "y")
			b.Bytes(nil)
		},
	} {
		t.Run(name, func(t *testing.T) {
			defer func() {
				if recover() == nil {
					t.Error("no panic")
				}
			}()
			wrong(&edit.Buffer{Src: []byte(source)})
		})
	}
}
