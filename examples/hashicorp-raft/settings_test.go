package kv_test

import (
	"os"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// settings are those of a run. The search draws the first three of these, and -set chooses any of them:
//
//   - With log=wal, the log is in raft-wal v0.4.2 instead of bbolt.
//   - With disks=failing, disks fill up or fail. That finds a bug of raft-wal v0.4.0,
//     https://github.com/hashicorp/raft-wal/pull/32.
//   - With operator=on, a client transfers leadership, and grants and revokes votes.
//   - With snapshots=off, no snapshot is taken, which avoids the most frequent bug.
//   - fsync=off and reads=local are planted bugs: lost writes, and stale reads.
//   - With orders=scenarios, only scenarios call transfer, demote, promote and snapshot.
//   - checks=data leaves out the checks of status_test.go, which were added for the survivors of ijongo mutants.
type settings struct {
	wal, failingDisks, operator     bool // that the search draws
	noSnapshots, noSync, localReads bool // that only -set and scenarios choose
	searchedOrders, allChecks       bool
}

// choose declares the settings. If the variable KV is set, its words replace their first values,
// and the search keeps to those.
func choose(c *cluster.Cluster) (s settings) {
	words, fixed := os.LookupEnv("KV")
	draw := c.Choose
	if fixed {
		draw = c.Option
	}
	// is declares a setting, and reports whether it has its second value, for which a word stands.
	is := func(declare func(string, ...string) string, name, word string, values ...string) bool {
		second := values[1]
		if strings.Contains(words, word) {
			slices.Reverse(values)
		}
		return declare(name, values...) == second
	}
	s.wal = is(draw, "log", "wal", "bbolt", "wal")
	s.failingDisks = is(draw, "disks", "disk", "sound", "failing")
	s.operator = is(draw, "operator", "operator", "off", "on")
	s.noSnapshots = is(c.Option, "snapshots", "nosnapshots", "on", "off")
	s.noSync = is(c.Option, "fsync", "nosync", "on", "off")
	s.localReads = is(c.Option, "reads", "localreads", "leader", "local")
	if fixed {
		s.searchedOrders = is(c.Option, "orders", "operator", "scenarios", "search")
		s.allChecks = is(c.Option, "checks", "checks", "data", "all")
	} else {
		s.searchedOrders = c.Option("orders", "search", "scenarios") == "search"
		s.allChecks = c.Option("checks", "all", "data") == "all"
	}
	return s
}
