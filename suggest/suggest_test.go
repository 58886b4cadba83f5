package suggest

import (
	"slices"
	"strings"
	"testing"
)

// TestKnownStates compares the first ten suggestions for two systems with lists of their states.
// The lists are model-labelled, and older than this package.
func TestKnownStates(t *testing.T) {
	if testing.Short() {
		t.Skip("loads two large packages")
	}
	for _, c := range []struct {
		dir      string
		packages []string
		states   []string
		least    int
	}{
		{"../examples/etcd-raft", []string{"go.etcd.io/raft/v3", "go.etcd.io/raft/v3/tracker"}, []string{
			"raft.state", "raft.Term", "raft.lead", "Progress.State", "m.GetType()",
			"raft.leadTransferee", "raft.isLearner", "raftLog.committed", "raft.Vote", "Config.Voters",
		}, 7},
		{"../examples/hashicorp-raft", []string{"github.com/hashicorp/raft"}, []string{
			"r.state", "r.currentTerm", "r.commitIndex", "r.lastApplied", "Server.Suffrage",
			"lastSnapshotIndex", "candidateFromLeadershipTransfer", "configurations.committedIndex", "failures", "leaderID",
		}, 4},
	} {
		list, err := Find(t.Context(), c.dir, c.packages, 10)
		if err != nil {
			t.Fatal(err)
		}
		found := slices.DeleteFunc(slices.Clone(c.states), func(want string) bool {
			return !slices.ContainsFunc(list, func(s Suggestion) bool {
				return slices.ContainsFunc(s.lines(), func(line string) bool { return strings.Contains(line, want+" ") || strings.HasSuffix(line, want) })
			})
		})
		t.Logf("%s: %d of %d: %v", c.packages[0], len(found), len(c.states), found)
		if len(found) < c.least {
			t.Errorf("%d of %d, want %d:\n%s", len(found), len(c.states), c.least, Sidecar(list))
		}
	}
}
