package everything

import (
	"context"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/calls"
	"github.com/ijongo/ijongo/runtime/cluster"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/version"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/etcdmain"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

// FuzzEverything searches for settings, calls, procedures and faults with which etcd breaks a
// documented guarantee.
func FuzzEverything(f *testing.F) { cluster.Fuzz(f, describe) }

// A system is a cluster of etcd, and all that its clients know about it.
type system struct {
	*cluster.Cluster
	flags []string // of every member
	auth  string   // "off", or the user who makes the search's calls

	clients map[string]*clientv3.Client // root's, by machine
	model   *model
	asked   *requests
	watches []*clientWatch
	values  int // how many the clients have written

	roster
}

const timeout = 500 * time.Millisecond // of a request

func describe(c *cluster.Cluster) {
	s := &system{Cluster: c, clients: map[string]*clientv3.Client{}, asked: newRequests()}
	s.model = s.newModel()
	s.chooseFlags()
	s.addMachines(c.ChooseInt("members", 3, 1, 5))
	c.Recovery = time.Minute
	c.Setup(s.setUp)

	s.addProcedures()
	s.addCalls()
	s.addClients(c.ChooseInt("clients", 2, 0, 6))
	s.addFinalChecks()
}

// chooseFlags declares the settings. The first value of each is etcd's default.
func (s *system) chooseFlags() {
	s.flags = []string{"--heartbeat-interval=20", "--election-timeout=200", "--bcrypt-cost=4", "--log-level=error"}
	choose := func(name string, values ...string) string {
		value := s.Choose(name, values...)
		s.flags = append(s.flags, "--"+name+"="+value)
		return value
	}
	choose("snapshot-count", "10000", "20", "3")
	choose("snapshot-catchup-entries", "5000", "5", "1")
	choose("compaction-batch-limit", "1000", "1")
	choose("backend-batch-interval", "100ms", "5ms", "2s")
	choose("quota-backend-bytes", "0", "200000")
	choose("watch-progress-notify-interval", "10m", "100ms")
	choose("pre-vote", "true", "false")
	choose("strict-reconfig-check", "true", "false")
	s.asked.autoCompaction = choose("auto-compaction-retention", "0", "1s") != "0"

	checkpoints, checks := s.ChooseBool("lease-checkpoints"), s.ChooseBool("corruption-checks")
	s.flags = append(s.flags, fmt.Sprintf("--feature-gates=LeaseCheckpoint=%t,LeaseCheckpointPersist=%[1]t,"+
		"InitialCorruptCheck=%t,CompactHashCheck=%[2]t", checkpoints, checks))
	if checks {
		s.flags = append(s.flags, "--corrupt-check-time=1s", "--compact-hash-check-time=500ms")
	}
	s.auth = s.Choose("auth", "off", root, guest)
}

// flagsFile has the flags of a machine's etcd, one a line. It is empty if the machine is a spare.
const flagsFile = "flags"

// serve is main of every machine.
func serve() {
	flags, err := os.ReadFile(flagsFile)
	if err != nil {
		log.Fatal(err)
	}
	for len(flags) == 0 {
		time.Sleep(time.Hour)
	}
	etcdmain.Main(append([]string{"etcd"}, strings.Fields(string(flags))...))
}

// api is what the search calls. The gRPC clients can send what clientv3 cannot, such as the IDs of
// watches and leases.
type api struct {
	clientv3.KV
	clientv3.Lease
	clientv3.Watcher
	clientv3.Cluster
	Auth        clientv3.Auth
	Keys        pb.KVClient
	Watches     pb.WatchClient
	Leases      pb.LeaseClient
	Maintenance pb.MaintenanceClient
	Locks       v3lockpb.LockClient
	Elections   v3electionpb.ElectionClient
}

func (s *system) addCalls() {
	skip := []string{"Close Do", "MemberAdd* MemberRemove MemberUpdate MemberPromote"} // these are the operator's
	if s.auth == "off" {
		skip = append(skip, "api.Auth")
	}
	var major, minor int
	if _, err := fmt.Sscanf(version.Version, "%d.%d", &major, &minor); err != nil {
		log.Fatal(err)
	}
	calls.Client{
		Connect: s.connect,
		Skip:    skip,
		Values: map[string][]string{
			"key Key":                  {"n0", "n1", "k0"},
			"ttl TTL":                  {"1", "2", "1000", "0", "-1"},
			"AlarmRequest.Alarm":       {"1"}, // NOSPACE: only etcd itself may report corruption
			"DowngradeRequest.Version": {fmt.Sprintf("%d.%d", major, minor-1), fmt.Sprintf("%d.%d", major, minor)},
		},
		Timeout: timeout,
		Probe:   "Maintenance.Status",
		NoViews: true, // the model checks every answer
	}.Attach(s.Cluster)
}

func (s *system) connect(machine string) (*api, error) {
	c, err := s.dial(s.endpoint(machine), s.auth)
	if err != nil {
		return nil, err
	}
	conn := c.ActiveConnection()
	return &api{c.KV, c.Lease, c.Watcher, c.Cluster, c.Auth, pb.NewKVClient(conn), pb.NewWatchClient(conn),
		pb.NewLeaseClient(conn), pb.NewMaintenanceClient(conn), v3lockpb.NewLockClient(conn), v3electionpb.NewElectionClient(conn)}, nil
}

// dial returns a new client of one machine, whose traffic is checked.
func (s *system) dial(machine, user string) (*clientv3.Client, error) {
	const pause = 50 * time.Millisecond // faults are short
	t := tap{s, machine, user}
	config := clientv3.Config{
		Endpoints:            []string{machine + ":2379"},
		DialKeepAliveTime:    10 * time.Second,
		DialKeepAliveTimeout: time.Second,
		Logger:               zap.NewNop(),
		DialOptions: []grpc.DialOption{
			grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.Config{BaseDelay: pause, Multiplier: 1, MaxDelay: pause}}),
			grpc.WithChainUnaryInterceptor(t.unary),
			grpc.WithChainStreamInterceptor(t.stream),
		},
	}
	if s.auth != "off" {
		config.Username, config.Password, config.DialTimeout = user, user, timeout
	}
	return clientv3.New(config)
}

// at makes requests as root at a machine, with a timeout.
func (s *system) at(machine string, do func(context.Context, *clientv3.Client) error) (err error) {
	c := s.clients[machine]
	if c == nil {
		if c, err = s.dial(machine, root); err != nil {
			return fmt.Errorf("%s: %w", machine, err)
		}
		s.clients[machine] = c
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	if err := do(ctx, c); err != nil {
		return fmt.Errorf("%s: %w", machine, err)
	}
	return nil
}

// setUp waits for the members that run, learns the IDs of all, and turns on authentication.
func (s *system) setUp() error {
	if s.auth != "off" {
		if err := s.at(s.anyVoter(), enableAuth); err != nil {
			return err
		}
	}
	for _, machine := range s.voters() {
		if slices.Contains(s.Crashed(), machine) { // perhaps until the end
			continue
		}
		if err := s.at(machine, s.learnID(machine)); err != nil {
			return err
		}
	}
	list, err := s.listAt(s.anyVoter())
	if err != nil {
		return err
	}
	for _, listed := range list {
		for _, m := range s.members {
			if m.url == listed.PeerURLs[0] {
				m.id = listed.ID
			}
		}
	}
	go s.record(s.model)
	return nil
}
