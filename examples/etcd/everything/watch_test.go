package everything

import (
	"fmt"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// The guarantees of watches. An event that is missing, extra or split from its revision is not reliable.
const (
	watchesAreOrdered      = "watch events are ordered and unique"
	watchesAreReliable     = "watch events are reliable"
	watchesAreBookmarkable = "a progress notification follows its events"
)

// A watch checks what one watcher gets.
type watch struct {
	*model
	who     string
	keys    span
	from    int64 // or 0 for now
	filters []pb.WatchCreateRequest_FilterType
	prevKV  bool

	next  int64 // it has all events before this revision; 0 until it is created, if it is from now
	least int64 // no event may come before this revision
}

func (m *model) newWatch(who string, keys span, from int64) *watch {
	if keys.key == "" {
		keys.key = "\x00"
	}
	return &watch{model: m, who: who, keys: keys, from: from, next: from, least: from}
}

func (w *watch) String() string {
	return fmt.Sprintf("the watch of %s on %q from revision %d", w.who, w.keys, w.from)
}

func (w *watch) created(revision int64) {
	if w.next == 0 {
		w.next = revision + 1
	}
}

// expected returns the events in some revisions, as far as the model knows them.
func (w *watch) expected(from, to int64) (events []kv) {
	for revision := from; revision <= to; revision++ {
		for _, change := range w.changes[revision] {
			filter := pb.WatchCreateRequest_NODELETE
			if change.exists() {
				filter = pb.WatchCreateRequest_NOPUT
			}
			if w.keys.has(change.key) && !slices.Contains(w.filters, filter) {
				events = append(events, change)
			}
		}
	}
	return events
}

// got checks the events of one response.
func (w *watch) got(events []*mvccpb.Event) {
	if len(events) == 0 {
		return
	}
	first, last := events[0].Kv.ModRevision, events[len(events)-1].Kv.ModRevision
	if first < w.least {
		w.fail(watchesAreOrdered, "%v gets revision %d, where it expects %d or later", w, first, w.least)
	}
	from := min(w.next, first)
	w.next, w.least, w.newest = max(w.next, last+1), last+1, max(w.newest, last)
	w.once(last, func() {
		var got []kv
		for _, e := range events {
			if w.changes[e.Kv.ModRevision] != nil {
				got = append(got, kvOf(e.Kv))
				w.checkPrevious(e)
			}
		}
		if want := w.expected(from, last); !slices.Equal(got, want) {
			w.fail(watchesAreReliable, "%v gets %v in place of %v", w, got, want)
		}
	})
}

func (w *watch) checkPrevious(e *mvccpb.Event) {
	before := e.Kv.ModRevision - 1
	if e.PrevKv == nil && (!w.prevKV || w.asked.mayBeCompacted(before) || e.Kv.CreateRevision == e.Kv.ModRevision) {
		return
	}
	if got, want := kvOf(e.PrevKv), w.states[before][string(e.Kv.Key)]; got != want {
		w.fail("a watch event has the previous value", "%v gets %v with %v in place of %v", w, kvOf(e.Kv), got, want)
	}
}

// progress checks the claim that the watch has all events up to a revision.
func (w *watch) progress(revision int64) {
	from := w.next
	w.next, w.least = max(w.next, revision+1), max(w.least, revision+1)
	w.once(revision, func() {
		if missing := w.expected(from, revision); len(missing) > 0 {
			w.fail(watchesAreBookmarkable, "%v hears of revision %d before it has got %v", w, revision, missing[0])
		}
	})
}

// A watchStream checks the watches of one gRPC stream.
type watchStream struct {
	tap       tap
	model     *model
	creating  []*pb.WatchCreateRequest // each gets one response, in order
	watches   map[int64]*watch         // by ID; nil if nothing is promised
	canceling map[int64]bool
	fragments map[int64][]*mvccpb.Event
}

func newWatchStream(t tap, m *model) *watchStream {
	return &watchStream{tap: t, model: m, watches: map[int64]*watch{}, canceling: map[int64]bool{}, fragments: map[int64][]*mvccpb.Event{}}
}

func (s *watchStream) send(r *pb.WatchRequest) {
	if create := r.GetCreateRequest(); create != nil {
		s.creating = append(s.creating, create)
	}
	if cancel := r.GetCancelRequest(); cancel != nil {
		s.canceling[cancel.WatchId] = true
		if w := s.watches[cancel.WatchId]; w != nil {
			w.prevKV = false // the member forgets that before it has sent the last events
		}
	}
}

func (s *watchStream) receive(r *pb.WatchResponse) {
	const check = "a watch gets responses between its creation and its cancellation"
	for _, e := range r.Events {
		s.tap.touched("a watch", e.Kv.Key)
	}
	switch w, open := s.watches[r.WatchId]; {
	case r.Created && len(s.creating) == 0, len(r.Events) > 0 && !open:
		s.model.fail(check, "%s sends %v", s.tap.machine, r)
	case r.Created:
		s.create(r)
	case r.Canceled:
		if w != nil && r.CompactRevision != 0 && (r.CompactRevision <= w.next && w.from > 0 || !w.asked.mayBeCompacted(r.CompactRevision-1)) {
			w.fail(historyIsKept, "%v is at revision %d, and is canceled for a compaction at %d", w, w.next, r.CompactRevision)
		}
		delete(s.watches, r.WatchId)
		delete(s.fragments, r.WatchId)
	case len(r.Events) == 0:
		for id, w := range s.watches {
			if w != nil && !s.canceling[id] && (id == r.WatchId || r.WatchId == clientv3.InvalidWatchID) {
				w.progress(r.Header.Revision)
			}
		}
	case w != nil:
		if s.fragments[r.WatchId] = append(s.fragments[r.WatchId], r.Events...); !r.Fragment {
			w.got(s.fragments[r.WatchId])
			delete(s.fragments, r.WatchId)
		}
	}
}

func (s *watchStream) create(r *pb.WatchResponse) {
	request := s.creating[0]
	s.creating = s.creating[1:]
	switch {
	case r.Canceled:
	case request.StartRevision < 0: // the reference does not say what that means
		s.watches[r.WatchId] = nil
	default:
		w := s.model.newWatch("a stream to "+s.tap.machine, spanOf(request.Key, request.RangeEnd), request.StartRevision)
		w.filters, w.prevKV = request.Filters, request.PrevKv && !s.canceling[r.WatchId]
		w.created(r.Header.Revision)
		s.watches[r.WatchId] = w
	}
}
