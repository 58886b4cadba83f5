package shard

import (
	"cmp"
	"context"
	"math/bits"
	"math/rand/v2"
	"path"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

const (
	maxNews   = 48 // packs in a state
	fetchEach = 4  // packs of news in a round
	listEvery = 12 // rounds between listings, but for the first ones

	newsShare    = 1.0 / 4 // of a worker's runs
	backlogShare = 1.0 / 16
	leastRuns    = 4  // that a round counts as
	maxCredit    = 64 // entries that can be saved up
)

// gossip is what a shard knows of the others.
type gossip struct {
	rand     *rand.Rand
	rounds   int
	members  []int           // shards that have objects
	nextList int             // round in which they are listed again
	read     map[int]string  // the key of each one's last state that was read
	idle     map[int]bool    // those that were not running then
	listed   map[int]bool    // those whose packs have been listed
	fetched  map[string]bool // keys of packs
	backlog  []string        // keys of older packs to fetch

	runs                      uint64 // at the last round
	newsCredit, backlogCredit credit
}

func newGossip(id ID) gossip {
	return gossip{
		rand: rand.New(rand.NewPCG(uint64(id.Index), uint64(id.Count))),
		read: make(map[int]string), idle: make(map[int]bool), listed: make(map[int]bool), fetched: make(map[string]bool),
		newsCredit: maxCredit, backlogCredit: maxCredit,
	}
}

// A credit is how many entries may be imported. A pack is taken whole, and may leave a debt.
type credit float64

func (c *credit) earn(n float64) { *c = min(*c+credit(n), max(maxCredit, credit(n))) }

// byAge orders keys from the oldest to the newest.
func byAge(a, b string) int {
	return cmp.Or(cmp.Compare(path.Base(a), path.Base(b)), cmp.Compare(a, b))
}

// hear adds packs to the news.
func (s *Shard) hear(keys ...string) {
	news := slices.Concat(s.state.News, keys)
	slices.SortFunc(news, func(a, b string) int { return byAge(b, a) })
	news = slices.Compact(news)
	if news = ordered.Head(news, maxNews); !slices.Equal(news, s.state.News) {
		s.state.News, s.changed = news, true
	}
}

// listen reads the news of this round's peers.
func (s *Shard) listen(ctx context.Context) error {
	if s.Corpus == nil {
		return nil
	}
	if s.rounds >= s.nextList {
		all, err := members(ctx, s.Bucket)
		if err != nil {
			return err
		}
		s.members = slices.DeleteFunc(all, func(i int) bool { return i == s.Index })
		// A longer listing is followed by a longer pause, so its cost per round is constant.
		s.nextList = s.rounds + max(min(s.rounds, listEvery), len(s.members)/2)
		clear(s.idle)
	}
	s.rounds++
	for _, i := range s.peers() {
		state, key, err := readState(ctx, s.Bucket, i, s.read[i])
		if state != nil {
			err = state.belongs(key, s.Target)
		}
		if state != nil && err == nil {
			s.idle[i] = state.phase(s.Now()) != Running
			s.hear(state.News...)
		}
		if err := s.skip(err); err != nil {
			return err
		}
		s.read[i] = key
	}
	return nil
}

// peers returns the shards to read in this round.
func (s *Shard) peers() []int {
	if s.Count == 1 {
		return nil
	}
	round := s.Now().UnixNano() / int64(s.Period)
	next := (s.Index-1+1<<(round%int64(bits.Len(uint(s.Count-1)))))%s.Count + 1
	others := slices.DeleteFunc(slices.Clone(s.members), func(i int) bool { return i == next || i > s.Count || s.idle[i] })
	if len(others) == 0 {
		return []int{next}
	}
	return []int{next, others[s.rand.IntN(len(others))]}
}

// fetch imports packs of other shards, as far as the credit goes.
func (s *Shard) fetch(ctx context.Context) error {
	if s.Corpus == nil {
		return nil
	}
	runs := s.current().Runs
	done := max(leastRuns, float64(runs-s.runs)/float64(max(1, s.Workers)))
	s.runs = runs
	s.newsCredit.earn(done * newsShare)
	s.backlogCredit.earn(done * backlogShare)
	if err := s.fetchFrom(ctx, s.state.News, fetchEach, &s.newsCredit); err != nil {
		return err
	}
	if err := s.fillBacklog(ctx); err != nil {
		return err
	}
	return s.fetchFrom(ctx, s.backlog, 1, &s.backlogCredit)
}

// fetchFrom imports up to n of the packs.
func (s *Shard) fetchFrom(ctx context.Context, keys []string, n int, c *credit) error {
	for _, key := range keys {
		if n == 0 || *c <= 0 {
			break
		}
		if s.fetched[key] || shardOf(key) == s.Index {
			continue
		}
		entries, _, err := readPack(ctx, s.Bucket, key, s.Target)
		if err := s.skip(err); err != nil {
			return err
		}
		added, err := s.add(key, entries)
		s.state.Imported += added
		*c -= credit(added)
		if err != nil {
			return err
		}
		s.fetched[key] = true
		n--
	}
	return nil
}

// fillBacklog lists the packs of another shard when those of the last one are fetched.
func (s *Shard) fillBacklog(ctx context.Context) error {
	s.backlog = slices.DeleteFunc(s.backlog, func(key string) bool { return s.fetched[key] })
	if len(s.backlog) > 0 || s.backlogCredit <= 0 {
		return nil
	}
	from := slices.DeleteFunc(slices.Clone(s.members), func(i int) bool { return s.listed[i] })
	if len(from) == 0 && s.rounds%listEvery == 0 {
		from = s.members
	}
	if len(from) == 0 {
		return nil
	}
	i := from[s.rand.IntN(len(from))]
	keys, err := list(ctx, s.Bucket, i, packKind)
	if err != nil {
		return err
	}
	slices.Reverse(keys)
	s.backlog, s.listed[i] = keys, true
	return nil
}
