package everything

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// This file has the clients that work all the time. Their errors do not matter, and the taps check
// their responses.

func (s *system) addClients(n int) {
	for range n {
		s.Client(func() { s.at(s.anyVoter(), s.operate) })
	}
	if n > 0 {
		s.Client(func() {
			s.at(s.anyVoter(), s.replaceWatch)
			time.Sleep(100 * time.Millisecond)
		})
	}
}

func anyKey() string { return fmt.Sprint("k", rand.IntN(4)) }

// nearby returns a revision shortly before the latest, or up to some after it.
func (s *system) nearby(after int64) int64 { return max(1, s.model.newest-5+rand.Int64N(6+after)) }

func (s *system) operate(ctx context.Context, c *clientv3.Client) (err error) {
	switch n := rand.IntN(20); {
	case n < 13:
		_, err = c.Do(ctx, s.anyOp())
	case n < 17:
		_, err = c.Do(ctx, s.anyTxn(true))
	case n < 19:
		err = s.useLease(ctx, c)
	default:
		_, err = c.Compact(ctx, min(s.nearby(0), s.model.complete))
	}
	return err
}

func (s *system) anyOp() clientv3.Op {
	s.values++
	switch n := rand.IntN(16); {
	case n < 7:
		return clientv3.OpPut(anyKey(), fmt.Sprint(s.values), clientv3.WithPrevKV())
	case n < 9:
		return clientv3.OpDelete(anyKey(), clientv3.WithPrevKV())
	case n < 10:
		return clientv3.OpDelete("k", clientv3.WithPrefix())
	case n < 12:
		return clientv3.OpGet(anyKey())
	case n < 13:
		return clientv3.OpGet(anyKey(), clientv3.WithSerializable())
	case n < 14:
		return clientv3.OpGet(anyKey(), clientv3.WithRev(s.nearby(1)))
	}
	return clientv3.OpGet("k", clientv3.WithPrefix(), clientv3.WithLimit(rand.Int64N(3)))
}

func (s *system) anyTxn(nests bool) clientv3.Op {
	ops := func() (ops []clientv3.Op) {
		for range rand.IntN(4) {
			if nests && rand.IntN(8) == 0 {
				ops = append(ops, s.anyTxn(false))
			} else {
				ops = append(ops, s.anyOp())
			}
		}
		return ops
	}
	guard := clientv3.Compare(clientv3.ModRevision(anyKey()), "<", s.nearby(0))
	return clientv3.OpTxn([]clientv3.Cmp{guard}, ops(), ops())
}

// useLease attaches a key to a lease, which it renews, revokes or abandons.
func (s *system) useLease(ctx context.Context, c *clientv3.Client) error {
	lease, err := c.Grant(ctx, 1)
	if err != nil {
		return err
	}
	s.values++
	if _, err := c.Put(ctx, fmt.Sprint("lease", s.values), "v", clientv3.WithLease(lease.ID)); err != nil {
		return err
	}
	for range rand.IntN(3) {
		time.AfterFunc(rand.N(1500*time.Millisecond), func() {
			s.at(s.anyVoter(), func(ctx context.Context, c *clientv3.Client) (err error) {
				switch rand.IntN(3) {
				case 0:
					_, err = c.KeepAliveOnce(ctx, lease.ID)
				case 1:
					_, err = c.TimeToLive(ctx, lease.ID)
				default:
					_, err = c.Revoke(ctx, lease.ID)
				}
				return err
			})
		})
	}
	return nil
}

// A clientWatch is a watch as clientv3 delivers it, which resumes it on new streams.
type clientWatch struct {
	*watch
	client *clientv3.Client
	cancel func()
	closed bool
}

const mostWatches = 4

// replaceWatch opens a watch on one key or all, from now, the past or the future.
func (s *system) replaceWatch(ctx context.Context, c *clientv3.Client) error {
	if len(s.watches) == mostWatches {
		i := rand.IntN(mostWatches)
		s.watches[i].cancel()
		s.watches = append(s.watches[:i], s.watches[i+1:]...)
	}
	keys, from := span{anyKey(), ""}, s.nearby(10)
	if rand.IntN(2) == 0 {
		keys = everything
	}
	if rand.IntN(4) == 0 {
		from = 0
	}
	lasting, cancel := context.WithCancel(s.model.ctx)
	w := &clientWatch{watch: s.model.newWatch("a client of "+c.Endpoints()[0], keys, from), client: c, cancel: cancel}
	w.prevKV, s.watches = true, append(s.watches, w)
	go func() {
		w.follow(c.Watch(lasting, keys.key, clientv3.WithRange(keys.end), clientv3.WithRev(from),
			clientv3.WithPrevKV(), clientv3.WithProgressNotify(), clientv3.WithCreatedNotify()), nil)
		w.closed = true
	}()
	return c.RequestProgress(ctx)
}

// follow checks the responses of a watch of clientv3, and passes on their events. It returns the
// error of the last.
func (w *watch) follow(responses clientv3.WatchChan, each func([]*mvccpb.Event)) error {
	for r := range responses {
		var events []*mvccpb.Event
		for _, e := range r.Events {
			events = append(events, (*mvccpb.Event)(e))
		}
		switch {
		case r.Err() != nil:
			return r.Err()
		case r.Created:
			w.created(r.Header.Revision)
		case r.IsProgressNotify():
			w.progress(r.Header.Revision)
		default:
			w.got(events)
		}
		if each != nil {
			each(events)
		}
	}
	return nil
}
