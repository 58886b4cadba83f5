package everything

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// This file is an operator who follows the guides to runtime reconfiguration and disaster recovery.

// A roster is the membership that the operator has brought about.
type roster struct {
	members map[string]*member // by machine
	joined  int                // how many members there have been; each has its own data directory
	busy    string             // the procedure under way: they have to be sequential
	stuck   error              // why it has not finished
}

type member struct {
	id      uint64
	url     string
	learner bool
	flags   []string
}

// peerPorts are those on which each member listens, so that it can advertise either.
var peerPorts = []string{"2380", "2381"}

func peerURL(machine string, port int) string { return "http://" + machine + ":" + peerPorts[port] }

// addMachines adds n members and a spare.
func (s *system) addMachines(n int) {
	machines := strings.Split("abcdef"[:n+1], "")
	s.members = map[string]*member{}
	for _, machine := range machines[:n] {
		s.members[machine] = &member{url: peerURL(machine, 0)}
	}
	for _, machine := range machines {
		s.Machine(machine, serve)
		s.Setenv(machine, "ETCD_VERIFY", "assert")
		s.configure(machine, "new")
	}
	if s.Startup = 300 * time.Millisecond; n > 1 {
		s.Startup += time.Duration(n-1) * time.Second // each asks the others, which do not answer yet
	}
}

// configure writes the flags for a machine's next start, as a new member or as a spare.
func (s *system) configure(machine, state string) {
	m := s.members[machine]
	if m == nil {
		s.WriteFile(machine, flagsFile, "")
		return
	}
	var peers []string
	for _, name := range s.memberNames() {
		peers = append(peers, name+"="+s.members[name].url)
	}
	s.joined++
	m.flags = append(slices.Clone(s.flags), "--name="+machine, fmt.Sprint("--data-dir=data", s.joined),
		"--initial-cluster="+strings.Join(peers, ","), "--initial-cluster-state="+state, "--initial-advertise-peer-urls="+m.url,
		"--listen-peer-urls="+peerURL("0.0.0.0", 0)+","+peerURL("0.0.0.0", 1),
		"--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://"+machine+":2379")
	s.WriteFile(machine, flagsFile, strings.Join(m.flags, "\n"))
}

func (r *roster) memberNames() []string { return slices.Sorted(maps.Keys(r.members)) }

func (r *roster) voters() []string {
	return slices.DeleteFunc(r.memberNames(), func(name string) bool { return r.members[name].learner })
}

func (r *roster) anyVoter() string {
	voters := r.voters()
	return voters[rand.IntN(len(voters))]
}

// isOpen reports whether clients can use a machine. A learner authenticates nobody.
func (s *system) isOpen(machine string) bool {
	m := s.members[machine]
	return m != nil && (!m.learner || s.auth == "off")
}

// endpoint returns the machine if it is open, and otherwise a voter.
func (s *system) endpoint(machine string) string {
	if !s.isOpen(machine) {
		return s.anyVoter()
	}
	return machine
}

// learner returns the machine of the learner, or "". A cluster has at most one.
func (r *roster) learner() string {
	for _, name := range r.memberNames() {
		if r.members[name].learner {
			return name
		}
	}
	return ""
}

// spare returns a machine that runs and is no member, or "".
func (s *system) spare() string {
	for _, machine := range s.Machines() {
		if s.members[machine] == nil && !slices.Contains(s.Crashed(), machine) {
			return machine
		}
	}
	return ""
}

// learnID returns a linearizable read, which tells the ID of the member that answers.
func (s *system) learnID(machine string) func(context.Context, *clientv3.Client) error {
	return func(ctx context.Context, c *clientv3.Client) error {
		r, err := c.Get(ctx, "k0")
		if err == nil {
			s.members[machine].id = r.Header.MemberId
		}
		return err
	}
}

func (s *system) addProcedures() {
	procedure := func(name string, do func(cluster.Call) error, args ...cluster.Arg) *cluster.Move {
		m := s.Move(name, func(call cluster.Call) error { return s.carryOut(name, func() error { return do(call) }) }, args...)
		m.Weight = 2 // like a method that writes
		return m
	}
	procedure("add-member", func(call cluster.Call) error { return s.add(call.Machine, false) })
	procedure("add-learner", func(call cluster.Call) error { return s.add(call.Machine, true) }).Makes = []string{"learner"}
	procedure("promote-learner", func(call cluster.Call) error { return s.promote(call.Machine) }).Needs = "learner"

	subject := cluster.OneOf("member", s.Machines()...) // by default the machine that is asked
	subject.Optional = true
	subjectOf := func(call cluster.Call) string {
		if name, ok := call.Lookup("member"); ok {
			return name
		}
		return call.Machine
	}
	procedure("remove-member", func(call cluster.Call) error { return s.remove(call.Machine, subjectOf(call)) }, subject)
	procedure("update-member", func(call cluster.Call) error { return s.update(call.Machine, subjectOf(call)) }, subject)
	procedure("force-new-cluster", func(call cluster.Call) error { return s.forceNewCluster(call.Machine) }).Weight = 1
	s.Move("move-leader", func(call cluster.Call) error { return s.moveLeader(call.Machine) })
}

