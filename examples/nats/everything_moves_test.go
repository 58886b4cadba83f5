package nats

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// An object is the JSON of a request.
type object map[string]any

// decode reads an answer of the API into result, which may be nil, or returns its error.
func decode(answer []byte, result any) error {
	var failure struct{ Error *jetstream.APIError }
	if err := json.Unmarshal(answer, &failure); err != nil {
		return err
	}
	if failure.Error != nil {
		return failure.Error
	}
	if result == nil {
		return nil
	}
	return json.Unmarshal(answer, result)
}

// request calls the JetStream API.
func request(conn *nats.Conn, subject string, body object, result any) (err error) {
	var data []byte
	if len(body) > 0 {
		if data, err = json.Marshal(body); err != nil {
			return err
		}
	}
	answer, err := conn.Request("$JS.API."+subject, data, patience)
	if err != nil {
		return err
	}
	return decode(answer.Data, result)
}

// anyText lets a scenario give an argument other values than the search draws.
func anyText(name string, values ...string) cluster.Arg {
	return cluster.Arg{Name: name, Values: values, Check: func(string) error { return nil }}
}

func optional(a cluster.Arg) cluster.Arg {
	a.Optional = true
	return a
}

var (
	streamArg   = anyText("stream", "n0", ledgerName, "n1", "KV_n0")
	consumerArg = anyText("consumer", "n0", "n1")
	subjectArg  = anyText("subject", drawnSubjects...)
)

// addOperatorMoves adds the administrative API. The machine of a step is the server that it is about.
func (d *deployment) addOperatorMoves() {
	d.Move("Shutdown", func(call cluster.Call) error {
		err := control(call.Machine, "shutdown?"+call.Text("how"))
		d.Kill(call.Machine) // the program outlives its server
		d.Start(call.Machine)
		return err
	}, cluster.OneOf("how", "now", "lameduck"))
	d.Move("Reload", func(call cluster.Call) error { // makes a change, and takes it back
		change := call.Text("change")
		switch change {
		case "jetstream":
			d.removals++
		case "account":
			d.suspended = true
		}
		return control(call.Machine, "reload?"+change)
	}, cluster.OneOf("change", "none", "user", "jetstream", "account"))
	d.Move("PurgeAccount", func(cluster.Call) error {
		d.catalog.purged = true
		return request(d.system, "ACCOUNT.PURGE.APP", nil, nil)
	}).Weight = 0.5
	d.Move("Monitor", func(call cluster.Call) error {
		_, err := fetchFrom(call.Machine, ":8222/"+monitorPages[call.Text("page")], patience)
		return err
	}, cluster.OneOf("page", "jsz", "healthz", "varz", "connz", "routez", "subsz", "accountz", "accstatz", "raftz", "ipqueuesz"))
	d.Move("DirectGet", d.directGet, streamArg, subjectArg, cluster.OneOf("by", "next_by_subj", "last_by_subj", "multi_last"), optional(cluster.Between("batch", 1, 100)))
	if len(d.servers) > 1 {
		d.addClusterMoves()
	}
}

var monitorPages = map[string]string{
	"jsz": jszPage, "healthz": "healthz?details=true", "varz": "varz", "connz": "connz?subs=detail", "routez": "routez?subs=true",
	"subsz": "subsz?subs=true", "accountz": "accountz?acc=APP", "accstatz": "accstatz", "raftz": "raftz?acc=APP", "ipqueuesz": "ipqueuesz",
}

func (d *deployment) directGet(call cluster.Call) error {
	body := object{call.Text("by"): call.Text("subject"), "batch": call.Int("batch")}
	if call.Text("by") == "multi_last" {
		body["multi_last"] = []string{call.Text("subject"), "s1.*"}
	}
	data, err := json.Marshal(body)
	if err == nil {
		_, err = d.js.Conn().Request("$JS.API.DIRECT.GET."+call.Text("stream"), data, patience)
	}
	return err
}

