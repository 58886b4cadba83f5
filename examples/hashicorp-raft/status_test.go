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
	c.Finally("one leader stays", soon(func() error { return leaderStays(c) }))
	c.Finally("another server can take over", soon(takeOver))
	if !s.noSnapshots {
		c.Finally("snapshots keep the logs short", soon(logsAreShort))
	}
	c.Finally("a vote can be taken and given", soon(voteChanges))
	c.Finally("two servers replace their leader", soon(func() error { return replaceLeader(c) }))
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

// leaderStays reports an election in a quiet cluster. A follower is partitioned for several of its timeouts
// meanwhile, if the others are a majority: pre-votes keep it from raising the term.
func leaderStays(c *cluster.Cluster) error {
	before, leader, err := statuses()
	if err != nil {
		return err
	}
	if voters := otherVoters(before, leader); len(voters) == 2 {
		c.Partition(voters[:1], []string{leader, voters[1]})
	}
	time.Sleep(600 * time.Millisecond)
	c.Heal()
	after, _, err := statuses()
	for _, name := range names {
		if err == nil && after[name].Term != before[leader].Term {
			err = fmt.Errorf("%s has led in term %d, and now %s is in term %d", leader, before[leader].Term, name, after[name].Term)
		}
	}
	return err
}

// otherVoters returns the servers that may vote, but for the leader.
func otherVoters(all map[string]kv.Status, leader string) (voters []string) {
	for _, m := range all[leader].Members {
		if m.Suffrage == raft.Voter && string(m.ID) != leader {
			voters = append(voters, string(m.ID))
		}
	}
	return voters
}

// voteChanges demotes a follower and promotes it again. It keeps two voters, since raft has a known bug with one.
func voteChanges() error {
	all, leader, err := statuses()
	voters := otherVoters(all, leader)
	if err != nil || len(voters) < 2 {
		return err
	}
	_, taken := do("DELETE", leader, "voters/"+voters[0], "")
	_, given := do("POST", leader, "voters/"+voters[0], "")
	if taken != nil || given != nil {
		return errors.Join(taken, given)
	}
	if all, leader, err = statuses(); err == nil && len(otherVoters(all, leader)) < 2 {
		err = fmt.Errorf("%s has not got its vote back", voters[0])
	}
	return err
}

// replaceLeader partitions the leader from two other voters, which have to go on without it.
func replaceLeader(c *cluster.Cluster) error {
	all, leader, err := statuses()
	voters := otherVoters(all, leader)
	if err != nil || len(voters) < 2 {
		return err
	}
	c.Partition([]string{leader}, voters)
	defer c.Heal()
	for range 20 {
		time.Sleep(100 * time.Millisecond)
		for _, name := range voters {
			if _, err := do("GET", name, "any", ""); err == nil {
				return nil
			}
		}
	}
	return fmt.Errorf("neither of %v leads without %s", voters, leader)
}

// takeOver hands the leadership to another voter, if there is one.
func takeOver() error {
	all, leader, err := statuses()
	if err != nil {
		return err
	}
	voters := otherVoters(all, leader)
	if len(voters) == 0 {
		return nil
	}
	heir := voters[0]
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
