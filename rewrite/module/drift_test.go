package module

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/tools/txtar"
)

func TestDriftOfReplaceLines(t *testing.T) {
	const files = `
-- go.mod --
module example.com/kv
go 1.26
require example.com/db v1.0.0
%s
-- main.go --
package main
import _ "example.com/db"
-- harness/go.mod --
module example.com/harness
go 1.26
require example.com/kv v0.0.0
require example.com/db v1.0.0
replace example.com/kv => ..
replace example.com/db => ../db
-- db/go.mod --
module example.com/db
-- db/db.go --
package db
-- fixed/go.mod --
module example.com/db
`
	for line, want := range map[string]string{
		"replace example.com/db => ./db":                           "[]",
		"replace example.com/db => ./fixed":                        "[example.com/db ../db instead of ../fixed]",
		"replace example.com/db v1.0.0 => example.com/fork v1.1.0": "[example.com/db ../db instead of example.com/fork v1.1.0]",
		"": "[example.com/db ../db instead of v1.0.0]",
	} {
		dir := t.TempDir()
		tree, err := txtar.FS(txtar.Parse(fmt.Appendf(nil, files, line)))
		if err == nil {
			err = os.CopyFS(dir, tree)
		}
		if err != nil {
			t.Fatal(err)
		}
		if _, got, err := Drifted(t.Context(), filepath.Join(dir, "harness"), "example.com/kv"); err != nil || fmt.Sprint(got) != want {
			t.Errorf("%q: got %v, %v; want %s", line, got, err, want)
		}
	}
}