func (d *deployment) addClusterMoves() {
	// api adds a request, in whose subject the values of the arguments follow a prefix.
	api := func(name, prefix string, body func(cluster.Call) object, args ...cluster.Arg) *cluster.Move {
		return d.Move(name, func(call cluster.Call) error {
			conn, subject := d.js.Conn(), prefix
			if !strings.HasPrefix(prefix, "STREAM.") && !strings.HasPrefix(prefix, "CONSUMER.") {
				conn = d.system
			}
			for _, a := range args {
				if !a.Optional {
					subject += "." + call.Text(a.Name)
				}
			}
			return request(conn, subject, body(call), nil)
		}, args...)
	}
	peer := func(call cluster.Call) object { return object{"peer": call.Machine} }
	removal := func(call cluster.Call) object { d.removals++; return peer(call) }
	successor := func(call cluster.Call) object {
		if !call.Bool("preferred") {
			return nil
		}
		return object{"placement": object{"preferred": call.Machine}}
	}
	preferred := optional(cluster.OneOf("preferred", "true"))

	api("StepDownMeta", "META.LEADER.STEPDOWN", successor, preferred)
	api("StepDownStream", "STREAM.LEADER.STEPDOWN", successor, streamArg, preferred)
	api("StepDownConsumer", "CONSUMER.LEADER.STEPDOWN", successor, streamArg, consumerArg, preferred)
	api("RemoveStreamPeer", "STREAM.PEER.REMOVE", removal, streamArg)
	api("RemoveConsumerPeer", "CONSUMER.PEER.REMOVE", removal, streamArg, consumerArg).Weight = 0.5
	api("RemoveServer", "SERVER.REMOVE", func(call cluster.Call) object {
		d.removed[call.Machine] = true
		if d.views { // no answer is promised through it
			d.MayLeave(call.Machine)
		}
		return removal(call)
	}).Weight = 0.5
	api("EvacuateStreamPeer", "STREAM.PEER.EVACUATE", peer, streamArg).Weight = 0.5
	api("EvacuateServer", "SERVER.EVACUATE", peer).Weight = 0.5
	api("MoveStream", "ACCOUNT.STREAM.MOVE.APP", func(call cluster.Call) object { return object{"server": call.Machine} }, streamArg)
	api("CancelMove", "ACCOUNT.STREAM.CANCEL_MOVE.APP", func(call cluster.Call) object {
		d.catalog.add(asset{stream: call.Text("stream")}, anyConfig) // it also takes back an update
		return nil
	}, streamArg).Weight = 0.5

	d.Move("ScaleStream", func(call cluster.Call) error {
		s, err := d.js.Stream(context.Background(), call.Text("stream"))
		if err != nil {
			return err
		}
		config := s.CachedInfo().Config
		config.Replicas = call.Int("replicas")
		_, err = d.js.UpdateStream(context.Background(), config)
		return err
	}, streamArg, cluster.OneOf("replicas", "1", "3", "2", "5")).Weight = 2
	d.Move("ScaleConsumer", func(call cluster.Call) error {
		c, err := d.js.Consumer(context.Background(), call.Text("stream"), call.Text("consumer"))
		if err != nil {
			return err
		}
		config := c.CachedInfo().Config
		config.Replicas = call.Int("replicas")
		_, err = d.js.UpdateConsumer(context.Background(), call.Text("stream"), config)
		return err
	}, streamArg, consumerArg, cluster.OneOf("replicas", "1", "3", "0"))
	d.Move("SnapshotLog", func(call cluster.Call) error { // of the stream's raft group, or of the cluster's
		return control(call.Machine, "snapshot?"+call.Text("stream"))
	}, optional(streamArg))
}

// addPublishMoves adds the kinds of publishing for which the client has no method.
func (d *deployment) addPublishMoves() {
	header := anyText("header", "Nats-Rollup:sub", "Nats-Rollup:all", "Nats-Incr:+1", "Nats-TTL:1s", "Nats-TTL:never",
		"Nats-Msg-Id:n0", "Nats-Expected-Last-Sequence:1", "Nats-Expected-Last-Subject-Sequence:0")
	count, end := cluster.Between("count", 1, 20), cluster.OneOf("end", "commit", "eob", "abandon", "gap")
	size := optional(cluster.OneOf("size", "100", "5000", "100000"))
	messages := func(call cluster.Call, n int) (all []*nats.Msg) {
		for range n {
			m := nats.NewMsg(call.Text("subject"))
			m.Data = []byte(strings.Repeat("x", call.Int("size")))
			if key, value, ok := strings.Cut(call.Text("header"), ":"); ok {
				m.Header.Set(key, value)
			}
			all = append(all, m)
		}
		return all
	}
	d.Move("PublishMany", func(call cluster.Call) (err error) {
		all := messages(call, call.Int("count"))
		for _, m := range all[1:] {
			err = errors.Join(err, d.js.Conn().PublishMsg(m))
		}
		_, last := d.js.PublishMsg(context.Background(), all[0])
		return errors.Join(err, last)
	}, subjectArg, cluster.Between("count", 1, 200), size, optional(header)).Weight = 2
	d.Move("PublishAtomic", func(call cluster.Call) error {
		_, err := publishAtomic(d.js.Conn(), messages(call, call.Int("count")), call.Text("end"))
		return err
	}, subjectArg, count, end, size, optional(header)).Weight = 2
	d.Move("PublishFast", func(call cluster.Call) error {
		return publishFast(d.js.Conn(), messages(call, call.Int("count")), call.Text("gaps"), call.Text("end"))
	}, subjectArg, count, end, cluster.OneOf("gaps", "fail", "ok"), size, optional(header))
}

