package nats

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// addChecks adds what has to hold in the end, whatever the calls were.
func (d *deployment) addChecks(l *ledger) {
	d.finally("every server is healthy", d.healthy)
	d.finally("assets are as the answers said", d.asAnswered)
	d.finally("servers have the assets that are listed", d.placed)
	l.addChecks()
	d.finally("the replicas of a stream agree", func() error { return d.agree(streamStates) })
	d.finally("the replicas of a consumer agree", func() error { return d.agree(consumerStates) })
	d.finally("a stream's state describes its messages", d.described)
	d.finally("a server accounts for its streams", d.accounted)
}

// wrecked reports whether the operator has gone too far: several removals may take a quorum away.
func (d *deployment) wrecked() bool { return d.removals > 1 || d.suspended }

// finally adds a check that holds unless the cluster is wrecked.
func (d *deployment) finally(name string, holds func() error) {
	d.Finally(name, func() error {
		if d.wrecked() {
			fmt.Printf("%s: not decided: the operator may have broken the cluster\n", name)
			return nil
		}
		return holds()
	})
}

func (d *deployment) members() []string {
	return slices.DeleteFunc(slices.Clone(d.servers), func(name string) bool { return d.removed[name] })
}

func (d *deployment) healthy() error {
	for _, name := range d.members() {
		if _, err := fetchFrom(name, ":8222/healthz", patience); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

// A streamDetail is a stream with its consumers, as the API lists it or as one server has it.
type streamDetail struct {
	jetstream.StreamInfo
	Consumers []jetstream.ConsumerInfo `json:"consumer_detail"`
}

// list returns all streams, as their leaders see them.
func (d *deployment) list() ([]streamDetail, error) {
	var all struct {
		Streams []streamDetail
		Missing []string
	}
	if err := request(d.js.Conn(), "STREAM.LIST", nil, &all); err != nil {
		return nil, err
	}
	for i := range all.Streams {
		var of struct {
			Consumers []jetstream.ConsumerInfo
			Missing   []string
		}
		s := &all.Streams[i]
		if err := request(d.js.Conn(), "CONSUMER.LIST."+s.Config.Name, nil, &of); err != nil {
			return nil, fmt.Errorf("the consumers of %s: %w", s.Config.Name, err)
		}
		s.Consumers, all.Missing = of.Consumers, append(all.Missing, of.Missing...)
	}
	if len(all.Missing) > 0 {
		return nil, fmt.Errorf("no server answers for %v", all.Missing)
	}
	return all.Streams, nil
}

func configsOf(streams []streamDetail) map[asset]string {
	configs := map[asset]string{}
	for _, s := range streams {
		configs[asset{stream: s.Config.Name}] = summarizeStream(s.Config)
		for _, c := range s.Consumers {
			configs[asset{s.Config.Name, c.Name}] = summarizeConsumer(c.Config)
		}
	}
	return configs
}

func (d *deployment) asAnswered() error {
	streams, err := d.list()
	if err != nil {
		return err
	}
	return d.catalog.check(configsOf(streams), d.restarts() > 0)
}

// A serverDetail is what one server has.
type serverDetail struct {
	Memory, Storage uint64
	ReservedMemory  uint64 `json:"reserved_memory"`
	ReservedStorage uint64 `json:"reserved_storage"`
	Accounts        []struct {
		Streams []streamDetail `json:"stream_detail"`
	} `json:"account_details"`
	streams []streamDetail
}

const jszPage = "jsz?accounts=true&streams=true&consumers=true&config=true&raft=true"

// eachMember calls f with what each server has, until it returns an error.
func (d *deployment) eachMember(f func(name string, has serverDetail) error) error {
	for _, name := range d.members() {
		var has serverDetail
		body, err := fetchFrom(name, ":8222/"+jszPage, patience)
		if err == nil {
			err = json.Unmarshal(body, &has)
		}
		for _, a := range has.Accounts {
			has.streams = append(has.streams, a.Streams...)
		}
		if err == nil {
			err = f(name, has)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

func (d *deployment) peersOf(group *jetstream.ClusterInfo) []string {
	if len(d.servers) == 1 || group == nil {
		return d.servers
	}
	peers := []string{group.Leader}
	for _, r := range group.Replicas {
		peers = append(peers, r.Name)
	}
	return peers
}

func sortedAssets(m map[asset]string) []asset {
	return slices.SortedFunc(maps.Keys(m), func(a, b asset) int { return strings.Compare(b.String(), a.String()) })
}

// placed checks that each asset is on its peers and nowhere else, with one configuration.
func (d *deployment) placed() error {
	streams, err := d.list()
	if err != nil {
		return err
	}
	listed, peers := configsOf(streams), map[asset][]string{}
	for _, s := range streams {
		a := asset{stream: s.Config.Name}
		if peers[a] = d.peersOf(s.Cluster); len(peers[a]) != s.Config.Replicas && d.removals == 0 {
			return fmt.Errorf("%v has the peers %v, and %d replicas", a, peers[a], s.Config.Replicas)
		}
		for _, c := range s.Consumers {
			peers[asset{a.stream, c.Name}] = d.peersOf(c.Cluster)
		}
	}
	return d.eachMember(func(name string, has serverDetail) error {
		local := configsOf(has.streams)
		for _, a := range sortedAssets(local) {
			if !slices.Contains(peers[a], name) {
				return fmt.Errorf("it has %v, whose peers are %v", a, peers[a])
			}
		}
		for _, a := range sortedAssets(listed) {
			if slices.Contains(peers[a], name) && local[a] != listed[a] {
				return fmt.Errorf("its %v is %q, and the leader's %q", a, local[a], listed[a])
			}
		}
		return nil
	})
}

// A replicaState is the state of an asset on one server.
type replicaState struct {
	asset
	text     string
	volatile bool
}

func streamStates(s streamDetail) []replicaState {
	text := fmt.Sprintf("no messages up to %d", s.State.LastSeq)
	if s.State.Msgs > 0 {
		text = fmt.Sprintf("%d messages of %d subjects from %d to %d in %d bytes",
			s.State.Msgs, s.State.NumSubjects, s.State.FirstSeq, s.State.LastSeq, s.State.Bytes)
	}
	return []replicaState{{asset{stream: s.Config.Name}, text, s.Config.Storage == jetstream.MemoryStorage}}
}

func consumerStates(s streamDetail) (states []replicaState) {
	for _, c := range s.Consumers {
		text := fmt.Sprintf("%d deliveries and %d pending acknowledgements", c.Delivered.Consumer, c.NumAckPending)
		states = append(states, replicaState{asset{s.Config.Name, c.Name}, text, c.Config.MemoryStorage || s.Config.Storage == jetstream.MemoryStorage})
	}
	return states
}

// agree compares the replicas of each asset. Those in memory tolerate one restart.
func (d *deployment) agree(statesOf func(streamDetail) []replicaState) error {
	first := map[asset]string{}
	return d.eachMember(func(_ string, has serverDetail) error {
		for _, s := range has.streams {
			for _, r := range statesOf(s) {
				if other, ok := first[r.asset]; ok && other != r.text && !(r.volatile && d.restarts() > 1) {
					return fmt.Errorf("%v has %s, and elsewhere %s", r.asset, r.text, other)
				}
				first[r.asset] = r.text
			}
		}
		return nil
	})
}

// accounted checks that a server's usage and reservations are the sums over its streams.
func (d *deployment) accounted() error {
	return d.eachMember(func(_ string, has serverDetail) error {
		var used, reserved uint64
		for _, s := range has.streams {
			used, reserved = used+s.State.Bytes, reserved+uint64(max(s.Config.MaxBytes, 0))
		}
		if n := has.Memory + has.Storage; n != used {
			return fmt.Errorf("it uses %d bytes, and its streams %d", n, used)
		}
		if n := has.ReservedMemory + has.ReservedStorage; n != reserved {
			return fmt.Errorf("it has reserved %d bytes, and its streams %d", n, reserved)
		}
		return nil
	})
}

// A storedMessage is a message as the API returns it.
type storedMessage struct {
	Subject  string
	Sequence uint64 `json:"seq"`
	Header   []byte `json:"hdrs"`
	Data     []byte
	Time     time.Time
}

// message returns the one that a request selects, or nil.
func (d *deployment) message(stream string, which object) (*storedMessage, error) {
	var answer struct{ Message *storedMessage }
	err := request(d.js.Conn(), "STREAM.MSG.GET."+stream, which, &answer)
	if e := (*jetstream.APIError)(nil); errors.As(err, &e) && e.ErrorCode == jetstream.JSErrCodeMessageNotFound {
		return nil, nil
	}
	return answer.Message, err
}

func (d *deployment) messagesOf(stream string) (all []*storedMessage, err error) {
	for next := uint64(1); ; {
		m, err := d.message(stream, object{"seq": next, "next_by_subj": ">"})
		if m == nil {
			return all, err
		}
		if m.Sequence < next {
			return nil, fmt.Errorf("the first message from %d on is %d", next, m.Sequence)
		}
		all, next = append(all, m), m.Sequence+1
	}
}

// described compares the messages of each stream with its state, its limits, its indexes and its consumers.
func (d *deployment) described() error {
	streams, err := d.list()
	for _, s := range streams {
		messages, err := d.messagesOf(s.Config.Name)
		if err == nil {
			err = errors.Join(s.counts(messages), s.limits(messages), s.pending(messages), d.indexed(s.Config.Name, messages))
		}
		if err != nil {
			return fmt.Errorf("%s: %w", s.Config.Name, err)
		}
	}
	return err
}

func (s streamDetail) counts(messages []*storedMessage) error {
	n := uint64(len(messages))
	if n != s.State.Msgs || n > 0 && (messages[0].Sequence != s.State.FirstSeq || messages[n-1].Sequence > s.State.LastSeq) {
		return fmt.Errorf("%d messages can be read, and the state has %d from %d to %d", n, s.State.Msgs, s.State.FirstSeq, s.State.LastSeq)
	}
	return nil
}

func (s streamDetail) limits(messages []*storedMessage) error {
	c, bySubject := s.Config, map[string]uint64{}
	exceeds := func(n uint64, limit int64) bool { return limit > 0 && n > uint64(limit) }
	// With DiscardNew a stream keeps its messages when an update lowers these limits.
	if c.Discard != jetstream.DiscardNew && (exceeds(s.State.Msgs, c.MaxMsgs) || exceeds(s.State.Bytes, c.MaxBytes)) {
		return fmt.Errorf("%d messages in %d bytes exceed its limits", s.State.Msgs, s.State.Bytes)
	}
	for _, m := range messages {
		if bySubject[m.Subject]++; exceeds(bySubject[m.Subject], c.MaxMsgsPerSubject) {
			return fmt.Errorf("%s has more than %d messages", m.Subject, c.MaxMsgsPerSubject)
		}
		if life := s.lifeOf(m); life > 0 && time.Since(m.Time) > life+10*time.Second {
			return fmt.Errorf("message %d has not expired after %v", m.Sequence, life)
		}
	}
	return nil
}

// lifeOf returns how long a message stays at most, or 0 if that is not known.
func (s streamDetail) lifeOf(m *storedMessage) time.Duration {
	header, err := nats.DecodeHeadersMsg(m.Header)
	if err != nil || header.Get(jetstream.MsgTTLHeader) == "" {
		return s.Config.MaxAge
	}
	ttl, err := time.ParseDuration(header.Get(jetstream.MsgTTLHeader))
	if err != nil || !s.Config.AllowMsgTTL || s.Config.Mirror != nil || len(s.Config.Sources) > 0 {
		return 0
	}
	return ttl
}

// pending checks how many messages each consumer says that it has yet to deliver.
func (s streamDetail) pending(messages []*storedMessage) error {
	for _, c := range s.Consumers {
		filters := append([]string{c.Config.FilterSubject}, c.Config.FilterSubjects...)
		var n uint64
		for _, m := range messages {
			matches := func(filter string) bool { return filter != "" && server.SubjectsCollide(filter, m.Subject) }
			if m.Sequence > c.Delivered.Stream && (strings.Join(filters, "") == "" || slices.ContainsFunc(filters, matches)) {
				n++
			}
		}
		// Other policies begin at a message that the consumer does not report.
		if n != c.NumPending && c.Config.DeliverPolicy == jetstream.DeliverAllPolicy {
			return fmt.Errorf("consumer %s has %d messages pending, and %d follow its last", c.Name, c.NumPending, n)
		}
	}
	return nil
}

// indexed checks the count and the last message of each subject.
func (d *deployment) indexed(stream string, messages []*storedMessage) error {
	counts, last := map[string]uint64{}, map[string]uint64{}
	for _, m := range messages {
		counts[m.Subject]++
		last[m.Subject] = m.Sequence
	}
	var info jetstream.StreamInfo
	if err := request(d.js.Conn(), "STREAM.INFO."+stream, object{"subjects_filter": ">"}, &info); err != nil {
		return err
	}
	if !maps.Equal(counts, info.State.Subjects) {
		return fmt.Errorf("its subjects have %v messages, and the state says %v", counts, info.State.Subjects)
	}
	for _, subject := range slices.Sorted(maps.Keys(last)) {
		m, err := d.message(stream, object{"last_by_subj": subject})
		if err != nil {
			return err
		}
		if m == nil || m.Sequence != last[subject] {
			return fmt.Errorf("message %d is not returned as the last of %s", last[subject], subject)
		}
	}
	return nil
}

// addRestart shuts all servers down after the checks, and compares the streams on disk before and after.
func (d *deployment) addRestart() {
	var before []streamDetail
	d.finally("the servers shut down", func() (err error) {
		if before, err = d.list(); err != nil {
			return err
		}
		for _, name := range d.members() {
			err = errors.Join(err, control(name, "shutdown"))
			d.Kill(name)
		}
		for _, name := range d.members() {
			d.Start(name)
		}
		return err
	})
	d.finally("streams outlast a restart", func() error {
		for _, old := range before {
			c := old.Config
			if c.Storage == jetstream.MemoryStorage {
				continue
			}
			s, err := d.js.Stream(context.Background(), c.Name)
			if err != nil {
				return fmt.Errorf("%s: %w", c.Name, err)
			}
			now := streamDetail{StreamInfo: *s.CachedInfo()}
			still := c.Retention == jetstream.LimitsPolicy && c.MaxAge == 0 && !c.AllowMsgTTL && !c.AllowMsgSchedules && c.Mirror == nil && len(c.Sources) == 0
			if was, is := streamStates(old)[0].text, streamStates(now)[0].text; now.State.LastSeq < old.State.LastSeq || still && was != is {
				return fmt.Errorf("%s had %s, and has %s", c.Name, was, is)
			}
		}
		return nil
	})
}
