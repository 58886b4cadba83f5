package declarations

import (
	"strings"
	"testing"
	"testing/fstest"
)

const source = `// Package m is small.
package m

import (
	"math/rand/v2"
	"os"

	"m/inner"
)

// T has a comment.
type T[E any] struct {
	base
	Rand *rand.Rand // stays
	file *os.File   // goes
}

type base struct{}

type Sealed interface{ seal() }

//go:noinline
func (base) Kind() inner.Kind { return helper() }
func (*T[E]) seal()           {}
func (*T[E]) close()          {}
func helper() inner.Kind      { return inner.Unused }
`

func TestOf(t *testing.T) {
	m := Module{Path: "m", Guard: "guard", Files: fstest.MapFS{
		"m.go":           {Data: []byte(source)},
		"m_windows.go":   {Data: []byte("package m\nfunc Windows() {}")},
		"m_test.go":      {Data: []byte("package m\nfunc Test() {}")},
		"inner/inner.go": {Data: []byte("package inner\ntype Kind int\nconst Unused = 1")},
	}}
	files, err := Of(m, ".")
	if err != nil {
		t.Fatal(err)
	}
	for dir, want := range map[string]string{
		"inner": `package inner import ( _ "guard" ) type Kind int`,
		".": `// Package m is small. package m import ( _ "guard" "m/inner" "math/rand/v2" ) ` +
			`// T has a comment. type T[E any] struct { base Rand *rand.Rand // stays _ struct{} } ` +
			`type base struct{} type Sealed interface{ seal() } ` +
			`func (base) Kind() inner.Kind { panic(0) } func (*T[E]) seal() { panic(0) }`,
	} {
		if got := strings.Join(strings.Fields(string(files[dir])), " "); got != want {
			t.Errorf("%s:\ngot  %s\nwant %s", dir, got, want)
		}
	}
	if _, err := Of(m, "missing"); err == nil {
		t.Error("a missing package is no error")
	}
}