// publishAtomic publishes a batch that is stored whole or not at all. It ends with a message that commits,
// with a commit that is no message (eob), with no commit, or with one that follows a gap.
func publishAtomic(conn *nats.Conn, batch []*nats.Msg, end string) (ack jetstream.PubAck, err error) {
	if end == "eob" {
		batch = append(batch, nats.NewMsg(batch[0].Subject))
	}
	id := fmt.Sprint(rand.Uint64())
	for i, m := range batch {
		m.Header.Set("Nats-Batch-Id", id)
		m.Header.Set("Nats-Batch-Sequence", fmt.Sprint(i+1))
	}
	last := batch[len(batch)-1]
	switch end {
	case "gap":
		last.Header.Set("Nats-Batch-Sequence", fmt.Sprint(len(batch)+1))
		fallthrough
	case "commit":
		last.Header.Set("Nats-Batch-Commit", "1")
	case "eob":
		last.Header.Set("Nats-Batch-Commit", "eob")
	}
	for i, m := range batch {
		var answer *nats.Msg
		if i > 0 && m != last {
			err = conn.PublishMsg(m)
		} else if answer, err = conn.RequestMsg(m, patience); err == nil && len(answer.Data) > 0 {
			err = decode(answer.Data, &ack)
		}
		if err != nil {
			break
		}
	}
	return ack, err
}

// publishFast publishes a batch with flow control, which ends like those of publishAtomic.
func publishFast(conn *nats.Conn, batch []*nats.Msg, gaps, end string) error {
	inbox := nats.NewInbox()
	answers, err := conn.SubscribeSync(inbox + ".>")
	if err != nil {
		return err
	}
	defer answers.Unsubscribe()
	const start, add, commit, eob, ping = 0, 1, 2, 3, 4
	send := func(m *nats.Msg, sequence, operation int) error {
		m.Reply = fmt.Sprintf("%s.10.%s.%d.%d.$FI", inbox, gaps, sequence, operation)
		if err := conn.PublishMsg(m); err != nil || operation == add {
			return err
		}
		answer, err := answers.NextMsg(patience)
		if err != nil {
			return err
		}
		return decode(answer.Data, nil)
	}
	for i, m := range batch {
		operation := add
		if i == 0 {
			operation = start
		}
		if err := send(m, i+1, operation); err != nil {
			return err
		}
	}
	last := map[string]struct{ step, operation int }{"commit": {1, commit}, "eob": {1, eob}, "abandon": {0, ping}, "gap": {2, commit}}[end]
	return send(batch[0], len(batch)+last.step, last.operation)
}

// A backup is a snapshot of a stream.
type backup struct {
	Config, State json.RawMessage
	chunks        [][]byte
}

func (d *deployment) addBackupMoves() {
	backups := map[string]*backup{}
	stream := anyText("stream", "n0", "n1", "KV_n0")
	abandon := optional(cluster.OneOf("abandon", "true")) // after the first chunk
	d.Move("Backup", func(call cluster.Call) error {
		b, err := d.takeBackup(call)
		if err == nil {
			backups[call.Text("stream")] = b
		}
		return err
	}, streamArg, abandon, optional(cluster.OneOf("consumers", "false")), optional(cluster.OneOf("verify", "true"))).Makes = []string{"backup"}
	d.Move("Restore", func(call cluster.Call) error {
		name := call.Text("stream")
		b := backups[name]
		if b == nil {
			return errors.New("the stream has no backup")
		}
		if call.Bool("replace") {
			if err := d.js.DeleteStream(context.Background(), name); err != nil && !errors.Is(err, jetstream.ErrStreamNotFound) {
				return err
			}
		}
		return d.restore(name, b, call.Bool("abandon"))
	}, stream, cluster.OneOf("replace", "true", "false"), abandon).Needs = "backup"
}

var errAbandoned = errors.New("abandoned")

func (d *deployment) takeBackup(call cluster.Call) (*backup, error) {
	conn, inbox, b := d.js.Conn(), nats.NewInbox(), &backup{}
	chunks, err := conn.SubscribeSync(inbox)
	if err != nil {
		return nil, err
	}
	defer chunks.Unsubscribe()
	body := object{"deliver_subject": inbox, "chunk_size": 1024, "no_consumers": call.Text("consumers") == "false", "jsck": call.Bool("verify")}
	if err := request(conn, "STREAM.SNAPSHOT."+call.Text("stream"), body, b); err != nil {
		return nil, err
	}
	for {
		m, err := chunks.NextMsg(patience)
		switch {
		case err != nil:
			return nil, err
		case call.Bool("abandon"):
			return nil, errAbandoned
		case len(m.Data) == 0 && !slices.Contains([]string{"", "204"}, m.Header.Get("Status")):
			return nil, errors.New(m.Header.Get("Description"))
		case len(m.Data) == 0:
			return b, nil
		}
		if b.chunks = append(b.chunks, m.Data); m.Reply != "" {
			if err := m.Respond(nil); err != nil {
				return nil, err
			}
		}
	}
}

func (d *deployment) restore(name string, b *backup, abandon bool) error {
	d.catalog.restored = append(d.catalog.restored, name)
	var target struct {
		Subject string `json:"deliver_subject"`
	}
	if err := request(d.js.Conn(), "STREAM.RESTORE."+name, object{"config": b.Config, "state": b.State}, &target); err != nil {
		return err
	}
	for _, chunk := range b.chunks {
		if _, err := d.js.Conn().Request(target.Subject, chunk, patience); err != nil {
			return err
		}
		if abandon {
			return errAbandoned
		}
	}
	answer, err := d.js.Conn().Request(target.Subject, nil, 5*time.Second)
	if err != nil {
		return err
	}
	return decode(answer.Data, nil)
}
