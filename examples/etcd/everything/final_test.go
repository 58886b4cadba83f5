package everything

import (
	"context"
	"errors"
	"fmt"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

func (s *system) addFinalChecks() {
	s.WithoutOne("a majority serves", s.majorityServes)
	s.WithoutOne("a majority can add a learner", s.canAddLearner)
	s.WithoutOne("a majority can remove a failed member", s.canRemoveFailed)

	s.Finally("every procedure finishes", func() error {
		if s.busy != "" {
			return fmt.Errorf("%s: %v", s.busy, s.stuck)
		}
		return nil
	})
	s.Finally("every voter serves", func() error { return s.eachServes(s.voters()) })
	s.Finally("the members agree on the membership", s.sameMembership)
	s.Finally("the members agree on the data", s.sameData)
	s.Finally("leases expire with their keys", s.leasesExpire)
	s.Finally("watches get every event", s.watchesCatchUp)
}

// survivors returns the voters that run, if they are a majority and no procedure is under way.
func (s *system) survivors() []string {
	up := slices.DeleteFunc(s.voters(), func(name string) bool { return slices.Contains(s.Crashed(), name) })
	if s.busy != "" || len(up) <= len(s.voters())/2 {
		return nil
	}
	return up
}

func (s *system) majorityServes() error { return s.eachServes(s.survivors()) }

// canAddLearner checks that a reconfiguration is refused only if it would lose the quorum. etcd
// counts a learner like a voter that has not started, so a cluster of three needs all its members.
func (s *system) canAddLearner() error {
	up := s.survivors()
	if len(up) <= (len(s.voters())+1)/2 || s.spare() == "" || s.learner() != "" {
		return nil
	}
	return s.carryOut("add-learner", func() error { return s.add(up[0], true) })
}

func (s *system) canRemoveFailed() error {
	up := s.survivors()
	for _, machine := range s.Crashed() {
		if len(up) > 0 && s.members[machine] != nil {
			return s.carryOut("remove-member", func() error { return s.remove(up[0], machine) })
		}
	}
	return nil
}

// eachServes writes and reads at some machines.
func (s *system) eachServes(machines []string) error {
	for _, machine := range machines {
		err := s.at(machine, func(ctx context.Context, c *clientv3.Client) error {
			if err := s.clearAlarms(ctx, c, machines); err != nil {
				return err
			}
			if _, err := c.Put(ctx, "final", machine); err != nil {
				return err
			}
			_, err := c.Get(ctx, "", clientv3.WithPrefix())
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// clearAlarms follows the guide to the space quota: compact, defragment, disarm.
func (s *system) clearAlarms(ctx context.Context, c *clientv3.Client, machines []string) error {
	r, err := c.AlarmList(ctx) // the tap fails the run if one is for corruption
	if err != nil || len(r.Alarms) == 0 {
		return err
	}
	if _, err := c.Compact(ctx, r.Header.Revision, clientv3.WithCompactPhysical()); err != nil && !isCompacted(err) {
		return err
	}
	for _, machine := range machines {
		err := s.at(machine, func(ctx context.Context, c *clientv3.Client) error {
			_, err := pb.NewMaintenanceClient(c.ActiveConnection()).Defragment(ctx, &pb.DefragmentRequest{})
			return err
		})
		if err != nil {
			return err
		}
	}
	for _, alarm := range r.Alarms {
		disarm := &pb.AlarmRequest{Action: pb.AlarmRequest_DEACTIVATE, MemberID: alarm.MemberID, Alarm: alarm.Alarm}
		if _, err := pb.NewMaintenanceClient(c.ActiveConnection()).Alarm(ctx, disarm); err != nil {
			return err
		}
	}
	return nil
}

func (s *system) sameMembership() error {
	for _, machine := range s.voters() {
		list, err := s.listAt(machine)
		if err != nil {
			return err
		}
		for _, name := range s.memberNames() {
			m := s.members[name]
			if got := find(list, m.id); got == nil || got.Name != name || got.IsLearner != m.learner || !slices.Equal(got.PeerURLs, []string{m.url}) {
				return fmt.Errorf("%s lists %s as {%v}, but it has the URL %s, learner: %t", machine, name, got, m.url, m.learner)
			}
		}
		if len(list) != len(s.members) {
			return fmt.Errorf("%s lists %v, but the members are %v", machine, list, s.memberNames())
		}
	}
	return nil
}

// sameData compares the members' hashes, leases and revisions of the authentication. The taps compare
// their keys with the model.
func (s *system) sameData() error {
	var first string
	revision := s.model.newest
	for _, machine := range s.memberNames() {
		if !s.isOpen(machine) {
			continue
		}
		err := s.at(machine, func(ctx context.Context, c *clientv3.Client) error {
			r, err := c.Get(ctx, "", clientv3.WithPrefix(), clientv3.WithSerializable())
			if err == nil && r.Header.Revision < revision {
				err = fmt.Errorf("it is at revision %d, not %d", r.Header.Revision, revision)
			}
			if err != nil || s.members[machine].learner { // which answers nothing else
				return err
			}
			summary, err := summarize(ctx, c, revision)
			if first == "" {
				first = summary
			}
			if err == nil && summary != first {
				err = fmt.Errorf("it has %s, and another member %s", summary, first)
			}
			return err
		})
		if err != nil {
			return errors.Join(err, s.eachServes(s.voters()[:1])) // a compacted revision has no new hash
		}
	}
	return nil
}

func summarize(ctx context.Context, c *clientv3.Client, revision int64) (string, error) {
	auth, err := c.AuthStatus(ctx)
	if err != nil {
		return "", err
	}
	hash, err := pb.NewMaintenanceClient(c.ActiveConnection()).HashKV(ctx, &pb.HashKVRequest{Revision: revision})
	if err != nil {
		return "", err
	}
	leases, err := c.Leases(ctx)
	if err != nil {
		return "", err
	}
	var ids []clientv3.LeaseID
	for _, l := range leases.Leases {
		ids = append(ids, l.ID)
	}
	slices.Sort(ids)
	return fmt.Sprintf("the hash %08x of revisions %d to %d, the leases %x and the authentication %t at %d",
		hash.Hash, hash.CompactRevision, revision, ids, auth.Enabled, auth.AuthRevision), nil
}

// leasesExpire checks that no key is left whose lease is short or gone.
func (s *system) leasesExpire() error {
	const short = 2 // seconds
	return s.at(s.anyVoter(), func(ctx context.Context, c *clientv3.Client) error {
		r, err := c.Get(ctx, "", clientv3.WithPrefix())
		if err != nil {
			return err
		}
		for _, kv := range r.Kvs {
			if kv.Lease == 0 {
				continue
			}
			l, err := c.TimeToLive(ctx, clientv3.LeaseID(kv.Lease))
			if err != nil {
				return err
			}
			if l.GrantedTTL <= short {
				return fmt.Errorf("%s is still there, and its lease has %d of %d seconds left", kv.Key, l.TTL, l.GrantedTTL)
			}
		}
		return nil
	})
}

// watchesCatchUp checks the model's watch, and those that the clients have left open at voters.
func (s *system) watchesCatchUp() error {
	if m := s.model; m.complete < m.newest {
		return fmt.Errorf("a watch on all keys has got revision %d, and not %d", m.complete, m.newest)
	}
	for _, w := range s.watches {
		atVoter := slices.ContainsFunc(s.voters(), func(name string) bool { return s.clients[name] == w.client })
		if w.closed || !atVoter || w.model != s.model || w.next == 0 {
			continue
		}
		if missing := w.expected(w.next, s.model.complete); len(missing) > 0 {
			return fmt.Errorf("%v has not got %v", w.watch, missing[0])
		}
	}
	return nil
}
