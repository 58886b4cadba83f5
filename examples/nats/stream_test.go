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
)

// unreliable is a cluster of which most servers work.
func unreliable(c *cluster.Cluster) {
	c.Faults = cluster.Kill | cluster.Power | cluster.Pause | cluster.Cut | cluster.Slow
	c.MostDown = 1
	c.Startup = 1200 * time.Millisecond
	c.Recovery = 2 * time.Minute // a server that catches up may start over after half a minute
}

// exercise adds clients that change the stream, and what has to hold.
func (s *stream) exercise() {
	for range 3 {
		s.Client(s.change)
	}
	s.addMoves()
	s.Finally("the stream is there", func() error {
		_, err := s.info()
		return err
	})
	s.Finally("all servers have what was acknowledged", s.led(s.complete))
	s.Finally("no server has what was deleted", s.led(s.clean))
	s.Finally("no server has a message twice", s.led(s.once))
	s.Finally("all servers have the same messages", s.led(s.same))
}

// addMoves lets the search time at states what the clients do at random. The client library picks the server.
func (s *stream) addMoves() {
	add := func(name string, do func() error) {
		s.Move(name, func(cluster.Call) error { return do() }).Background = true
	}
	add("publish", s.publishNext)
	add("deleteNewest", func() error { return s.delete(s.last) })
	add("purgeEvicted", func() error {
		info, err := s.info()
		if err != nil {
			return err
		}
		return s.purge(max(1, info.State.FirstSeq)) // 0 would be all messages
	})
	if len(s.servers) > 1 {
		add("stepDown", s.changeLeader)
	}
}

// A stream is what clients know of it.
type stream struct {
	*cluster.Cluster
	config    nats.StreamConfig
	servers   []string
	conn      *nats.Conn
	js        nats.JetStreamContext
	published int
	last      uint64            // the highest sequence number that was acknowledged
	acked     map[uint64]string // what was acknowledged, by sequence number
	deleting  map[uint64]bool   // a client has tried to delete it
	gone      map[uint64]bool   // and that was acknowledged
	has       string            // the messages of the last server that was asked
}

