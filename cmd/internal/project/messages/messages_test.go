package messages

import (
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/gobuild/golist"
)

const source = `package p

var errTorn = errors.New("page is torn")

func f() { // in a comment
	log.Printf("the entry is durable")
	reason := "it is kept"
	lg.Panic("failed to open backend")
	c.Finally("no loss at all", nil)
	if bad {
		log.Print("giving up")
		os.Exit(1)
	}
}
`

func TestHas(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "p.go"), []byte(source), 0o644); err != nil {
		t.Fatal(err)
	}
	type answers struct{ own, library bool }
	for phrase, want := range map[string]answers{
		"failed to open": {true, true},
		"torn":           {true, false},
		"is kept":        {true, true},
		"kept":           {},
		"giving up":      {true, true},
		"is durable":     {},
		"no loss at all": {},
		"no loss":        {true, true},
		"in a comment":   {},
		"reason":         {},
	} {
		has := func(version string) bool {
			p := &golist.Package{Dir: dir, GoFiles: []string{"p.go"}, Module: &packages.Module{Version: version, Dir: dir}}
			found, err := Has([]*golist.Package{p}, phrase)
			if err != nil {
				t.Fatal(err)
			}
			return found
		}
		if got := (answers{has(""), has("v1.0.0")}); got != want {
			t.Errorf("%q: got %+v, want %+v", phrase, got, want)
		}
	}
}