// patience is how long the operator repeats a request that is refused. A member counts as healthy
// five seconds after it has connected.
const patience = 7 * time.Second

var errBusy = errors.New("another procedure is under way")

// carryOut waits for its turn, and then for a procedure. One that takes too long goes on in the background.
func (s *system) carryOut(name string, procedure func() error) error {
	for end := time.Now().Add(patience); s.busy != ""; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			return errBusy
		}
	}
	s.busy, s.stuck = name, nil
	done := make(chan error, 1)
	go func() {
		err := procedure()
		s.busy = ""
		done <- err
	}()
	select {
	case err := <-done:
		return err
	case <-time.After(patience + 2*timeout):
		return errors.New("the procedure has not finished")
	}
}

// isRefusal reports whether an error says that a reconfiguration has not happened.
func isRefusal(err error) bool {
	return is(err, rpctypes.ErrUnhealthy, rpctypes.ErrMemberNotEnoughStarted, rpctypes.ErrMemberLearnerNotReady)
}

// reconfigure sends a request to a machine, and then to any voter, until it has had its effect. It gives
// up only if all were refused. Where the response is lost, done looks for the effect in a member's list.
func (s *system) reconfigure(machine string, request func(context.Context, *clientv3.Client) error, done func([]*pb.Member) bool) error {
	if !slices.Contains(s.voters(), machine) {
		machine = s.anyVoter()
	}
	for end, uncertain := time.Now().Add(patience), false; ; time.Sleep(100 * time.Millisecond) {
		err := s.at(machine, request)
		if s.stuck = err; err == nil {
			return nil
		}
		if !isRefusal(err) {
			uncertain = true
		}
		if !uncertain && time.Now().After(end) {
			return err
		}
		if uncertain {
			if list, err := s.listAt(machine); err == nil && done(list) {
				return nil
			}
			machine = s.anyVoter()
		}
	}
}

// listAt returns the members that a machine knows of. It needs no quorum.
func (s *system) listAt(machine string) (list []*pb.Member, err error) {
	err = s.at(machine, func(ctx context.Context, c *clientv3.Client) error {
		r, err := c.MemberList(ctx, clientv3.WithSerializable())
		if err == nil {
			list = r.Members
		}
		return err
	})
	return list, err
}

// find returns the member with an ID, or nil.
func find(list []*pb.Member, id uint64) *pb.Member {
	if i := slices.IndexFunc(list, func(m *pb.Member) bool { return m.ID == id }); i >= 0 {
		return list[i]
	}
	return nil
}

// await repeats something until it succeeds.
func (s *system) await(do func() error) {
	for s.stuck = do(); s.stuck != nil; s.stuck = do() {
		time.Sleep(100 * time.Millisecond)
	}
}

func (s *system) restart(machine string) {
	s.Kill(machine)
	s.Start(machine)
}

// add adds the spare as a member, starts it, and waits until it has published its name.
func (s *system) add(via string, learner bool) error {
	machine := s.spare()
	if machine == "" || learner && s.learner() != "" {
		return errors.New("there is no spare, or a learner already")
	}
	m := &member{url: peerURL(machine, 0), learner: learner}
	start := sync.OnceFunc(func() {
		s.members[machine] = m
		s.configure(machine, "existing")
		s.MayLeave(machine) // it exits if its peers do not answer, or do not know of it yet
		s.restart(machine)
	})
	// A sole voter that has added another and restarts answers no client until that one runs.
	needed := len(s.voters()) == 1 && !learner
	err := s.reconfigure(via, func(ctx context.Context, c *clientv3.Client) error {
		add := c.MemberAdd
		if learner {
			add = c.MemberAddAsLearner
		}
		r, err := add(ctx, []string{m.url})
		if err == nil {
			m.id = r.Member.ID
		} else if needed && !isRefusal(err) {
			start()
		}
		return err
	}, func(list []*pb.Member) bool {
		for _, listed := range list {
			if (listed.Name == "" || needed) && listed.PeerURLs[0] == m.url { // it has no name until it starts
				m.id = listed.ID
			}
		}
		return m.id != 0
	})
	if err != nil {
		return err
	}
	fmt.Printf("%s is added as %x, learner: %t\n", machine, m.id, learner)
	start()
	s.await(func() error {
		list, err := s.listAt(s.anyVoter())
		if err == nil && find(list, m.id).GetName() == "" {
			err = fmt.Errorf("%s has not started", machine)
		}
		return err
	})
	return nil
}