func newStream(c *cluster.Cluster, config nats.StreamConfig, servers ...string) *stream {
	config.Name, config.Subjects, config.Replicas = "orders", []string{"orders"}, len(servers)
	s := &stream{Cluster: c, config: config, servers: servers, acked: map[uint64]string{}, deleting: map[uint64]bool{}, gone: map[uint64]bool{}}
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

// change does something at random. Without an answer it may have happened or not.
func (s *stream) change() {
	switch n := rand.IntN(40); {
	case n == 0:
		s.purge(1 + rand.Uint64N(s.last+1))
	case n == 1:
		s.changeLeader()
	case n < 10 && s.last > 0:
		s.delete(1 + rand.Uint64N(s.last))
	default:
		s.publishNext()
	}
}

// stepDown makes another server the leader of the stream.
const stepDown = "$JS.API.STREAM.LEADER.STEPDOWN.orders"

func (s *stream) changeLeader() error {
	_, err := s.conn.Request(stepDown, nil, time.Second)
	fmt.Println("another server is to lead:", err)
	return err
}

func (s *stream) publishNext() error {
	s.published++
	return s.publish(fmt.Sprint("order ", s.published))
}

func (s *stream) publish(text string) error {
	before := s.last
	m := &nats.Msg{Subject: "orders", Data: []byte(text), Header: nats.Header{nats.MsgIdHdr: {text}}}
	if s.config.MaxBytes > 0 {
		m.Header.Set("Padding", strings.Repeat("x", 4000))
	}
	ack, err := s.js.PublishMsg(m)
	if err != nil { // it may be there: the server knows it by its id
		ack, err = s.js.PublishMsg(m)
	}
	if err != nil || ack.Sequence == 0 { // old releases do not say which message it repeats
		return cmp.Or(err, errors.New("no sequence number"))
	}
	fmt.Printf("message %d is %q\n", ack.Sequence, text)
	if ack.Sequence <= before && !ack.Duplicate {
		s.Violated("sequence numbers rise", "message %d was there before %q, which has number %d", before, text, ack.Sequence)
	}
	s.acked[ack.Sequence] = text
	s.last = max(s.last, ack.Sequence)
	return nil
}

func (s *stream) delete(n uint64) error {
	s.deleting[n] = true
	remove := s.js.DeleteMsg
	if rand.IntN(2) == 0 {
		remove = s.js.SecureDeleteMsg // which writes over the message
	}
	err := remove("orders", n)
	if err == nil {
		fmt.Printf("message %d is deleted\n", n)
		s.gone[n] = true
	}
	return err
}

// purge deletes all messages before one.
func (s *stream) purge(before uint64) error {
	for n := uint64(1); n < before; n++ {
		s.deleting[n] = true
	}
	err := s.js.PurgeStream("orders", &nats.StreamPurgeRequest{Sequence: before})
	if err == nil {
		fmt.Printf("messages before %d are deleted\n", before)
		for n := uint64(1); n < before; n++ {
			s.gone[n] = true
		}
	}
	return err
}

// led returns a check that holds when another one has, with each server as the leader.
func (s *stream) led(holds func(*nats.StreamInfo) error) func() error {
	passed := map[string]bool{}
	return func() error {
		info, err := s.info()
		if err != nil {
			return err
		}
		if info.Cluster == nil { // there is one server
			return holds(info)
		}
		if err := holds(info); err != nil {
			clear(passed)
			return fmt.Errorf("%s leads: %w", info.Cluster.Leader, err)
		}
		if passed[info.Cluster.Leader] = true; len(passed) == len(s.servers) {
			return nil
		}
		for _, r := range info.Cluster.Replicas {
			if !r.Current { // with another leader it would begin to catch up again
				return fmt.Errorf("%s does not have what %s has", r.Name, info.Cluster.Leader)
			}
		}
		if _, err := s.conn.Request(stepDown, nil, time.Second); err != nil {
			return err
		}
		return fmt.Errorf("%d of %d servers have led", len(passed), len(s.servers))
	}
}

func (s *stream) info() (*nats.StreamInfo, error) {
	return s.js.StreamInfo("orders", &nats.StreamInfoRequest{DeletedDetails: true})
}

// same compares the messages of a server with those of the one before.
func (s *stream) same(info *nats.StreamInfo) error {
	before := s.has
	if s.has = fmt.Sprintf("%d to %d without %v", info.State.FirstSeq, info.State.LastSeq, info.State.Deleted); s.has != before && before != "" {
		return fmt.Errorf("it has messages %s, and another server had %s", s.has, before)
	}
	return nil
}

func (s *stream) complete(info *nats.StreamInfo) error {
	for n, text := range s.acked {
		if s.deleting[n] || s.config.MaxMsgs > 0 && n+uint64(s.config.MaxMsgs) <= info.State.LastSeq {
			continue // it may be deleted, or it went for a new one
		}
		m, err := s.js.GetMsg("orders", n)
		if err != nil {
			return fmt.Errorf("message %d, %q: %w", n, text, err)
		}
		if string(m.Data) != text {
			return fmt.Errorf("message %d is %q, and %q was acknowledged", n, m.Data, text)
		}
	}
	return nil
}

// text is that of a message, or "" if it is gone.
func (s *stream) text(n uint64) (string, error) {
	m, err := s.js.GetMsg("orders", n)
	if errors.Is(err, nats.ErrMsgNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return string(m.Data), nil
}

// once checks that no message was stored twice.
func (s *stream) once(info *nats.StreamInfo) error {
	found := map[string]uint64{}
	for n := max(1, info.State.FirstSeq); n <= info.State.LastSeq; n++ { // an empty one begins with 0
		text, err := s.text(n)
		if err != nil {
			return err
		}
		if before, ok := found[text]; ok && text != "" {
			return fmt.Errorf("messages %d and %d are both %q", before, n, text)
		}
		found[text] = n
	}
	return nil
}

func (s *stream) clean(*nats.StreamInfo) error {
	for n := range s.gone {
		text, err := s.text(n)
		if err != nil {
			return err
		}
		if text != "" {
			return fmt.Errorf("message %d, %q, is back", n, text)
		}
	}
	return nil
}
