package kv_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	kv "github.com/ijongo/ijongo/examples/hashicorp-raft"
	"github.com/ijongo/ijongo/runtime/cluster"
)

// checkRaft adds checks of what raft promises beside the data. A cluster that elects a leader ten times a
// second, or never compacts its log, keeps its data too: ijongo mutants has shown that such bugs survive.
func checkRaft(c *cluster.Cluster, s settings) {
	c.Finally("one leader stays", soon(leaderStays))
	c.Finally("another server can take over", soon(takeOver))
	if !s.noSnapshots {
		c.Finally("snapshots keep the logs short", soon(logsAreShort))
	}
}

// statuses returns that of each server, and the name of the leader, on whom they have to agree.
func statuses() (all map[string]kv.Status, leader string, err error) {
	all = map[string]kv.Status{}
	for _, name := range names {
		var s kv.Status
		text, err := do("GET", name, "raft/status", "")
		if err == nil {
			err = json.Unmarshal([]byte(text), &s)
		}
		switch all[name] = s; {
		case err != nil:
			return nil, "", fmt.Errorf("%s: %w", name, err)
		case s.Notified != s.Leads || s.Verified != s.Leads:
			return nil, "", fmt.Errorf("%s contradicts itself: %+v", name, s)
		case len(s.Members) != len(names) || !slices.Equal(s.Members, all[names[0]].Members):
			return nil, "", fmt.Errorf("%s has the members %v, and %s %v", name, s.Members, names[0], all[names[0]].Members)
		case s.Leads:
			leader = name
		}
	}
	if leader == "" {
		return nil, "", errors.New("no server says that it leads")
	}
	return all, leader, nil
}

// leaderStays reports a quiet cluster that has an election within several of its timeouts.
func leaderStays() error {
	before, leader, err := statuses()
	if err != nil {
		return err
	}
	time.Sleep(600 * time.Millisecond)
	after, next, err := statuses()
	if err == nil && after[next].Term != before[leader].Term {
		err = fmt.Errorf("%s has led in term %d, and now %s in term %d", leader, before[leader].Term, next, after[next].Term)
	}
	return err
}

// takeOver hands the leadership to another voter, if there is one.
func takeOver() error {
	all, leader, err := statuses()
	if err != nil {
		return err
	}
	members := all[leader].Members
	i := slices.IndexFunc(members, func(m raft.Server) bool { return m.Suffrage == raft.Voter && string(m.ID) != leader })
	if i < 0 {
		return nil
	}
	heir := string(members[i].ID)
	if _, err := do("POST", leader, "leader/"+heir, ""); err != nil {
		return err
	}
	time.Sleep(50 * time.Millisecond) // less than any election takes without the order
	if _, leader, err = statuses(); err == nil && leader != heir {
		err = fmt.Errorf("%s leads, and not %s", leader, heir)
	}
	return err
}

// logsAreShort reports a log with more entries than a snapshot leaves, and than come before the next one is due.
// It adds an entry, so that a snapshot that a full disk has prevented becomes due again.
func logsAreShort() error {
	const most = 8 + 4 // SnapshotThreshold and TrailingLogs
	all, leader, err := statuses()
	if err != nil {
		return err
	}
	for _, name := range names {
		if s := all[name]; s.First > 0 && s.Last-s.First > most {
			_, err := do("PUT", leader, "filler", "v")
			return errors.Join(fmt.Errorf("%s has the entries %d to %d", name, s.First, s.Last), err)
		}
	}
	return nil
}
