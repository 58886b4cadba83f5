package roles

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a", "b", "c")
		right := cluster.Between("right", 0, 3)
		parent := harness.Optional(cluster.OneOf("parent", "n0", "n1", "n2"))
		stale := harness.Optional(cluster.OneOf("stale", "yes"))
		harness.Maker(c, "create", right, parent)
		harness.Move(c, "grant", right)
		harness.Move(c, "revoke", right)
		harness.Move(c, "inherit", parent)
		harness.Move(c, "suspend")
		harness.Move(c, "resume")
		harness.Move(c, "delete")
		harness.Move(c, "check", right, stale)
		harness.Command(c, "list", stale)
		c.Finally("the roles can be listed", func() error { return compareRights(c) })
	})
}

// compareRights fails the run if two machines list different rights at one revision.
func compareRights(c *cluster.Cluster) error {
	lists := map[string]string{} // by revision
	for _, machine := range c.Machines() {
		answer, err := kit.Ask(machine, "list", nil)
		if err != nil {
			return err
		}
		revision, list, _ := strings.Cut(answer, " ")
		if earlier, seen := lists[revision]; seen && earlier != list {
			c.Violated("the machines grant the same rights", "%s lists %s, but another lists %s", machine, list, earlier)
		}
		lists[revision] = list
	}
	return nil
}
