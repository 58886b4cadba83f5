package shard

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

const (
	maxClaims     = 2 // to one failure: the second is for when the first shard has died
	claimPatience = time.Minute
)

var claimName = regexp.MustCompile(`^claims/[0-9a-f]{16}-[A-Za-z0-9_.-]+\.[0-9]$`)

// Claim returns the index of the shard that is to shrink the named failure in this job.
// If the store does not answer within a minute, that is this shard, and the error says why.
func (s *Shard) Claim(ctx context.Context, name string) (holder int, err error) {
	ctx, cancel := context.WithTimeout(ctx, claimPatience)
	defer cancel()
	err = s.persist(ctx, func(ctx context.Context) (err error) {
		holder, err = s.claim(ctx, name)
		return err
	})
	if err != nil {
		return s.Index, err
	}
	return holder, nil
}

func (s *Shard) claim(ctx context.Context, name string) (holder int, err error) {
	job := corpus.Name(fmt.Appendf(nil, "%d %s", s.Count, s.Job))
	for k := 1; k <= maxClaims; k++ {
		key := fmt.Sprintf("claims/%s-%s.%d", job, name, k)
		if holder, err = s.take(ctx, key); err != nil {
			return 0, err
		}
		if holder == s.Index {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.claims[name] = key
			return holder, nil
		}
		if ok, err := s.reliable(ctx, holder, name); ok || err != nil {
			return holder, err
		}
	}
	return holder, nil
}

// take takes a claim if it is free, and returns its holder. The reads before and after the
// write narrow the race on a server that ignores the condition.
func (s *Shard) take(ctx context.Context, key string) (int, error) {
	const longest = 16
	text, err := s.Bucket.Get(ctx, key, longest)
	if gone(err) {
		if err := s.Bucket.Create(ctx, key, []byte(strconv.Itoa(s.Index))); err != nil && !errors.Is(err, fs.ErrExist) {
			return 0, err
		}
		text, err = s.Bucket.Get(ctx, key, longest)
	}
	if err != nil && !errors.Is(err, bucket.ErrTooLarge) {
		return 0, err
	}
	holder, err := strconv.Atoi(string(text))
	if err != nil || holder < 1 || holder > s.Count {
		return 0, &BadObject{key, errors.New("not the index of a shard")}
	}
	return holder, nil
}

// reliable reports whether the holder of a claim has shrunk the failure, or is still at work.
func (s *Shard) reliable(ctx context.Context, holder int, name string) (bool, error) {
	state, _, err := readState(ctx, s.Bucket, holder, "")
	if state == nil || state.Job != s.Job {
		if isBad(err) {
			err = nil
		}
		return false, err
	}
	shrunk := slices.ContainsFunc(state.Findings, func(f Finding) bool { return f.Name == name && f.Shrunk && !f.Earlier })
	return shrunk || state.phase(s.Now()) == Running, nil
}
