package deps

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/gobuild/golist"
)

func TestWrapped(t *testing.T) {
	pkg := func(name string, imports ...string) *golist.Package {
		p := &golist.Package{Module: new(packages.Module), ImportPath: name, Name: path.Base(name), DepOnly: name != "kv/main", Imports: imports}
		p.Module.Path, _, _ = strings.Cut(name, "/")
		return p
	}
	for imports, want := range map[string]string{
		"store yaml":   "{[wal store kv/main] [store] map[kv:true store:true] [kv]}",
		"store kv/api": "{[wal store kv/api kv/main] [] map[kv:true] [kv]}",
	} {
		all := []*golist.Package{pkg("wal"), pkg("store", "wal"), pkg("yaml"), pkg("kv/api"), pkg("kv/main", strings.Fields(imports)...)}
		if got := fmt.Sprint(systemOf(all, isNamed)); got != want {
			t.Errorf("main imports %s: got %s, want %s", imports, got, want)
		}
	}
}
