package suggest

import (
	"go/constant"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestKnownStates compares the first ten states for two systems with lists of them, and looks for
// steps of recovery among the first ten suggestions.
// The lists are model-labelled, and older than this package. The indexes in them must not get a max.
func TestKnownStates(t *testing.T) {
	if testing.Short() {
		t.Skip("loads two large packages")
	}
	for _, c := range []struct {
		dir      string
		packages []string
		states   []string
		least    int
		steps    []string
	}{
		{"../../../../examples/etcd-raft", []string{"go.etcd.io/raft/v3", "go.etcd.io/raft/v3/tracker"}, []string{
			"raft.state", "raft.Term", "raft.lead", "Progress.State", "m.GetType()",
			"raft.leadTransferee", "raft.isLearner", "raftLog.committed", "raft.Vote", "Config.Voters",
		}, 6, []string{"ApplySnapshot", "Compact", "truncateAndAppend", "steppedDown"}},
		{"../../../../examples/hashicorp-raft", []string{"github.com/hashicorp/raft"}, []string{
			"r.state", "r.currentTerm", "r.commitIndex", "r.lastApplied", "Server.Suffrage",
			"lastSnapshotIndex", "candidateFromLeadershipTransfer", "configurations.committedIndex", "failures", "leaderID",
		}, 4, []string{"installSnapshot", "compactLogs", "clearingLog"}},
	} {
		all, err := Options{}.Find(t.Context(), c.dir, c.packages, 20)
		if err != nil {
			t.Fatal(err)
		}
		list := slices.DeleteFunc(slices.Clone(all), func(s Suggestion) bool { return s.class != ofState })
		list = list[:min(len(list), 10)]
		found := slices.DeleteFunc(slices.Clone(c.states), func(want string) bool {
			return !slices.ContainsFunc(list, func(s Suggestion) bool {
				return s.field != nil && s.field.owner+"."+s.field.Name() == want ||
					slices.ContainsFunc(s.lines(), func(line string) bool { return strings.Contains(line, want+" ") || strings.HasSuffix(line, want) })
			})
		})
		text := Sidecar(all[:10])
		if m := regexp.MustCompile(`(?i): max \w*(index|commit|applied|offset|match)\b`).FindString(Sidecar(all)); m != "" {
			t.Errorf("an index is suggested%s", m)
		}
		for _, step := range c.steps {
			if !strings.Contains(text, ": cover "+step) {
				t.Errorf("%s is not suggested:\n%s", step, text)
			}
		}
		t.Logf("%s: %d of %d: %v", c.packages[0], len(found), len(c.states), found)
		if len(found) < c.least {
			t.Errorf("%d of %d, want %d:\n%s", len(found), len(c.states), c.least, Sidecar(list))
		}
	}
}

func TestDistinguish(t *testing.T) {
	cases := []struct{ pkg, place, directive, want string }{
		{"kv/wal/v2", "at Restore entry", "cover Restore ; rare", "cover walRestore ; rare"},
		{"kv/raft", "at (*FSM).Restore entry", "cover Restore", "cover FSMRestore"},
		{"lib/raft", "at Restore entry", "cover Restore", "cover libRaftRestore"},
		{"kv", "watch node.term", "max term", "max nodeTerm = term"},
		{"kv", "at (*peer).set exit", "max term = p.term", "max peerTerm = p.term"},
		{"kv", "after `log.Print(1)` in f", "cover stale", "cover stale1"},
		{"kv", "after `log.Print(2)` in f", "cover stale", "cover stale2"},
		{"kv", "at compact entry", "cover compact", "cover compact"},
	}
	var list []Suggestion
	for _, c := range cases {
		list = append(list, Suggestion{Package: c.pkg, Place: c.place, Directives: []string{c.directive}})
	}
	distinguish(list)
	for i, c := range cases {
		if got := list[i].Directives[0]; got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

// TestProtocolAmongLargeDependencies has three interpreters, whose states all rank above Raft's role.
func TestProtocolAmongLargeDependencies(t *testing.T) {
	p := types.NewPackage("p", "p")
	enum := types.NewNamed(types.NewTypeName(0, p, "state", nil), types.Typ[types.Int], nil)
	for i, name := range []string{"a", "b"} {
		p.Scope().Insert(types.NewConst(0, p, name, enum, constant.MakeInt64(int64(i))))
	}
	x := &field{Var: types.NewField(0, p, "state", enum, false)}
	list := slices.Repeat([]Suggestion{{Module: "js", field: x}, {Module: "lua", field: x}, {Module: "sql", field: x}, {}}, 20)
	list = append(list, Suggestion{Module: "raft", field: x}, Suggestion{Module: "raft", field: x, Place: "role"}, Suggestion{Module: "raft", class: ofRecovery})
	if i := slices.IndexFunc(interleave(list, nil), func(s Suggestion) bool { return s.Place == "role" }); i < 0 || i >= 10 {
		t.Errorf("the role has the index %d, want one of the first ten", i)
	}
}
