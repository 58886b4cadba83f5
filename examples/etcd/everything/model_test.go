package everything

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// A kv is a key at one revision. That of a deletion has only key and mod.
type kv struct {
	key, value                  string
	create, mod, version, lease int64
}

func kvOf(x *mvccpb.KeyValue) kv {
	if x == nil {
		return kv{}
	}
	return kv{string(x.Key), string(x.Value), x.CreateRevision, x.ModRevision, x.Version, x.Lease}
}

func kvsOf(xs []*mvccpb.KeyValue) (kvs []kv) {
	for _, x := range xs {
		kvs = append(kvs, kvOf(x))
	}
	return kvs
}

func (x kv) exists() bool { return x.version > 0 }

func (x kv) String() string {
	if !x.exists() {
		return fmt.Sprintf("{%s deleted at %d}", x.key, x.mod)
	}
	return fmt.Sprintf("{%s=%.12q at %d, created at %d, version %d, lease %x}", x.key, x.value, x.mod, x.create, x.version, x.lease)
}

// A span is a key, or a range of keys, as requests write it.
type span struct{ key, end string }

var everything = span{"\x00", "\x00"}

func spanOf(key, end []byte) span { return span{string(key), string(end)} }

func (s span) has(key string) bool {
	if s.end == "" {
		return key == s.key
	}
	return key >= s.key && (s.end == "\x00" || key < s.end)
}

// A state is all keys at one revision.
type state map[string]kv

// in returns the keys of a span, in order.
func (st state) in(s span) (kvs []kv) {
	for _, key := range slices.Sorted(maps.Keys(st)) {
		if s.has(key) {
			kvs = append(kvs, st[key])
		}
	}
	return kvs
}

func (st state) apply(change kv) {
	if st[change.key] = change; !change.exists() {
		delete(st, change.key)
	}
}

// A model is the history of a cluster, as one watch on all keys reports it. Every other response has
// to agree with it. It has gaps where a compaction has overtaken that watch.
type model struct {
	*system
	ctx context.Context // ends with the cluster, after which nothing is checked
	end func()

	states   map[int64]state
	changes  map[int64][]kv
	complete int64 // the watch has reached this revision
	pending  []pending

	newest    int64          // the highest revision in any response
	compacted int64          // the highest compaction that has succeeded
	written   map[int64]bool // the revisions of acknowledged writes
	hashes    map[[2]int64]uint32
	leases    map[int64]*lease
}

// A pending check waits until the model has reached a revision.
type pending struct {
	revision int64
	check    func()
}

func (s *system) newModel() *model {
	m := &model{system: s, states: map[int64]state{}, changes: map[int64][]kv{}, written: map[int64]bool{},
		hashes: map[[2]int64]uint32{}, leases: map[int64]*lease{}}
	m.ctx, m.end = context.WithCancel(context.Background())
	return m
}

func (m *model) fail(check, format string, args ...any) {
	if m.ctx.Err() == nil {
		m.Violated(check, format, args...)
	}
}

// once runs a check as soon as the model has reached a revision.
func (m *model) once(revision int64, check func()) {
	if revision <= m.complete {
		check()
	} else {
		m.pending = append(m.pending, pending{revision, check})
	}
}

func (m *model) reach(revision int64, st state) {
	m.states[revision], m.complete, m.newest = st, revision, max(m.newest, revision)
	waiting := m.pending
	m.pending = nil
	for _, p := range waiting {
		m.once(p.revision, p.check)
	}
}

// record keeps a model up to date. It changes members every second, as one may be cut off.
func (s *system) record(m *model) {
	for lost := true; m.ctx.Err() == nil; {
		err := s.at(s.anyVoter(), func(ctx context.Context, c *clientv3.Client) error {
			if lost {
				if err := m.load(ctx, c); err != nil {
					return err
				}
			}
			ctx, cancel := context.WithTimeout(m.ctx, time.Second)
			defer cancel()
			w := m.newWatch("the model at "+c.Endpoints()[0], everything, m.complete+1)
			err := w.follow(c.Watch(ctx, "", clientv3.WithPrefix(), clientv3.WithRev(m.complete+1)), m.add)
			lost = isCompacted(err)
			return err
		})
		if err != nil {
			time.Sleep(20 * time.Millisecond)
		}
	}
}

// load continues the model from the current keys.
func (m *model) load(ctx context.Context, c *clientv3.Client) error {
	r, err := c.Get(ctx, "", clientv3.WithPrefix())
	if err != nil || r.Header.Revision <= m.complete {
		return err
	}
	st := state{}
	for _, x := range kvsOf(r.Kvs) {
		st.apply(x)
	}
	m.reach(r.Header.Revision, st)
	return nil
}

// add adds the events of one response.
func (m *model) add(events []*mvccpb.Event) {
	for len(events) > 0 {
		revision, st := events[0].Kv.ModRevision, maps.Clone(m.states[m.complete])
		if revision != m.complete+1 {
			m.fail(watchesAreReliable, "a watch on all keys gets revision %d after %d", revision, m.complete)
			return
		}
		for ; len(events) > 0 && events[0].Kv.ModRevision == revision; events = events[1:] {
			change := kvOf(events[0].Kv)
			m.explain(st[change.key], change)
			m.changes[revision] = append(m.changes[revision], change)
			st.apply(change)
		}
		m.reach(revision, st)
	}
}

// explain checks that a change follows from the key before it, and from a request or a lease.
func (m *model) explain(old, change kv) {
	const check = "every change has a cause"
	switch {
	case !change.exists() && !old.exists(), change.exists() && change != old.put(change.key, change.value, change.lease, change.mod):
		m.fail(watchesAreReliable, "a watch on all keys gets %v after %v", change, old)
	case change.exists() && !m.asked.takePut(change.key, change.value):
		m.fail(check, "no request that may have succeeded has written %v", change)
	case change.exists() || m.asked.mayDelete(change.key):
	case old.lease == 0:
		m.fail(check, "no request has deleted %v", old)
	default:
		m.leaseIsGone(old.lease, "its key "+old.key+" is deleted")
	}
}

// put returns what a put makes of a key, which may not exist.
func (x kv) put(key, value string, lease, revision int64) kv {
	if !x.exists() {
		x.create = revision
	}
	return kv{key, value, x.create, revision, x.version + 1, lease}
}
