package shard

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// The defaults and bounds of Config.
const (
	DefaultPeriod   = 5 * time.Second
	DefaultPatience = 2 * time.Minute
	DefaultLimit    = 64 << 20
	MinLimit        = 4 << 20
)

const (
	heartbeat    = 30 * time.Second
	reportEvery  = 5 * time.Minute  // at least; more often at first
	joinPatience = 30 * time.Second // before the search begins without the store
	stopPatience = 20 * time.Second // for the last flush after a signal: Slurm and Kubernetes kill after 30 s
)

// Config describes a shard.
type Config struct {
	Bucket bucket.Bucket
	ID
	Target  Target
	Job     string
	Build   string // names the code under test, alike on all machines
	Unnamed bool   // Job is derived from the code, so that a revert repeats it
	Restart bool   // never continue an earlier start, and treat its failures as those of an earlier job
	Limited bool   // the search ends by itself
	Workers int
	Period  time.Duration // between rounds
	Limit   int64         // bytes in the store
	Corpus  Corpus        // nil if there is none

	Forget   []string      // names of earlier failures that need not run again
	Patience time.Duration // the longest that any call retries a store that is down; 0 for the default
	Writer   string        // tells this process from all others; empty for a random name

	Report  func() (Files, error)                    // returns what readers need besides failures; may be nil
	Restore func(report Files, sameBuild bool) error // gets the last report; may be nil
	Notify  func(Event)                              // one call at a time
	Now     func() time.Time                         // nil for time.Now
}

// An Event is something that a shard has done or noticed.
type Event struct {
	Type    EventType `json:"-"`
	Shard   int       `json:",omitempty"` // that wrote Object
	Object  string    `json:",omitempty"`
	Entries []string  `json:",omitempty"` // names
	Failure string    `json:",omitempty"` // name
	Error   string    `json:",omitempty"`
}

// An EventType is the type of an event.
type EventType string

// The types of events.
const (
	Stored   EventType = "stored"     // Entries or Failure will survive a kill
	Imported EventType = "imported"   // Entries are in the local corpus
	Evicted  EventType = "evicted"    // Object was deleted to keep the limit
	Skipped  EventType = "skipped"    // Error says what was not read or stored
	Down     EventType = "store-down" // a round has failed
	Up       EventType = "store-up"   // and a later one has not
	Double   EventType = "doubled"    // Object is the state of another process that is this shard
)

// A Shard is the link of one search to the store. Progress, Found, Claim, Failures, Rejoin,
// Earlier and Settle may be called concurrently with anything.
type Shard struct {
	Config
	before Counts // of earlier starts in the job
	began  bool   // Join has returned
	joined bool   // the shard knows its earlier state
	down   bool

	state     State
	published []Finding // those of the last state that was stored
	changed   bool      // the state should not wait for the heartbeat
	announce  []Event   // when the state is stored
	obsolete  []string  // keys to delete then
	reportDue time.Time
	reportGap time.Duration
	packs
	gossip
	doubles

	stop    func()     // ends the rounds, and waits for them
	inRound sync.Mutex // guards the fields above

	mu       sync.Mutex
	counts   Counts
	unsent   []queuedFinding
	claims   map[string]string  // keys, by the name of the failure
	failures map[string]bool    // names that count in this job
	earlier  []*Earlier         // that this shard answers for
	reruns   map[string]Outcome // for the state; nil until the shard has joined
}

// Join joins the campaign in the store, and restores the shard's corpus. If the store
// is down or full, that is left to later rounds. It returns an error if the store
// refuses access or belongs to another target.
func Join(ctx context.Context, c Config) (*Shard, error) {
	if c.Now == nil {
		c.Now = time.Now
	}
	c.Patience, c.Writer = cmp.Or(c.Patience, DefaultPatience), cmp.Or(c.Writer, rand.Text())
	s := &Shard{
		Config: c, stored: make(map[string]bool), gossip: newGossip(c.ID), noticed: make(map[string]bool),
		reportGap: c.Period, stop: func() {},
		claims: make(map[string]string), failures: make(map[string]bool),
	}
	patient, cancel := context.WithTimeout(ctx, joinPatience)
	defer cancel()
	err := s.persist(patient, s.Round)
	s.began = true
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if permanent(err) {
		return nil, fmt.Errorf("%v: %w", s.Bucket, err)
	}
	return s, nil
}

