package nats

// The files everything*_test.go were written from the documentation of JetStream alone, and then
// frozen: bench/figure measures with them how many bugs the search finds that the harness was not made
// for. Change them only to remove a false alarm or to compile. They use no other file of the package.

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/ijongo/ijongo/runtime/calls"
	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzEverything calls all of the client's and the operator's API under many configurations, and
// checks what JetStream promises whatever the calls are.
//
// This command tests v2.15.4:
//
//	ijongo fuzz -run FuzzEverything -timeout 3m -keep-going -known 'is still there' \
//		-with github.com/nats-io/nats-server/v2@v2.15.4 ./examples/nats
//
// These failures are false alarms (model-labelled):
//
//   - "agree committed", after "Reload change=jetstream" has deleted the metadata of two servers.
//   - A stream with fewer peers than replicas, after EvacuateServer without a spare server.
//   - With views, an ObjectStore.Get that follows a link to itself: the search has made up the argument of AddLink.
func FuzzEverything(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		d := deploy(c)
		l := d.addWork(false)
		d.addChecks(l)
		if c.ChooseBool("restart") {
			d.addRestart()
			d.addChecks(l)
		}
	})
}

// FuzzAllSame has the same calls and configurations, with views in place of those checks.
func FuzzAllSame(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) { deploy(c).addWork(true) })
}

// addWork adds the clients and the moves.
func (d *deployment) addWork(views bool) *ledger {
	d.views = views
	d.Setup(d.connect)
	if d.ChooseBool("stocked") {
		d.Setup(d.stock)
	}
	d.Client(d.fill)
	l := newLedger(d)
	d.addClientMoves()
	d.addPublishMoves()
	d.addOperatorMoves()
	d.addBackupMoves()
	return l
}

// A deployment is the servers, and what the clients know of them.
type deployment struct {
	*cluster.Cluster
	servers []string
	js      jetstream.JetStream // of the application's account, at any server
	system  *nats.Conn          // of the system account
	catalog assetHistory
	filled  int
	views   bool // the answers are compared

	removals  int             // requests that may cost a server its replicas
	suspended bool            // a reload has taken JetStream from the account, after which nothing is promised
	removed   map[string]bool // servers that may have left
}

func deploy(c *cluster.Cluster) *deployment {
	d := &deployment{Cluster: c, removed: map[string]bool{}, catalog: assetHistory{now: c.Now}}
	d.servers = []string{"a", "b", "c", "d", "e"}[:c.ChooseInt("servers", 3, 1, 5)]
	o := chooseOptions(c, d.servers)
	for _, name := range d.servers {
		c.Machine(name, func() { o.run(c, name) })
	}
	c.Faults = cluster.Kill | cluster.Stop | cluster.Pause | cluster.Cut | cluster.Slow
	if o.sync == "always" { // otherwise a power failure may lose what was acknowledged
		c.Faults |= cluster.Power
	}
	c.Startup = 1500 * time.Millisecond
	c.Recovery = 3 * time.Minute // a server that catches up may start over after half a minute
	return d
}

// replicas returns the usual number for a stream.
func (d *deployment) replicas() int { return min(3, len(d.servers)) }

// restarts returns how often a server may have lost what it has in memory.
func (d *deployment) restarts() int { return len(d.Heard(startTopic)) - len(d.servers) + d.removals }

// patience is how long a request waits for its answer.
const patience = 2 * time.Second

func dialAs(user string, servers ...string) (*nats.Conn, error) {
	return nats.Connect(strings.Join(servers, ","), nats.UserInfo(user, user),
		nats.MaxReconnects(-1), nats.ReconnectWait(50*time.Millisecond), nats.ErrorHandler(func(*nats.Conn, *nats.Subscription, error) {}))
}

// dial returns a client whose requests enter the catalog.
func (d *deployment) dial(servers string) (jetstream.JetStream, error) {
	conn, err := dialAs("app", servers)
	if err != nil {
		return nil, err
	}
	return jetstream.New(conn, jetstream.WithClientTrace(d.catalog.trace()), jetstream.WithDefaultTimeout(patience))
}

func (d *deployment) connect() (err error) {
	if d.js == nil {
		if d.js, err = d.dial(strings.Join(d.servers, ",")); err != nil {
			return err
		}
	}
	d.system, err = dialAs("sys", d.servers...)
	return err
}

// stock creates a stream that allows everything, and a consumer, for the calls to work on.
func (d *deployment) stock() error {
	s, err := d.js.CreateStream(context.Background(), jetstream.StreamConfig{
		Name: "n0", Subjects: []string{"s0.*"}, Replicas: d.replicas(),
		AllowRollup: true, AllowDirect: true, AllowMsgTTL: true, AllowMsgSchedules: true, AllowAtomicPublish: true,
	})
	if err == nil {
		_, err = s.CreateConsumer(context.Background(), jetstream.ConsumerConfig{Durable: "n0", AckWait: time.Second})
	}
	return err
}

var drawnSubjects = []string{"s0.a", "s0.b", "s1.a", "s1.b"}

// fill gives messages to the streams that calls create.
func (d *deployment) fill() {
	d.filled++
	if err := d.js.Conn().Publish(drawnSubjects[rand.IntN(len(drawnSubjects))], fmt.Append(nil, "filler ", d.filled)); err != nil {
		fmt.Println("no filler:", err)
	}
	time.Sleep(pace(d.filled))
}

// pace is the pause after the nth operation of a client. It grows, so that long runs stay cheap.
func pace(n int) time.Duration {
	return 40*time.Millisecond + time.Duration(max(0, n-100))*10*time.Millisecond
}

// addClientMoves makes a move of each method of the client.
func (d *deployment) addClientMoves() {
	replicas := []string{fmt.Sprint(d.replicas()), "1", "2"}
	client := calls.Client{
		Connect: func(machine string) (jetstream.JetStream, error) { return d.dial(machine) },
		Skip: []string{
			"Conn Options *File PublishMsg*",
			"External Domain Template Description Metadata Placement.Cluster ConsumerConfig.Name",
			"WithScheduleTimeZone",
		},
		Require: []string{"StreamConfig.Subjects ConsumerConfig.Durable"},
		Values: map[string][]string{
			"StreamConfig.Subjects":              {"s0.*", "s1.*", ""}, // a mirror has none
			"subject":                            drawnSubjects,
			"FilterSubject":                      {"s0.a", "s0.*", "s1.a"},
			"FilterSubjects":                     {"s0.a,s0.b", "s0.a,s1.*", "s1.a"},
			"ConsumerConfig.Durable":             {"n0", "n1", ""},
			"DeliverSubject":                     {"inbox.0", "inbox.1"},
			"Source":                             {"s0.*", "s1.*"},
			"SubjectTransformConfig.Destination": {"s0.{{wildcard(1)}}", "s1.a"},
			"RePublish.Destination":              {"copy.{{wildcard(1)}}"},
			"Placement.Tags":                     {"any", "a", "b"},
			"SampleFrequency":                    {"100%"},
			"WithScheduleCron":                   {"* * * * * *"},
			"Replicas":                           replicas,
			"ConsumerConfig.Replicas":            {"0", "1", "3"}, // 0 is those of the stream
		},
		Volatile: inMemory,
		NoViews:  !d.views,
	}
	if d.views { // they change the leaders of the streams
		client.Connect = func(machine string) (js jetStream, err error) {
			js.JetStream, err = d.dial(machine)
			return js, err
		}
	}
	client.Attach(d.Cluster)
}
