package kv_test

import (
	"os"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// settings are those of a run. The README describes them.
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
