package experiment

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestDistinctFunctions(t *testing.T) {
	commit := func(pos, caller string) Place {
		return Place{Stack: []wire.Frame{{Func: "db.Commit", Pos: pos}, {Func: caller}}}
	}
	for _, c := range []struct {
		a, b Place
		want string
	}{
		{commit("db.go:1", "kv.SetTerm"), commit("db.go:1", "kv.Append"), "kv.SetTerm, kv.Append"},
		{commit("db.go:1", "kv.SetTerm"), commit("db.go:2", "kv.Append"), "db.Commit, db.Commit"},
		{commit("db.go:1", "kv.Append"), commit("db.go:1", "kv.Append"), "db.Commit, db.Commit"},
		{Place{}, commit("db.go:1", "kv.Append"), "the standard library, db.Commit"},
	} {
		if a, b := DistinctFunctions(c.a, c.b); a+", "+b != c.want {
			t.Errorf("got %s, %s; want %s", a, b, c.want)
		}
	}
}
