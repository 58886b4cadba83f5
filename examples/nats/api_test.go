package nats

import (
	"context"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/ijongo/ijongo/runtime/calls"
	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzAPI calls every method of the JetStream client, and checks no answer.
func FuzzAPI(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) { callEverything(c, false) })
}

// FuzzSame is FuzzAPI with views: the answers have to be the same through every server, and after a restart.
func FuzzSame(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) { callEverything(c, true) })
}

// inMemory names the streams and consumers of which a restart may lose all.
var inMemory = []string{"Storage=Memory", "MemoryStorage=true"}

// callEverything adds three servers and the client's methods, beside a publisher that fills the streams.
func callEverything(c *cluster.Cluster, views bool) {
	c.Faults = cluster.Kill | cluster.Stop | cluster.Pause | cluster.Cut | cluster.Slow
	c.Startup = 1200 * time.Millisecond
	c.Recovery = 2 * time.Minute
	addServers(c, clustered, "a", "b", "c")

	subjects := []string{"s0.a", "s0.b", "s1.a"}
	calls.Client{
		Connect: connect,
		Skip:    []string{"Conn *File WithSchedule*", "Placement External Domain Template Description Metadata ConsumerConfig.Name"},
		Require: []string{"Replicas StreamConfig.Subjects ConsumerConfig.Durable *PushConsumer.cfg.DeliverSubject"},
		Values: map[string][]string{
			"StreamConfig.Subjects":              {"s0.*", "s1.*", ""}, // a mirror has none
			"subject Subject FilterSubject*":     subjects,
			"DeliverSubject":                     {"inbox"},
			"Source":                             {"s0.*", "s1.*"},
			"SubjectTransformConfig.Destination": {"s0.{{wildcard(1)}}", "s1.a"},
			"RePublish.Destination":              {"copy.{{wildcard(1)}}"},
			"ConsumerConfig.SampleFrequency":     {"100%"},
			"Replicas":                           {"3", "1"},
			"ConsumerConfig.Replicas":            {"0", "1", "3"}, // 0 is those of the stream
		},
		Volatile: inMemory,
		NoViews:  !views,
	}.Attach(c)

	var publisher jetStream
	c.Setup(func() (err error) { publisher, err = connect("a,b,c"); return err })
	c.Client(func() {
		publisher.Conn().Publish(subjects[rand.IntN(len(subjects))], []byte("x")) // it may get lost
		time.Sleep(30 * time.Millisecond)
	})
}

// jetStream is the client, with an operator's request that it has no method for.
type jetStream struct{ jetstream.JetStream }

func (js jetStream) StepDown(ctx context.Context, stream string) error {
	_, err := js.Conn().RequestWithContext(ctx, "$JS.API.STREAM.LEADER.STEPDOWN."+stream, nil)
	return err
}

func connect(servers string) (js jetStream, err error) {
	conn, err := nats.Connect(servers, nats.MaxReconnects(-1), nats.ReconnectWait(50*time.Millisecond))
	if err == nil {
		js.JetStream, err = jetstream.New(conn)
	}
	return js, err
}