func (s *system) promote(via string) error {
	machine := s.learner()
	if machine == "" {
		return errors.New("there is no learner")
	}
	m := s.members[machine]
	err := s.reconfigure(via, func(ctx context.Context, c *clientv3.Client) error {
		_, err := c.MemberPromote(ctx, m.id)
		return err
	}, func(list []*pb.Member) bool { return find(list, m.id) != nil && !find(list, m.id).IsLearner })
	if err == nil {
		fmt.Println(machine, "is promoted")
		m.learner = false
	}
	return err
}

// remove removes a member, which stops itself. Its machine becomes a spare.
func (s *system) remove(via, machine string) error {
	m := s.members[machine]
	if m == nil || !m.learner && len(s.voters()) < 3 {
		return errors.New("it is no member, or it is unsafe to remove it")
	}
	s.MayLeave(machine)
	err := s.reconfigure(via, func(ctx context.Context, c *clientv3.Client) error {
		_, err := c.MemberRemove(ctx, m.id)
		return err
	}, func(list []*pb.Member) bool { return find(list, m.id) == nil && s.isGone(m.id) })
	if err == nil {
		fmt.Println(machine, "is removed")
		delete(s.members, machine)
		s.configure(machine, "")
	}
	return err
}

// isGone reports whether a linearizable list lacks a member. Any other may be older than the member.
func (s *system) isGone(id uint64) (gone bool) {
	err := s.at(s.anyVoter(), func(ctx context.Context, c *clientv3.Client) error {
		r, err := c.MemberList(ctx)
		gone = err == nil && find(r.Members, id) == nil
		return err
	})
	return err == nil && gone
}

// update gives a member its other peer URL.
func (s *system) update(via, machine string) error {
	m, url := s.members[machine], peerURL(machine, 0)
	if m == nil {
		return errors.New("it is no member")
	}
	if m.url == url {
		url = peerURL(machine, 1)
	}
	err := s.reconfigure(via, func(ctx context.Context, c *clientv3.Client) error {
		_, err := c.MemberUpdate(ctx, m.id, []string{url})
		return err
	}, func([]*pb.Member) bool { return false }) // it can be repeated
	if err == nil {
		fmt.Println(machine, "has the URL", url)
		m.url = url
	}
	return err
}

// forceNewCluster gives up all other members, and makes a cluster of one from a voter's data. The
// latest writes may be lost, so the model starts again.
func (s *system) forceNewCluster(machine string) error {
	if !slices.Contains(s.voters(), machine) {
		return errors.New("it is no voter")
	}
	if err := s.at(machine, s.learnID(machine)); err != nil { // it has applied all earlier procedures
		return err
	}
	if err := s.at(machine, persistCommit); err != nil {
		return err
	}
	m := s.members[machine]
	s.members = map[string]*member{machine: m}
	s.model.end()
	for _, other := range s.Machines() {
		if other != machine {
			s.configure(other, "")
			s.restart(other)
		}
	}
	s.WriteFile(machine, flagsFile, strings.Join(m.flags, "\n")+"\n--force-new-cluster")
	s.restart(machine)
	s.await(func() error { return s.at(machine, s.learnID(machine)) })
	s.WriteFile(machine, flagsFile, strings.Join(m.flags, "\n"))
	fmt.Println(machine, "is a new cluster")
	s.model = s.newModel()
	go s.record(s.model)
	return nil
}

// persistCommit logs an entry that changes nothing. etcd syncs its commit index only with a later entry,
// and a forced cluster discards what follows that index, even a change of membership.
func persistCommit(ctx context.Context, c *clientv3.Client) error {
	_, err := c.Delete(ctx, "absent")
	return err
}

// moveLeader makes a voter the leader. Only the leader accepts the request.
func (s *system) moveLeader(to string) error {
	m := s.members[to]
	if m == nil {
		return errors.New("it is no member")
	}
	var err error
	for _, machine := range s.voters() {
		err = s.at(machine, func(ctx context.Context, c *clientv3.Client) error {
			_, err := c.MoveLeader(ctx, m.id)
			return err
		})
		if err == nil {
			break
		}
	}
	return err
}