// permanent reports whether a round would fail in the same way again.
func permanent(err error) bool { return errors.Is(err, bucket.ErrRefused) || isBad(err) }

// persist calls f until it succeeds, waiting cannot help, or ctx or the patience ends.
func (s *Shard) persist(ctx context.Context, f func(context.Context) error) error {
	for begin := time.Now(); ; {
		err := f(ctx)
		left := s.Patience - time.Since(begin)
		if err == nil || permanent(err) || errors.Is(err, bucket.ErrFull) || left <= 0 {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(min(s.Period, time.Second, left)):
		}
	}
}

// Before returns the work of the shard's earlier starts in this job. Call it before Start.
func (s *Shard) Before() Counts { return s.before }

// OwnSeed returns the seed of this start of the shard. Call it before Start.
func (s *Shard) OwnSeed(seed uint64) uint64 {
	if !s.joined { // it may have started before, and must not repeat itself
		const apart = 1 << 20
		return s.Seed(seed, apart+int(s.Now().Unix()%apart))
	}
	return s.Seed(seed, s.state.Lives-1)
}

// Progress sets the work of this start.
func (s *Shard) Progress(c Counts) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.counts = c
}

func (s *Shard) current() Counts {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.counts
}

// Start runs a round in each period, until Close.
func (s *Shard) Start() {
	ctx, cancel := context.WithCancel(context.Background())
	var rounds sync.WaitGroup
	s.stop = func() { cancel(); rounds.Wait() }
	rounds.Go(func() {
		defer fatal.OnPanic()
		tick := time.Tick(s.Period)
		for {
			select {
			case <-ctx.Done():
				return
			case <-tick:
				_ = s.Round(ctx) // it has notified, and Close returns what remains
			}
		}
	})
}

// Round synchronizes once.
func (s *Shard) Round(ctx context.Context) error {
	return s.steps(ctx, s.restore, s.publishFindings, s.pushSome, s.listen, s.storeReport, s.publish, s.watch, s.fetch, s.trim)
}

// Rejoin tries once more to join a store that has been down since the start.
func (s *Shard) Rejoin(ctx context.Context) {
	s.mu.Lock()
	joined := s.reruns != nil
	s.mu.Unlock()
	if !joined {
		ctx, cancel := context.WithTimeout(ctx, joinPatience)
		defer cancel()
		_ = s.steps(ctx) // it has notified, and Close returns what remains
	}
}

// steps runs the steps of a round, and returns the first error. One step does not hold
// up the next: a pack that times out must not silence the heartbeat.
func (s *Shard) steps(ctx context.Context, steps ...func(context.Context) error) error {
	s.inRound.Lock()
	defer s.inRound.Unlock()
	err := s.join(ctx)
	for _, step := range steps {
		if !s.joined {
			break
		}
		err = cmp.Or(err, step(ctx))
	}
	switch {
	case errors.Is(ctx.Err(), context.Canceled), !s.began && permanent(err):
	case err != nil && !s.down:
		s.down = true
		s.Notify(Event{Type: Down, Error: err.Error()})
	case err == nil && s.down:
		s.down = false
		s.Notify(Event{Type: Up})
	}
	return err
}

// Close stores all that is left, and how the search has ended: with an error, by the
// end of ctx, or by itself. After the end of ctx it waits less long for the store.
//
// It returns an error if something is not stored, if another process has been the same shard,
// or if the search has found nothing but an earlier failure is not settled.
func (s *Shard) Close(ctx context.Context, searchErr error) error {
	s.stop()
	stopped := ctx.Err() != nil
	patient, cancel := context.WithTimeout(context.WithoutCancel(ctx), max(s.Patience, DefaultPatience))
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(stopPatience, cancel) })()
	flush := func(ctx context.Context) error {
		s.reportDue, s.watchDue = time.Time{}, time.Time{}
		err := cmp.Or(s.publishFindings(ctx), s.pushAll(ctx), s.storeReport(ctx))
		if err == nil { // a shard has not ended while anything is missing
			s.end(stopped, cmp.Or(searchErr, s.unsettled()))
		}
		return cmp.Or(err, s.publish(ctx))
	}
	err := s.persist(patient, func(ctx context.Context) error { return s.steps(ctx, flush, s.watch, s.evict) })
	if !s.joined || s.state.Phase == Running || s.changed { // and not if only a deletion has failed
		return fmt.Errorf("%v: not everything is stored: %w (run the same command again)", s.Bucket, err)
	}
	if searchErr != nil {
		return s.doubled
	}
	return errors.Join(s.doubled, s.unsettled())
}

