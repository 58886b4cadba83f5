package nats

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

// unreliable is a cluster of which most servers work.
func unreliable(c *cluster.Cluster) {
	c.Faults = cluster.Kill | cluster.Power | cluster.Pause | cluster.Cut | cluster.Slow
	c.MostDown = 1
	c.Startup = 1200 * time.Millisecond
	c.Recovery = 2 * time.Minute // a server that catches up may start over after half a minute
}

// A stream is a client of one. The client library picks the server.
type stream struct {
	*cluster.Cluster
	config  nats.StreamConfig
	servers []string
	conn    *nats.Conn
	js      nats.JetStreamContext
	last    int64 // the highest sequence number that was acknowledged
}

func newStream(c *cluster.Cluster, config nats.StreamConfig, servers ...string) *stream {
	config.Name, config.Subjects, config.Replicas = "orders", []string{"orders"}, len(servers)
	s := &stream{Cluster: c, config: config, servers: servers}
	c.Setup(s.create)
	return s
}

// create connects and makes the stream, which takes some time after the servers have begun.
func (s *stream) create() (err error) {
	if s.conn == nil {
		s.conn, err = nats.Connect(strings.Join(s.servers, ":4222,")+":4222", nats.MaxReconnects(-1), nats.ReconnectWait(50*time.Millisecond), nats.Timeout(time.Second))
		if err != nil {
			return err
		}
		if s.js, err = s.conn.JetStream(nats.MaxWait(time.Second)); err != nil {
			return err
		}
	}
	if _, err = s.js.AddStream(&s.config); errors.Is(err, nats.ErrStreamNameAlreadyInUse) {
		return nil
	}
	return err
}

// exercise adds clients that change the stream. After the faults each server leads in turn, and is read.
func (s *stream) exercise() {
	s.Finally("the stream is there", func() error { _, err := s.info(); return err })
	options := workload.Options{Writers: 3, NoReaders: true, Timeout: 15 * time.Second}
	log := workload.Stream{
		Publish: s.publish, Poll: s.poll, Delete: s.delete, Trim: s.purge,
		Delivery: workload.ExactlyOnce, Retain: int(s.config.MaxMsgs), Eventual: true, Options: options,
	}.Attach(s.Cluster)
	s.move("deleteNewest", func(server string) error { return log.Delete(server, 0, s.last) })
	s.move("purgeEvicted", func(server string) error {
		info, err := s.info()
		if err != nil {
			return err
		}
		return log.Trim(server, 0, int64(info.State.FirstSeq))
	})
	if len(s.servers) == 1 {
		return
	}
	workload.Convergence{Read: s.state, Options: options}.Attach(s.Cluster)
	s.move("stepDown", func(string) error { return s.stepDown() })
	s.Client(func() {
		if rand.IntN(20) == 0 {
			s.stepDown()
		}
	})
}

func (s *stream) move(name string, do func(server string) error) {
	s.Move(name, func(call cluster.Call) error { return do(call.Machine) }).Background = true
}

func (s *stream) publish(_ string, _ int, value string) (int64, error) {
	m := &nats.Msg{Subject: "orders", Data: []byte(value), Header: nats.Header{nats.MsgIdHdr: {value}}}
	if s.config.MaxBytes > 0 {
		m.Header.Set("Padding", strings.Repeat("x", 4000))
	}
	ack, err := s.js.PublishMsg(m)
	if err != nil && strings.Contains(err.Error(), "maximum bytes exceeded") {
		return 0, workload.Rejected(err)
	}
	if err != nil { // it may be there: the server knows it by its id
		ack, err = s.js.PublishMsg(m)
	}
	if err != nil || ack.Sequence == 0 { // old releases do not say which message it repeats
		return 0, cmp.Or(err, errors.New("no sequence number"))
	}
	s.last = max(s.last, int64(ack.Sequence))
	return int64(ack.Sequence), nil
}

func (s *stream) delete(_ string, _ int, n int64) error {
	if rand.IntN(2) == 0 {
		return s.js.SecureDeleteMsg("orders", uint64(n)) // which writes over the message
	}
	return s.js.DeleteMsg("orders", uint64(n))
}

func (s *stream) purge(_ string, _ int, before int64) error {
	return s.js.PurgeStream("orders", &nats.StreamPurgeRequest{Sequence: uint64(max(1, before))}) // 0 would be all messages
}

// poll asks for each sequence number, also for those that the server says are gone.
func (s *stream) poll(server string, _ int, from int64) (messages []workload.Message, err error) {
	info, err := s.lead(server)
	if err != nil {
		return nil, err
	}
	for n := uint64(max(1, from)); n <= info.State.LastSeq && len(messages) < 500; n++ {
		if m, err := s.js.GetMsg("orders", n); err == nil {
			messages = append(messages, workload.Message{Offset: int64(m.Sequence), Value: string(m.Data)})
		} else if !errors.Is(err, nats.ErrMsgNotFound) {
			return nil, err
		}
	}
	return messages, nil
}

// state says which messages a server has.
func (s *stream) state(server string) (string, error) {
	info, err := s.lead(server)
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%d to %d without %v", info.State.FirstSeq, info.State.LastSeq, info.State.Deleted), nil
}

// lead makes a server the leader of the stream, as only that answers.
func (s *stream) lead(server string) (info *nats.StreamInfo, err error) {
	for until := time.Now().Add(10 * time.Second); time.Now().Before(until); time.Sleep(200 * time.Millisecond) {
		if info, err = s.info(); err != nil {
			continue
		}
		if len(s.servers) == 1 || info.Cluster.Leader == server {
			return info, nil
		}
		for _, r := range info.Cluster.Replicas {
			if !r.Current { // with another leader it would begin to catch up again
				err = fmt.Errorf("%s does not have what %s has", r.Name, info.Cluster.Leader)
			}
		}
		if err == nil {
			err = cmp.Or(s.stepDown(), fmt.Errorf("%s leads", info.Cluster.Leader))
		}
	}
	return nil, err
}

func (s *stream) stepDown() error {
	_, err := s.conn.Request("$JS.API.STREAM.LEADER.STEPDOWN.orders", nil, time.Second)
	fmt.Println("another server is to lead:", err)
	return err
}

func (s *stream) info() (*nats.StreamInfo, error) {
	return s.js.StreamInfo("orders", &nats.StreamInfoRequest{DeletedDetails: true})
}