// end sets the last phase.
func (s *Shard) end(stopped bool, err error) {
	s.state.Phase, s.state.Error, s.changed = Ended, "", true
	if stopped {
		s.state.Phase = Stopped
	} else if err != nil {
		s.state.Phase, s.state.Error = Failed, cut(err.Error())
	}
}

// cut shortens a text for a state, which other shards read often.
func cut(text string) string { return quote.Cut(text, 300) }

// put stores v under a new key.
func (s *Shard) put(ctx context.Context, k kind, order int64, v any) (Ref, error) {
	data, err := encode(k, v)
	if err != nil {
		return Ref{}, err
	}
	return s.putEncoded(ctx, k, order, data)
}

func (s *Shard) putEncoded(ctx context.Context, k kind, order int64, data []byte) (Ref, error) {
	r := Ref{keyOf(s.Index, k, order, data), int64(len(data))}
	s.obsolete = slices.DeleteFunc(s.obsolete, func(key string) bool { return key == r.Key })
	err := s.Bucket.Put(ctx, r.Key, data)
	if err != nil && len(s.obsolete) < maxObsolete {
		s.obsolete = append(s.obsolete, r.Key) // it may have arrived
	}
	return r, err
}

// maxObsolete bounds what a long outage leaves to delete. The next start finds the rest.
const maxObsolete = 64

// publish stores the state if it is due, and deletes what only earlier states named.
func (s *Shard) publish(ctx context.Context) error {
	now := s.Now()
	if !s.changed && now.Sub(s.state.Updated) < s.state.Heartbeat {
		return nil
	}
	s.changed = true
	s.state.Updated, s.state.Counts = now.UTC(), s.before.Plus(s.current())
	s.state.order++
	r, err := s.put(ctx, stateKind, s.state.order, &s.state)
	if err != nil {
		return err
	}
	s.discard(s.state.key)
	s.state.key, s.published, s.changed = r.Key, slices.Clone(s.state.Findings), false
	for _, e := range s.announce {
		s.Notify(e)
	}
	s.announce = nil
	s.obsolete = slices.DeleteFunc(s.obsolete, s.state.names) // a failed write may have repeated a good one
	for ; len(s.obsolete) > 0; s.obsolete = s.obsolete[1:] {
		if err := s.Bucket.Delete(ctx, s.obsolete[0]); err != nil {
			return err
		}
	}
	return nil
}

// discard deletes an object once a state that does not name it is stored.
func (s *Shard) discard(key string) {
	if key != "" {
		s.obsolete = append(s.obsolete, key)
	}
}

// storeReport stores the report if it is due, at growing intervals.
func (s *Shard) storeReport(ctx context.Context) error {
	now := s.Now()
	if s.Report == nil || now.Before(s.reportDue) {
		return nil
	}
	files, err := s.Report()
	if err == nil {
		err = s.storeFindings(ctx) // the report may call the runs that found them done
	}
	if err != nil {
		return err
	}
	data, err := encode(filesKind, filesObject{s.state.header, files})
	if err == nil && int64(len(data)) > s.Limit/4 {
		err = fmt.Errorf("%d bytes are more than a quarter of the limit", len(data))
	}
	switch old := s.state.Report.Key; {
	case err != nil:
		s.Notify(Event{Type: Skipped, Error: "the report is not stored: " + err.Error()})
	case old == "" || keyOf(s.Index, filesKind, orderOf(old), data) != old:
		r, err := s.putEncoded(ctx, filesKind, now.UnixMilli(), data)
		if err != nil {
			return err
		}
		s.discard(old)
		s.state.Report, s.changed = r, true
	}
	s.reportDue, s.reportGap = now.Add(s.reportGap), min(2*s.reportGap, reportEvery)
	return nil
}

// skip reports a bad object and returns nil for it, as for one that is gone.
func (s *Shard) skip(err error) error {
	if bad, ok := errors.AsType[*BadObject](err); ok {
		s.Notify(Event{Type: Skipped, Object: bad.Key, Error: bad.Error()})
		return nil
	}
	if gone(err) {
		return nil
	}
	return err
}
